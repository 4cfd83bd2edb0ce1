/**
 * A Windows failover cluster, as Drover sees it.
 *
 * <ul>
 *   <li>Can a node be emptied, and may it go down now? {@link Clearance}, which the status, the previews and the operations
 *       all ask.
 *   <li>Which finding blocks what? {@link ConcernKind}.
 *   <li>What is wrong with the storage, and with the rest? {@link StorageConcerns} and {@link ClusterConcerns}.
 *   <li>Does each role have a node to go to? {@link RoleFit}.
 * </ul>
 */
@NullMarked
package io.drover.model.windows;

import org.jspecify.annotations.NullMarked;
