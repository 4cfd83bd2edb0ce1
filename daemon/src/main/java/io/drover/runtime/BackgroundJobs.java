package io.drover.runtime;

import io.drover.api.history.Histories;
import io.drover.api.history.HistoryReplicator;
import io.drover.api.notify.ProblemEvents;
import io.drover.config.HypervisorConfig;
import io.drover.hyperv.host.DomainControllers;
import io.drover.hypervisor.HostFacts;
import io.drover.model.VmId;
import io.drover.model.report.NodeReport;
import io.drover.node.Node;
import io.drover.qemu.QemuHypervisor;
import io.drover.runtime.process.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Starts an agent's periodic work. Each job has its own thread, because any of them may block. */
record BackgroundJobs(AgentBasics agent, LeaseWiring lease, NodeWiring host, ApiWiring api) {
    /** How often the domain controllers are looked up. */
    private static final Duration LOOK_UP_EVERY = Duration.ofMinutes(10);

    /** Starts the jobs that must outlast the node, so that they see how it stops. */
    void startRecording() {
        agent.closing()
                .add(
                        "backups",
                        new ScheduledBackups(
                                        agent.data().path(),
                                        lease::isVoter,
                                        api.service(),
                                        AgentBasics.WALL,
                                        agent.reasons())
                                .start());
        startHistories();
        ProblemEvents problems = new ProblemEvents(api.access()::ownStatus, agent.reasons()::tell);
        agent.newLoop("problem events", "drover-problems")
                .every(
                        ProblemEvents.POLL_EVERY,
                        () -> problems.poll(agent.clock().instant()));
        Supplier<List<VmId>> newGuests = () -> host.loop()
                .ask(() -> CompletableFuture.completedFuture(node().guestsToAdd()))
                .join();
        agent.closing()
                .add(
                        "new VMs",
                        new NewVms(agent.config().node(), newGuests, api.service(), agent.clock(), agent.reasons())
                                .start());
    }

    private void startHistories() {
        Histories histories = api.histories();
        Duration second = Duration.ofSeconds(1);
        agent.newLoop("history keeper", "drover-history")
                .every(second, () -> histories.tend(lease.isVoter(), node().lastReport()));
        EventLoop copier = agent.newLoop("event copier", "drover-event-copies");
        HistoryReplicator replicator = histories.replicator(agent.journal(), copier::execute);
        copier.every(Duration.ofMillis(250), replicator::archiveOwnEvents);
        copier.every(
                second, () -> replicator.replicate(lease.isVoter(), api.access().peerNames(), api.access()::agent));
        agent.newLoop("guest log", "drover-guest-log").every(second, () -> {
            node().recentPolls()
                    .forEach(poll -> histories.addPoll(poll, node().facts().flatMap(HostFacts::bootedAt)));
            node().lastReport()
                    .flatMap(NodeReport::windows)
                    .ifPresent(windows -> histories.followWindows(windows.cluster()));
            api.access().passLossesTo(histories::addLoss);
        });
    }

    /** Starts the jobs that need a running node. */
    void startUpkeep() {
        BlockedLoopAlarm alarm =
                new BlockedLoopAlarm(host.loop()::sinceLastTurn, agent.data().path(), AgentProcess::abort);
        agent.newLoop("loop alarm", "drover-loop-alarm").every(BlockedLoopAlarm.POLL_EVERY, alarm::poll);
        if (host.hypervisor() instanceof QemuHypervisor qemu) {
            LongSupplier membership = () -> node().isMember() ? node().incarnation() : 0;
            DiskSweeper sweeper = new DiskSweeper(
                    qemu::leftovers,
                    host.coordination().records(),
                    membership,
                    host.node().targets()::readsDisks,
                    host.files().orElseThrow()::isNeededByOthers);
            agent.closing().add("disk sweeper", sweeper.start());
        }
        if (agent.config().hypervisor() instanceof HypervisorConfig.Hyperv hyperv) {
            EventLoop lookups = agent.newLoop("lookups", "drover-lookups");
            Runnable lookUp = () -> host.parts().loginServersAre(DomainControllers.neededFor(hyperv));
            lookups.execute(lookUp);
            lookups.every(LOOK_UP_EVERY, lookUp);
        }
    }

    private Node node() {
        return host.node().node();
    }
}
