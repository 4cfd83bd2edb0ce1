package io.drover.engine.agent;

import io.drover.model.GuestControl;
import io.drover.model.GuestState;
import io.drover.model.GuestStatus;
import io.drover.model.LeaseState;
import io.drover.model.Vitals;
import io.drover.model.VmId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Carries out the hypervisor calls of a {@link NodeWorld} on its guests. */
final class NodeWorldHypervisor {
    private final NodeWorld world;

    NodeWorldHypervisor(NodeWorld world) {
        this.world = world;
    }

    NodeEvent look(NodeDecision.Look look) {
        List<GuestStatus> seen = new ArrayList<>();
        seen.addAll(world.namesakes);
        world.guests.forEach((vm, state) -> seen.add(new GuestStatus(
                        vm,
                        state,
                        1,
                        world.sending.contains(vm),
                        "",
                        Optional.ofNullable(world.store.get(vm))
                                .map(found -> found.record().spec().hypervisorId())
                                .filter(id -> !id.isEmpty())
                                .orElse(world.hypervisorId),
                        world.definition,
                        false)
                .withVitals(state.isInMemory() ? world.vitals : Vitals.UNKNOWN)));
        return new NodeEvent.Looked(look.id(), seen);
    }

    NodeEvent call(NodeDecision decision) {
        if (decision instanceof NodeDecision.Start start) {
            return begin(start.vm(), start.id());
        } else if (decision instanceof NodeDecision.Control control) {
            return control(control);
        } else if (decision instanceof NodeDecision.Stop stop) {
            world.guests.computeIfPresent(stop.vm(), (vm, state) -> GuestState.OFF);
            world.tell("stopped " + stop.vm());
            return new NodeEvent.Done(stop.vm(), stop.id());
        } else if (decision instanceof NodeDecision.Forget forget) {
            world.guests.remove(forget.vm());
            return new NodeEvent.Done(forget.vm(), forget.id());
        } else if (decision instanceof NodeDecision.HandOver over) {
            return handOver(over);
        } else if (decision instanceof NodeDecision.AbandonSending abandon) {
            world.sending.remove(abandon.vm());
            return new NodeEvent.Done(abandon.vm(), abandon.id());
        }
        throw new AssertionError("not a call: " + decision);
    }

    private NodeEvent handOver(NodeDecision.HandOver over) {
        world.handOvers++;
        if (world.handOverFails.isPresent()) {
            return new NodeEvent.Failed(over.vm(), over.id(), FailureKind.OTHER, world.handOverFails.get(), "");
        }
        if (!world.isStale) {
            world.guests.remove(over.vm());
            world.tell("handed " + over.vm() + " over to " + over.owner());
        }
        return new NodeEvent.Done(over.vm(), over.id());
    }

    private NodeEvent begin(VmId vm, long id) {
        if (world.lease != LeaseState.HELD || world.isRejoining || id <= world.lostAt) {
            return new NodeEvent.Failed(vm, id, FailureKind.NO_LEASE, "the lease has ended", "");
        } else if (world.locked.contains(vm)) {
            return new NodeEvent.Failed(vm, id, FailureKind.STORAGE_LOCKED, "its disk is open on hv2", "");
        } else if (world.failing.containsKey(GuestControl.RESTORE)) {
            return new NodeEvent.Failed(vm, id, FailureKind.OTHER, "no disk", "");
        }
        if (!world.phase(vm).nodes().contains(NodeWorld.SELF)) {
            throw new NodeWorld.Broken(vm + " begins to execute, and the record says " + world.phase(vm));
        }
        boolean isFromMemory =
                world.guest(vm).filter(state -> state != GuestState.OFF).isPresent();
        if (isFromMemory && world.outdated.contains(vm)) {
            throw new NodeWorld.Broken(vm + " goes on from a memory that is older than its disks");
        }
        world.outdated.remove(vm);
        world.guests.put(vm, GuestState.RUNNING);
        world.tell("executes " + vm);
        return new NodeEvent.Done(vm, id);
    }

    private NodeEvent control(NodeDecision.Control control) {
        if (control.action() == GuestControl.SAVE) {
            return save(control.vm(), control.id());
        }
        if (control.action() != GuestControl.PAUSE) {
            return begin(control.vm(), control.id());
        }
        boolean isFailing =
                world.failing.computeIfPresent(GuestControl.PAUSE, (action, left) -> left > 1 ? left - 1 : null)
                        != null;
        if (isFailing) {
            return new NodeEvent.Failed(control.vm(), control.id(), FailureKind.OTHER, "it does not answer", "");
        }
        world.guests.computeIfPresent(
                control.vm(), (vm, state) -> state == GuestState.RUNNING ? GuestState.PAUSED : state);
        world.tell("paused " + control.vm());
        return new NodeEvent.Done(control.vm(), control.id());
    }

    private NodeEvent save(VmId vm, long id) {
        if (world.failing.containsKey(GuestControl.SAVE)) {
            return new NodeEvent.Failed(vm, id, FailureKind.OTHER, "no room for its memory", "");
        }
        world.guests.put(vm, GuestState.SAVED);
        world.tell("saved " + vm);
        return new NodeEvent.Done(vm, id);
    }
}
