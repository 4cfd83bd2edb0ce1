/**
 * The negotiation of one live migration: what the source does, what the target does, and what either does when it
 * comes back without a memory of the session. Pure: state and event in, state, actions and reasons out; time is the
 * monotonic time since the session began and comes with the event.
 *
 * <p>The record is {@code Migrating(source, target, operation, attempt)} before a session begins, and every change of
 * owner is a compare-and-set on it. The rules that keep a guest from running twice:
 *
 * <ol>
 *   <li>A guest that runs keeps the right to. So the source that still runs it may take the record back, even
 *       if the copy at the target is complete.
 *   <li>The target lets the guest run only by the source's {@code HandOver}. A complete copy is no proof that the
 *       source holds its own: the source's hypervisor resumes the guest by itself when its sending fails late (QEMU
 *       does). Without a {@code HandOver} (the stream broke, nothing was heard for the expiry, or the agent was
 *       restarted and does not know of one) the target destroys what it has, says so, and never writes the record for
 *       itself.
 *   <li>A source that holds the guest and has not given {@code HandOver} resumes it once it has won the
 *       compare-and-set.
 *   <li>The source that has given {@code HandOver} returns to the race only when the target has said that it destroyed
 *       its copy and will never commit this attempt: {@code TargetFailed} on the stream, or the target's <em>note</em>,
 *       a failed result of this very attempt in a record that is still migrating.
 *   <li>A read of the record that is older than what the session has seen (by its revision) is ignored: reads of the
 *       coordination service may be stale, and an old {@code Placed(source)} would look like a right to run.
 *   <li>No guest is resumed, and no record claimed, by a node that does not hold its lease. A source that loses it
 *       cancels the transfer, or hands over if the guest has left already: that gives a right up and takes none. A target
 *       destroys what has not been handed over, and waits with the record of what runs already.
 *   <li>A guest that brings its disks runs at an {@code EXPLICIT} target only once the record names that node, and with
 *       it the new disks. Otherwise the target could die after the guest has written, and the VM would restart from the
 *       old ones. The source ends such a move early if the record cannot be read near its end.
 * </ol>
 *
 * <p>What the rules ask of an {@code EXPLICIT} hypervisor: once it has said that the guest departed, the source does
 * not run it again unless told to resume it. Until then it may resume the guest by itself and say "stayed",
 * however complete the target is. At the target nothing runs unless told to resume, and a guest that runs is
 * not destroyed by a discard.
 *
 * <p>Modelled, for {@code EXPLICIT}, by {@code io.drover.sim.model.MigrationRules}; docs/design/model.md says
 * what breaks without each rule.
 *
 * <p>With an {@code ATOMIC} hypervisor the message gives no right: the guest runs at the target as soon as it is
 * complete, and whoever sees it running commits. A guest that neither side has in the end is taken back by the source as
 * {@code LOST}, after checking whether it is there after all, and restarts from its disks; such a move is not made again.
 * Such a hypervisor may also begin a transfer after the source has taken the VM back. The record then follows the
 * guest, as it does when a person moves it.
 *
 * <p>What happens to a migration when a side dies:
 *
 * <table>
 *   <caption>Crash table</caption>
 *   <tr><th>dead</th><th>when</th><th>outcome</th></tr>
 *   <tr><td>source agent</td><td>before the guest is complete at the target</td>
 *       <td>target discards and leaves a note; the restarted source cancels the transfer and takes back</td></tr>
 *   <tr><td>source agent</td><td>complete, no HandOver received</td>
 *       <td>target discards and leaves a note; the restarted source takes back what runs at once, and what is held by
 *       the note</td></tr>
 *   <tr><td>source agent</td><td>after HandOver was received</td>
 *       <td>target resumes and commits; the restarted source waits and forgets</td></tr>
 *   <tr><td>target agent</td><td>before HandOver was given</td>
 *       <td>source takes back; if the guest is held there, only once it has won. The restarted target discards,
 *       and leaves a note if the attempt is still current</td></tr>
 *   <tr><td>target agent</td><td>after HandOver was given</td>
 *       <td>source waits. The restarted target commits what runs; anything else it destroys, and leaves a note, upon
 *       which the source takes back and resumes</td></tr>
 *   <tr><td>both agents</td><td>any</td><td>as each of the rows above, by {@link
 *       io.drover.engine.migration.Recovery}</td></tr>
 *   <tr><td>a host</td><td>any</td><td>not decided here: the coordinator's, once it is proved dead</td></tr>
 * </table>
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>Does the target accept a migration? {@link AdmissionControl}.
 *   <li>When has a migration stopped making progress? {@link LastProgress}.
 *   <li>Who keeps the guest after an interrupted migration? {@link Recovery}.
 * </ul>
 */
@NullMarked
package io.drover.engine.migration;

import org.jspecify.annotations.NullMarked;
