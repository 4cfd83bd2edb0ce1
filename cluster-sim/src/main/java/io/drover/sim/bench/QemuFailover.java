package io.drover.sim.bench;

import com.google.protobuf.Timestamp;
import io.drover.model.event.EventKind;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.text.DurationText;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.FailbackMode;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.MigrateVmRequest;
import io.drover.proto.v1.SetConfigRequest;
import io.drover.proto.v1.VmPriority;
import io.drover.proto.v1.VmSpec;
import io.drover.proto.v1.VmStatus;
import io.drover.sim.lab.GuestLedger;
import io.drover.sim.lab.LabCluster;
import io.drover.sim.lab.Waits;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/** Times failovers of real QEMU guests, by their serial logs. For one measurement; not thread-safe. */
final class QemuFailover {
    private static final int NODES = 3;
    private static final long MEMORY = 8L << 20;
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofMillis(5);
    private static final Duration LOOK = Duration.ofMillis(100);

    /** Outlasts what a crash or a rejoin leaves pending: leases, settling and fencing device commands. */
    private static final Duration REST = Duration.ofSeconds(4);

    enum Fencing {
        NONE,
        IPMI,
        REDFISH
    }

    enum Crash {
        /** Everything on the host stops, as in a kernel panic. Its controller still reports power on. */
        SYSTEM,
        /** The host loses power. Its separately powered controller reports that. */
        POWER
    }

    enum Victim {
        /** Any host but the coordinator's. */
        OTHER,
        COORDINATOR,
        /** Each in turn. */
        BOTH
    }

    /** @param redfishCall what an emulated Redfish controller adds to each call */
    record Setup(
            int vms,
            Fencing fencing,
            Duration redfishCall,
            Victim victim,
            Crash crash,
            boolean tls,
            Duration toleratedInterruption) {}

    private final Setup setup;
    private final PrintWriter out;
    private Duration unnoticed = Duration.ZERO;
    private final Figures ofOthers = new Figures();
    private final Figures ofCoordinators = new Figures();

    /** The measurements, in milliseconds. */
    private static final class Figures {
        private final Sample takeover = new Sample();
        private final Sample detection = new Sample();
        private final Sample proof = new Sample();
        private final Sample start = new Sample();
        private final Sample first = new Sample();
        private final Sample last = new Sample();
    }

    QemuFailover(Setup setup, PrintWriter out) {
        this.setup = setup;
        this.out = out;
    }

    void measure(Path folder, int runs, boolean isNamespaced, RawFile figures)
            throws IOException, InterruptedException {
        Set<Integer> devices = setup.fencing() == Fencing.NONE ? Set.of() : Set.of(1, 2, 3);
        Path root = Files.createDirectories(folder.resolve("lab"));
        // All guests must fit on the two survivors, and on the one host before it dies.
        long memoryMiB = (setup.vms() + 1) * 2L * (MEMORY >> 20);
        LabCluster.Layout layout = new LabCluster.Layout(
                Collections.nCopies(NODES, memoryMiB),
                NODES,
                isNamespaced,
                devices,
                Optional.of(setup.redfishCall()).filter(_ -> setup.fencing() == Fencing.REDFISH));
        try (LabCluster lab = LabCluster.withDefaults(root, layout);
                GuestLedger ledger = new GuestLedger(root)) {
            if (setup.tls()) {
                lab.requireTls(root);
            }
            lab.nodes().forEach(lab::powerOn);
            awaitAll(lab);
            prepare(lab);
            for (int run = 0; run < runs; run++) {
                if (setup.victim() != Victim.COORDINATOR) {
                    crash(run, false, lab, ledger, figures);
                }
                if (setup.victim() != Victim.OTHER) {
                    crash(run, true, lab, ledger, figures);
                }
            }
            unnoticed = new LongestInterruption(lab, ledger, names())
                    .find(() -> choose(lab, false), setup.toleratedInterruption(), isNamespaced);
            figures.write(figures.line("blip")
                    .put("vms", setup.vms())
                    .put("setting_ms", setup.toleratedInterruption().toMillis())
                    .put("unnoticed_ms", unnoticed.toMillis()));
            if (!ledger.doubles().isEmpty()) {
                throw new IOException("guests executed twice at a time: " + ledger.doubles());
            }
        }
        print(isNamespaced);
    }

    private static void awaitAll(LabCluster lab) {
        lab.awaitAllWell(new TreeSet<>(lab.nodes()));
    }

