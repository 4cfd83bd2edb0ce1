package io.drover.node.guests;

import io.drover.engine.agent.NodeEvent;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.LeaseAction;
import io.drover.model.vm.GuestState;
import io.drover.node.lease.NodeLease;
import io.drover.node.watchdog.LeaseTurnOff;
import io.drover.node.watchdog.TurnOffNotes;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Carries out the agent's turn-offs for the lease, and tells its core of those of both processes. Runs on the node's loop. */
final class AgentTurnOffs {
    private final KeeperPorts ports;
    private final NodeLease lease;
    private final LeaseTurnOff turnOff;
    private final TurnOffNotes notes;
    private final Set<VmId> underWay = new HashSet<>();

    /** The guests for which a request has been counted, or a failure logged, since the lease was last held. */
    private final Set<VmId> counted = new HashSet<>();

    private final Set<VmId> failing = new HashSet<>();

    private long pollId;
    private long polledAt;

    AgentTurnOffs(KeeperPorts ports, NodeLease lease) {
        this.ports = ports;
        this.lease = lease;
        this.notes = lease.keeper().page().turnOffs();
        this.turnOff = LeaseTurnOff.ofAgent(
                ports.self(),
                ports.loop(),
                lease.keeper().page(),
                ports.guests().forcedStops(),
                ports.log());
    }

    /** Begins a turn-off unless one is under way. See {@link LeaseTurnOff#ifRunning}. */
    void request(VmId vm, BooleanSupplier isWanted) {
        if (!underWay.add(vm)) {
            return;
        }
        ports.loop().when(turnOff.ifRunning(vm, isWanted), (outcome, failure) -> {
            underWay.remove(vm);
            if (outcome == LeaseTurnOff.Outcome.SENT && counted.add(vm)) {
                ports.observer().did(LeaseAction.TURNED_OFF);
            } else if (failure != null && failing.add(vm)) {
                String text = "could not be turned off on " + ports.self() + ": " + failure.getMessage();
                ports.log().tell(Reason.of(Severity.ERROR, EventKind.VM, vm, text));
            }
        });
    }

    void leaseIsHeld() {
        counted.clear();
        failing.clear();
    }

    void pollBegins(long id) {
        pollId = id;
        polledAt = ports.loop().nanos();
    }

    /** Adds the noted turn-offs to a poll, and removes the notes of guests that have outlasted theirs. */
    NodeEvent.Polled withNotes(NodeEvent.Polled poll) {
        Set<VmId> noted = notes.among(lease.guests().entries().keySet());
        if (poll.id() == pollId) {
            poll.guests().stream()
                    .filter(guest -> guest.state() == GuestState.RUNNING && noted.contains(guest.vm()))
                    .forEach(guest -> notes.removeIfOver(guest.vm(), polledAt));
        }
        return new NodeEvent.Polled(poll.id(), poll.guests(), noted);
    }

    /** A turn-off that has been answered does not explain why the guest goes off after this start. */
    void starts(VmId vm) {
        notes.removeIfOver(
                vm,
                ports.loop().nanos()
                        + LeaseTurnOff.SETTLES_WITHIN.plusSeconds(1).toNanos());
    }
}
