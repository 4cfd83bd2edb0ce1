package io.drover.engine.agent;

import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Instant;
import java.util.Optional;

/** Keeps a record true to its guest. That touches no guest, so it goes on while other rules wait. */
final class RecordUpdates implements VmRule {
    private final CoreState core;
    private final HandleClosing closing;
    private final Surveys surveys;

    RecordUpdates(CoreState core, HandleClosing closing, Surveys surveys) {
        this.core = core;
        this.closing = closing;
        this.surveys = surveys;
    }

    @Override
    public Answer decide(TrackedVm vm, SeenVm seen) {
        return pendingShutdown(vm, seen)
                .or(() -> Answer.of(closing.clearReopening(vm, seen)))
                .or(() -> description(vm, seen));
    }

    private Answer pendingShutdown(TrackedVm vm, SeenVm seen) {
        return vm.is(GuestState.RUNNING) && core.isPlacedHere(seen)
                ? vm.cancelledShutdown.decide(seen.record(), vm.shutdown.isUnderWay(), core.now())
                : Answer.NONE;
    }

    /** The last owner also describes a VM that is off, because people change VMs most often then. */
    private Answer description(TrackedVm vm, SeenVm seen) {
        GuestStatus guest = vm.guest();
        if (guest == null || vm.identity.isAmbiguous() || !guest.busyWith().isEmpty()) {
            return Answer.NONE;
        }
        VmRecord record = seen.record();
        boolean restsHere = core.hasRegistrations
                && record.phase().equals(new Phase.Stopped(Optional.of(core.self)))
                && record.desired() == DesiredState.OFF
                && guest.state() == GuestState.OFF;
        boolean isOwned = core.isPlacedHere(seen)
                && (guest.state() == GuestState.RUNNING || (core.hasRegistrations && !vm.isOff()));
        if (!isOwned && !restsHere) {
            return Answer.NONE;
        }
        Answer survey = surveys.isCurrent(vm) ? Answer.NONE : Answer.notYet(Wait.Reason.SURVEY, Instant.MAX);
        if (record.isFailedOver() && surveys.abilities().computer().isEmpty()) {
            // Only this host's name tells a VM whose files have moved from a copy that stands in its way.
            return survey;
        }
        return survey.or(() -> Answer.of(Descriptions.duty(
                        record, guest, surveys.of(vm), surveys.abilities().withLocalFolder(core.localFolder))))
                .or(() -> ownSettings(record, guest));
    }

    /** Drover changes nothing on a role, and does not stop it. */
    private Answer ownSettings(VmRecord record, GuestStatus guest) {
        return Answer.of(surveys.automatic(guest)
                .map(settings -> settings.toRecord(record))
                .filter(own -> !own.equals(record.own()) && !record.spec().isRole())
                .map(own -> new Duty.Store(record.withOwn(own), "")));
    }
}
