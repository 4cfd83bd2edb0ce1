package io.drover.engine.agent;

import io.drover.model.report.AutomaticSettings;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.vm.BootChange;
import io.drover.model.vm.BootValues;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import io.drover.model.vm.ScratchNames;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Gives Hyper-V back the start of a VM that Drover no longer starts. That needs evidence that the guest is the VM itself:
 * an old copy or a stale registration has to stay off, and only its Windows cluster may start a role.
 *
 * <p>The former values come from the VM's notes, which the uninstaller reads too. Lines that have gone from there are
 * written again from the record.
 */
final class LettingGo {
    private final CoreState core;
    private final ClusteredGuests clustered;
    private final Surveys surveys;

    LettingGo(CoreState core, ClusteredGuests clustered, Surveys surveys) {
        this.core = core;
        this.clustered = clustered;
        this.surveys = surveys;
    }

    void observe(TrackedVm vm) {
        SeenVm seen = vm.record();
        if (seen != null) {
            vm.seenManaged(isHere(seen.record()), seen.record().own().former());
        }
        if (vm.lettingGo.dueAt().isAfter(Instant.MIN) && isSettled(vm) && due(vm).isEmpty()) {
            vm.lettingGo.reset();
        }
    }

    /** Each survey has the VM evaluated, which is soon enough for the next attempt. */
    Answer decide(TrackedVm vm) {
        return core.now().isBefore(vm.lettingGo.dueAt()) ? Answer.NONE : Answer.of(due(vm));
    }

    private Optional<Duty> due(TrackedVm vm) {
        GuestStatus guest = vm.guest();
        AutomaticSettings settings =
                guest == null ? null : surveys.automatic(guest).orElse(null);
        if (guest == null || settings == null || vm.isRole() || !isSettled(vm)) {
            return Optional.empty();
        }
        Set<BootChange> changes = settings.changes();
        if (vm.wasLastHere() && !settings.unnoted(vm.formerValues()).equals(BootValues.NONE)) {
            return Optional.of(GuestCall.noteAgain(vm.formerValues()));
        } else if (changes.contains(BootChange.ACTIONS) && isOver(BootChange.ACTIONS, vm, guest)) {
            return Optional.of(GuestCall.of(GuestCall.Kind.RESTORE_ACTIONS));
        }
        return changes.contains(BootChange.DELAY) && isOver(BootChange.DELAY, vm, guest)
                ? Optional.of(GuestCall.of(GuestCall.Kind.RESTORE_DELAY))
                : Optional.empty();
    }

    /** In safe mode, a missing record does not mean that somebody has removed the VM. */
    private boolean isSettled(TrackedVm vm) {
        return core.hasSettings()
                && core.settings().failover().mode() != FailoverPolicy.Mode.SAFE_MODE
                && core.lease.mayBegin()
                && !core.isBlind(vm)
                && !vm.hasSession()
                && !vm.isBusyOnHost()
                && !vm.identity.isAmbiguous()
                && !ScratchNames.isVm(vm.id.value());
    }

    private boolean isOver(BootChange change, TrackedVm vm, GuestStatus guest) {
        SeenVm seen = vm.record();
        if (seen == null) {
            return vm.known.isAbsent() && !clustered.isExpected(vm.id) && (vm.wasLastHere() || isInUse(guest));
        }
        VmRecord record = seen.record();
        VmSpec spec = record.spec();
        if (!isHere(record) || spec.isProtected() || !spec.isUnleased()) {
            return false;
        }
        boolean hasReplica = guest.replicationRole() != ReplicationRole.NONE;
        return spec.isWatched()
                || switch (change) {
                    case DELAY -> !hasReplica;
                    // A failover from a host that is up turns the guest off, and then clears its start action.
                    case ACTIONS ->
                        !spec.prepareReplica()
                                && (!hasReplica || (guest.state() == GuestState.RUNNING && Duties.isToRun(record)));
                };
    }

    private boolean isHere(VmRecord record) {
        return record.phase().node().equals(Optional.of(core.self))
                && !(record.phase() instanceof Phase.Migrating)
                && !record.isBlockedByCopy()
                && !record.replica().isFailoverPending()
                && record.replica().underWay().isEmpty();
    }

    /** Somebody may run an old copy to rescue its data, but that one does not replicate. A replica cannot start. */
    private boolean isInUse(GuestStatus guest) {
        boolean runs = guest.state() == GuestState.RUNNING;
        return switch (guest.replicationRole()) {
            case NONE, PROMOTED -> runs;
            case PRIMARY -> runs && isReplicating(guest);
            case STANDBY -> true;
            case TEST, UNKNOWN -> false;
        };
    }

    private boolean isReplicating(GuestStatus guest) {
        Replication copy = surveys.abilities().replications().get(guest.hypervisorId());
        return copy != null && copy.state() == ReplicationState.REPLICATING;
    }
}
