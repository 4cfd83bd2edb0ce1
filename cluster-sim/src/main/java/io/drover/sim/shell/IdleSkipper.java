package io.drover.sim.shell;

import io.drover.coordination.RecordKind;
import io.drover.engine.coordinator.failover.FencingDuties;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Suspicion;
import io.drover.engine.lease.LeaseVoter;
import io.drover.model.NodeId;
import io.drover.model.node.LeaseState;
import io.drover.model.node.RenewalSeen;
import io.drover.model.node.VoterSet;
import io.drover.model.report.GuestReport;
import io.drover.model.report.NodeReport;
import io.drover.model.settings.BalanceMode;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.node.lease.LeaseKeeper;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.world.Machine;
import io.drover.sim.world.SimWindowsCluster;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Skips idle periods: nothing is in flight, no component is about to notice anything, every VM is in its desired state,
 * and the coordinator would decide nothing either now or at the end of the period. The identical renewals and reports
 * of the period are run once at its end.
 */
final class IdleSkipper {
    private static final long MILLI = 1_000_000L;
    private static final long POLL_EVERY = 500 * MILLI;
    private static final long SHORTEST = 2_000 * MILLI;
    private static final long LONGEST = 6 * 3_600_000 * MILLI;
    private static final long FIRST = 16_000 * MILLI;
    private static final long WINDOWS_REPORTED = 15_000 * MILLI;

    /** The tasks that a skip has made late keep the agents busy for so long, which is no sign of anything new. */
    private static final long CATCHING_UP = 3_000 * MILLI;

    private final SimCluster cluster;
    private final Kernel kernel;
    private long lookAt = 5_000 * MILLI;
    private long stride = FIRST;
    private long leaptTo;
    private long incarnations;

    IdleSkipper(SimCluster cluster) {
        this.cluster = cluster;
        this.kernel = cluster.world().kernel();
    }

    /** Skips ahead if possible, but not past {@code end}. Returns whether it has. */
    boolean tryLeap(long end) {
        if (kernel.now() < Math.max(lookAt, cluster.disturbedAt() + POLL_EVERY) || !kernel.isQuiet()) {
            return false;
        }
        long latest = Math.min(end, kernel.nextPlanned()) - MILLI;
        if (latest - kernel.now() < SHORTEST) {
            return false;
        }
        lookAt = kernel.now() + POLL_EVERY;
        if (hasAnyoneJoined() || !isQuiet()) {
            stride = kernel.now() - leaptTo > CATCHING_UP ? FIRST : stride;
            return false;
        }
        long length =
                quietLength(Math.min(isServerAway() || hasWindowsCluster() ? FIRST : stride, latest - kernel.now()));
        if (length < SHORTEST) {
            stride = FIRST;
            return false;
        }
        leap(kernel.now() + length);
        leaptTo = kernel.now();
        // Periodic tasks run at least once before the next skip.
        lookAt = kernel.now() + POLL_EVERY;
        stride = Math.min(LONGEST, stride * 2);
        return true;
    }

    /** Since the last look, that is. A watchdog process that had not seen the new lease before a skip would take it for a gap. */
    private boolean hasAnyoneJoined() {
        long before = incarnations;
        incarnations =
                cluster.agents().stream().mapToLong(SimAgent::incarnation).sum();
        return incarnations != before;
    }

    /** The agents replace such a server at a time of their own, which no projection shows. */
    private boolean isServerAway() {
        return cluster.plan().replaceAfter().isPresent()
                && cluster.world().ensemble().members().hosts().stream()
                        .anyMatch(host -> cluster.agent(host).isEmpty());
    }

    /** Its nodes read its signals at times of their own, and count how long each fault has lasted. */
    private boolean hasWindowsCluster() {
        return !cluster.world().windows().nodes().isEmpty();
    }

    private boolean isQuiet() {
        return cluster.world().ensemble().isSettled()
                && cluster.world().eras().isSettled()
                && isWindowsReported()
                && cluster.agents().stream()
                                .filter(agent -> agent.node().seat().epoch().isPresent())
                                .count()
                        <= 1
                && cluster.world().machines().stream().allMatch(this::isQuiet)
                && cluster.world().ensemble().truth(RecordKind.VMS).stream()
                        .allMatch(vm ->
                                isAsItShouldBe(vm) && cluster.staleHostOf(vm).isEmpty());
    }

    /** Windows acts by itself, and the agents learn of that only at their next polls. */
    private boolean isWindowsReported() {
        SimWindowsCluster windows = cluster.world().windows();
        return !hasWindowsCluster()
                || kernel.now() - Math.max(windows.changedAt(), cluster.disturbedAt()) > WINDOWS_REPORTED;
    }

