package io.drover.model.update;

import io.drover.model.NodeId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The progress of a rolling update, which the coordinator leads.
 *
 * @param revision increases by one with each change
 * @param runner identifies the process that runs the commands, or is {@link #CLUSTER}; empty if none does
 * @param pending the nodes that are left, the current one first
 * @param incarnation the current node's incarnation when its reboot was ordered; 0 if it was not. Versions up to
 *     0.4.0 set it throughout {@link Stage#WORKING}
 * @param failed why each failed node failed
 * @param isPaused whether the runner is to stop before the next node
 * @param maxUnproven how many other hosts may be unproven when a host's update command is permitted
 * @param changedAt when the coordinator stored it; empty in a request, or if an earlier version did
 */
@RecordBuilder
public record RollingUpdate(
        long revision,
        String runner,
        List<NodeId> pending,
        Stage stage,
        long incarnation,
        List<NodeId> done,
        Map<NodeId, Setback> failed,
        boolean isPaused,
        int maxUnproven,
        Optional<Instant> changedAt)
        implements RollingUpdateBuilder.With {

    /** The runner while the agents run the commands. */
    public static final String CLUSTER = "the cluster";

    /** Stands for the last run of a cluster that has had none. */
    public static final RollingUpdate NONE =
            new RollingUpdate(0, "", List.of(), Stage.WAITING, 0, List.of(), Map.of(), false, 0, Optional.empty());

    /**
     * Why a node's turn has ended without success.
     *
     * @param why for people
     */
    public record Setback(Kind kind, String why) {
        /** Whether it counts against the run. */
        public enum Kind {
            FAILED,
            /** Somebody else had taken the node out of service, so the run did not touch it. */
            LEFT_ALONE,
            /** The run was cancelled after a command had begun on the node, whose result may still arrive. */
            CANCELLED
        }
    }

    /** How far the run has got with its current node. */
    public enum Stage {
        /** The node is in service, or is being returned to service. */
        WAITING,
        /** The node is being emptied, and no command has begun. */
        DRAINING,
        /** A command may be running. */
        WORKING,
        /** The commands have succeeded. */
        RETURNING
    }

    public RollingUpdate {
        pending = List.copyOf(pending);
        done = List.copyOf(done);
        failed = Collections.unmodifiableSortedMap(new TreeMap<>(failed));
    }

    /** Returns a new run over these nodes, still at this one's revision. */
    public RollingUpdate followedBy(List<NodeId> nodes) {
        return NONE.withRevision(revision).withPending(nodes);
    }

    /** Returns the run as a process takes it up, which ends a pause. */
    public RollingUpdate ledBy(String process) {
        return withRunner(process).withIsPaused(false);
    }

    /** Returns the next revision without a runner, or this one if the process is not its runner. */
    public RollingUpdate releasedBy(String process) {
        return runner.equals(process) ? withRunner("").revised() : this;
    }

    /** Returns a copy at the next revision, which is the only one that the coordinator stores. */
    public RollingUpdate revised() {
        return withRevision(revision + 1);
    }

    /** Returns the node whose turn it is. One must be left. */
    public NodeId current() {
        return pending.get(0);
    }

    /** Returns whether it is this node's turn. */
    public boolean isAt(NodeId node) {
        return pending.indexOf(node) == 0;
    }

    /** Returns whether the current node's turn is still before its first command. */
    public boolean isBeforeCommand() {
        return stage == Stage.WAITING || stage == Stage.DRAINING;
    }

    /** Returns whether this revision lets the current node's update command begin, and an earlier one did not. */
    public boolean permitsCommandSince(RollingUpdate before) {
        return !pending.isEmpty() && !isBeforeCommand() && (before.isBeforeCommand() || !before.isAt(current()));
    }

    /** Returns how often a terminal that runs the commands gives a sign of life at this stage. */
    public Duration signEvery() {
        return stage == Stage.DRAINING ? TerminalRun.SIGN_WHILE_DRAINING : RollingUpdateLead.SIGN_EVERY;
    }

    /** Returns the run at the beginning of the current node's turn. */
    public RollingUpdate waiting() {
        return withStage(Stage.WAITING).withIncarnation(0);
    }

    /** Ends the current node's turn as done. */
    public RollingUpdate afterSuccess() {
        return atNextNode()
                .withDone(Stream.concat(done.stream(), Stream.of(current())).toList());
    }

    /** Ends the current node's turn without success. */
    public RollingUpdate after(Setback setback) {
        Map<NodeId, Setback> all = new TreeMap<>(failed);
        all.put(current(), setback);
        return atNextNode().withFailed(all);
    }

    /** Counts a node as done whose turn has ended without a result. */
    public RollingUpdate afterLateSuccess(NodeId node) {
        Map<NodeId, Setback> rest = new TreeMap<>(failed);
        rest.remove(node);
        return withFailed(rest)
                .withDone(Stream.concat(done.stream(), Stream.of(node)).toList());
    }

    /** Returns whether the run was cancelled after a command had begun on this node. */
    public boolean wasCancelledAt(NodeId node) {
        Setback setback = failed.get(node);
        return setback != null && setback.kind() == Setback.Kind.CANCELLED;
    }

    private RollingUpdate atNextNode() {
        return withPending(pending.subList(1, pending.size())).waiting();
    }

    /** Counts the nodes that have failed, without those that were left alone. */
    public long failures() {
        return failed.values().stream()
                .filter(setback -> setback.kind() == Setback.Kind.FAILED)
                .count();
    }

    /** Returns how far it has got, such as "2 done, 0 failed, 1 left". */
    public String counts() {
        return done.size() + " done, " + unfinished();
    }

    /** Counts the nodes that are not done, such as "0 failed, 1 cancelled, 1 left". */
    public String unfinished() {
        long cancelled = failed.keySet().stream().filter(this::wasCancelledAt).count();
        return (failed.size() - cancelled) + " failed, " + (cancelled == 0 ? "" : cancelled + " cancelled, ")
                + pending.size() + " left";
    }
}
