package io.drover.hyperv.testfailover;

import io.drover.config.HypervisorConfig;
import io.drover.hyperv.HypervHypervisor;
import io.drover.hyperv.assumptions.Assumption;
import io.drover.hyperv.assumptions.AssumptionResult;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervConnection;
import io.drover.hyperv.failover.FailoverParts;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.host.Capacity;
import io.drover.hyperv.wsman.WsmanExchange;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.ScratchRemovals;
import io.drover.model.text.Summaries;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The test failover that the self-test runs on one host. It reports assumptions instead of steps, and stores no result for
 * later failovers. Failed checks are reported, not thrown. Blocks; not thread-safe.
 */
public final class SingleHostTestFailover implements AutoCloseable {
    private final HostTestFailovers host;
    private final HypervHypervisor adapter;
    private final HostCalls calls;
    private final FailoverParts parts;
    private final AssumptionChecks checks;
    private final LoopbackShareChecks share;

    /**
     * Does not contact the host.
     *
     * @param stateFolder an existing folder for the note of what has to be cleaned up
     * @param wire receives all WS-Management traffic, on any thread
     */
    public SingleHostTestFailover(
            HypervisorConfig.Hyperv config,
            FailoverParts parts,
            Path stateFolder,
            ScratchRemovals removals,
            Consumer<WsmanExchange> wire,
            Consumer<AssumptionResult> results) {
        this.host = new HostTestFailovers(
                "self-test",
                config,
                parts,
                stateFolder,
                new HostResults(stateFolder),
                removals,
                folder -> Optional.empty(),
                wire);
        this.adapter = HypervHypervisor.of(config, parts, wire);
        this.calls = new HostCalls(HypervConnection.open(config, wire), parts.timer());
        this.parts = parts;
        this.checks = new AssumptionChecks(results);
        this.share = new LoopbackShareChecks(config, parts, checks);
    }

    /**
     * Tests everything that needs no agent.
     *
     * @param smokeTest runs the smoke test, and returns its failures
     * @throws TestFailoverFailure if the scratch VMs cannot be removed
     */
    public void testHost(LocalMachine machine, Supplier<List<String>> smokeTest) {
        withBench(bench -> {
            new CallChecks(bench, adapter, machine).run(smokeTest);
            new RefusalChecks(bench, adapter).run();
            new FailoverChecks(bench).run();
        });
    }

    /** Tests the file calls on the loopback share, without Hyper-V. */
    public void testShare() {
        share.run();
    }

    /** Tests the running agent and its watchdog process. Throws like {@link #testHost}. */
    public void testAgent(LocalMachine machine, AgentUnderTest agent) {
        withBench(bench -> new AgentChecks(bench, machine, agent).run());
    }

    private void withBench(Consumer<ScratchBench> test) {
        // An earlier part may have been killed while vmms was stopped.
        cleanUp();
        if (!checks.check(Assumption.WINRM_LOGIN, this::logIn)) {
            return;
        }
        TestFailoverHost.Readiness readiness = host.examine("", true);
        String tag = TestFailoverSteps.newTag();
        try {
            host.begin(tag, readiness.folder());
            test.accept(new ScratchBench(host, readiness, tag, calls, parts, checks));
        } finally {
            cleanUp();
        }
    }

    private String logIn() {
        try {
            // The first call may have to wait for WMI to load its provider.
            Patience patience = new Patience(parts, () -> false);
            int vms = patience.retrying(
                            e -> e.kind() == HypervisorException.Kind.TIMEOUT, new Inventory(calls)::systems)
                    .size();
            return Summaries.count(vms, "VM") + " on Windows " + new Capacity(calls).windowsVersion();
        } catch (HypervisorException e) {
            throw TestFailoverFailure.wrong(e.getMessage() + "; " + e.remedy());
        }
    }

    /** Removes the scratch VMs of this or an earlier process, and starts vmms. Throws like {@link #testHost}. */
    public void cleanUp() {
        host.endAny();
    }

    @Override
    public void close() {
        host.close();
        adapter.close();
        calls.close();
    }
}