    private boolean isQuiet(Machine machine) {
        if (machine.isFirewallNew()) {
            return false;
        }
        Optional<SimAgent> found = cluster.agent(machine.id());
        if (found.isEmpty() || machine.agent().isFrozen()) {
            return !machine.hypervisor().hasGuestsInMemory() && !machine.mayWatchdogStandIn();
        }
        SimAgent agent = found.get();
        if (agent.incarnation() == 0) {
            return !agent.store().canConnect() && !machine.hypervisor().hasGuestsInMemory();
        }
        boolean isHeld = agent.leaseState() == LeaseState.HELD && isSafe(agent) && isRenewedByMajority(agent);
        boolean isCutOff = agent.leaseState() != LeaseState.HELD
                && agent.leaseState() != LeaseState.ENDING
                && !isAboutToBeGranted(agent)
                && !machine.hypervisor().hasGuestsInMemory();
        return agent.isAtRest() && (isHeld || isCutOff) && knowsAllAddresses(agent);
    }

    /** An agent polls them, and could not offer a migration to a node that joined just before a skip. */
    private boolean knowsAllAddresses(SimAgent agent) {
        return !agent.store().canConnect()
                || cluster.world().ensemble().truth(RecordKind.LIVE).stream()
                        .allMatch(live ->
                                agent.node().neighbours().address(live.id()).isPresent());
    }

    /** Returns whether the agent's lease is not close to expiry. */
    private boolean isSafe(SimAgent agent) {
        LeaseTerms terms = cluster.terms();
        Duration least = terms.pauseBefore().plus(terms.renewEvery());
        return agent.lease()
                .keeper()
                .left()
                .filter(left -> left.compareTo(least) > 0)
                .isPresent();
    }

    /** Returns whether a node without a lease will get one on its next request, or learn whom to ask. */
    private boolean isAboutToBeGranted(SimAgent agent) {
        LeaseKeeper keeper = agent.lease().keeper();
        boolean canAsk = keeper.voters().version() > 0 && !keeper.isRevoked(agent.incarnation());
        return canAsk ? isRenewedByMajority(agent) : agent.store().canConnect();
    }

    /** Returns whether a majority grants. Each voter either grants or fails permanently. */
    private boolean isRenewedByMajority(SimAgent agent) {
        VoterSet voters = agent.lease().keeper().voters();
        return voters.members().stream().filter(voter -> grants(agent, voter)).count() >= voters.majority();
    }

    /** Sends a real renewal, as the node does constantly, because a reachable voter may still not grant. */
    private boolean grants(SimAgent agent, NodeId voter) {
        Optional<SimAgent> other = cluster.agent(voter)
                .filter(found -> found.machine().agent().isResponsive())
                .filter(found ->
                        cluster.network().carriesRenewals(agent.machine().id(), voter));
        long version = agent.lease().keeper().voters().version();
        return other.map(found -> found.lease()
                        .localVoter()
                        .renew(agent.machine().id(), agent.incarnation(), version, Duration.ZERO)
                        .answer())
                .filter(answer -> answer instanceof LeaseVoter.Answer.Granted)
                .isPresent();
    }

    private boolean isAsItShouldBe(VmRecord vm) {
        var hosts = cluster.ledger().account(vm.id()).hosts();
        // Agents keep these times, and the coordinator's projection does not show them.
        boolean isAgentWaiting = vm.outsideAct().flatMap(OutsideAct::at).isPresent()
                || (!vm.spec().resetAfter().isZero()
                        && hosts.stream()
                                .anyMatch(host ->
                                        cluster.machine(host).hypervisor().hasHung(vm.id())));
        boolean isFailingOver = vm.replica().underWay().isPresent()
                && vm.phase().node().filter(cluster::isRenewing).isPresent();
        if (isAgentWaiting || isFailingOver) {
            return false;
        }
        if (vm.phase() instanceof Phase.Stopped) {
            return hosts.isEmpty()
                    && !(vm.replica().isFailoverPending()
                            && !vm.isBlockedByCopy()
                            && cluster.isRenewing(vm.phase().node().orElseThrow()));
        }
        if (!(vm.phase() instanceof Phase.Placed placed)) {
            return false;
        }
        Optional<SimAgent> owner = cluster.agent(placed.owner());
        boolean isHeld =
                owner.filter(agent -> agent.leaseState() == LeaseState.HELD).isPresent();
        if (!isHeld) {
            // Other nodes probe the owner and the disks, and no projection shows what they will find.
            return hosts.isEmpty()
                    && (vm.spec().isUnleased() || cluster.coordinator().isEmpty());
        }
        return vm.desired() == DesiredState.RUNNING
                && vm.stopRequest().isEmpty()
                && owner.orElseThrow().incarnation() == placed.incarnation()
                && hosts.contains(placed.owner());
    }

