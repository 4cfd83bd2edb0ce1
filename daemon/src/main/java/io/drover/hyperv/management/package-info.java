/**
 * What Windows offers beyond running VMs: surveys of their definitions, failover clusters and file servers.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>Which handles does a file server close? {@link OrphanedFiles}. {@code engine.agent.HandleClosing} decides when,
 *       and {@code engine.coordinator.failover.ClosingOrders} whose.
 * </ul>
 */
@NullMarked
package io.drover.hyperv.management;

import org.jspecify.annotations.NullMarked;
