package io.drover.node;

import io.drover.engine.agent.NodeEvent;
import io.drover.engine.coordinator.CancelOrder;
import io.drover.engine.coordinator.NodeOrders;
import io.drover.hypervisor.HostFacts;
import io.drover.hypervisor.HostLoad;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.node.NodeHome;
import io.drover.model.node.ProbeStatus;
import io.drover.model.node.RenewalNote;
import io.drover.model.node.RenewalSeen;
import io.drover.model.report.AbilityReport;
import io.drover.model.report.FailoverFacts;
import io.drover.model.report.GuestPoll;
import io.drover.model.report.GuestReport;
import io.drover.model.report.HealthReport;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.LeaseReport;
import io.drover.model.report.NodeReport;
import io.drover.model.report.PollReport;
import io.drover.model.report.ReplicaResult;
import io.drover.model.report.ResourceReport;
import io.drover.model.report.StorageFacts;
import io.drover.model.settings.FeatureLevel;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.VmSpec;
import io.drover.node.guests.GuestKeeper;
import io.drover.node.move.Moves;
import io.drover.node.move.StorageMoves;
import io.drover.node.port.Loop;
import io.drover.node.seat.CoordinatorSeat;
import io.drover.node.update.UpdateParts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reports this node's state to the coordinator and passes on the orders in the reply. Runs on the node's loop. */
final class Reporting {
    /** Reports are sent this often, and after each change. */
    private static final Duration EVERY = Duration.ofSeconds(1);

    /** The interval used when a node has stopped renewing its lease here, because others wait for that news. */
    private static final Duration MISSED_EVERY = Duration.ofMillis(200);

    /** Changes in quick succession share one report. */
    private static final Duration AFTER_CHANGE = Duration.ofMillis(10);

    private static final Duration AFTER_CHANGE_PER_GUEST = Duration.ofNanos(200_000);

    private final Identity self;
    private final NodePorts ports;
    private final Loop loop;
    private final LeaseParts lease;
    private final UpdateParts updates;
    private final Supplier<List<ProbeStatus>> probes;
    private final CoordinatorSeat seat;
    private final Neighbours neighbours;
    private final Moves moves;
    private final StorageMoves storageMoves;
    private final HostLeave leave;
    private final ShareChecks shares;
    private final HostObserver observer;
    private final Optional<StorageInspections> storage;
    private final DeviceTests devices;
    private final LoadAverages guestLoads = new LoadAverages();
    private final LocalCapacity localRoom;
    private final Optional<WindowsNode> windows;
    private final Optional<ReplicaTasks> replicas;
    private final Optional<PlannedFailoverTasks> plannedFailovers;
    private volatile Optional<NodeReport> lastSent = Optional.empty();
    private Runnable answered = () -> {};
    private Optional<Subject> subject = Optional.empty();
    private HostLoad load = new HostLoad(0, 0);

    /** The guests that were in memory when the load was last asked for. */
    private Set<VmId> measuredWith = Set.of();

    /** The guests that {@link #load} is sure to account for. */
    private Set<VmId> accountedFor = Set.of();

    private long sequence;
    /** Unlike the sequence, it never starts again. */
    private long sent;

    private long lastAnswered;
    private boolean isDue;

    /** The incarnation and guests being reported on. */
    private record Subject(long incarnation, HostFacts facts, GuestKeeper keeper) {}

    Reporting(
            Identity self,
            NodePorts ports,
            LeaseParts lease,
            UpdateParts updates,
            Supplier<List<ProbeStatus>> probes,
            CoordinatorSeat seat,
            Neighbours neighbours,
            Moves moves,
            StorageMoves storageMoves,
            HostLeave leave) {
        this.self = self;
        this.ports = ports;
        this.loop = ports.loop();
        this.lease = lease;
        this.updates = updates;
        this.probes = probes;
        this.seat = seat;
        this.neighbours = neighbours;
        this.moves = moves;
        this.storageMoves = storageMoves;
        this.leave = leave;
        this.localRoom = new LocalCapacity(loop, ports.guests(), self.localFolder());
        this.shares = new ShareChecks(loop, ports.guests());
        this.observer = new HostObserver(loop, ports.hosts(), shares, lease.keeper()::terms, this::changed);
        this.storage = ports.guests().management().map(host -> new StorageInspections(loop, host::inspectStorage));
        this.devices = new DeviceTests(
                self.id(), loop, ports.power(), node -> neighbours.address(node).isPresent());
        this.windows = ports.guests()
                .management()
                .map(host -> new WindowsNode(
                        self.id(), loop, host, lease.disk(), ports.log(), this::windowsChanged, this::changed));
        this.replicas = ports.guests()
                .replicas()
                .map(host -> new ReplicaTasks(self.id(), loop, host, ports.log(), this::replicaChanged));
        this.plannedFailovers = ports.guests()
                .plannedFailovers()
                .map(host -> new PlannedFailoverTasks(loop, host, ports.log(), this::replicaChanged));
    }

