package io.drover.sim.checks;

import io.drover.coordination.RecordKind;
import io.drover.model.NodeId;
import io.drover.model.update.RollingUpdate;
import io.drover.model.vm.VmRecord;
import io.drover.sim.kernel.Journal;
import io.drover.sim.shell.SimCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The availability report counts no unplanned downtime for a rolling update in which nothing has gone wrong. */
final class GoodUpdateIsPlanned extends Invariant {
    private final Checks.UptimeFigures uptime;
    private long begunAt;

    /** The periods from the beginning of an update to the end of each of its successful turns. */
    private final List<Period> periods = new ArrayList<>();

    private record Period(long from, long to) {}

    GoodUpdateIsPlanned(SimCluster cluster, Checks.UptimeFigures uptime, Judgements judgements) {
        super("a good update is planned", cluster, judgements);
        this.uptime = uptime;
    }

    @Override
    void updateBegins() {
        begunAt = cluster.world().kernel().now();
    }

    @Override
    void turnEnds(NodeId host, Optional<RollingUpdate.Setback> setback) {
        if (setback.isEmpty()) {
            periods.add(new Period(begunAt, cluster.world().kernel().now()));
        }
    }

    @Override
    void conclude() {
        // The report dates a later fault back to the last sign of life before it.
        List<Period> good = periods.stream()
                .filter(period -> period.to + UpdatedHostWorks.REPORTED_WITHIN
                        < cluster.updates().firstFaultAt())
                .toList();
        if (!good.isEmpty()) {
            uptime.report().ifPresent(report -> good.forEach(period -> compare(period, report)));
        }
    }

    private void compare(Period period, Checks.UptimeFigures.Report report) {
        judges();
        for (VmRecord vm : cluster.world().ensemble().truth(RecordKind.VMS)) {
            Duration unplanned = report.unplanned(vm.id(), period.from, period.to);
            if (!unplanned.isZero()) {
                broken("the availability report counts " + unplanned.toMillis() + " ms of unplanned downtime for "
                        + vm.id() + " between " + Journal.seconds(period.from) + " and " + Journal.seconds(period.to));
            }
        }
    }
}
