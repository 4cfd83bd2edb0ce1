package io.drover.sim.bench;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Timestamp;
import io.drover.cli.shell.Durations;
import io.drover.cli.shell.Sizes;
import io.drover.model.event.EventKind;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.text.DurationText;
import io.drover.model.text.SizeText;
import io.drover.model.text.Words;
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
import io.drover.sim.lab.LabSetup;
import io.drover.sim.lab.Waits;
import io.drover.sim.samba.SambaServer;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures how long guests are down when their host dies. */
@Command(
        name = "failover",
        description =
                "Kills everything of a host at once, again and again, and measures from the guests' own serial logs"
                        + " when they count again on another one. Then finds the longest outage that no guest notices. As root each host has a network namespace of its own.",
        mixinStandardHelpOptions = true)
final class FailoverBench extends Bench {
    private static final int NODES = 3;
    private static final int RUNS = 20;
    private static final int REAL_USUALLY = 20;
    private static final int REAL_MOST = 200;
    private static final long MEMORY = 8L << 20;
    private static final long HYPERV_MEMORY = 1L << 30;
    private static final long SAMBA_MEMORY = 16L << 30;
    private static final long HYPERV_CAPACITY = 1000L << 30;
    private static final Duration CALL = Duration.ofMillis(50);
    private static final Duration REDFISH_CALL = Duration.ofMillis(300);
    private static final Duration CALL_MAX = Duration.ofSeconds(1);
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofMillis(5);
    private static final Duration LOOK = Duration.ofMillis(100);

    /** Outlasts what a crash or a rejoin leaves pending: leases, settling and fencing device commands. */
    private static final Duration REST = Duration.ofSeconds(4);

    private enum Fencing {
        NONE,
        IPMI,
        REDFISH
    }

    private enum Crash {
        /** Everything on the host stops, as in a kernel panic. Its controller still reports power on. */
        SYSTEM,
        /** The host loses power. Its separately powered controller reports that. */
        POWER
    }

    private enum Guests {
        QEMU,
        SIM,
        HYPERV {
            @Override
            public String toString() {
                return "hyperv-emulated";
            }
        }
    }

    private enum Victim {
        /** Any host but the coordinator's. */
        OTHER,
        COORDINATOR,
        /** Each in turn. */
        BOTH
    }

    @Option(names = "--runs", description = "Crashes of each kind. Default: 20, or 1 with hyperv-emulated.")
    private @Nullable Integer wantedRuns;

    @Option(names = "--vms", defaultValue = "1", description = "Guests on the host that dies, 1 to 1000. Default: 1.")
    private int vms;

    @Option(
            names = {"--guests", "--hypervisor"},
            description = "qemu: real guests, up to 200; sim: simulated ones, and how the cluster answers meanwhile is"
                    + " measured too, only without --fencing and --victim; hyperv-emulated: the same restriction, and the calls, the time from the proof until each VM runs and the pause of all VMs are measured. Default: sim for more than 20 guests where that"
                    + " is possible.")
    private @Nullable Guests guests;

    @Option(
            names = "--delay",
            paramLabel = "TIME",
            converter = Durations.class,
            description =
                    "What emulated Hyper-V hosts or Redfish controllers add to each call, up to 1s. Default: 50ms and 300ms.")
    private @Nullable Duration delay;

    @Option(
            names = "--samba",
            paramLabel = "MODE",
            description =
                    "With hyperv-emulated: keep the VMs on a real Samba server. MODE is leases or no-leases: how hosts hold their VMs' files. Needs root.")
    private @Nullable String samba;

    @Option(
            names = "--compare",
            split = ",",
            paramLabel = "VARIANT",
            description =
                    "With --samba: further failovers. small: VMs of 64MiB; denied: agents that may not close handles; or none. Default: small,denied.")
    private @Nullable Set<SambaFailover.Variant> variants;

