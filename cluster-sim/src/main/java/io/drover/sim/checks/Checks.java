package io.drover.sim.checks;

import io.drover.coordination.Change;
import io.drover.coordination.RecordKey;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.Fault;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.update.RollingUpdate;
import io.drover.sim.kernel.Journal;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.FileRule;
import io.drover.sim.world.GuestEvent;
import io.drover.sim.world.Truth;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Checks all invariants of a run and collects the first few violations. */
public final class Checks implements Truth, Ensemble.Observer {
    private static final int MOST = 20;

    private static final long POLL_EVERY = 50_000_000L;

    private final SimCluster cluster;
    private final Executions executions;
    private final NoHarm noHarm;
    private final Reachability reachability;
    private final RivalCopies rivals;
    private final VoterShortage voterShortage;
    private final List<Invariant> invariants = new ArrayList<>();
    private final Map<FileRule, FileInvariant> fileInvariants = new EnumMap<>(FileRule.class);
    private final List<Violation> violations = new ArrayList<>();
    private final Judgements judgements = new Judgements(new Tally(), this::report);
    private long lookedAt;

    private Checks(SimCluster cluster) {
        this.cluster = cluster;
        this.rivals = new RivalCopies(cluster);
        this.voterShortage = new VoterShortage(cluster);
        this.reachability = new Reachability(cluster);
        this.executions = new Executions(cluster, reachability, judgements);
        this.noHarm = new NoHarm(cluster, judgements);
        invariants.add(executions);
        invariants.add(new NeverTwo(cluster, executions, judgements));
        invariants.add(new OwnerExecutes(cluster, executions, judgements));
        invariants.add(new OnlyWithLease(cluster, executions, judgements));
        invariants.add(new StoppedForAReason(cluster, executions, judgements));
        invariants.add(noHarm);
        invariants.add(new ProtectionLevelIsKept(cluster, executions, judgements));
        invariants.add(new MemoryIsKept(cluster, executions, judgements));
        invariants.add(new TurnOffsAreNeeded(cluster, judgements));
        invariants.add(new StorageCostsNoMemory(cluster, executions, judgements));
        invariants.add(new OthersAreFollowed(cluster, executions, judgements));
        invariants.add(new StopsAreNeeded(cluster, judgements));
        invariants.add(new LocalVmsRun(cluster, executions, judgements));
        invariants.add(new NoStartBesideCopy(cluster, executions, judgements));
        invariants.add(new WorkMayFinish(cluster, executions, judgements));
        invariants.add(new FencedStandsStill(cluster, executions, judgements));
        invariants.add(new FencedHoldsNoLease(cluster, judgements));
        invariants.add(new FencingHelps(cluster, executions, reachability, judgements));
        invariants.add(new OneEpoch(cluster, judgements));
        invariants.add(new ProofBeforeReassignment(cluster, executions, judgements));
        invariants.add(new OneGenerationOneHost(cluster, judgements));
        invariants.add(new WritesItsOwn(cluster, judgements));
        invariants.add(new SaneRecords(cluster, judgements));
        invariants.add(new OneNameOneHost(cluster, executions, judgements));
        invariants.add(new DrainedIsEmpty(cluster, judgements));
        invariants.add(new MemoryFits(cluster, judgements));
        invariants.add(new OneVoterAtATime(cluster, judgements));
        invariants.add(new VotersAreTold(cluster, judgements));
        invariants.add(new OldVotersAreDone(cluster, judgements));
        invariants.add(new NothingInVain(cluster, judgements));
        invariants.add(new SpareRoomIsKept(cluster, judgements));
        invariants.add(new StartsInOrder(cluster, executions, judgements));
        invariants.add(new QuorumIsSpared(cluster, judgements));
        invariants.add(new UpdatesAreSafe(cluster, executions, judgements));
        invariants.add(new SkipsAreIdle(cluster, judgements));
        invariants.add(new BadPatchIsContained(cluster, judgements));
        invariants.add(new UpdatedHostWorks(cluster, judgements));
        invariants.add(new OffersAreAccepted(cluster, judgements));
        if (cluster.plan().windows().isPresent()) {
            WindowsIsLeftAlone leftAlone = new WindowsIsLeftAlone(cluster, judgements);
            invariants.add(leftAlone);
            invariants.add(new StoppedRolesReturn(cluster, judgements));
            invariants.add(new UpdatesAwaitWindows(cluster, leftAlone, judgements));
            invariants.add(new RebootsAreCleared(cluster, judgements));
            invariants.add(new RefusalsAreOutlasted(cluster, judgements));
            invariants.add(new RolesAreEvacuated(cluster, judgements));
            invariants.add(new YesesForRolesHold(cluster, judgements));
            invariants.add(new RoleRestartsAreTrue(cluster, judgements));
        }
        if (cluster.world().replication().isUsed()) {
            invariants.add(new ReplicaNeedsPowerOff(cluster, judgements));
            invariants.add(new OneCopyIsStarted(cluster, judgements));
            invariants.add(new OldCopiesAreSaved(cluster, executions, judgements));
            invariants.add(new ReplicasStartInOrder(cluster, judgements));
            invariants.add(new PlannedFailoversAreSafe(cluster, judgements));
        }
        for (FileRule rule : FileRule.values()) {
            fileInvariants.put(rule, new FileInvariant(rule, cluster, judgements));
        }
    }

