package io.drover.runtime;

import io.drover.api.ClusterAccess;
import io.drover.config.AgentConfig;
import io.drover.config.HypervisorConfig;
import io.drover.coordination.RecordStore;
import io.drover.hyperv.failover.FailoverParts;
import io.drover.hyperv.testfailover.HostResults;
import io.drover.hyperv.testfailover.HostTestFailovers;
import io.drover.hyperv.testfailover.RemovalRehearsals;
import io.drover.hypervisor.Mounts;
import io.drover.model.node.ProbeStatus;
import io.drover.model.settings.LeaseTerms;
import io.drover.node.port.Irreversible;
import io.drover.runtime.hostsetup.HostCheckServer;
import io.drover.runtime.hostsetup.VerificationServer;
import io.drover.runtime.process.Closing;
import io.drover.runtime.process.EventLoop;
import io.drover.runtime.process.Reasons;
import io.drover.runtime.process.Workers;
import io.drover.runtime.testfailover.RepairServer;
import io.drover.runtime.testfailover.ScratchServer;
import io.drover.runtime.testfailover.TestFailoverServer;
import io.grpc.BindableService;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Wires up an agent's part in test failovers, verifications and repairs, and applies the test results to real failovers.
 * Thread-safe.
 */
final class TestFailovers {
    private static final Duration TEND_EVERY = Duration.ofSeconds(5);

    private final AgentConfig config;
    private final HostResults results;
    private final RemovalRehearsals removalRehearsals;

    TestFailovers(AgentConfig config) {
        this.config = config;
        this.results = new HostResults(config.dataDirectory());
        this.removalRehearsals = new RemovalRehearsals(results, InstantSource.system());
    }

    FailoverParts parts(HypervisorConfig.Hyperv hyperv) {
        return FailoverParts.of(new Mounts(hyperv.mounts()), Optional.of(config.dataDirectory()))
                .with(results::of, removalRehearsals::request);
    }

    boolean hasPassedPlannedFailover() {
        return results.plannedFailover().hasPassed();
    }

    Optional<ProbeStatus> warning() {
        return results.warning();
    }

    /** Starts clearing away what an earlier agent has left, and returns the services. */
    List<BindableService> open(
            ClusterAccess cluster,
            RecordStore records,
            Supplier<LeaseTerms> terms,
            Optional<FileMoves> files,
            InstantSource clock,
            Reasons reasons,
            Closing closing) {
        Optional<HostTestFailovers> host = Optional.empty();
        if (hyperv().isPresent()) {
            HypervisorConfig.Hyperv hyperv = hyperv().get();
            HostTestFailovers own = closing.add(
                    "rehearsals",
                    new HostTestFailovers(
                            config.node().value(),
                            hyperv,
                            parts(hyperv),
                            config.dataDirectory(),
                            results,
                            new Irreversible(reasons),
                            files.orElseThrow()::objectionTo));
            EventLoop upkeep =
                    closing.add("rehearsal upkeep", new EventLoop("drover-scratch", clock, Thread.NORM_PRIORITY));
            upkeep.execute(own::tend);
            upkeep.every(TEND_EVERY, own::tend);
            upkeep.every(TEND_EVERY, () -> removalRehearsals.runIfDue(own, reasons::tell));
            host = Optional.of(own);
        }
        // A leader waits for acts, so the two never share their threads.
        Workers acts = closing.add("rehearsal acts", new Workers("drover-scratch"));
        Workers leaders = closing.add("rehearsal leaders", new Workers("drover-rehearsal"));
        TestFailoverServer leader = new TestFailoverServer(cluster, records, terms, leaders, clock, reasons);
        return List.of(
                new ScratchServer(host, acts),
                leader,
                new RepairServer(cluster, records, leader::hosts, host, new Irreversible(reasons), leaders, acts),
                new HostCheckServer(hyperv(), acts),
                new VerificationServer(leader::hosts, cluster::agent, leaders));
    }

    private Optional<HypervisorConfig.Hyperv> hyperv() {
        return !config.isWitness() && config.hypervisor() instanceof HypervisorConfig.Hyperv own
                ? Optional.of(own)
                : Optional.empty();
    }
}
