package io.drover.sim.scenario;

import io.drover.api.history.Uptimes;
import io.drover.coordination.RecordKind;
import io.drover.engine.coordinator.status.LastKnown;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.history.GuestLog;
import io.drover.engine.history.NamedLogs;
import io.drover.engine.history.ShiftIndex;
import io.drover.engine.history.ShiftRecorder;
import io.drover.engine.history.SurvivorEvents;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.history.HostLog;
import io.drover.model.history.Shift;
import io.drover.model.report.GuestPoll;
import io.drover.model.report.NodeReport;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.Outage;
import io.drover.proto.v1.VmOutage;
import io.drover.sim.checks.Checks;
import io.drover.sim.shell.SimAgent;
import io.drover.sim.shell.SimCluster;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Runs the daemon's availability history on what simulated agents know. It only reads, so it does not change a run.
 * Shifts are recorded in true time, so that they can be compared with the ground truth, and none is ever lost.
 */
final class SimUptime implements Checks.UptimeFigures {
    /** Updates are further apart only if the simulator has skipped idle time. */
    private static final Duration SKIP = Duration.ofSeconds(2);

    /** A coordinator that has heard a host for this long has its log. */
    private static final Duration FETCH = Duration.ofSeconds(10);

    private final SimCluster cluster;
    private final Map<NodeId, Recorder> recorders = new TreeMap<>();
    private final Map<ShiftId, Shift> shifts = new LinkedHashMap<>();
    private final Map<NodeId, Instant> heardUntil = new HashMap<>();
    private final Map<NodeId, NavigableSet<Long>> polls = new HashMap<>();
    private final NavigableSet<Instant> changes = new TreeSet<>();
    private Optional<ClusterView> latestView = Optional.empty();
    private Instant now = Instant.EPOCH;

    private record ShiftId(NodeId coordinator, Instant since) {}

