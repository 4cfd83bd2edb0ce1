package io.drover.engine.agent;

import io.drover.model.VmId;
import io.drover.model.node.LeaseState;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.Vitals;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Carries out the hypervisor calls of a {@link NodeWorld} on its guests. */
final class NodeWorldHypervisor {
    private final NodeWorld world;

    NodeWorldHypervisor(NodeWorld world) {
        this.world = world;
    }

    NodeEvent poll(NodeDecision.Poll poll) {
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
                .withLastCrash(world.lastCrash)
                .withIsEndingUnknown(world.isEndingUnknown && state == GuestState.OFF)
                .withVitals(state.isInMemory() ? world.vitals : Vitals.UNKNOWN)));
        return new NodeEvent.Polled(poll.id(), seen);
    }

    NodeEvent call(NodeDecision.Call decision) {
        VmId vm = decision.vm();
        long id = decision.id();
        return switch (decision.call().kind()) {
            case START, RESTORE, RESUME, RESUME_ON_REQUEST, TRY_DISKS, RECOVERY_RESUME -> begin(vm, id);
            case PAUSE_FOR_LEASE -> pause(vm, id);
            case SAVE, SAVE_FOR_LEASE -> save(vm, id);
            case SHUT_DOWN, TURN_OFF, TURN_OFF_COPY, RESET, DISCARD_SAVED_STATE -> {
                world.guests.replace(vm, GuestState.OFF);
                world.tell("stopped " + vm);
                yield new NodeEvent.Done(vm, id);
            }
            case FORGET, RECOVERY_DESTROY -> {
                world.guests.remove(vm);
                yield new NodeEvent.Done(vm, id);
            }
            case HAND_OVER -> handOver(decision);
            case RECOVERY_ABANDON -> {
                world.sending.remove(vm);
                yield new NodeEvent.Done(vm, id);
            }
            case PREPARE_IMPORT -> new NodeEvent.Done(vm, id);
            case RESTORE_ACTIONS -> {
                world.tell("restored the actions of " + vm);
                yield new NodeEvent.Done(vm, id);
            }
            case NOTE_AGAIN -> {
                world.tell("noted " + decision.call().formerValues().orElseThrow() + " of " + vm);
                yield new NodeEvent.Done(vm, id);
            }
            case COPY_DEFINITION,
                    RESTORE_DELAY,
                    LOCATE,
                    RETIRE,
                    RETIRE_TO_START,
                    RETIRE_URGENTLY,
                    SEPARATE,
                    TIDY,
                    CLOSE_HANDLES,
                    CLOSE_HANDLES_BY_WINRM -> throw new AssertionError("not modelled: " + decision);
        };
    }

    private NodeEvent handOver(NodeDecision.Call over) {
        world.handOvers++;
        if (world.handOverFails.isPresent()) {
            return new NodeEvent.Failed(over.vm(), over.id(), FailureKind.OTHER, world.handOverFails.get(), "");
        }
        if (!world.isStale) {
            world.guests.remove(over.vm());
            world.tell(
                    "handed " + over.vm() + " over to " + over.call().target().orElseThrow());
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

    private NodeEvent pause(VmId vm, long id) {
        boolean isFailing =
                world.failing.computeIfPresent(GuestControl.PAUSE, (action, left) -> left > 1 ? left - 1 : null)
                        != null;
        if (isFailing) {
            return new NodeEvent.Failed(vm, id, FailureKind.OTHER, "it does not answer", "");
        }
        world.guests.replace(vm, GuestState.RUNNING, GuestState.PAUSED);
        world.tell("paused " + vm);
        return new NodeEvent.Done(vm, id);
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
