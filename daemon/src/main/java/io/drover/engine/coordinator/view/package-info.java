/**
 * What the coordinator knows: records, reports, fencing evidence, and the states that follow from them.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>When is a node suspected? {@link Suspicion}.
 *   <li>When is a failed VM tried again? {@link GiveUps}.
 *   <li>Which disks has a VM's owner lost? {@link LostDisks}.
 *   <li>Does a replica or restored copy block a start? {@link CopyStates}, and {@code engine.agent.CopyCheck} on the
 *       host.
 *   <li>May a VM have failed over to its replica unseen? {@link UnheardReplicas}.
 *   <li>When is the old copy of a failover saved? {@link OldCopies}.
 *   <li>Is a VM's replica current? {@link ReplicationChecks}.
 *   <li>What is known of a Windows cluster? {@link WindowsClusters}. Without a coordinator, {@code api.SurvivorStatus}
 *       answers.
 *   <li>Can a Windows cluster spare a host? {@link WindowsHost}.
 * </ul>
 */
@NullMarked
package io.drover.engine.coordinator.view;

import org.jspecify.annotations.NullMarked;
