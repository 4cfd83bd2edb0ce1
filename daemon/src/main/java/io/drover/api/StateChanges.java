package io.drover.api;

import io.drover.engine.coordinator.status.HealthChanges;
import io.drover.engine.coordinator.status.VmStateChanges;
import io.drover.engine.coordinator.status.VmStates;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.HealthFindings;
import io.drover.engine.coordinator.view.HostHealth;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.OwnQuorum;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.FencingState;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.NodeState;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Detects node and VM state changes, logs the reason once, and remembers when they happened. The coordinator uses it on
 * the event loop, but any thread may call {@link #since}.
 */
public final class StateChanges {
    private static final String UNKNOWN = "UNKNOWN";

    private final Consumer<Reason> events;
    private final Map<String, Seen> seen = new ConcurrentHashMap<>();
    private final Map<NodeId, Instant> returningSince = new HashMap<>();
    private final Set<NodeId> unreported = new HashSet<>();
    private VmStateChanges changes = new VmStateChanges();
    private HealthFindings found = HealthFindings.NONE;

    /** Whether the next view may still show states that began under an earlier coordinator. */
    private boolean isInheriting = true;

    public StateChanges(Consumer<Reason> events) {
        this.events = events;
    }

    /** Compares a view with the previous one. */
    public void poll(ClusterView view) {
        Optional<Instant> now = isInheriting && view.epoch() > 1 ? Optional.empty() : Optional.of(view.now());
        isInheriting &= NodeStates.isSettling(view);
        returningSince.keySet().retainAll(view.nodes().keySet());
        for (NodeView node : view.nodes().values()) {
            NodeState state = NodeStates.of(node, view);
            if (isReturning(node.id(), state, view.now())) {
                continue;
            }
            // A new coordinator takes every node for joining until it reports, which says nothing about its past.
            if (state == NodeState.JOINING && node.report().isEmpty() && !seen.containsKey("node/" + node.id())) {
                unreported.add(node.id());
            } else if (state != NodeState.JOINING && unreported.remove(node.id())) {
                seen.put("node/" + node.id(), new Seen(UNKNOWN, Optional.empty()));
            }
            // A proof is news whenever it comes; a first report is not.
            boolean isProvedNow = state == NodeState.DOWN && seen.containsKey("node/" + node.id());
            note("node/" + node.id(), state.name(), isProvedNow ? Optional.of(view.now()) : now)
                    .ifPresent(before -> {
                        events.accept(changed(node, state, before, view));
                        if (state == NodeState.DOWN && node.record().fencing() == FencingState.FENCED) {
                            node.record().unmanaged().lastKnown().stream()
                                    .filter(vm -> view.vm(vm).isEmpty())
                                    .forEach(vm -> events.accept(otherVmLost(vm, node.id())));
                        }
                    });
            HealthLevel health = HostHealth.of(node, view);
            note("health/" + node.id(), health.name(), now)
                    .ifPresent(before -> events.accept(changed(node, health, before, view)));
        }
        HealthChanges.between(found, view).forEach(events);
        found = view.findings().health();
        VmStates states = new VmStates(view);
        for (VmId id : changes.next(view)) {
            VmRecord vm = view.vms().get(id);
            if (vm == null) {
                seen.remove("vm/" + id);
            } else {
                note("vm/" + id, states.state(vm).name(), now);
            }
        }
    }

    /**
     * The record of a returning node can be read before its session, so the node looks isolated for a moment. That is
     * reported only if it lasts.
     */
    private boolean isReturning(NodeId node, NodeState state, Instant now) {
        Seen before = seen.get("node/" + node);
        if (state != NodeState.ISOLATED || before == null || !before.state().equals(NodeState.DOWN.name())) {
            returningSince.remove(node);
            return false;
        }
        return now.isBefore(returningSince.computeIfAbsent(node, _ -> now).plus(NodeStates.SILENCE));
    }

    /** Returns when the subject entered its current state; empty if this coordinator found it so. */
    public Optional<Instant> since(String key) {
        return Optional.ofNullable(seen.get(key)).flatMap(Seen::since);
    }

    /** Forgets everything, so that the next coordinator's first view does not count as a change. */
    public void clear() {
        seen.clear();
        returningSince.clear();
        unreported.clear();
        isInheriting = true;
        found = HealthFindings.NONE;
        changes = new VmStateChanges();
    }

    private Optional<String> note(String key, String state, Optional<Instant> now) {
        Seen before = seen.get(key);
        if (before != null && before.state().equals(state)) {
            return Optional.empty();
        }
        seen.put(key, new Seen(state, now));
        return Optional.ofNullable(before).map(Seen::state);
    }

    private static Reason changed(NodeView node, NodeState state, String before, ClusterView view) {
        Severity severity = switch (state) {
            case UP, PAUSED, JOINING -> Severity.INFO;
            case ISOLATED, QUARANTINED, DOWN -> Severity.WARNING;
        };
        Optional<Duration> silence = node.heard()
                .filter(heard -> state == NodeState.ISOLATED)
                .map(heard -> Duration.between(heard.at(), view.now()));
        String why = switch (state) {
            case UP -> "is reachable and accepts VMs";
            case PAUSED -> "is in maintenance mode, and accepts no VMs until it is resumed";
            case JOINING -> node.report().isPresent() ? "holds no lease" : "has not reported yet";
            case ISOLATED ->
                silence.map(time -> "no report for " + time.toSeconds() + " s; its VMs are left alone")
                        .orElse("no report; its VMs are left alone");
            case QUARANTINED -> "has failed too often";
            case DOWN ->
                OwnQuorum.isUnneeded(view) ? "its agent does not answer" : "may no longer run highly available VMs";
        };
        EventKind kind = state == NodeState.ISOLATED ? EventKind.NODE_ISOLATED : EventKind.NODE_STATE_CHANGED;
        Reason reason =
                Reason.of(severity, kind, node.id(), words(before) + " -> " + words(state.name()) + " (" + why + ")");
        return silence.map(reason::silentFor).orElse(reason);
    }

    private static Reason changed(NodeView node, HealthLevel health, String before, ClusterView view) {
        Severity severity = health == HealthLevel.HEALTHY ? Severity.INFO : Severity.WARNING;
        String evidence = HostHealth.worst(node, view)
                .map(probe -> " (health check " + probe.name() + ": " + probe.evidence() + ")")
                .orElse("");
        return Reason.of(
                severity, EventKind.HEALTH, node.id(), words(before) + " -> " + words(health.name()) + evidence);
    }

    private static Reason otherVmLost(VmId vm, NodeId host) {
        return Reason.of(
                        Severity.WARNING, EventKind.OTHER_VM_LOST, vm, "is not clustered, and was last seen on " + host)
                .on(host);
    }

    private static String words(String constant) {
        return constant.charAt(0) + constant.substring(1).toLowerCase(java.util.Locale.ROOT);
    }

    private record Seen(String state, Optional<Instant> since) {}
}