    SimUptime(SimCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public void update(long nanos) {
        Instant before = now;
        now = instant(nanos);
        for (SimAgent agent : cluster.agents()) {
            // An ensemble that was left behind takes old copies for the VMs, and the ground truth does not.
            if (agent.machine().agent().isResponsive()
                    && !cluster.world().eras().isLeftBehind(agent.machine().id())) {
                Recorder recorder = recorders.compute(
                        agent.machine().id(),
                        (host, old) -> old != null && old.agent.equals(agent)
                                ? old
                                : new Recorder(agent, old == null ? GuestLog.Stored.NOTHING : old.log.stored()));
                recorder.add(agent.node().recentPolls(), before);
                recorder.followWindows();
                recorder.repeatView(before);
                agent.lastView().ifPresent(recorder::poll);
            }
        }
    }

    @Override
    public void guestChanged(long nanos) {
        changes.add(instant(nanos));
    }

    @Override
    public NavigableSet<Long> polls(NodeId host) {
        return polls.computeIfAbsent(host, _ -> new TreeSet<>());
    }

    @Override
    public long heardUntil(NodeId host) {
        return nanos(heardUntil.getOrDefault(host, Instant.EPOCH));
    }

    @Override
    public Optional<Report> report() {
        if (shifts.isEmpty()) {
            return Optional.empty();
        }
        Set<String> current = cluster.world().ensemble().truth(RecordKind.VMS).stream()
                .map(vm -> vm.id().value())
                .collect(Collectors.toSet());
        Instant seen = shifts.values().stream().map(Shift::until).reduce(Instant.EPOCH, TimeOrder::later);
        ShiftIndex index = ShiftIndex.of(shifts.values());
        // What only the logs of the survivors show is final once a coordinator has stored it.
        boolean isStored = cluster.coordinator().isPresent();
        if (!isStored) {
            survivorsLogs().filter(_ -> now.isAfter(seen)).ifPresent(logs -> index.put(Shift.ofLogs(logs, now)));
        }
        Uptimes uptimes = new Uptimes(index, current, Instant.EPOCH, now, ZoneOffset.UTC);
        return Optional.of(
                new Sums(uptimes, isStored ? nanos(seen) : 0, nanos(index.end().orElseThrow())));
    }

    /** Returns what a node without a coordinator would fetch from the agents that run. */
    private Optional<HostLog> survivorsLogs() {
        List<HostLog> logs = recorders.values().stream()
                .filter(recorder -> recorder.agent.machine().agent().isResponsive())
                .map(recorder -> recorder.log
                        .stored()
                        .log()
                        .receivedFrom(recorder.agent.machine().id(), Duration.ZERO))
                .toList();
        return latestView.map(view -> NamedLogs.of(logs, view));
    }

    private record Sums(Uptimes uptimes, long until, long end) implements Report {
        @Override
        public List<Outage> outages() {
            return uptimes.outages().latest(Integer.MAX_VALUE).unplanned().stream()
                    .map(outage -> new Outage(
                            new VmId(outage.vm()),
                            nanos(outage.since()),
                            outage.until().map(SimUptime::nanos).orElse(end),
                            outage.cause().label(),
                            outage.host()))
                    .toList();
        }

        @Override
        public List<Outage> plannedOutages() {
            return uptimes.vms().stream()
                    .flatMap(vm -> uptimes.of(vm, Integer.MAX_VALUE).getOutagesList().stream()
                            .filter(VmOutage::getPlanned)
                            .map(outage -> {
                                long from = nanos(Times.fromProto(outage.getSince()));
                                long to = from
                                        + Times.fromProto(outage.getLength()).toNanos();
                                return new Outage(new VmId(vm), from, to, outage.getCause(), outage.getHost());
                            }))
                    .toList();
        }

        @Override
        public Duration uptime(VmId vm, long from, long to) {
            return Times.fromProto(
                    uptimes.between(vm.value(), instant(from), instant(to)).getUp());
        }

        @Override
        public Duration unplanned(VmId vm, long from, long to) {
            return Times.fromProto(
                    uptimes.between(vm.value(), instant(from), instant(to)).getUnplanned());
        }
    }

    private static LastKnown withoutReports(ClusterView view) {
        SortedMap<NodeId, NodeView> nodes = new TreeMap<>(view.nodes());
        nodes.replaceAll((_, node) -> new NodeView(node.record(), node.live(), Optional.empty()));
        return new LastKnown(view.withNodes(nodes), Optional.of(view.now()));
    }

    private static long nanos(Instant time) {
        return Duration.between(Instant.EPOCH, time).toNanos();
    }

    private static Instant instant(long nanos) {
        return Instant.EPOCH.plusNanos(nanos);
    }

    /** The histories of one agent process. */
    private final class Recorder {
        private final SimAgent agent;
        private final GuestLog log;
        private final ShiftRecorder recorder = new ShiftRecorder();
        private final Map<NodeId, Instant> heardSince = new HashMap<>();
        private final SurvivorEvents survivor;
        private Optional<LastKnown> known = Optional.empty();
        private Instant lastPoll = Instant.MIN;
        private Optional<ClusterView> lastView = Optional.empty();
        private Instant viewedAt = Instant.MIN;
        private Instant shownAt = Instant.EPOCH;

        Recorder(SimAgent agent, GuestLog.Stored stored) {
            this.agent = agent;
            this.log = new GuestLog(stored, agent.node().bootId());
            this.survivor = new SurvivorEvents(agent.machine().id(), _ -> {}, log::add);
        }

        private Instant trueTime(Instant shown) {
            return now.minusNanos(agent.machine()
                    .clock()
                    .real(Duration.between(shown, agent.machine().clock().instant())
                            .toNanos()));
        }

        void add(List<GuestPoll> polls, Instant lastUpdate) {
            for (GuestPoll poll : polls) {
                if (poll.at().isAfter(lastPoll)) {
                    lastPoll = poll.at();
                    polls(agent.machine().id()).add(nanos(trueTime(poll.at())));
                    log.add(
                            new GuestPoll(trueTime(poll.at()), poll.guests(), poll.identified(), poll.copies()),
                            agent.machine().bootedAt().map(this::trueTime));
                }
            }
            // The skipped polls would have had the same result.
            if (!polls.isEmpty()
                    && now.isAfter(lastUpdate.plus(SKIP))
                    && trueTime(lastPoll).isAfter(lastUpdate.minus(SKIP))
                    && agent.machine()
                            .hypervisor()
                            .guests()
                            .containsAll(polls.getLast().guests().values())) {
                // A poll that is requested at this very moment must still count as new.
                log.extendTo(now.minusMillis(1));
            }
        }

        /** Does what an agent does with its own report: while there is no coordinator, it follows the last records itself. */
        void followWindows() {
            Optional<NodeReport> own = agent.node().lastReport();
            own.flatMap(NodeReport::windows).ifPresent(windows -> log.follow(windows.cluster()));
            if (cluster.coordinator().isPresent()) {
                known = Optional.empty();
                survivor.hasQuorum();
            } else if (own.flatMap(NodeReport::windows).isPresent()) {
                known = known.or(() -> latestView.map(SimUptime::withoutReports))
                        .map(records -> survivor.observe(records, own.get(), Optional.empty(), now));
            }
        }

        /** The skipped views would have been the same, unless the last one is too old to show a change. */
        void repeatView(Instant lastUpdate) {
            if (now.isAfter(lastUpdate.plus(SKIP))
                    && viewedAt.isAfter(lastUpdate.minus(FETCH))
                    && changes.subSet(shownAt.minus(SKIP), now.minusMillis(100)).isEmpty()
                    && cluster.coordinator().equals(Optional.of(agent))) {
                Instant end = now.minusMillis(2);
                while (viewedAt.isBefore(end)) {
                    poll(lastView.orElseThrow(), TimeOrder.earlier(end, viewedAt.plus(SKIP)));
                }
            }
        }

        private void poll(ClusterView view, Instant at) {
            if (at.isAfter(viewedAt.plus(FETCH.dividedBy(2)))) {
                // No log is fetched without views.
                heardSince.clear();
            }
            lastView = Optional.of(view);
            latestView = lastView;
            viewedAt = at;
            recorder.poll(view, at)
                    .ifPresent(shift -> shifts.put(new ShiftId(agent.machine().id(), shift.since()), shift));
            for (NodeId host : recorder.dueLogs()) {
                Optional.ofNullable(recorders.get(host))
                        .ifPresent(other ->
                                recorder.addLog(host, other.log.stored().log(), Duration.ZERO));
            }
        }

        void poll(ClusterView view) {
            if (lastView.map(ClusterView::now).equals(Optional.of(view.now()))) {
                return;
            }
            shownAt = instant(agent.lastViewAt());
            poll(view, TimeOrder.later(viewedAt, shownAt));
            view.nodes().values().forEach(node -> noteContact(node, view));
        }

        private void noteContact(NodeView node, ClusterView view) {
            if (!NodeStates.isHeard(node, view.now()) || NodeStates.isSettling(view)) {
                heardSince.remove(node.id());
            } else if (heardSince
                    .computeIfAbsent(node.id(), host -> viewedAt)
                    .plus(FETCH)
                    .isBefore(viewedAt)) {
                // A host still counts as heard for some seconds after its last report.
                Duration silence = Duration.between(node.heard().orElseThrow().at(), view.now());
                heardUntil.merge(node.id(), viewedAt.minus(silence).minus(FETCH), TimeOrder::later);
            }
        }
    }
}
