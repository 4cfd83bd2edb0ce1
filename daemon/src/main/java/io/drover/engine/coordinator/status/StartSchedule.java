package io.drover.engine.coordinator.status;

import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;

/** Predicts when the VMs of a failed host begin to start, given the start slots and their dependencies. Pure. */
final class StartSchedule {
    /**
     * One VM to start.
     *
     * @param preparation the work on its files, which follows its dependencies and needs no slot
     * @param start how long it occupies a slot
     */
    record StartJob(VmSpec vm, NodeId target, Duration preparation, Duration start) {}

    /** When a job could begin, and when it gets a slot. Both count from the fence. */
    record StartTurn(StartJob job, Duration ready, Duration begin) {}

    private final int slotsPerNode;
    private final Set<VmId> pending;
    private final Map<VmId, Duration> readyForDependents = new HashMap<>();
    private final Map<NodeId, Queue<Duration>> slotsFreeAt = new HashMap<>();

    /** No later turn begins earlier, so the search for the next ends at a job that begins then too. */
    private Duration lastBegin = Duration.ZERO;

    private StartSchedule(List<StartJob> jobs, int slotsPerNode) {
        this.slotsPerNode = slotsPerNode;
        this.pending = jobs.stream().map(job -> job.vm().id()).collect(Collectors.toCollection(HashSet::new));
    }

    /**
     * Returns the turns, each after those of its dependencies. VMs that depend on each other in a cycle get none.
     *
     * @param jobs most important first
     */
    static List<StartTurn> of(List<StartJob> jobs, int slotsPerNode) {
        StartSchedule schedule = new StartSchedule(jobs, slotsPerNode);
        List<StartTurn> turns = new ArrayList<>();
        for (Optional<StartTurn> next = schedule.next(jobs); next.isPresent(); next = schedule.next(jobs)) {
            schedule.take(next.get());
            turns.add(next.get());
        }
        return turns;
    }

    private Optional<StartTurn> next(List<StartJob> jobs) {
        StartTurn first = null;
        for (StartJob job : jobs) {
            if (pending.contains(job.vm().id())
                    && Collections.disjoint(pending, job.vm().startAfter())) {
                Duration ready = dependenciesReady(job.vm()).plus(job.preparation());
                Duration begin = TimeOrder.longer(ready, slots(job.target()).element());
                if (first == null || begin.compareTo(first.begin()) < 0) {
                    first = new StartTurn(job, ready, begin);
                }
                if (begin.equals(lastBegin)) {
                    break;
                }
            }
        }
        return Optional.ofNullable(first);
    }

    private Duration dependenciesReady(VmSpec vm) {
        Duration last = Duration.ZERO;
        for (VmId dependency : vm.startAfter()) {
            last = TimeOrder.longer(last, readyForDependents.getOrDefault(dependency, Duration.ZERO));
        }
        return last;
    }

    private void take(StartTurn turn) {
        StartJob job = turn.job();
        lastBegin = turn.begin();
        Duration running = turn.begin().plus(job.start());
        slots(job.target()).remove();
        slots(job.target()).add(running);
        pending.remove(job.vm().id());
        readyForDependents.put(job.vm().id(), running.plus(job.vm().readyAfter()));
    }

    private Queue<Duration> slots(NodeId node) {
        return slotsFreeAt.computeIfAbsent(
                node, _ -> new PriorityQueue<>(Collections.nCopies(slotsPerNode, Duration.ZERO)));
    }
}
