/**
 * How a node manages its own VMs: claiming, starting, handover and self-fencing. The classes keep state in memory,
 * but do no I/O and read no clock, so the same events always give the same decisions.
 *
 * <p>{@link NodeCore} takes events and returns decisions. For each VM that has changed, {@link VmReconciler} does this:
 *
 * <ol>
 *   <li>{@link SelfFencing} observes, decides and acts. The rest happens only if it leaves the guest to the other
 *       rules.
 *   <li>Every {@link VmRule} observes, which updates what it remembers of the VM.
 *   <li>The rules are asked in order, and the first final {@link Answer} wins. It has a {@link Duty}, or a {@link Wait}
 *       with its reason. {@link DesiredStates} comes last, after all exceptions.
 *   <li>If no rule has a duty, {@link RecordUpdates} keeps the record true to the guest, even while a rule waits.
 *       {@link Housekeeping} comes after that.
 *   <li>{@link StartConditions} may delay a start, or put the work on the VM's files in its place.
 *   <li>{@link DutyDispatch} begins the duty, once the lease and the age of the record allow it.
 * </ol>
 *
 * <p>Deciding changes nothing. {@code RulesChangeNothingTest} asks each rule twice, and requires the same answer and an
 * unchanged VM.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>What does a VM's record ask of its guest? {@link Duties}.
 *   <li>What happens to guests when the lease expires? {@link SelfFencing}, and {@link HeldGuests} once it is back.
 *   <li>Which guests does the lease cover? {@link ClusteredGuests}, by each VM's protection level.
 *       {@link io.drover.model.vm.ProtectedGuests ProtectedGuests} tells them from other guests.
 *   <li>What if the record names a definition that no longer exists? {@link LostDefinitions}.
 *   <li>When is a stale registration removed? {@link Retirements}.
 *   <li>Was a guest stopped by a person, or by its host's shutdown? {@link HostRestart}.
 *   <li>What if somebody else has moved, started or saved it? {@link OutsideActs}, and
 *       {@code engine.coordinator.scheduling.automatic.Strays} on the coordinator.
 *   <li>What if it is unresponsive or Paused-Critical? {@link UnhealthyGuests}.
 *   <li>Which host has the memory that Drover saved, and how long do others wait for it? {@link MemoryKeepers}.
 *   <li>What if it crashes while the records cannot be reached? {@link UnrecordedRestarts}.
 *   <li>When does Hyper-V get its automatic actions back? {@link LettingGo}.
 *   <li>When is an unusable saved state discarded? {@link SavedStates}.
 *   <li>How long may a guest take to shut down? {@link ShutdownWait}.
 *       {@code engine.coordinator.scheduling.operations.SlowShutdowns} says which operations can wait.
 *   <li>When are a fenced host's handles closed? {@link HandleClosing}.
 *   <li>Does a replica or restored copy block a start? {@link CopyCheck}.
 *   <li>How much can a failover to a replica lose? {@link ReplicaArrivals}.
 *   <li>Under which name is a guest known? {@link GuestNaming}, by what {@code engine.coordinator.requests.GuestNames}
 *       answers.
 *   <li>When does a health check turn critical? {@link ProbeVerdict}.
 * </ul>
 *
 * <h2>A guest's states</h2>
 *
 * <p>What an agent knows of a VM is a {@link TrackedVm}. Each of its parts answers one question. Results can arrive
 * late or twice, so each part accepts every event in every state. {@code ArbitraryEventsTest} checks that with random
 * orders of events.
 *
 * <ul>
 *   <li>Does the VM have a record? {@link KnownRecord}.
 *   <li>Is the record being read? {@link Reading}.
 *   <li>May something be destroyed? {@link Confirmation}.
 *   <li>Which guest is the VM? {@link GuestMatch}.
 *   <li>What else has its name? {@link Lookalikes}.
 *   <li>How did the guest come or go? {@link Presence}.
 *   <li>Does the last poll still hold? {@link PollFreshness}.
 *   <li>Who paused or saved it, and until when? {@link Suspension}.
 *   <li>What has self-fencing tried? {@link Escalation}.
 *   <li>Are its dependencies ready, and does no copy block its start? {@link StartGate}.
 *   <li>Does its start wait for its own delay after a boot? {@link BootOrder}.
 *   <li>Does its start wait for storage or its host? {@link StartWait}.
 *   <li>Is it ready for its dependents? {@link WarmUp}, which holds a {@link StartState}.
 *   <li>What do {@link Duties} need to know of earlier starts and migrations? {@link LocalGuest}.
 *   <li>Is it being reset? {@link ResetOrder}.
 *   <li>Is it shutting down? {@link ShutdownWait}, which holds a {@link StopState}.
 *   <li>May it still act on a cancelled request to shut down? {@link CancelledShutdown}.
 *   <li>What does a recovery know? {@link KnownAttempt}.
 *   <li>Is its registration being handed over? {@link HandOverProgress}, which holds a {@link HandOverState}.
 *   <li>When is the next attempt to remove a stale registration, and when is that a problem? {@link Repetition} and
 *       {@link RetirementAlarm}.
 *   <li>Which write or call is under way? {@link PendingActions}, which throws if the core begins a second one.
 *   <li>When is a call repeated? {@link CallRetries}.
 *   <li>What has this node noticed since the VM changed owners? {@link OwnershipState}.
 * </ul>
 */
@NullMarked
package io.drover.engine.agent;

import org.jspecify.annotations.NullMarked;
