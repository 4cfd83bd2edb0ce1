/**
 * Judges a Windows failover cluster.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>Can a node be emptied, and may it go down now? {@link Clearance}, which the status, the previews and the operations
 *       all ask.
 *   <li>Which finding blocks what? {@link io.drover.model.windows.ConcernKind}.
 *   <li>What is wrong with the storage, and with the rest? {@link StorageConcerns} and {@link ClusterConcerns}.
 *   <li>Does each role have a node to go to? {@link RolePlacement}, which asks the rule of all VMs.
 * </ul>
 */
@NullMarked
package io.drover.engine.windows;

import org.jspecify.annotations.NullMarked;
