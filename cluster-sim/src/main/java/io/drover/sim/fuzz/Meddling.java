package io.drover.sim.fuzz;

import static io.drover.sim.fuzz.Chance.at;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.text.Words;
import io.drover.model.vm.ProtectionLevel;
import io.drover.sim.kernel.Dice;
import io.drover.sim.scenario.Act;
import io.drover.sim.scenario.Scenario;
import io.drover.sim.world.Outsider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Generates what others do to VMs, and changes of care. */
final class Meddling {
    private static final long GIB = 1L << 30;

    private final Chance chance;
    private final Dice dice;

    Meddling(Chance chance) {
        this.chance = chance;
        this.dice = chance.dice();
    }

    static ProtectionLevel protectionLevel(Dice dice) {
        return dice.chance(0.6)
                ? ProtectionLevel.PROTECTED
                : dice.chance(0.6) ? ProtectionLevel.MOVED : ProtectionLevel.WATCHED;
    }

    Act changeOfProtectionLevel() {
        return new Act.SetVm(chance.vm(), new TreeMap<>(Map.of("care", Words.of(protectionLevel(dice)))));
    }

    Act halt() {
        return switch (dice.below(3)) {
            case 0 -> new Act.Press(chance.vm(), Outsider.Button.SAVE);
            case 1 -> new Act.Press(chance.vm(), Outsider.Button.PAUSE);
            default -> new Act.Backup(chance.vm(), Duration.ofNanos(3 * chance.length()), false);
        };
    }

    Act names(NodeId node) {
        return switch (dice.below(3)) {
            case 0 -> new Act.Rename(chance.vm());
            case 1 -> new Act.NameAlike(chance.vm());
            default -> new Act.Bystander(node);
        };
    }

    /** Starts a copy beside its VM, or around the time when the VM goes down. */
    private List<Scenario.Moment> runningCopy(VmId vm, NodeId node, long at) {
        long startAt = at + chance.length() / 4;
        List<Scenario.Moment> all = new ArrayList<>(List.of(
                at(at, new Act.Copy(vm, node, dice.chance(0.5))), at(startAt, new Act.RunCopy(vm, node, true))));
        if (dice.chance(0.4)) {
            all.addAll(chance.pair(at, new Act.Press(vm, Outsider.Button.TURN_OFF), new Act.Start(vm)));
        } else if (dice.chance(0.5)) {
            all.add(at(startAt + chance.length(), new Act.GuestCrash(vm)));
        }
        if (dice.chance(0.6)) {
            all.add(at(startAt + chance.length(), new Act.RunCopy(vm, node, false)));
        }
        return all;
    }

    /** Returns one deed, and what usually follows it. */
    List<Scenario.Moment> of(VmId vm, NodeId node, long at) {
        Act start = new Act.Press(vm, Outsider.Button.START);
        return switch (dice.below(14)) {
            case 0 -> chance.pair(at, new Act.Press(vm, Outsider.Button.TURN_OFF), start);
            case 1 -> chance.pair(at, new Act.Press(vm, Outsider.Button.SAVE), start);
            case 2 -> chance.pair(at, new Act.Press(vm, Outsider.Button.PAUSE), start);
            case 3 -> List.of(at(at, start));
            case 4 -> List.of(at(at, new Act.Resize(vm, dice.between(1, 4) * GIB)));
            case 5 -> List.of(at(at, new Act.Backup(vm, Duration.ofNanos(chance.length()), dice.chance(0.4))));
            case 6 -> List.of(at(at, new Act.Copy(vm, node, dice.chance(0.5))));
            case 7 -> chance.pair(at, new Act.PassThrough(vm, true), new Act.PassThrough(vm, false));
            case 8 -> chance.pair(at, new Act.MoveByHand(vm, node), new Act.MoveByHand(vm, chance.node()));
            case 9, 10 -> runningCopy(vm, node, at);
            default -> List.of(at(at, new Act.MoveByHand(vm, node)));
        };
    }
}