    /** Returns how long no decision would be made, up to {@code most}. */
    private long quietLength(long most) {
        Optional<SimAgent> coordinator = cluster.coordinator();
        if (coordinator.isEmpty()) {
            boolean isNobodyToCome = cluster.world().ensemble().leader() < 0;
            return isNobodyToCome ? most : 0;
        }
        SimAgent leader = coordinator.get();
        boolean isResponsive = leader.machine().agent().isResponsive();
        if (!leader.node().seat().isIdle() || !isResponsive || !isNothingDue(leader, 0)) {
            return 0;
        }
        long length = untilBalance(leader, most);
        while (length >= SHORTEST && !isNothingDue(leader, length)) {
            length /= 2;
        }
        return length;
    }

    /** An automatic balance begins only in the first seconds of a minute, so no skip passes them. */
    private long untilBalance(SimAgent leader, long most) {
        return leader.node()
                .seat()
                .view()
                .filter(view -> view.settings().placement().balance() == BalanceMode.AUTOMATIC)
                .map(view -> Duration.between(
                                view.now(),
                                view.now().truncatedTo(ChronoUnit.MINUTES).plus(Duration.ofMinutes(1)))
                        .toNanos())
                .map(nanos -> Math.min(nanos, most))
                .orElse(most);
    }

    private boolean isNothingDue(SimAgent leader, long ahead) {
        Optional<ClusterView> view = viewThen(leader, Duration.ofNanos(ahead));
        return view.isPresent()
                && cluster.decide(view.get()).isEmpty()
                && FencingDuties.of(view.get()).isEmpty()
                && view.get().nodes().values().stream()
                        .flatMap(node -> node.report().stream())
                        .flatMap(report -> report.guests().stream())
                        .noneMatch(GuestReport::isWarmingUp)
                // A suspect is fenced at a moment that no round announces.
                && Suspicion.all(view.get()).stream().allMatch(Suspicion::isDue);
    }

    /** Projects the coordinator's view ahead, assuming nothing changes: silent nodes have been silent for longer. */
    private Optional<ClusterView> viewThen(SimAgent leader, Duration ahead) {
        Optional<ClusterView> now = leader.node().seat().view();
        if (now.isEmpty() || ahead.isZero()) {
            return now;
        }
        TreeMap<NodeId, NodeView.Heard> then = new TreeMap<>();
        now.get().nodes().forEach((id, node) -> node.heard().ifPresent(heard -> then.put(id, heard)));
        for (SimAgent other : reporting(leader)) {
            then.computeIfPresent(
                    other.machine().id(),
                    (id, last) -> new NodeView.Heard(
                            last.report().with(renewalsThen(last.report(), ahead)),
                            last.at().plus(ahead)));
        }
        return leader.node().seat().view(now.get().now().plus(ahead), then);
    }

    private List<RenewalSeen> renewalsThen(NodeReport last, Duration ahead) {
        return last.lease().renewals().stream()
                .map(seen -> cluster.isRenewing(seen.node())
                        ? seen
                        : new RenewalSeen(
                                seen.node(), seen.incarnation(), seen.age().plus(ahead), seen.note()))
                .toList();
    }

    private void leap(long to) {
        long from = kernel.now();
        List<SimAgent> renewing = cluster.agents().stream()
                .filter(agent -> cluster.isRenewing(agent.machine().id()))
                .toList();
        kernel.leap(to);
        cluster.world().ensemble().leapt(to - from);
        cluster.world().machines().forEach(Machine::leapt);
        cluster.network().isInstant(true);
        renewing.forEach(SimAgent::renewNow);
        cluster.coordinator().ifPresent(coordinator -> coordinator.hearAtOnce(reporting(coordinator)));
        cluster.network().isInstant(false);
    }

    /** Returns the agents whose reports reach a coordinator. */
    private List<SimAgent> reporting(SimAgent coordinator) {
        NodeId leader = coordinator.machine().id();
        return cluster.agents().stream()
                .filter(agent -> agent.machine().agent().isResponsive())
                .filter(agent -> cluster.world()
                        .network()
                        .links(agent.machine().number(), coordinator.machine().number()))
                .filter(agent -> agent == coordinator
                        || agent.node().neighbours().coordinator().equals(Optional.of(leader)))
                .toList();
    }
}
