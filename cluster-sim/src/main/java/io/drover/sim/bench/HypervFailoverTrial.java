package io.drover.sim.bench;

import io.drover.model.settings.FailoverPolicy;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.VmPriority;
import io.drover.proto.v1.VmStatus;
import io.drover.sim.bench.HypervBenchCluster.Guest;
import io.drover.sim.bench.HypervBenchCluster.Setup;
import io.drover.sim.hyperv.host.EnabledState;
import io.drover.sim.lab.Waits;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One failover of all VMs of an emulated Hyper-V host.
 *
 * @param proof from the loss of power until the host is fenced
 * @param starts the earliest first; lacks the VMs that did not run within {@link Setup#limit}
 * @param calls all that the other hosts get from the proof until the last VM runs, their agents' polls included
 * @param changes those of the calls that change something
 * @param jobs the lengths of the jobs that those begin, added up
 * @param slots the start slots of the other hosts together
 */
record HypervFailoverTrial(
        Setup setup, Duration proof, List<Start> starts, long calls, long changes, Duration jobs, int slots) {

    /** @param after from the proof until the host has the VM running */
    record Start(String vm, VmPriority priority, String node, Duration after) {}

    static HypervFailoverTrial run(Setup setup, HypervBenchCluster cluster) throws IOException {
        // The time of the proof is known only afterwards.
        NavigableMap<Instant, Long> calls = new TreeMap<>();
        Instant cut = Instant.now();
        calls.put(cut, cluster.ofOthers("calls", 1));
        cluster.cutPower();
        boolean _ = Waits.within(HypervBenchCluster.LOOK, setup.limit(), () -> {
            boolean isOver = running(cluster).size() == setup.vms();
            long count = cluster.ofOthers("calls", 1);
            calls.put(Instant.now(), count);
            return isOver;
        });
        long changes = cluster.ofOthers("effort", 2);
        Duration jobs = Duration.ofMillis(cluster.ofOthers("effort", 4));
        cluster.requireNoHarm();
        GetStatusResponse status = cluster.client().status();
        Instant proved = LargeHost.provedAt(status, cluster.loaded());
        Map<String, VmPriority> priorities =
                status.getVmsList().stream().collect(Collectors.toMap(VmStatus::getName, VmStatus::getPriority));
        List<Start> starts = running(cluster).stream()
                .map(guest -> new Start(
                        guest.vm(),
                        priorities.getOrDefault(guest.vm(), VmPriority.VM_PRIORITY_UNSPECIFIED),
                        guest.node(),
                        Duration.between(proved, guest.since())))
                .sorted(Comparator.comparing(Start::after))
                .toList();
        return new HypervFailoverTrial(
                setup,
                Duration.between(cut, proved),
                starts,
                calls.lastEntry().getValue() - calls.floorEntry(proved).getValue(),
                changes,
                jobs,
                cluster.others().size() * FailoverPolicy.DEFAULTS.startsPerNode());
    }

    private static List<Guest> running(HypervBenchCluster cluster) {
        return cluster.guests().stream()
                .filter(guest -> guest.state() == EnabledState.RUNNING)
                .toList();
    }

    boolean isComplete() {
        return starts.size() == setup.vms();
    }

    void requireComplete() throws IOException {
        if (!isComplete()) {
            throw new IOException("only " + starts.size() + " of " + setup.vms() + " VMs run again after "
                    + setup.limit().toSeconds() + " s");
        }
    }

    Duration first() {
        return starts.get(0).after();
    }

    Duration last() {
        return starts.getLast().after();
    }

    /** Returns the least time for which a VM holds a slot: its changes and their jobs come one after the other. */
    Duration perVm() {
        return jobs.plus(setup.delay().multipliedBy(changes)).dividedBy(starts.size());
    }

    /** Returns how many VMs the busiest slot has to take in turn. */
    int rounds() {
        return (starts.size() + slots - 1) / slots;
    }

    /** Returns when the last VM would run if reads, copies, records and decisions took no time. */
    Duration bound() {
        return perVm().multipliedBy(rounds());
    }

    double ratio() {
        return millis(start -> true).max() / bound().toMillis();
    }

    private Sample millis(Predicate<Start> which) {
        Sample sample = new Sample();
        starts.stream()
                .filter(which)
                .forEach(start -> sample.add((double) start.after().toMillis()));
        return sample;
    }

    private static String word(VmPriority priority) {
        return priority.name().replace("VM_PRIORITY_", "").toLowerCase(Locale.ROOT);
    }

    void print(PrintWriter out) {
        double vms = starts.size();
        out.printf("  proved dead after %.2f s%n", proof.toMillis() / 1e3);
        out.printf("  %-32s %8s %8s %8s%n", "s from the proof until it runs", "FIRST", "MEDIAN", "LAST");
        row(out, "any VM", millis(start -> true));
        for (VmPriority priority : HypervBenchCluster.PRIORITIES) {
            row(out, "a VM of " + word(priority) + " priority", millis(start -> start.priority() == priority));
        }
        out.printf(
                "  calls: %d, or %.1f for each VM, of which %.1f change something and begin %.2f s of jobs%n",
                calls, calls / vms, changes / vms, jobs.toMillis() / 1e3 / vms);
        out.printf(
                "  bound: %.2f s, for %d rounds of %.2f s in %d start slots; the last VM took %.2f times that%n",
                bound().toMillis() / 1e3, rounds(), perVm().toMillis() / 1e3, slots, ratio());
    }

    private static void row(PrintWriter out, String what, Sample sample) {
        if (sample.size() > 0) {
            out.printf(
                    "  %-32s %8.2f %8.2f %8.2f%n", what, sample.min() / 1e3, sample.median() / 1e3, sample.max() / 1e3);
        }
    }

    ObjectNode addTo(ObjectNode line) {
        line.put("proof_ms", proof.toMillis());
        if (!isComplete()) {
            return line.put("running", starts.size())
                    .put("waited_ms", setup.limit().toMillis());
        }
        Sample all = millis(start -> true);
        ArrayNode each = line.put("first_ms", all.min())
                .put("median_ms", all.median())
                .put("last_ms", all.max())
                .put("calls", calls)
                .put("calls_per_vm", (double) calls / starts.size())
                .put("changes", changes)
                .put("jobs_ms", jobs.toMillis())
                .put("slots", slots)
                .put("bound_ms", bound().toMillis())
                .put("ratio", ratio())
                .putArray("starts");
        starts.forEach(start -> each.addObject()
                .put("vm", start.vm())
                .put("priority", word(start.priority()))
                .put("node", start.node())
                .put("ms", start.after().toMillis()));
        return line;
    }
}
