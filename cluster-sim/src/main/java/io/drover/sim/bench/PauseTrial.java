package io.drover.sim.bench;

import io.drover.engine.watchdog.Deadlines;
import io.drover.sim.bench.HypervBenchCluster.Guest;
import io.drover.sim.bench.HypervBenchCluster.Setup;
import io.drover.sim.hyperv.host.EnabledState;
import io.drover.sim.lab.Signals;
import io.drover.sim.lab.Waits;
import io.drover.sim.lab.WatchdogDeadlines;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * How an emulated Hyper-V host that lives on stops all its VMs when it loses its lease.
 *
 * @param paused the VMs that were paused before the lease ended
 * @param turnedOff the VMs that lost their memory
 * @param spare from when the last VM stopped until the lease ended; negative if that was too late
 */
record PauseTrial(Outage outage, int vms, long paused, long turnedOff, Duration spare) {
    /** A watchdog process that turns VMs off has done so this long after the end of the lease. */
    private static final Duration AFTERMATH = Duration.ofSeconds(2);

    enum Outage {
        /** The other agents fall silent, so the host's agent pauses its VMs. */
        ISOLATED("the host is isolated"),
        /** The host's own agent falls silent, so its watchdog process pauses them. */
        HUNG("its agent hangs");

        private final String text;

        Outage(String text) {
            this.text = text;
        }
    }

    static PauseTrial run(Setup setup, HypervBenchCluster cluster, Outage outage) throws IOException {
        List<ProcessHandle> silent = new ArrayList<>();
        List<String> nodes = outage == Outage.HUNG ? List.of(cluster.loaded()) : cluster.others();
        for (String node : nodes) {
            silent.add(cluster.agents().agent(node));
        }
        Signals.send("STOP", silent);
        try {
            nodes.forEach(node ->
                    WatchdogDeadlines.forbidStandIn(cluster.agents().folder().resolve(node)));
            Map<String, Instant> stopped = new HashMap<>();
            Waits.until("all VMs have stopped", HypervBenchCluster.LOOK, setup.limit(), () -> {
                guests(cluster).stream()
                        .filter(guest -> guest.state() == EnabledState.PAUSED || guest.state() == EnabledState.OFF)
                        .forEach(guest -> stopped.putIfAbsent(guest.vm(), guest.since()));
                return stopped.size() == setup.vms();
            });
            Instant end = leaseEnd(cluster.agents().folder().resolve(cluster.loaded()));
            Waits.until(
                    "the lease has ended",
                    HypervBenchCluster.LOOK,
                    setup.limit(),
                    () -> Instant.now().isAfter(end.plus(AFTERMATH)));
            List<String> off = guests(cluster).stream()
                    .filter(guest -> guest.state() == EnabledState.OFF || guest.state() == EnabledState.STOPPING)
                    .map(Guest::vm)
                    .toList();
            long paused = stopped.entrySet().stream()
                    .filter(each ->
                            !off.contains(each.getKey()) && each.getValue().isBefore(end))
                    .count();
            Instant last = stopped.values().stream().max(Instant::compareTo).orElseThrow();
            return new PauseTrial(outage, setup.vms(), paused, off.size(), Duration.between(last, end));
        } finally {
            Signals.send("CONT", silent);
        }
    }

    private static List<Guest> guests(HypervBenchCluster cluster) {
        return cluster.guests().stream()
                .filter(guest -> guest.node().equals(cluster.loaded()))
                .toList();
    }

    private static Instant leaseEnd(Path data) throws IOException {
        Optional<Deadlines> told = WatchdogDeadlines.read(data);
        long end = told.orElseThrow(() -> new IOException(data + " has no deadlines of a guard"))
                .killAt();
        return Instant.now().plusNanos(end - System.nanoTime());
    }

    void print(PrintWriter out) {
        out.printf(
                "%s: %d of %d VMs paused within the lease, %d turned off; the last stopped %.2f s %s its end%n",
                outage.text,
                paused,
                vms,
                turnedOff,
                spare.abs().toMillis() / 1e3,
                spare.isNegative() ? "after" : "before");
    }

    ObjectNode addTo(ObjectNode line) {
        return line.put("outage", outage.name().toLowerCase(Locale.ROOT))
                .put("paused_in_time", paused)
                .put("turned_off", turnedOff)
                .put("spare_ms", spare.toMillis());
    }
}