    /** No assignment tells a node that its replica has become the VM, so the record is read again. */
    private void replicaChanged(VmId vm) {
        subject.ifPresent(now -> now.keeper.feed(new NodeEvent.RecordHinted(vm)));
        changed();
    }

    /** See {@link GuestKeeper.Neighbourhood#isOnShare}. */
    boolean isOnShare(VmSpec vm) {
        return !shares.addTo(HostAbilities.UNKNOWN).sharesOf(vm).isEmpty();
    }

    /** See {@link ShareChecks#diskEffects}. */
    BiFunction<VmSpec, GuestStatus, GuestStatus> diskEffects() {
        return shares.diskEffects();
    }

    /** Sets the listener for the coordinator's replies. */
    void onAnswer(Runnable listener) {
        answered = listener;
    }

    /** Starts reporting on an incarnation. */
    void begin(long incarnation, HostFacts facts, GuestKeeper keeper) {
        boolean isFirst = subject.isEmpty();
        subject = Optional.of(new Subject(incarnation, facts, keeper));
        sequence = 0;
        measureAndReport();
        if (isFirst) {
            loop.every(EVERY, this::measureAndReport);
            loop.every(MISSED_EVERY, this::reportWhoIsMissed);
            devices.start();
            windows.ifPresent(WindowsNode::start);
            replicas.ifPresent(ReplicaTasks::start);
        }
    }

    private void measureAndReport() {
        Set<VmId> present = inMemory();
        measuredWith = present;
        subject.ifPresent(now -> now.keeper.askAwaitedPorts());
        CompletionStage<Void> room = localRoom.refresh(inventory());
        loop.when(room.thenCompose(_ -> ports.guests().load()), (now, failure) -> {
            if (failure == null) {
                load = now;
                accountedFor = present;
                guestLoads.add(now.guestLoads());
            }
            report();
        });
    }

    private void windowsChanged() {
        subject.ifPresent(now -> now.keeper.feed(new NodeEvent.WindowsClusterChanged()));
    }

    private void reportWhoIsMissed() {
        if (RenewalSeen.isAnyMissed(
                lease.localVoter().renewals(), lease.keeper().terms())) {
            report();
        }
    }

    /** Signals that the reported state has changed. */
    void changed() {
        if (!isDue) {
            isDue = true;
            // A report lists all guests, so a burst of changes on a large host must share it.
            Duration wait = AFTER_CHANGE_PER_GUEST.multipliedBy(inventory().size());
            loop.after(TimeOrder.longer(AFTER_CHANGE, wait), this::reportChange);
        }
    }

    /**
     * With an older figure of free memory, the coordinator would count a guest that came or went twice or not at all.
     */
    private void reportChange() {
        isDue = false;
        if (inMemory().equals(measuredWith) && !localRoom.isOutdatedBy(inventory())) {
            report();
        } else {
            measureAndReport();
        }
    }

    /** An urgent report cannot wait for a measurement, and must not offer the memory of a guest that it lists. */
    private long memoryFree() {
        long free = load.memoryFree();
        for (GuestStatus guest : inventory()) {
            if (guest.state().isInMemory() && !accountedFor.contains(guest.vm())) {
                free -= guest.memory();
            }
        }
        return free;
    }

    private Collection<GuestStatus> inventory() {
        return subject.map(now -> now.keeper.inventory()).orElse(List.of());
    }

    private Set<VmId> inMemory() {
        Set<VmId> found = new HashSet<>();
        for (GuestStatus guest : inventory()) {
            if (guest.state().isInMemory()) {
                found.add(guest.vm());
            }
        }
        return found;
    }

