package io.drover.sim.checks;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.sim.kernel.Journal;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.GuestEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The availability report counts at most five seconds of any outage as uptime, or ten if the disks of a guest without a heartbeat hang. */
final class UptimeIsTrue extends Invariant {
    private static final Duration TOLERANCE = Duration.ofSeconds(5);

    /** Only the host's next look at the share can show that such a guest's disks hang. */
    private static final Duration WITHOUT_HEARTBEAT = Duration.ofSeconds(10);

    private static final long POLL_EVERY = 950_000_000L;

    private final Checks.UptimeFigures uptime;
    private final Map<VmId, Long> downSince = new TreeMap<>();
    private final List<TrueOutage> outages = new ArrayList<>();

    /** The VMs whose current outage began that way. */
    private final Set<VmId> hangingUnseen = new HashSet<>();

    private long lookedAt;

    private record TrueOutage(VmId vm, long from, long to, Duration tolerance) {}

    UptimeIsTrue(SimCluster cluster, Checks.UptimeFigures uptime, Judgements judgements) {
        super("uptime is true", cluster, judgements);
        this.uptime = uptime;
    }

    @Override
    void executes(VmId vm, NodeId host, boolean isExecuting, GuestEvent why, boolean isUnforeseen) {
        long now = cluster.world().kernel().now();
        if (isExecuting) {
            end(vm, now);
        } else if (cluster.ledger().account(vm).hosts().isEmpty()) {
            downSince.putIfAbsent(vm, now);
        }
    }

    /** Nothing announces that a guest hangs or waits for its disks, so that is sampled. */
    @Override
    void poll(long now) {
        if (now - lookedAt < POLL_EVERY) {
            return;
        }
        for (VmId vm : cluster.ledger().accounts().keySet()) {
            if (cluster.isWorking(vm)) {
                end(vm, lookedAt);
            } else if (downSince.putIfAbsent(vm, now) == null
                    && cluster.ledger().account(vm).hosts().stream()
                            .map(host -> cluster.machine(host).hypervisor())
                            .anyMatch(host -> host.lacksHeartbeat(vm) && !host.hasWorkingDisks(vm))) {
                hangingUnseen.add(vm);
            }
        }
        lookedAt = now;
        uptime.update(now);
    }

    private void end(VmId vm, long at) {
        Long since = downSince.remove(vm);
        Duration tolerance = hangingUnseen.remove(vm) ? WITHOUT_HEARTBEAT : TOLERANCE;
        if (since != null && at - since > TOLERANCE.toNanos()) {
            outages.add(new TrueOutage(vm, since, at, tolerance));
        }
    }

    @Override
    void conclude() {
        List.copyOf(downSince.keySet()).forEach(vm -> end(vm, lookedAt));
        uptime.report().ifPresent(report -> outages.forEach(outage -> compare(outage, report)));
    }

    private void compare(TrueOutage outage, Checks.UptimeFigures.Report report) {
        judges();
        Duration up = report.uptime(outage.vm, outage.from, outage.to);
        if (up.compareTo(TOLERANCE) > 0 && !excuses(Excuse.HANGS_UNSEEN, up.compareTo(outage.tolerance) <= 0)) {
            broken(outage.vm + " was down from " + Journal.seconds(outage.from) + " to " + Journal.seconds(outage.to)
                    + ", and the availability report counts " + up.toMillis() + " ms of that as uptime");
        }
    }
}
