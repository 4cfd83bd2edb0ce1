package io.drover.api.history;

import com.google.protobuf.Timestamp;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.event.OutageCause;
import io.drover.model.vm.VmSpec;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.GetGuestLogResponse;
import io.drover.proto.v1.GuestRun;
import io.drover.proto.v1.Lapse;
import io.drover.proto.v1.VmNames;
import io.drover.proto.v1.Watch;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Turns a coordinator's views and the hosts' logs into {@link Watch}es. Does no I/O. Not thread-safe. */
public final class Watcher {
    /** The time between two observations that are further apart counts as unseen. */
    static final Duration GAP_MAX = Duration.ofSeconds(5);

    /** The voters copy the whole watch again and again, so it is kept small. */
    private static final Duration LENGTH_MAX = Duration.ofDays(1);

    private static final int ENTRIES_MAX = 500;

    private final Map<VmId, LapseTracker> vms = new HashMap<>();
    private final GuestLogRequests logs = new GuestLogRequests();
    private final List<GuestRun> received = new ArrayList<>();
    private final List<Lapse> ended = new ArrayList<>();
    private final DecidedFailovers failovers = new DecidedFailovers();
    private Watch.Builder watch = Watch.newBuilder();
    private Instant membersListedAt = Instant.MIN;
    private Instant last = Instant.MIN;
    private long epoch = -1;

    /**
     * Takes the next view, and returns its watch so far; empty while the coordinator has yet to hear the hosts.
     *
     * @param now the time under which the view is recorded
     */
    public Optional<Watch> poll(ClusterView view, Instant now) {
        if (NodeStates.isSettling(view)) {
            return Optional.empty();
        }
        boolean isFirst = view.epoch() != epoch || now.isAfter(last.plus(GAP_MAX)) || now.isBefore(last);
        if (isFirst) {
            vms.clear();
            view.vms().keySet().forEach(vm -> vms.put(vm, new LapseTracker(vm, now, false, ended::add)));
            begin(now, true);
        } else if (now.isAfter(membersListedAt.plus(LENGTH_MAX))) {
            begin(last, true);
        } else if (isFull(view) && last.isAfter(Times.fromProto(watch.getSince()))) {
            begin(last, false);
        }
        epoch = view.epoch();
        last = now;
        followMembers(view);
        WindowsClusters windows = new WindowsClusters(view);
        view.vms()
                .values()
                .forEach(vm -> Objects.requireNonNull(vms.get(vm.id())).poll(vm, view, windows, now));
        requestLogs(view, isFirst);
        watch.setUntil(Times.toProto(now))
                .addAllLapses(ended)
                .addAllRuns(named(received, view))
                .addAllFailovers(failovers.newIn(view));
        ended.clear();
        received.clear();
        Watch.Builder soFar = watch.build().toBuilder();
        Instant confirmedUntil = now;
        for (LapseTracker vm : vms.values()) {
            Optional<Lapse> lapse = vm.current(now);
            if (lapse.isPresent()) {
                soFar.addLapses(lapse.get());
            } else {
                confirmedUntil = TimeOrder.earlier(confirmedUntil, vm.confirmedAt());
            }
        }
        return Optional.of(
                soFar.setConfirmedUntil(Times.toProto(confirmedUntil)).build());
    }

    /** Names the runs of the guests that their hosts could not identify, and leaves out those of no clustered VM. */
    private static List<GuestRun> named(List<GuestRun> runs, ClusterView view) {
        if (runs.isEmpty()) {
            return runs;
        }
        Map<String, VmSpec> byGuestId = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        view.vms().values().forEach(vm -> byGuestId.put(vm.spec().hypervisorId(), vm.spec()));
        return runs.stream()
                .flatMap(run -> run.getGuestId().isEmpty()
                        ? Stream.of(run)
                        : Stream.ofNullable(byGuestId.get(run.getGuestId())).map(vm -> named(run, vm)))
                .toList();
    }

