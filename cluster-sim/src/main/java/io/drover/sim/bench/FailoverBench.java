package io.drover.sim.bench;

import io.drover.model.settings.LeaseTerms;
import io.drover.model.text.DurationText;
import io.drover.model.text.SizeText;
import io.drover.model.text.Words;
import io.drover.shell.Durations;
import io.drover.shell.Sizes;
import io.drover.sim.bench.QemuFailover.Crash;
import io.drover.sim.bench.QemuFailover.Fencing;
import io.drover.sim.bench.QemuFailover.Victim;
import io.drover.sim.lab.LabSetup;
import io.drover.sim.samba.SambaServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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
    private static final int RUNS = 20;
    private static final int REAL_USUALLY = 20;
    private static final int REAL_MOST = 200;
    private static final long HYPERV_MEMORY = 1L << 30;
    private static final long SAMBA_MEMORY = 16L << 30;
    private static final long HYPERV_CAPACITY = 1000L << 30;
    private static final Duration CALL = Duration.ofMillis(50);
    private static final Duration REDFISH_CALL = Duration.ofMillis(300);
    private static final Duration CALL_MAX = Duration.ofSeconds(1);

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
    private Duration toleratedInterruption = LeaseTerms.DEFAULTS.toleratedInterruption();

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
            require(
                    toleratedInterruption.equals(LeaseTerms.DEFAULTS.toleratedInterruption()),
                    "--guests",
                    "sim",
                    "qemu with --blip");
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
        new QemuFailover(
                        new QemuFailover.Setup(
                                vms,
                                fencing,
                                Objects.requireNonNullElse(delay, REDFISH_CALL),
                                victim,
                                crash,
                                tls,
                                toleratedInterruption),
                        out())
                .measure(folder, runs, isNamespaced, figures);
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
        return new HypervBenchCluster.Setup(program(), vms, memory, each, toleratedInterruption, Optional.empty());
    }
}
