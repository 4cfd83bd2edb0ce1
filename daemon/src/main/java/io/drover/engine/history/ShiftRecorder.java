package io.drover.engine.history;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.event.OutageCause;
import io.drover.model.history.HostLog;
import io.drover.model.history.Lapse;
import io.drover.model.history.LostGuest;
import io.drover.model.history.Shift;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Turns a coordinator's views and the hosts' logs into {@link Shift}es. Does no I/O. Not thread-safe. */
public final class ShiftRecorder {
    /** The time between two observations that are further apart counts as unseen. */
    public static final Duration GAP_MAX = Duration.ofSeconds(5);

    /** A shift lists all VMs at least this often. */
    private static final Duration LENGTH_MAX = Duration.ofDays(1);

    private final Map<VmId, LapseTracker> vms = new HashMap<>();
    private final GuestLogRequests logs = new GuestLogRequests();
    private final List<HostLog> received = new ArrayList<>();
    private final List<Lapse> ended = new ArrayList<>();
    private final DecidedFailovers failovers = new DecidedFailovers();
    private final Set<LostGuest> inheritedLosses = new HashSet<>();
    private GrowingShift shift = new GrowingShift(Instant.MIN, Optional.empty());
    private Instant firstPollAt = Instant.EPOCH;
    private Instant membersListedAt = Instant.MIN;
    private Instant last = Instant.MIN;
    private long epoch = -1;

    /**
     * Takes the next view, and returns its shift so far; empty while the coordinator has yet to hear the hosts.
     *
     * @param now the time under which the view is recorded
     */
    public Optional<Shift> poll(ClusterView view, Instant now) {
        if (NodeStates.isSettling(view)) {
            return Optional.empty();
        }
        boolean isFirst = view.epoch() != epoch || now.isAfter(last.plus(GAP_MAX)) || now.isBefore(last);
        if (isFirst) {
            firstPollAt = now;
            inheritedLosses.clear();
            vms.clear();
            view.vms().keySet().forEach(vm -> vms.put(vm, new LapseTracker(vm, now, false, ended::add)));
            begin(now, true);
        } else if (now.isAfter(membersListedAt.plus(LENGTH_MAX))) {
            begin(last, true);
        } else if (shift.isFull(view) && last.isAfter(shift.since())) {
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
        noteInheritedLosses(view);
        Duration offset = Duration.between(view.now(), now);
        shift.add(
                ended,
                NamedLogs.of(received, view),
                failovers.newIn(view).stream()
                        .map(each -> each.withAt(each.at().plus(offset)))
                        .toList());
        ended.clear();
        received.clear();
        List<Lapse> open = new ArrayList<>();
        Instant confirmedUntil = now;
        for (LapseTracker vm : vms.values()) {
            Optional<Lapse> lapse = vm.current(now);
            if (lapse.isPresent()) {
                open.add(lapse.get());
            } else {
                confirmedUntil = TimeOrder.earlier(confirmedUntil, vm.confirmedAt());
            }
        }
        return Optional.of(shift.soFar(now, confirmedUntil, open));
    }

    /** Records the roles that went down during the election. Windows may have restarted them before the first poll. */
    private void noteInheritedLosses(ClusterView view) {
        if (last.isAfter(firstPollAt.plus(UnseenTime.TOLERANCE))) {
            return;
        }
        List<LostGuest> fresh = view.nodes().values().stream()
                .flatMap(node -> RoleWork.lostWith(node).stream())
                .filter(loss -> loss.at().isAfter(view.since()) && inheritedLosses.add(loss))
                .map(loss -> loss.shifted(Duration.between(view.now(), last)))
                .toList();
        if (!fresh.isEmpty()) {
            received.add(new HostLog(List.of(), fresh));
        }
    }

    private void begin(Instant at, boolean listsMembers) {
        membersListedAt = listsMembers ? at : membersListedAt;
        shift = new GrowingShift(
                at,
                listsMembers
                        ? Optional.of(vms.keySet().stream().map(VmId::value).toList())
                        : Optional.empty());
    }

    private void followMembers(ClusterView view) {
        for (VmId vm : view.vms().keySet()) {
            if (!vms.containsKey(vm)) {
                vms.put(vm, new LapseTracker(vm, last, true, ended::add));
                shift.vmAdded(vm, last);
            }
        }
        if (vms.size() == view.vms().size()) {
            return;
        }
        vms.forEach((vm, tracker) -> {
            if (!view.vms().containsKey(vm)) {
                tracker.current(last).ifPresent(lapse -> ended.add(lapse.withUntil(Optional.of(last))));
                shift.vmRemoved(vm, last);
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
            if (!lapse.cause().isPlanned()) {
                String former = Optional.ofNullable(vms.get(new VmId(lapse.vm())))
                        .map(LapseTracker::formerHost)
                        .orElse("");
                Stream.of(former, lapse.host(), lapse.backOn())
                        .filter(host -> !host.isEmpty())
                        .forEach(host -> logs.missed(new NodeId(host), last));
            }
        }
        // Around the loss of a host, a guest may have run on a third one between two reports.
        if (ended.stream().anyMatch(lapse -> lapse.cause() == OutageCause.HOST_LOST)) {
            view.nodes().keySet().forEach(host -> logs.missed(host, last.plusSeconds(1)));
        }
        logs.hostsAre(view.nodes().keySet(), last);
    }

    /** Returns the hosts whose logs to fetch now. Pass each result to {@link #addLog} or {@link #logFailed}. */
    public List<NodeId> dueLogs() {
        return logs.due(last);
    }

    /**
     * Takes a host's log, which the next poll stores.
     *
     * @param offset how far the clock of the polls is ahead of the host's
     */
    public void addLog(NodeId host, HostLog log, Duration offset) {
        received.add(logs.answered(host, log, offset));
    }

    /** Schedules another attempt to fetch a host's log. */
    public void logFailed(NodeId host) {
        logs.failed(host, last);
    }
}