    /** A copy has the VM's identifier too, but never its files. A role's files look local, yet all its nodes share them. */
    private static GuestRun named(GuestRun run, VmSpec vm) {
        GuestRun.Builder named = run.toBuilder().setVm(vm.id().value()).clearDefinition();
        boolean mayBeCopy = vm.isRole() ? vm.isUnrelatedTo(run.getDefinition()) : vm.isApartFrom(run.getDefinition());
        return (mayBeCopy ? named : named.clearGuestId()).build();
    }

    /** A watch has room for one addition or removal of each name. */
    private boolean isFull(ClusterView view) {
        return watch.getLapsesCount()
                                + watch.getRunsCount()
                                + watch.getFailoversCount()
                                + watch.getMembers().getVmsCount()
                        > ENTRIES_MAX
                || watch.getAddedMap().keySet().stream()
                        .anyMatch(vm -> view.vm(new VmId(vm)).isEmpty())
                || watch.getRemovedMap().keySet().stream()
                        .anyMatch(vm -> view.vm(new VmId(vm)).isPresent());
    }

    private void begin(Instant at, boolean listsMembers) {
        watch = Watch.newBuilder().setSince(Times.toProto(at)).setTracksRemovals(true);
        if (listsMembers) {
            membersListedAt = at;
            watch.setMembers(VmNames.newBuilder()
                    .addAllVms(vms.keySet().stream().map(VmId::value).toList()));
        }
    }

    private void followMembers(ClusterView view) {
        Timestamp now = Times.toProto(last);
        for (VmId vm : view.vms().keySet()) {
            if (!vms.containsKey(vm)) {
                vms.put(vm, new LapseTracker(vm, last, true, ended::add));
                watch.putAdded(vm.value(), now);
            }
        }
        if (vms.size() == view.vms().size()) {
            return;
        }
        vms.forEach((vm, tracker) -> {
            if (!view.vms().containsKey(vm)) {
                tracker.current(last)
                        .ifPresent(lapse ->
                                ended.add(lapse.toBuilder().setUntil(now).build()));
                watch.putRemoved(vm.value(), now);
            }
        });
        vms.keySet().retainAll(view.vms().keySet());
    }

    private void requestLogs(ClusterView view, boolean isFirst) {
        for (NodeView node : view.nodes().values()) {
            if (!NodeStates.isHeard(node, view.now())) {
                logs.silent(node.id(), last);
            } else if (isFirst) {
                logs.missed(node.id(), last);
            }
        }
        for (Lapse lapse : ended) {
            // The reports of its stop, and of its return, may have been held up.
            if (!DownReason.of(lapse.getCause(), "").cause().isPlanned()) {
                String former = Optional.ofNullable(vms.get(new VmId(lapse.getVm())))
                        .map(LapseTracker::formerHost)
                        .orElse("");
                Stream.of(former, lapse.getHost(), lapse.getBackOn())
                        .filter(host -> !host.isEmpty())
                        .forEach(host -> logs.missed(new NodeId(host), last));
            }
        }
        // Around the loss of a host, a guest may have run on a third one between two reports.
        if (ended.stream().anyMatch(lapse -> lapse.getCause().equals(OutageCause.HOST_LOST.label()))) {
            view.nodes().keySet().forEach(host -> logs.missed(host, last.plusSeconds(1)));
        }
        logs.hostsAre(view.nodes().keySet(), last);
    }

    /** Returns the hosts whose logs to fetch now. Pass each result to {@link #addLog} or {@link #logFailed}. */
    public List<NodeId> dueLogs() {
        return logs.due(last);
    }

    /**
     * Takes a host's log, which the next look stores.
     *
     * @param receivedAt on the same clock as the looks
     */
    public void addLog(NodeId host, GetGuestLogResponse log, Instant receivedAt) {
        received.addAll(logs.answered(host, log, receivedAt));
    }

    /** Schedules another attempt to fetch a host's log. */
    void logFailed(NodeId host) {
        logs.failed(host, last);
    }
}