    /** Starts checking a cluster. */
    public static Checks of(SimCluster cluster) {
        Checks checks = new Checks(cluster);
        cluster.ledger().observe(checks);
        cluster.world().ensemble().writes().observe(checks);
        cluster.world().kernel().afterEach(checks::afterStep);
        return checks;
    }

    /** What {@code drover status} says. The API words it, and a virtual world does not know the API. */
    public interface Status {
        /** Returns the problems of a view, given when each VM entered its state. */
        List<Fault> problems(ClusterView view, Function<VmId, Optional<Instant>> since);
    }

    /** Also checks that the status is true. */
    public void watch(Status status) {
        invariants.add(new HealthyIsTrue(cluster, status, judgements));
        if (cluster.plan().windows().isPresent()) {
            invariants.add(new WindowsFaultsAreShown(cluster, status, judgements));
            invariants.add(new WindowsAlarmsAreTrue(cluster, status, judgements));
        }
    }

    /** What {@code drover uptime} says. All times are virtual, in nanoseconds. */
    public interface UptimeFigures {
        /** Lets the agents update their histories. */
        void update(long now);

        /** Notes that a guest has begun or ceased to work. */
        void guestChanged(long now);

        /** Returns the report so far, or empty if no coordinator has recorded anything. */
        Optional<Report> report();

        /** Returns when a host's agents have polled its guests with success. Skipped time has no polls, and no reports. */
        NavigableSet<Long> polls(NodeId host);

        /** Returns until when a coordinator has had time to fetch a host's log. */
        long heardUntil(NodeId host);

        /** The availability of all VMs. */
        interface Report {
            /** Returns how much of a period is reported as uptime. */
            Duration uptime(VmId vm, long from, long to);

            /** Returns how much of a period is reported as unplanned downtime. */
            Duration unplanned(VmId vm, long from, long to);

            /** Returns the unplanned outages, which incidents and the summaries of failovers also tell. */
            List<Outage> outages();

            /** Returns the planned outages. */
            List<Outage> plannedOutages();

            /** Returns the end of the history, and of each outage that lasts. */
            long until();
        }

        /** An outage as it is reported. */
        record Outage(VmId vm, long from, long to, String cause, String host) {
            boolean overlaps(Outage other) {
                return vm.equals(other.vm) && from < other.to && other.from < to;
            }

            @Override
            public String toString() {
                return "an outage of " + vm + " from " + Journal.seconds(from) + " to " + Journal.seconds(to) + " ("
                        + cause + ", " + host + ")";
            }
        }
    }

    /** Also checks the availability report, in {@link #conclude}. */
    public void compare(UptimeFigures uptime) {
        invariants.add(new UptimeIsTrue(cluster, uptime, judgements));
        invariants.add(new OutagesAreTrue(cluster, uptime, judgements));
        invariants.add(new GoodUpdateIsPlanned(cluster, uptime, judgements));
    }

    /** Runs the checks that need the whole history so far, and returns all violations. */
    public List<Violation> conclude() {
        invariants.forEach(Invariant::conclude);
        return violations();
    }

    private void report(String invariant, String text) {
        if (violations.size() < MOST) {
            Violation violation =
                    new Violation(invariant, cluster.world().kernel().now(), text);
            violations.add(violation);
            cluster.world().journal().note("BROKEN " + invariant + ": " + text);
        }
    }

    /** Returns the violations in the order they occurred. */
    public List<Violation> violations() {
        return List.copyOf(violations);
    }

    /** Returns what has been judged and excused so far. Further checks may count there too. */
    public Tally tally() {
        return judgements.tally();
    }

    public boolean isBroken() {
        return !violations.isEmpty();
    }

    /** Returns the first violation as one line, or empty if there is none. */
    public Optional<String> first() {
        return violations.stream().findFirst().map(Violation::toString);
    }

