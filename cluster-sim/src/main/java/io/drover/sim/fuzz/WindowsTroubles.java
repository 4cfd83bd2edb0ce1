package io.drover.sim.fuzz;

import static io.drover.sim.fuzz.Chance.at;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.settings.Signal;
import io.drover.model.windows.VolumeState;
import io.drover.sim.kernel.Dice;
import io.drover.sim.scenario.Act;
import io.drover.sim.scenario.Scenario;
import io.drover.sim.scenario.WindowsActs;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.world.Outsider;
import io.drover.sim.world.RoleTies;
import io.drover.sim.world.WindowsAnswers;
import io.drover.sim.world.WindowsParts;
import io.drover.sim.world.WindowsRoles;
import io.drover.sim.world.WindowsSignals;
import io.drover.sim.world.WindowsStorage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Generates what goes wrong in a Windows cluster, and how it ends. */
final class WindowsTroubles {
    private final Dice dice;
    private final ClusterPlan.Windows windows;

    WindowsTroubles(Dice dice, ClusterPlan.Windows windows) {
        this.dice = dice;
        this.windows = windows;
    }

    /** Returns one trouble that begins at this virtual time in nanoseconds. Some meet a call that is answered badly. */
    List<Scenario.Moment> one(long at) {
        NodeId node = any(windows.nodes());
        Duration length = Duration.ofSeconds(dice.between(10, 400));
        boolean hasSpaces = windows.storage()
                .filter(kind -> kind != WindowsStorage.Kind.SAN)
                .isPresent();
        List<Act> acts = switch (dice.below(hasSpaces ? 10 : 7)) {
            case 0, 1 -> ofNode(node);
            case 2 -> ofRole(any(windows.roles()).id(), node);
            case 3 -> ofVotesOrQueries(node);
            case 4, 5 -> ofParts(node);
            case 6 -> ofTie(any(windows.roles()).id(), node);
            default -> ofStorage(node, length);
        };
        List<Scenario.Moment> moments = new ArrayList<>(List.of(at(at, acts.get(0))));
        if (acts.size() > 1) {
            moments.add(at(at + length.toNanos(), acts.get(1)));
        }
        if (dice.chance(0.4)) {
            moments.add(at(dice.between(0, at), ofCall(node)));
        }
        if (dice.chance(0.3)) {
            List<Act> meanwhile = meanwhile(any(windows.nodes()));
            long from =
                    Math.max(0, at + Duration.ofSeconds(dice.between(-10, 20)).toNanos());
            moments.add(at(from, meanwhile.get(0)));
            moments.add(at(from + Duration.ofSeconds(dice.between(40, 90)).toNanos(), meanwhile.get(1)));
        }
        return moments;
    }

    /** Returns the start and the end of what makes a trouble hard to record: late polls, no agent, or no quorum. */
    private List<Act> meanwhile(NodeId node) {
        return switch (dice.below(3)) {
            case 0 -> onAndOff(on -> new Act.SlowPolls(node, Duration.ofSeconds(on ? dice.between(1, 7) : 0)));
            case 1 -> onAndOff(on -> new Act.ProcessFault(node, on ? Act.ProcessAct.KILL : Act.ProcessAct.RESTART));
            default -> onAndOff(on -> new WindowsActs.WindowsWitness(!on));
        };
    }

    /** Only a call without an answer takes effect much later. */
    private Act ofCall(NodeId node) {
        WindowsAnswers.Answer answer = any(List.of(WindowsAnswers.Answer.values()));
        long delay = dice.between(1, answer == WindowsAnswers.Answer.LOST ? 200 : 10);
        return new WindowsActs.CallFault(
                node,
                any(List.of(WindowsAnswers.Call.values())),
                answer,
                Duration.ofSeconds(dice.chance(0.5) ? 0 : delay));
    }

    private List<Act> ofNode(NodeId node) {
        return switch (dice.below(8)) {
            case 0, 1 -> onAndOff(on -> new WindowsActs.ClusterService(node, !on));
            case 2, 3 -> onAndOff(on -> new WindowsActs.WindowsPause(node, on));
            case 4 -> onAndOff(on -> new WindowsActs.Isolation(node, on));
            case 5 -> onAndOff(on -> new WindowsActs.Quarantine(node, on));
            default -> onAndOff(on -> new Act.Probe(node, on ? HealthLevel.CRITICAL : HealthLevel.HEALTHY));
        };
    }

