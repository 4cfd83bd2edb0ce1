/**
 * The {@code drover} command, an ordinary client of the agents. It depends only on the wire protocol, libraries and
 * {@code io.drover.platform.json}, the protocol's JSON form. It reaches the services in the same program through
 * {@link io.drover.cli.command.Services}.
 *
 * <h2>Where is it decided?</h2>
 *
 * <p>The coordinator decides each request. These classes choose which requests to make, and in which order.
 *
 * <ul>
 *   <li>How is a backup restored? {@code cli.cluster.RestoreCommand}.
 *   <li>How is a quorum forced? {@code cli.cluster.QuorumForceCommand}.
 *   <li>How is a node evicted? {@code cli.node.NodeRemoval}.
 *   <li>How is a VM repaired? {@code cli.vm.VmRepairCommand}.
 *   <li>Which requests does a terminal make in a rolling update? {@code cli.update.RollingUpdateCalls}.
 * </ul>
 */
@NullMarked
package io.drover.cli;

import org.jspecify.annotations.NullMarked;