    private void prepare(LabCluster lab) {
        // This many crashes in quick succession would trigger quarantine.
        var _ = lab.ask(stub -> stub.setConfig(SetConfigRequest.newBuilder()
                .setContext(LabCluster.context())
                .putValues("failover.quarantineAfter", "0")
                .putValues("lease.blip", DurationText.format(setup.toleratedInterruption()))
                .build()));
        for (String vm : names()) {
            VmSpec spec = VmSpec.newBuilder()
                    .setName(vm)
                    .setMemory(MEMORY)
                    .setCpus(1)
                    .setPriority(VmPriority.VM_PRIORITY_MEDIUM)
                    .setLiveMigratable(true)
                    .setFailback(FailbackMode.FAILBACK_MODE_NONE)
                    .setMaxRestarts(100)
                    .setMaxRelocates(100)
                    .build();
            lab.addGuest(spec, "node1", DesiredState.DESIRED_STATE_RUNNING);
        }
        awaitAll(lab);
        // A cluster that has just started fences nobody for two leases, and nothing signals the end of that.
        Waits.pass(LeaseTerms.DEFAULTS
                .withToleratedInterruption(setup.toleratedInterruption())
                .duration()
                .multipliedBy(2));
    }

    private List<String> names() {
        return IntStream.rangeClosed(1, setup.vms())
                .mapToObj(number -> "vm" + number)
                .toList();
    }

    private void crash(int run, boolean ofCoordinator, LabCluster lab, GuestLedger ledger, RawFile figures)
            throws IOException {
        String dies = choose(lab, ofCoordinator);
        for (String vm : names()) {
            Waits.until(
                    vm + " counts on " + dies,
                    LOOK,
                    LIMIT,
                    () -> ledger.executes(vm, LOOK).filter(dies::equals).isPresent());
        }
        long atNanos = setup.crash() == Crash.SYSTEM ? lab.crash(dies) : lab.losePower(dies);
        double deadAfter = (System.nanoTime() - atNanos) / 1e6;
        Instant at = Instant.now().minusNanos(System.nanoTime() - atNanos);
        List<Double> back = new ArrayList<>();
        for (String vm : names()) {
            Waits.until(
                    vm + " counts again",
                    PAUSE,
                    LIMIT,
                    () -> countsAgain(ledger, vm, atNanos).isPresent());
            back.add((countsAgain(ledger, vm, atNanos).orElseThrow() - atNanos) / 1e6);
        }
        Collections.sort(back);
        record(run, ofCoordinator, lab, dies, at, deadAfter, back, figures);
        // If the lease alone proved the host dead, a power-off command may still be in flight.
        Waits.pass(REST);
        lab.powerOff(dies);
        lab.powerOn(dies);
        awaitAll(lab);
        // Nothing signals the end of settling, which would otherwise count towards the next crash.
        Waits.pass(REST);
    }

    /** Returns when the guest's first tick after a reboot later than the given time was seen. */
    private static Optional<Long> countsAgain(GuestLedger ledger, String vm, long atNanos) {
        return ledger.begins(vm).stream()
                .filter(begin -> begin.isBoot() && begin.atNanos() > atNanos)
                .map(GuestLedger.Begin::atNanos)
                .findFirst();
    }

    /** Picks a victim host of the requested kind, moves all guests to it and returns its name. */
    private String choose(LabCluster lab, boolean ofCoordinator) {
        GetStatusResponse status = lab.awaitAllWell(new TreeSet<>(lab.nodes()));
        String coordinator = status.getCoordinator();
        String dies = ofCoordinator
                ? coordinator
                : lab.nodes().stream()
                        .filter(node -> !node.equals(coordinator))
                        // Picking the host with the most guests needs the fewest moves.
                        .max((one, other) -> Long.compare(on(status, one), on(status, other)))
                        .orElseThrow();
        for (VmStatus vm : status.getVmsList()) {
            if (!vm.getNode().equals(dies)) {
                Waits.until(dies + " takes " + vm.getName(), LOOK, LIMIT, () -> beginsMove(lab, vm.getName(), dies));
            }
        }
        lab.awaitStatus("all guests run on " + dies, now -> on(now, dies) == setup.vms());
        awaitAll(lab);
        return dies;
    }