    private List<Act> ofRole(VmId role, NodeId node) {
        return switch (dice.below(4)) {
            case 0 -> onAndOff(on -> new WindowsActs.RoleFault(role, on));
            case 1 -> onAndOff(on -> new Act.Press(role, on ? Outsider.Button.TURN_OFF : Outsider.Button.START));
            case 2 -> onAndOff(on -> new WindowsActs.PossibleOwners(role, on ? List.of(node) : List.of()));
            default -> andBack(WindowsRoles.Outcome.values(), outcome -> new WindowsActs.RoleMigration(role, outcome));
        };
    }

    private List<Act> ofTie(VmId role, NodeId node) {
        return andBack(RoleTies.Kind.values(), kind -> new WindowsActs.RoleTie(role, kind, List.of(node)));
    }

    private List<Act> ofVotesOrQueries(NodeId node) {
        Signal signal = any(List.of(Signal.values()));
        Optional<NodeId> reader = Optional.of(node).filter(_ -> dice.chance(0.3));
        Duration delay = Duration.ofSeconds(dice.between(20, 200));
        return switch (dice.below(7)) {
            case 0, 1, 2 -> onAndOff(on -> new WindowsActs.WindowsWitness(!on));
            case 3 -> onAndOff(on -> new WindowsActs.ForcedQuorum(node, on));
            case 4 ->
                onAndOff(on -> new WindowsActs.QueryFault(
                        signal, WindowsSignals.Answer.COMPLETE, on ? delay : Duration.ZERO, reader));
            default ->
                andBack(
                        WindowsSignals.Answer.values(),
                        answer -> new WindowsActs.QueryFault(signal, answer, Duration.ZERO, reader));
        };
    }

    private List<Act> ofParts(NodeId node) {
        boolean isUnused = dice.chance(0.2);
        return switch (dice.below(9)) {
            case 0 -> onAndOff(on -> new WindowsActs.SharedVolume(on ? VolumeState.NO_ACCESS : VolumeState.ONLINE));
            case 1 -> andBack(VolumeState.values(), WindowsActs.SharedVolume::new);
            case 2 -> onAndOff(on -> new WindowsActs.VolumeSpace(on ? (int) dice.between(85, 100) : 50));
            case 3 -> onAndOff(WindowsActs.VolumeBackup::new);
            case 4, 5 -> andBack(WindowsParts.Net.values(), state -> new WindowsActs.NetworkFault(state, isUnused));
            case 6, 7 -> onAndOff(on -> new WindowsActs.InterfaceFault(node, !on));
            default -> andBack(WindowsParts.Group.values(), WindowsActs.GroupFault::new);
        };
    }

    private List<Act> ofStorage(NodeId node, Duration length) {
        return switch (dice.below(9)) {
            case 0, 1 -> andBack(WindowsStorage.VirtualDisk.values(), WindowsActs.VirtualDiskFault::new);
            case 2 -> andBack(WindowsStorage.Pool.values(), WindowsActs.PoolFault::new);
            case 3, 4 -> andBack(WindowsStorage.Disk.values(), state -> new WindowsActs.PoolDiskFault(node, state));
            case 5 -> onAndOff(on -> new WindowsActs.StorageMaintenance(node, on));
            default -> List.of(new WindowsActs.StorageRepair(length, any(List.of(WindowsStorage.Work.values()))));
        };
    }

    private static List<Act> onAndOff(Function<Boolean, Act> act) {
        return List.of(act.apply(true), act.apply(false));
    }

    /** Leaves the first of the states, which is the sound one, and returns to it. */
    private <S> List<Act> andBack(S[] states, Function<S, Act> act) {
        return List.of(act.apply(any(List.of(states).subList(1, states.length))), act.apply(states[0]));
    }

    private <T> T any(List<T> choices) {
        return choices.get(dice.below(choices.size()));
    }
}
