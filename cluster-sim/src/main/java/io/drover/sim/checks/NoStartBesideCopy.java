package io.drover.sim.checks;

import io.drover.engine.coordinator.view.NodeStates;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.NodeState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.OtherCopy;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.GuestEvent;
import io.drover.sim.world.Machine;
import io.drover.sim.world.Truth;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Drover does not start a VM while a copy runs in its place, or from disk if that copy ran last, unless an operator has
 * rejected the copy. This goes by what
 * the hypervisors do, and applies once the copy's host has had time to report it.
 */
final class NoStartBesideCopy extends Invariant {
    private static final long SECOND = 1_000_000_000L;

    /** Nanoseconds to notice and record a copy, and to finish a start that had begun. */
    private static final long LAG = 8 * SECOND;

    /** The same, while messages, calls and writes are delayed. */
    private static final long LAG_WITH_FAULTS = 25 * SECOND;

    private record Copy(VmId vm, NodeId host) {}

    private final Executions executions;
    private Set<Copy> running = Set.of();

    /** The copies that run in their VM's place, each with the time since which its host has been in contact. */
    private final Map<Copy, Long> replacing = new LinkedHashMap<>();

    /** Those that Drover must know about, whatever happens to agents and networks afterwards. */
    private final Set<Copy> known = new LinkedHashSet<>();

    NoStartBesideCopy(SimCluster cluster, Executions executions, Judgements judgements) {
        super("no start beside a copy", cluster, judgements);
        this.executions = executions;
    }

    @Override
    void poll(long now) {
        Set<Copy> before = running;
        running = new HashSet<>();
        for (Machine machine : cluster.world().machines()) {
            for (GuestStatus guest : machine.hypervisor().definitions().copies()) {
                if (guest.state() == GuestState.RUNNING) {
                    Copy copy = new Copy(guest.vm(), machine.id());
                    running.add(copy);
                    if (!guest.isReplica() && !executions.hosts(guest.vm()).isEmpty()) {
                        replacing.remove(copy);
                    } else if (!before.contains(copy)) {
                        replacing.put(copy, now);
                    }
                }
            }
        }
        if (replacing.isEmpty() && known.isEmpty()) {
            return;
        }
        replacing.keySet().removeIf(copy -> !running.contains(copy) || isOver(copy));
        known.removeIf(copy -> isOver(copy)
                || (!running.contains(copy) && !executions.hosts(copy.vm).isEmpty()));
        replacing.replaceAll((copy, since) -> known.contains(copy) || isInContact(cluster, copy.host) ? since : now);
        replacing.forEach((copy, since) -> {
            if (now - since > (cluster.world().isFair() ? LAG : LAG_WITH_FAULTS) && known.add(copy)) {
                judges();
            }
        });
    }

    private Optional<GuestStatus> find(Copy copy) {
        return cluster.machine(copy.host).hypervisor().definitions().copies().stream()
                .filter(guest -> guest.vm().equals(copy.vm))
                .findFirst();
    }

    private boolean isOver(Copy copy) {
        return find(copy).isEmpty()
                || executions
                        .record(copy.vm)
                        .filter(vm -> vm.copyOn(copy.host)
                                .filter(OtherCopy::isRejected)
                                .isEmpty())
                        .isEmpty();
    }

    static boolean isInContact(SimCluster cluster, NodeId host) {
        return cluster.coordinator()
                .filter(agent -> agent.machine().agent().isResponsive())
                .flatMap(agent -> agent.node().seat().view())
                .flatMap(view -> view.node(host).filter(node -> NodeStates.of(node, view) == NodeState.UP))
                .isPresent();
    }

    @Override
    void changes(Truth.Change change) {
        if (change.why() == GuestEvent.STARTED_BY_HAND && change.before() != GuestState.OFF) {
            // The guest was only paused or saved, as for a backup.
            known.removeIf(copy -> copy.vm.equals(change.vm())
                    && find(copy).filter(GuestStatus::isReplica).isEmpty());
        }
        if (change.after().isExecuting() && !change.before().isInMemory() && !change.isLate()) {
            long now = cluster.world().kernel().now();
            Stream<Copy> overdue = replacing.entrySet().stream()
                    .filter(since -> !cluster.world().isFair() && now - since.getValue() > LAG)
                    .map(Map.Entry::getKey);
            Stream.concat(known.stream(), overdue)
                    .distinct()
                    .filter(copy -> copy.vm.equals(change.vm()) && !isOver(copy))
                    .filter(copy -> running.contains(copy) || change.before() != GuestState.SAVED)
                    .filter(copy -> !excuses(Excuse.NEWS_DELAYED, !known.contains(copy)))
                    .forEach(copy -> broken(copy.vm + " " + change.why() + " on " + change.host()
                            + ", although a copy has taken its place on " + copy.host));
        }
    }
}
