/**
 * Migration prerequisites for Hyper-V hosts, independent of any cluster: the desired settings and how a host differs
 * from them, obstacles to moves between hosts, and text for the administrators who do the rest. Pure logic that
 * contacts no directory or host.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>What may a recording contain? {@link RecordedFields}. Its test fails until a new text field is listed.
 * </ul>
 */
@NullMarked
package io.drover.hyperv.setup;

import org.jspecify.annotations.NullMarked;