    @Mixin
    private BaselineOption baseline = new BaselineOption();

    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            converter = Sizes.class,
            description = "Memory of each emulated Hyper-V VM. Default: 1GiB, or 16GiB with --samba.")
    private @Nullable Long hypervMemory;

    @Option(
            names = "--fencing",
            defaultValue = "none",
            description = "none: death is proved by leases alone; ipmi: each host has a controller (ipmi_sim, driven by"
                    + " fence_ipmilan); redfish: an emulated controller. Both need root. Default: none.")
    private Fencing fencing = Fencing.NONE;

    @Option(
            names = "--victim",
            defaultValue = "other",
            description = "other: a host that is not the coordinator's; coordinator: the coordinator's; both: each in"
                    + " turn. Default: other.")
    private Victim victim = Victim.OTHER;

    @Option(
            names = "--crash",
            defaultValue = "system",
            description = "system: everything that the host executes ends at once, its controller still says on;"
                    + " power: the host loses its power, and its controller says off; needs --fencing."
                    + " Default: system.")
    private Crash crash = Crash.SYSTEM;

    @Option(names = "--loopback", description = "Ports on loopback instead of network namespaces, also as root.")
    private boolean isLoopback;

    @Option(names = "--tls", description = "Let the cluster use mutual TLS; only with real guests.")
    private boolean tls;

    @Option(
            names = "--blip",
            paramLabel = "TIME",
            converter = Durations.class,
            description = "The cluster's lease.blip; not with simulated guests. Default: that of a new cluster.")
    private Duration blip = LeaseTerms.DEFAULTS.blip();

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

    @Override
    void measure(Path folder, RawFile figures) throws IOException, InterruptedException {
        int runs = Objects.requireNonNullElse(wantedRuns, guests == Guests.HYPERV ? 1 : RUNS);
        require(runs > 0, "--runs", runs, "> 0");
        require(vms > 0 && vms <= 1_000, "--vms", vms, "1 to 1000");
        require(crash == Crash.SYSTEM || fencing != Fencing.NONE, "--crash", "power", "system without --fencing");
        require(samba != null || variants == null, "--compare", "given", "only with --samba");
        require(samba != null || baseline.program().isEmpty(), "--baseline", "given", "only with --samba");
        if (guests == Guests.HYPERV) {
            measureHyperv(folder, runs, figures);
            return;
        }
        require(samba == null, "--samba", "given", "only with --hypervisor hyperv-emulated");
        require(hypervMemory == null, "--memory", "given", "only with --hypervisor hyperv-emulated");
        require(
                delay == null || fencing == Fencing.REDFISH,
                "--delay",
                "given",
                "only with --hypervisor hyperv-emulated or --fencing redfish");
        boolean maySimulate = !tls && fencing == Fencing.NONE && victim == Victim.OTHER;
        if (guests == Guests.SIM || (guests == null && vms > REAL_USUALLY && maySimulate)) {
            require(fencing == Fencing.NONE, "--fencing", Words.of(fencing), "none with simulated guests");
            require(
                    victim == Victim.OTHER,
                    "--victim",
                    victim.name().toLowerCase(Locale.ROOT),
                    "other with simulated guests");
            require(blip.equals(LeaseTerms.DEFAULTS.blip()), "--guests", "sim", "qemu with --blip");
            require(!tls, "--guests", "sim", "qemu with --tls");
            LargeHost.measure(program(), folder, runs, vms, out(), figures);
            return;
        }
        require(vms <= REAL_MOST, "--vms", vms, "1 to " + REAL_MOST + " with real guests");
        Optional<String> hindrance = isLoopback ? Optional.of("--loopback") : LabSetup.namespaceHindrance();
        boolean isNamespaced = hindrance.isEmpty();
        require(
                fencing == Fencing.NONE || isNamespaced,
                "--fencing",
                Words.of(fencing),
                "none: " + hindrance.orElse(""));
        if (fencing == Fencing.IPMI) {
            LabSetup.deviceHindrance().ifPresent(why -> require(false, "--fencing", "ipmi", "none: " + why));
        }
        Set<Integer> devices = fencing == Fencing.NONE ? Set.of() : Set.of(1, 2, 3);
        Path root = Files.createDirectories(folder.resolve("lab"));
        // All guests must fit on the two survivors, and on the one host before it dies.
        long memoryMiB = (vms + 1) * 2L * (MEMORY >> 20);
        LabCluster.Layout layout = new LabCluster.Layout(
                Collections.nCopies(NODES, memoryMiB),
                NODES,
                isNamespaced,
                devices,
                Optional.of(Objects.requireNonNullElse(delay, REDFISH_CALL))
                        .filter(unused -> fencing == Fencing.REDFISH));
        try (LabCluster lab = LabCluster.withDefaults(root, layout);
                GuestLedger ledger = new GuestLedger(root)) {
            if (tls) {
                lab.requireTls(root);
            }
            lab.nodes().forEach(lab::powerOn);
            awaitAll(lab);
            prepare(lab);
            for (int run = 0; run < runs; run++) {
                if (victim != Victim.COORDINATOR) {
                    crash(run, false, lab, ledger, figures);
                }
                if (victim != Victim.OTHER) {
                    crash(run, true, lab, ledger, figures);
                }
            }
            unnoticed = new LongestBlip(lab, ledger, names()).find(() -> choose(lab, false), blip, isNamespaced);
            figures.write(figures.line("blip")
                    .put("vms", vms)
                    .put("setting_ms", blip.toMillis())
                    .put("unnoticed_ms", unnoticed.toMillis()));
            if (!ledger.doubles().isEmpty()) {
                throw new IOException("guests executed twice at a time: " + ledger.doubles());
            }
        }
        print(isNamespaced);
    }

    private void measureHyperv(Path folder, int runs, RawFile figures) throws IOException, InterruptedException {
        HypervBenchCluster.Setup setup = hypervSetup();
        if (samba == null) {
            new HypervFailover(setup, out(), figures).measure(folder, runs);
            return;
        }
        require(Set.of("leases", "no-leases").contains(samba), "--samba", samba, "leases or no-leases");
        SambaServer.hindrance()
                .ifPresent(why -> require(false, "--samba", "given", "a machine that can run Samba: " + why));
        new SambaFailover(setup, samba.equals("leases"), out(), figures)
                .measure(
                        folder,
                        runs,
                        Objects.requireNonNullElse(variants, EnumSet.allOf(SambaFailover.Variant.class)),
                        baseline.program());
    }

    private HypervBenchCluster.Setup hypervSetup() {
        Duration each = Objects.requireNonNullElse(delay, CALL);
        require(each.compareTo(CALL_MAX) <= 0, "--delay", DurationText.format(each), "up to 1s");
        require(
                !tls && fencing == Fencing.NONE && victim == Victim.OTHER,
                "--hypervisor",
                Guests.HYPERV,
                "qemu with --tls, --fencing or --victim");
        long memory = Objects.requireNonNullElse(hypervMemory, samba == null ? HYPERV_MEMORY : SAMBA_MEMORY);
        require(
                memory >= SambaFailover.SMALL_MEMORY && memory <= HYPERV_CAPACITY / vms,
                "--memory",
                SizeText.format(memory),
                "at least 64MiB, and at most " + SizeText.format(HYPERV_CAPACITY) + " for all VMs together");
        return new HypervBenchCluster.Setup(program(), vms, memory, each, blip, Optional.empty());
    }

    private static void awaitAll(LabCluster lab) {
        lab.awaitAllWell(new TreeSet<>(lab.nodes()));
    }

    private void prepare(LabCluster lab) {
        // This many crashes in quick succession would trigger quarantine.
        var unused = lab.ask(stub -> stub.setConfig(SetConfigRequest.newBuilder()
                .setContext(LabCluster.context())
                .putValues("failover.quarantineAfter", "0")
                .putValues("lease.blip", DurationText.format(blip))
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
        Waits.pass(LeaseTerms.DEFAULTS.withBlip(blip).duration().multipliedBy(2));
    }

    private List<String> names() {
        return IntStream.rangeClosed(1, vms).mapToObj(number -> "vm" + number).toList();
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
        long atNanos = crash == Crash.SYSTEM ? lab.crash(dies) : lab.losePower(dies);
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
        lab.awaitStatus("all guests run on " + dies, now -> on(now, dies) == vms);
        awaitAll(lab);
        return dies;
    }

    /** A host that is back takes no VMs while its fencing device may still switch it off. */
    private static boolean beginsMove(LabCluster lab, String vm, String target) {
        try {
            var unused = lab.ask(stub -> stub.migrateVm(MigrateVmRequest.newBuilder()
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
        GetStatusResponse status = lab.awaitStatus("somebody coordinates", unused -> true);
        double takeover = millis(at, status.getCoordinatorSince());
        double first = back.get(0);
        double last = back.get(back.size() - 1);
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
                .put("fencing", fencing.name().toLowerCase(Locale.ROOT))
                .put("crash", crash.name().toLowerCase(Locale.ROOT))
                .put("vms", vms)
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
        out().printf(
                        "%d hosts in %s, fencing %s, %d guests on the host that %s%n",
                        NODES,
                        isNamespaced ? "network namespaces" : "one, on loopback",
                        fencing == Fencing.NONE ? "by leases alone" : "by " + fencing,
                        vms,
                        crash == Crash.SYSTEM ? "crashes" : "loses its power");
        print("another host than the coordinator's dies", ofOthers);
        print("the coordinator's host dies", ofCoordinators);
        out().printf(
                        "longest %s that no guest noticed: %.2f s%n",
                        isNamespaced ? "outage of the host's network" : "stall of the host's agent",
                        unnoticed.toMillis() / 1e3);
    }

    private void print(String what, Figures figures) {
        if (figures.first.size() == 0) {
            return;
        }
        out().printf("%s, %d times%n%-44s %8s %8s %8s%n", what, figures.first.size(), "  s", "P50", "P90", "MAX");
        if (figures.takeover.size() > 0) {
            row("crash to new coordinator", figures.takeover);
        }
        row("detection: crash to suspicion", figures.detection);
        row("proof: suspicion to fenced", figures.proof);
        row("start: fenced to first guest counting", figures.start);
        row("crash to first guest counting again", figures.first);
        if (vms > 1) {
            row("crash to last guest counting again", figures.last);
        }
    }

    private void row(String what, Sample sample) {
        out().printf(
                        "  %-42s %8.2f %8.2f %8.2f%n",
                        what, sample.median() / 1e3, sample.percentile(0.9) / 1e3, sample.max() / 1e3);
    }
}
