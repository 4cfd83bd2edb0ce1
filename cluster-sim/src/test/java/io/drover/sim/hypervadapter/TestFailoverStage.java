package io.drover.sim.hypervadapter;

import io.drover.hyperv.failover.FailoverParts;
import io.drover.hyperv.failover.TestedAbility;
import io.drover.hyperv.files.ShareFiles;
import io.drover.hyperv.guests.KnownRegistrations;
import io.drover.hyperv.testfailover.FinishedStep;
import io.drover.hyperv.testfailover.HostResults;
import io.drover.hyperv.testfailover.HostTestFailovers;
import io.drover.hyperv.testfailover.Patience;
import io.drover.hyperv.testfailover.PlannedFailoverRehearsal;
import io.drover.hyperv.testfailover.RemovalRehearsals;
import io.drover.hyperv.testfailover.TestFailoverPlan;
import io.drover.hyperv.testfailover.TestFailoverSteps;
import io.drover.hypervisor.Mounts;
import io.drover.hypervisor.RemovalUrgency;
import io.drover.model.node.ProbeStatus;
import io.drover.model.vm.VmSpec;
import io.drover.node.TestLog;
import io.drover.node.port.Irreversible;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.EmulatedHostsSettings;
import io.drover.sim.hyperv.EmulatedHostsSettingsBuilder;
import io.drover.sim.hyperv.host.Vm;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** Two emulated hosts with what their agents have for test failovers. HV1 also has a VM of its own, which is off. */
final class TestFailoverStage implements AutoCloseable {
    static final List<String> HOSTS = List.of("HV1", "HV2");
    static final Optional<Duration> WITH_RESTARTS = Optional.of(Duration.ofSeconds(10));

    final EmulatedHosts hosts;
    final List<FinishedStep> steps = new ArrayList<>();
    final Map<String, HostTestFailovers> agents = new HashMap<>();
    UnaryOperator<ShareFiles> shares = UnaryOperator.identity();

    private final Path folder;
    private final Map<String, HostResults> results = new HashMap<>();
    private final List<HostTestFailovers> all = new ArrayList<>();

    TestFailoverStage(Path folder) throws IOException {
        this(
                folder,
                EmulatedHostsSettingsBuilder.builder(
                                EmulatedHostsSettings.usual(folder).of(2, 0).faster(20))
                        .tickEvery(Duration.ofSeconds(2))
                        .build());
    }

    TestFailoverStage(Path folder, EmulatedHostsSettings settings) throws IOException {
        this.folder = folder;
        hosts = EmulatedHosts.start(settings);
        Emulated.create(hosts, "HV1", TwoHosts.VM, TwoHosts.MEMORY_MIB, TwoHosts.GUID);
        HOSTS.forEach(this::startAgent);
    }

    /** The one before it is not closed, as after a crash. */
    void startAgent(String host) {
        try {
            Path data = Files.createDirectories(folder.resolve("agent-" + host));
            HostResults kept = new HostResults(data);
            FailoverParts parts = new FailoverParts(
                    new Mounts(hosts.mounts(host)),
                    shares.apply(EmulatedShares.of(hosts, host)),
                    new KnownRegistrations(Optional.empty(), hosts::now),
                    kept::of,
                    hosts::now,
                    hosts.timer(),
                    Optional.empty());
            HostTestFailovers agent = new HostTestFailovers(
                    host,
                    Emulated.config(hosts, host, folder),
                    parts,
                    data,
                    kept,
                    new Irreversible(new TestLog()),
                    place -> Optional.empty());
            all.add(agent);
            agents.put(host, agent);
            results.put(host, kept);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void misbehave(Misbehaviour which, boolean isOn) {
        HOSTS.forEach(host -> hosts.misbehave(host, which, isOn));
    }

    TestFailoverPlan plan(Optional<Duration> watch) {
        return TestFailoverPlan.of(agents.get("HV1"), agents.get("HV2"), "", vms -> Duration.ofSeconds(30), watch);
    }

    void rehearse(Optional<Duration> watch) {
        rehearse(plan(watch), () -> false);
    }

    void rehearse(TestFailoverPlan plan, BooleanSupplier isCancelled) {
        steps.clear();
        var _ = new TestFailoverSteps(
                        plan,
                        TestFailoverSteps.newTag(),
                        new Patience(hosts::now, hosts.timer(), isCancelled),
                        steps::add)
                .run();
    }

    void testPlannedFailover(BooleanSupplier isCancelled) {
        steps.clear();
        PlannedFailoverRehearsal.of(agents.get("HV1"), agents.get("HV2"))
                .run(TestFailoverSteps.newTag(), new Patience(hosts::now, hosts.timer(), isCancelled), steps::add);
    }

    /** Returns what the hosts' agents report. */
    List<Boolean> hasPassedPlannedFailover() {
        return HOSTS.stream()
                .map(host -> results.get(host).plannedFailover().hasPassed())
                .toList();
    }

    List<String> stepsThat(FinishedStep.Verdict verdict) {
        return steps.stream()
                .filter(step -> step.verdict() == verdict)
                .map(step -> step.name() + " on " + step.node() + ": " + step.detail())
                .toList();
    }

    /** Asks HV1 for its own test of a removal, and returns the events. */
    List<String> testRemoval(RemovalUrgency urgency) {
        List<String> events = new ArrayList<>();
        RemovalRehearsals trials = new RemovalRehearsals(results.get("HV1"), hosts::now);
        trials.request(vmOnShare(), urgency);
        trials.runIfDue(agents.get("HV1"), reason -> events.add(reason.text()));
        return events;
    }

    /** Returns what failovers go by, on each host. */
    List<TestedAbility> known() {
        return HOSTS.stream().map(host -> results.get(host).of(vmOnShare())).toList();
    }

    /** Returns what the status of a host's node says of its test failovers. */
    Optional<String> warning(String host) {
        return results.get(host).warning().map(ProbeStatus::evidence);
    }

    private static VmSpec vmOnShare() {
        return TwoHosts.spec()
                .knownAs(TwoHosts.GUID, EmulatedHosts.SHARE + "\\web\\Virtual Machines\\" + TwoHosts.GUID + ".vmcx");
    }

    /** Returns the VMs and the entries of the share that were not there at first, and says if the first VM is gone. */
    List<String> changes() throws IOException {
        List<String> found = new ArrayList<>(EmulatedShares.of(hosts, "HV1").list(EmulatedHosts.SHARE));
        HOSTS.forEach(host -> hosts.host(host).vms().stream().map(Vm::name).forEach(found::add));
        for (String part : List.of("folder", "registration")) {
            if (!found.remove("web")) {
                found.add("the " + part + " of web is gone");
            }
        }
        return found;
    }

    @Override
    public void close() {
        all.forEach(HostTestFailovers::close);
        hosts.close();
    }
}
