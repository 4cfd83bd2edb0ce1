package io.drover.engine.agent;

import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.OutsideAct.Kind;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Instant;
import java.util.Optional;

/**
 * Tells a host's shutdown from a person's wish. Hyper-V saves its guests or shuts them down before Windows stops the
 * agent, and that looks like the work of a person. So such an act keeps its time in the record for {@link
 * OutsideAct#RECENT}. If the host is still up then, a person has done it. If the host has booted, the VM runs again.
 */
final class HostRestart implements VmRule {
    private final CoreState core;

    HostRestart(CoreState core) {
        this.core = core;
    }

    @Override
    public Answer decide(TrackedVm vm, SeenVm seen) {
        VmRecord record = seen.record();
        boolean isOwn = core.isPlacedHere(seen) || record.phase() instanceof Phase.Stopped;
        Optional<Instant> actedAt = record.outsideAct()
                .filter(act -> isOwn && act.node().equals(core.self))
                .flatMap(OutsideAct::at)
                .map(at -> core.clock().ownAtLatest(at, core.now()));
        if (actedAt.isEmpty()) {
            return Answer.NONE;
        } else if (core.bootedAt().isAfter(actedAt.get())) {
            return Answer.of(new Duty.Store(
                    record.wentDownWith(core.self), "went down with " + core.self + ", and will be restarted"));
        } else if (core.isHostLeaving()) {
            // The shutdown began in time, but its drain can take longer.
            return Answer.NONE;
        }
        Instant settledAt = actedAt.get().plus(OutsideAct.RECENT);
        if (core.now().isBefore(settledAt)) {
            return Answer.notYet(Wait.Reason.CAUSE_OF_STOP, core.clock().recheckAt(settledAt, core.now()));
        }
        return Answer.of(new Duty.Store(
                record.has(Kind.SAVED) ? record.withOutsideAct(Kind.SAVED, core.self) : record.withoutOutsideAct(),
                ""));
    }
}