    @Override
    public void executes(VmId vm, NodeId host, boolean isExecuting, GuestEvent why, boolean isLate) {
        boolean isUnforeseen = isLate || executions.isByHand(vm, host);
        invariants.forEach(each -> each.executes(vm, host, isExecuting, why, isUnforeseen));
    }

    @Override
    public void changes(Change change) {
        invariants.forEach(each -> each.changes(change));
    }

    @Override
    public void turnsOffForLease(TurnOff request) {
        invariants.forEach(each -> each.turnsOffForLease(request));
    }

    @Override
    public void refusedByLock(VmId vm, NodeId host, NodeId holder, GuestEvent what, boolean isLate) {
        invariants.forEach(each -> each.refusedByLock(vm, host, holder, what, isLate));
    }

    @Override
    public void goesOnFromOldMemory(VmId vm, NodeId host) {
        report(
                "memory is as old as the disks",
                vm + " goes on, on " + host + ", from memory of before its disks changed");
    }

    @Override
    public void usesFiles(FileRule rule, Optional<String> violation, boolean isLate) {
        Objects.requireNonNull(fileInvariants.get(rule)).check(violation, isLate);
    }

    @Override
    public void closesHandles(VmId vm, NodeId holder) {
        invariants.forEach(each -> each.closesHandles(vm, holder));
    }

    @Override
    public void cutsShutdown(Work shutdown) {
        invariants.forEach(each -> each.cutsShutdown(shutdown));
    }

    @Override
    public void cancelsMigration(Work migration, NodeId target) {
        invariants.forEach(each -> each.cancelsMigration(migration, target));
    }

    @Override
    public void promotesReplica(VmId vm, NodeId host) {
        invariants.forEach(each -> each.promotesReplica(vm, host));
    }

    @Override
    public void cancelsPreparation(VmId vm, NodeId host) {
        invariants.forEach(each -> each.cancelsPreparation(vm, host));
    }

    @Override
    public void reversesReplication(VmId vm, NodeId host) {
        invariants.forEach(each -> each.reversesReplication(vm, host));
    }

    @Override
    public void savesOldCopy(VmId vm, NodeId host) {
        invariants.forEach(each -> each.savesOldCopy(vm, host));
    }

    @Override
    public void touchesCopy(VmId vm, NodeId host, String call) {
        invariants.forEach(each -> each.touchesCopy(vm, host, call));
    }

    @Override
    public void ordersPowerOff(NodeId host) {
        invariants.forEach(each -> each.ordersPowerOff(host));
    }

    @Override
    public void deletesDefinition(VmId vm, NodeId host, String definition) {
        boolean isOnRecord = cluster.world()
                .ensemble()
                .truth(RecordKey.of(vm))
                .filter(record -> record.spec().definition().equals(definition))
                .isPresent();
        if (isOnRecord) {
            report(
                    "only old definitions are deleted",
                    host + " deletes the definition that the record of " + vm + " names");
        }
    }

    @Override
    public void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        invariants.forEach(each -> each.committed(writer, epoch, changed));
        for (Ensemble.Changed change : changed) {
            voterShortage.changed(change);
            if (change.before() instanceof ClusterSettings before && change.after() instanceof ClusterSettings after) {
                progressed(
                        before.rollingUpdateRun().orElse(RollingUpdate.NONE),
                        after.rollingUpdateRun().orElse(RollingUpdate.NONE));
            }
        }
    }

    private void progressed(RollingUpdate before, RollingUpdate after) {
        if (before.pending().isEmpty()) {
            if (!after.pending().isEmpty()) {
                invariants.forEach(Invariant::updateBegins);
            }
            return;
        }
        NodeId host = before.current();
        if (after.done().contains(host) || after.failed().containsKey(host)) {
            invariants.forEach(each ->
                    each.turnEnds(host, Optional.ofNullable(after.failed().get(host))));
        } else if (before.stage() == RollingUpdate.Stage.WAITING && after.stage() == RollingUpdate.Stage.DRAINING) {
            invariants.forEach(each -> each.turnBegins(host));
        }
    }

    public RivalCopies rivals() {
        return rivals;
    }

    public VoterShortage voterShortage() {
        return voterShortage;
    }

    private void afterStep() {
        long now = cluster.world().kernel().now();
        noHarm.lookIfRenewalStrayed(now);
        if (now - lookedAt >= POLL_EVERY) {
            lookedAt = now;
            reachability.poll(now);
            rivals.poll(now);
            voterShortage.poll(now);
            invariants.forEach(each -> each.poll(now));
        }
    }
}
