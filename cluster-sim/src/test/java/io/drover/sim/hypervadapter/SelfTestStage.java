package io.drover.sim.hypervadapter;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.cli.command.HostServices.SelfTestPart;
import io.drover.config.ConfigFile;
import io.drover.config.HypervisorConfig;
import io.drover.hyperv.assumptions.AssumptionResult;
import io.drover.hyperv.assumptions.AssumptionTable;
import io.drover.hyperv.failover.FailoverParts;
import io.drover.hyperv.failover.TestedAbility;
import io.drover.hyperv.guests.KnownRegistrations;
import io.drover.hyperv.testfailover.AgentUnderTest;
import io.drover.hyperv.testfailover.LocalMachine;
import io.drover.hyperv.testfailover.SingleHostTestFailover;
import io.drover.hypervisor.Mounts;
import io.drover.node.TestLog;
import io.drover.node.port.Irreversible;
import io.drover.platform.polling.MonotonicClock;
import io.drover.runtime.hostsetup.HostSelfTest;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.EmulatedHostsSettings;
import io.drover.sim.hyperv.EmulatedHostsSettingsBuilder;
import io.drover.sim.hyperv.host.EnabledState;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.host.Vm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** One emulated host with the self-test's configuration, and a VM of the user's that is off. */
final class SelfTestStage implements LocalMachine, AutoCloseable {
    static final String HOST = "HV1";
    private static final String FOLDER = "C:\\ClusterStorage\\drover-self-test";

    final EmulatedHosts hosts;
    final Path config;
    final Path output;
    private final Instant begunAt;
    private final long begunNanos;
    final List<String> lines = new ArrayList<>();
    boolean findsWorkers = true;
    boolean isAgentFrozen;
    boolean isWinRmRunning = true;

    /** Runs whenever the test reads the clock or waits. */
    Runnable onTick = () -> {};

    SelfTestStage(Path folder) throws IOException {
        hosts = EmulatedHosts.start(EmulatedHostsSettingsBuilder.builder(
                        EmulatedHostsSettings.usual(folder).of(1, 0).faster(20))
                .tickEvery(Duration.ofSeconds(2))
                .build());
        begunAt = hosts.now();
        begunNanos = hosts.timer().nanos();
        Emulated.create(hosts, HOST, TwoHosts.VM, TwoHosts.MEMORY_MIB, TwoHosts.GUID);
        Files.createDirectories(hosts.resolve(HOST, FOLDER));
        output = folder.resolve("output");
        config = Emulated.agentFile(hosts, HOST, folder);
        Files.writeString(
                config,
                Files.readString(config)
                        .replace("cluster: test", "cluster: drover-self-test")
                        .replace(EmulatedHosts.SHARE, FOLDER)
                        .replaceFirst("(?s) *liveMigration:.*", ""));
    }

    /** Returns the time for the self-test. A busy machine does not hasten it, as it would the hosts' time. */
    Instant now() {
        return begunAt.plus(hosts.timer().since(begunNanos));
    }

    private FailoverParts parts() {
        return new FailoverParts(
                new Mounts(hosts.mounts(HOST)),
                EmulatedShares.of(hosts, HOST),
                new KnownRegistrations(Optional.empty(), hosts::now),
                vm -> TestedAbility.UNTESTED,
                () -> {
                    onTick.run();
                    return now();
                },
                new MonotonicClock() {
                    @Override
                    public long nanos() {
                        return hosts.timer().nanos();
                    }

                    @Override
                    public boolean sleep(Duration length) {
                        onTick.run();
                        return hosts.timer().sleep(length);
                    }
                },
                Optional.empty());
    }

    @CanIgnoreReturnValue
    boolean run(SelfTestPart part) throws IOException {
        return new HostSelfTest(config, output, () -> this, lines::add, host -> parts()).run(part);
    }

    /** Runs the checks that need no agent, and returns the recording. */
    HostRecording testHost() throws IOException {
        run(SelfTestPart.HOST);
        run(SelfTestPart.REPORT);
        return HostRecording.read(output.resolve("records.jsonl"));
    }

    AssumptionTable testAgent(AgentUnderTest agent) throws IOException {
        List<AssumptionResult> results = new ArrayList<>();
        try (SingleHostTestFailover testFailover = new SingleHostTestFailover(
                (HypervisorConfig.Hyperv) ConfigFile.read(config).hypervisor(),
                parts(),
                Files.createDirectories(output),
                new Irreversible(new TestLog()),
                exchange -> {},
                results::add)) {
            testFailover.testAgent(this, agent);
        }
        return AssumptionTable.of(results);
    }

    /** Returns the host's VMs, and the entries of the test's folder. */
    List<String> contents() throws IOException {
        return Stream.concat(
                        hosts.host(HOST).vms().stream().map(Vm::name),
                        EmulatedShares.of(hosts, HOST).list(FOLDER).stream())
                .toList();
    }

    OtherHands hands(String guid) {
        return new OtherHands(hosts.host(HOST), hosts.host(HOST).vm(guid).orElseThrow());
    }

    EnabledState state(String guid) {
        return hosts.host(HOST).vm(guid).orElseThrow().state();
    }

    @Override
    public boolean hasWorker(String guid) {
        return findsWorkers && state(guid) == EnabledState.RUNNING;
    }

    @Override
    public boolean endWorker(String guid) {
        boolean isFound = hasWorker(guid);
        if (isFound) {
            hands(guid).endWorker();
        }
        return isFound;
    }

    @Override
    public void setAgentFrozen(boolean isFrozen) {
        isAgentFrozen = isFrozen;
    }

    @Override
    public void setWinRmRunning(boolean isRunning) {
        isWinRmRunning = isRunning;
    }

    @Override
    public void close() {
        hosts.close();
    }
}
