package io.drover.sim.world;

import io.drover.model.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides which nodes take part in a simulated Windows cluster. As with dynamic quorum, only the current members vote.
 * The witness breaks a tie; without it, the half with the first member wins. A configured witness keeps the total at
 * three or more, so that no node runs alone while it has failed. Times are in nanoseconds.
 */
final class WindowsQuorum {
    /** How long heartbeats may be missing before a node is removed. */
    private static final long TOLERANCE = 10_000_000_000L;

    private static final long JOINING = 10_000_000_000L;

    private final World world;
    private final List<NodeId> nodes = new ArrayList<>();
    private final Set<NodeId> members = new TreeSet<>();
    private final Set<NodeId> stopped = new HashSet<>();
    private final Map<NodeId, Long> missingSince = new HashMap<>();
    private final Map<NodeId, Long> joiningSince = new HashMap<>();

    /** The members, or the last ones while there is no quorum. */
    private final TreeSet<NodeId> voters = new TreeSet<>();

    private boolean hasWitness;
    private boolean isWitnessUp = true;
    private boolean isForced;

    WindowsQuorum(World world) {
        this.world = world;
    }

    void form(List<NodeId> all, boolean hasWitness) {
        this.hasWitness = hasWitness;
        nodes.addAll(all);
        all.stream().filter(node -> world.machine(node).isUp()).forEach(members::add);
        voters.addAll(members);
    }

    List<NodeId> nodes() {
        return Collections.unmodifiableList(nodes);
    }

    void witness(boolean isUp) {
        isWitnessUp = isUp;
    }

    void addWitness() {
        hasWitness = true;
        isWitnessUp = true;
    }

    boolean isWitnessOnline() {
        return hasWitness && isWitnessUp;
    }

    /** Without a quorum, the node becomes the only voter. */
    void force(NodeId node, boolean isOn) {
        isForced = isOn;
        if (isOn && members.isEmpty()) {
            voters.clear();
            voters.add(node);
        }
    }

    boolean isForced() {
        return isForced;
    }

    boolean outlasts(NodeId leaving) {
        List<NodeId> others = nodes.stream()
                .filter(node -> !node.equals(leaving) && isActive(node))
                .toList();
        return !others.isEmpty() && !needsFailedWitness(others);
    }

    boolean hasWitness() {
        return hasWitness;
    }

    void service(NodeId node, boolean runs) {
        if (runs) {
            stopped.remove(node);
        } else {
            stopped.add(node);
        }
    }

    /** Returns whether the cluster counts a node as up or paused. It may have failed a moment ago. */
    boolean isMember(NodeId node) {
        return members.contains(node);
    }

    /** Returns whether a node is a member, and works as one. */
    boolean isActive(NodeId node) {
        return isMember(node) && runsService(node);
    }

    boolean isJoining(NodeId node) {
        return joiningSince.containsKey(node);
    }

    boolean isChanging() {
        return !missingSince.isEmpty() || !joiningSince.isEmpty();
    }

    /** Removes a node that shuts down. It gives up its vote, unless it is the last. */
    void leave(NodeId node) {
        if (members.remove(node) && !members.isEmpty()) {
            voters.remove(node);
        }
    }

    /** Removes a node that has lost contact. It keeps its vote until the others have formed a quorum. */
    void drop(NodeId node) {
        members.remove(node);
    }

    /** Removes the nodes that have been missing for long enough, and returns those that have now joined. */
    List<NodeId> advance() {
        long now = world.kernel().now();
        List<NodeId> group = partitionWithQuorum();
        List<NodeId> joined = new ArrayList<>();
        missingSince.keySet().removeIf(node -> group.contains(node) || !isMember(node));
        joiningSince.keySet().retainAll(group);
        for (NodeId node : nodes) {
            if (isMember(node) && !group.contains(node)) {
                if (now - missingSince.computeIfAbsent(node, _ -> now) >= TOLERANCE) {
                    members.remove(node);
                }
            } else if (!isMember(node)
                    && group.contains(node)
                    && now - joiningSince.computeIfAbsent(node, _ -> now) >= JOINING) {
                joiningSince.remove(node);
                members.add(node);
                joined.add(node);
            }
        }
        if (!members.isEmpty() && !group.isEmpty() && missingSince.isEmpty()) {
            voters.clear();
            voters.addAll(members);
        }
        return joined;
    }

    private List<NodeId> partitionWithQuorum() {
        List<NodeId> running = nodes.stream().filter(this::runsService).toList();
        return running.stream()
                .map(node ->
                        running.stream().filter(other -> areLinked(node, other)).toList())
                .filter(this::hasQuorum)
                .min(Comparator.<List<NodeId>, Boolean>comparing(group -> !isAttached(group.get(0)))
                        .thenComparingInt(group -> -group.size()))
                .orElse(List.of());
    }

    private boolean hasQuorum(List<NodeId> group) {
        long twice = 2 * group.stream().filter(voters::contains).count();
        boolean winsTie =
                isWitnessOnline() ? isAttached(group.get(0)) : voters.isEmpty() || group.contains(voters.first());
        return !needsFailedWitness(group) && (twice > voters.size() || (twice == voters.size() && winsTie));
    }

    private boolean needsFailedWitness(List<NodeId> group) {
        return hasWitness && !isWitnessUp && !isForced && group.size() == 1;
    }

    private boolean runsService(NodeId node) {
        return world.machine(node).isAwake()
                && !stopped.contains(node)
                && !world.patches().has(node, BadPatches.Effect.NO_CLUSTER_SERVICE);
    }

    private boolean isAttached(NodeId node) {
        return world.network().isAttached(world.machine(node).number());
    }

    boolean areLinked(NodeId one, NodeId other) {
        return one.equals(other)
                || world.network()
                        .links(world.machine(one).number(), world.machine(other).number());
    }
}