    /** A host that is back takes no VMs while its fencing device may still switch it off. */
    private static boolean beginsMove(LabCluster lab, String vm, String target) {
        try {
            var _ = lab.ask(stub -> stub.migrateVm(MigrateVmRequest.newBuilder()
                    .setContext(LabCluster.context())
                    .setVm(vm)
                    .setTarget(target)
                    .build()));
            return true;
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.FAILED_PRECONDITION) {
                throw e;
            }
            return false;
        }
    }

    private static long on(GetStatusResponse status, String node) {
        return status.getVmsList().stream()
                .filter(vm -> vm.getNode().equals(node))
                .count();
    }

    private void record(
            int run,
            boolean ofCoordinator,
            LabCluster lab,
            String dies,
            Instant at,
            double deadAfter,
            List<Double> back,
            RawFile figures)
            throws IOException {
        List<Event> events = lab.events();
        double suspected = since(at, events, dies, EventKind.FENCING);
        double fenced = since(at, events, dies, EventKind.NODE_FENCED);
        GetStatusResponse status = lab.awaitStatus("somebody coordinates", _ -> true);
        double takeover = millis(at, status.getCoordinatorSince());
        double first = back.get(0);
        double last = back.getLast();
        Figures into = ofCoordinator ? ofCoordinators : ofOthers;
        into.detection.add(suspected);
        into.proof.add(fenced - suspected);
        into.start.add(first - fenced);
        into.first.add(first);
        into.last.add(last);
        if (takeover > 0) {
            into.takeover.add(takeover);
        }
        ObjectNode line = figures.line(ofCoordinator ? "coordinator" : "other")
                .put("run", run)
                .put("fencing", setup.fencing().name().toLowerCase(Locale.ROOT))
                .put("crash", setup.crash().name().toLowerCase(Locale.ROOT))
                .put("vms", setup.vms())
                .put("victim", dies)
                .put("dead_after_ms", deadAfter)
                .put("takeover_ms", Math.max(0, takeover))
                .put("detection_ms", suspected)
                .put("proof_ms", fenced - suspected)
                .put("start_ms", first - fenced)
                .put("first_ms", first)
                .put("last_ms", last);
        figures.write(line.put("why", text(at, events, dies, EventKind.FENCING))
                .put("proof", text(at, events, dies, EventKind.NODE_FENCED)));
    }

    private static double since(Instant at, List<Event> events, String node, EventKind kind) throws IOException {
        return millis(at, event(at, events, node, kind).getAt());
    }

    private static String text(Instant at, List<Event> events, String node, EventKind kind) throws IOException {
        return event(at, events, node, kind).getText();
    }

    private static Event event(Instant at, List<Event> events, String node, EventKind kind) throws IOException {
        return events.stream()
                .filter(event ->
                        event.getSubject().equals(node) && event.getKind().equals(kind.label()))
                .filter(event -> millis(at, event.getAt()) > 0)
                .findFirst()
                .orElseThrow(() -> new IOException(node + " has no event of the kind " + kind.label()));
    }

    private static double millis(Instant from, Timestamp to) {
        return Duration.between(from, Times.fromProto(to)).toNanos() / 1e6;
    }

    private void print(boolean isNamespaced) {
        out.printf(
                "%d hosts in %s, fencing %s, %d guests on the host that %s%n",
                NODES,
                isNamespaced ? "network namespaces" : "one, on loopback",
                setup.fencing() == Fencing.NONE ? "by leases alone" : "by " + setup.fencing(),
                setup.vms(),
                setup.crash() == Crash.SYSTEM ? "crashes" : "loses its power");
        print("another host than the coordinator's dies", ofOthers);
        print("the coordinator's host dies", ofCoordinators);
        out.printf(
                "longest %s that no guest noticed: %.2f s%n",
                isNamespaced ? "outage of the host's network" : "stall of the host's agent",
                unnoticed.toMillis() / 1e3);
    }

    private void print(String what, Figures figures) {
        if (figures.first.size() == 0) {
            return;
        }
        out.printf("%s, %d times%n%-44s %8s %8s %8s%n", what, figures.first.size(), "  s", "P50", "P90", "MAX");
        if (figures.takeover.size() > 0) {
            row("crash to new coordinator", figures.takeover);
        }
        row("detection: crash to suspicion", figures.detection);
        row("proof: suspicion to fenced", figures.proof);
        row("start: fenced to first guest counting", figures.start);
        row("crash to first guest counting again", figures.first);
        if (setup.vms() > 1) {
            row("crash to last guest counting again", figures.last);
        }
    }

    private void row(String what, Sample sample) {
        out.printf(
                "  %-42s %8.2f %8.2f %8.2f%n",
                what, sample.median() / 1e3, sample.percentile(0.9) / 1e3, sample.max() / 1e3);
    }
}