    /** Sends a report now, if there is anything to report. */
    void report() {
        isDue = false;
        String trouble = subject.flatMap(now -> now.keeper.whyNotPolled())
                .map(why -> "its hypervisor does not list its guests: " + why)
                .orElse("");
        Optional<NodeHome> joiningFrom = subject.isEmpty() ? Optional.of(self.home()) : Optional.empty();
        lease.keeper().noteIs(new RenewalNote(trouble, HealthReport.levelOf(probes.get()), joiningFrom));
        subject.filter(now -> now.keeper.hasPolled()).map(this::next).ifPresent(this::send);
    }

    /** Thread-safe. */
    Optional<NodeReport> lastSent() {
        return lastSent;
    }

    private FailoverFacts failoverFacts() {
        return new FailoverFacts(
                lease.keeper().requestedLength(),
                neighbours.coordinator().filter(ports.power().nodes()::contains).isPresent(),
                storage.map(StorageInspections::latest).orElse(StorageFacts.UNKNOWN));
    }

    private void send(NodeReport report) {
        if (lastSent.filter(last -> last.guests().size() == report.guests().size())
                .isEmpty()) {
            windows.ifPresent(WindowsNode::guestsChanged);
        }
        lastSent = Optional.of(report);
        long number = ++sent;
        Optional<NodeOrders> own = seat.heard(report);
        if (own.isPresent()) {
            obeyUnlessOutdated(number, own.get());
        } else {
            neighbours
                    .coordinator()
                    .filter(node -> !node.equals(self.id()))
                    .flatMap(neighbours::address)
                    .ifPresent(address -> ports.reports()
                            .send(address, report, orders -> loop.execute(() -> obeyUnlessOutdated(number, orders))));
        }
    }

    /**
     * An answer that a later one has overtaken could bring back an order that was withdrawn. A stream gives its answers in
     * order to the listener of its latest report, so several may have the same number.
     */
    private void obeyUnlessOutdated(long reportNumber, NodeOrders orders) {
        if (reportNumber >= lastAnswered) {
            lastAnswered = reportNumber;
            obey(orders);
        }
    }

    private void obey(NodeOrders orders) {
        answered.run();
        observer.obey(orders.observations());
        orders.practiceProbe().ifPresent(observer::offer);
        shares.check(orders.shares(), orders.disks());
        storage.ifPresent(inspections -> inspections.refresh(orders.shares().keySet()));
        windows.ifPresent(node -> node.orderIs(orders.windows()));
        windows.ifPresent(node -> node.roleOrdersAre(orders.roles()));
        windows.ifPresent(node -> node.nodesWithoutAgentAre(orders.reading().withoutAgent()));
        windows.ifPresent(node -> node.powerOrdersAre(orders.power()));
        windows.ifPresent(node -> node.signals().orderIs(orders.reading()));
        replicas.ifPresent(tasks -> tasks.obey(orders.replicas()));
        plannedFailovers.ifPresent(tasks -> tasks.obey(orders.replicas()));
        if (!orders.identifiers().isEmpty()) {
            subject.ifPresent(now -> now.keeper.feed(new NodeEvent.Named(orders.identifiers())));
        }
        if (!orders.closings().isEmpty()) {
            subject.ifPresent(now -> now.keeper.feed(new NodeEvent.ClosingAllowed(orders.closings())));
        }
        if (!orders.separations().isEmpty()) {
            subject.ifPresent(now -> now.keeper.feed(new NodeEvent.ToBeSeparated(orders.separations())));
        }
        if (!orders.cleared().isEmpty()) {
            subject.ifPresent(now -> now.keeper.feed(new NodeEvent.Cleared(orders.cleared())));
        }
        if (!orders.resumes().isEmpty()) {
            subject.ifPresent(now -> now.keeper.feed(new NodeEvent.ToBeResumed(orders.resumes())));
        }
        if (!orders.resets().isEmpty()) {
            subject.ifPresent(now -> now.keeper.feed(new NodeEvent.ToBeReset(orders.resets())));
        }
        if (!orders.listings().isEmpty()) {
            subject.ifPresent(now -> now.keeper.feed(new NodeEvent.ToBeClustered(orders.listings())));
        }
        for (CancelOrder order : orders.cancellations()) {
            storageMoves.cancel(order.vm(), order.operation(), order.attempt());
            moves.cancel(order.vm(), order.operation(), order.attempt(), order.reason());
            // Only a target waits for an offer, and it gets this order only when the source is gone.
            subject.ifPresent(
                    now -> now.keeper.feed(new NodeEvent.SourceGone(order.vm(), order.operation(), order.attempt())));
        }
    }

