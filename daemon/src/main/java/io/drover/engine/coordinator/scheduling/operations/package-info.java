/**
 * Carries operations from their acceptance to their end, step by step.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>When is a move retried or given up? {@link MoveSteps}.
 *   <li>Is a VM saved or shut down when its host shuts down? {@link ShutdownSteps}.
 *   <li>Which operations can wait for a slow shutdown? {@link SlowShutdowns}.
 *   <li>When does a replica become the VM? {@link ReplicaFailoverSteps}. If the VM's host is up, {@link OldCopyRelease}
 *       first makes it give up its copy.
 *   <li>What is the next stage of a planned failover? {@link PlannedFailoverStages}.
 *   <li>Which VM of a stopping cluster shuts down next, and when does the cluster start again? {@link ClusterStop}.
 *   <li>When is a Windows cluster asked to drain a node? {@link WindowsDrains}.
 *   <li>When is it asked to migrate one role? {@link RoleSteps}. How far has a role got? {@link RoleProgress}.
 *   <li>When is a role stopped that cannot leave? {@link KeptRoles}. When does it come back? {@link StoppedRoles}.
 * </ul>
 */
@NullMarked
package io.drover.engine.coordinator.scheduling.operations;

import org.jspecify.annotations.NullMarked;