    private NodeReport next(Subject now) {
        GuestKeeper keeper = now.keeper;
        List<VmId> mayStart = new ArrayList<>(keeper.mayStart());

        List<GuestReport> guests = new ArrayList<>();
        List<GuestStatus> all = new ArrayList<>(keeper.inventory());
        keeper.awaiting().forEach(vm -> all.add(new GuestStatus(vm, GuestState.OFF, 0, false, "")));
        for (GuestStatus guest : all) {
            String message = guest.message().isEmpty() ? keeper.trouble(guest.vm()) : guest.message();
            guests.add(new GuestReport(
                    guest.vm(),
                    guest.state(),
                    guest.memory(),
                    message,
                    moves.progress(guest.vm()).or(() -> storageMoves.progress(guest.vm())),
                    keeper.isListed(guest.vm()),
                    keeper.isExpected(guest.vm()),
                    keeper.waitsFor(guest.vm()),
                    keeper.isWarmingUp(guest.vm()),
                    keeper.isHeld(guest.vm()),
                    guest.vitals(),
                    guest.isReplica() && guest.replicationRole() != ReplicationRole.PROMOTED
                            ? ""
                            : guest.hypervisorId(),
                    guest.nameOnHost()));
        }
        return new NodeReport(
                self.id(),
                now.incarnation,
                ++sequence,
                guests,
                mayStart,
                keeper.strays(),
                new ResourceReport(
                        now.facts.memory(),
                        memoryFree() - self.memoryReserve() - moves.promisedMemory(keeper.memoryTaken()),
                        now.facts.cpus(),
                        load.cpuLoad(),
                        load.networks().orElse(now.facts.networks()),
                        guestLoads.rounded()),
                new LeaseReport(
                        lease.keeper().state(),
                        Optional.of(lease.keeper().terms()),
                        lease.keeper().voters(),
                        lease.keeper().votersVersion(),
                        lease.keeper().brokenPaths(),
                        lease.localVoter().votersOnDisk(),
                        lease.localVoter().renewals(),
                        lease.localVoter().highestEpoch(),
                        lease.localVoter().remembersOtherRecords(),
                        keeper.laterEra()),
                new HealthReport(
                        probes.get().stream()
                                .map(probe -> probe.earlierBy(lease.keeper().clockAhead()))
                                .toList(),
                        whyClosed(),
                        leave.isLeaving(),
                        lease.keeper().skew(),
                        devices.faults(),
                        ports.parts().undeliveredAlerts(),
                        keeper.lastPoll().map(poll -> pollReport(poll, all)).orElse(PollReport.CURRENT)),
                new AbilityReport(
                        abilities(keeper),
                        FeatureLevel.NEWEST,
                        !ports.moves().hasRegistrations(),
                        now.facts.transport(),
                        now.facts.isQemu(),
                        ports.moves().hasRegistrations(),
                        updates.tasks().isPresent()),
                self.version(),
                self.grpcAddress(),
                self.httpAddress(),
                ports.parts().loginServers(),
                windows.flatMap(WindowsNode::membership),
                ports.parts().ensembleSize(),
                Optional.of(observer.report()),
                Optional.of(updates.answers().facts()));
    }

    private HostAbilities abilities(GuestKeeper keeper) {
        HostAbilities found = shares.addTo(keeper.abilities());
        HostAbilities host = found.with()
                .localFolder(localRoom.latest())
                .failover(failoverFacts())
                .hasTestedPlannedFailover(ports.parts().hasTestedPlannedFailover() || found.hasTestedPlannedFailover())
                .build();
        List<ReplicaResult> planned =
                plannedFailovers.map(PlannedFailoverTasks::results).orElse(List.of());
        return replicas.map(tasks -> tasks.addTo(host, planned)).orElse(host);
    }

    private PollReport pollReport(GuestPoll poll, List<GuestStatus> inventory) {
        List<VmId> unconfirmed = new ArrayList<>();
        for (GuestStatus guest : inventory) {
            if (guest.state().isExecuting() && !poll.isWorking(guest.vm())) {
                unconfirmed.add(guest.vm());
            }
        }
        return new PollReport(Duration.between(poll.at(), loop.instant()), Optional.of(poll.at()), unconfirmed);
    }

    private List<String> whyClosed() {
        return Stream.concat(lease.disk().listTrouble().stream(), ports.parts().whyClosed().stream())
                .toList();
    }
}
