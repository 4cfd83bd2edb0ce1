package io.drover.sim.fuzz;

import static io.drover.sim.fuzz.Chance.MILLI;
import static io.drover.sim.fuzz.Chance.SECOND;
import static io.drover.sim.fuzz.Chance.at;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.sim.kernel.Dice;
import io.drover.sim.scenario.Act;
import io.drover.sim.scenario.Scenario;
import io.drover.sim.world.Baseboard;
import io.drover.sim.world.GuestList;
import io.drover.sim.world.Machine;
import io.drover.sim.world.SimDisk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Turns troubles into actions: usually a fault, followed by its repair a while later. */
final class Acts {
    private static final int CLOCK_PPM = 490;

    /** The troubles that an ambush may trigger. */
    private static final Trouble[] IN_WAIT = {
        Trouble.POWER,
        Trouble.NETWORK,
        Trouble.PARTITION,
        Trouble.LINK,
        Trouble.ONE_WAY,
        Trouble.STORE_LINK,
        Trouble.KILL,
        Trouble.RESTART,
        Trouble.RESTART_MANY,
        Trouble.FREEZE,
        Trouble.FREEZE_BEFORE_CALL,
        Trouble.HANG_CALL,
        Trouble.LEADER_CHANGE,
        Trouble.EXPIRE_SESSION
    };

    private final Chance chance;
    private final Commands commands;
    private final MembershipChanges belonging;
    private final LeaseLengths lengths;
    private final Meddling meddling;
    private final Dice dice;
    private final Dice surprises;
    private final List<NodeId> nodes;
    private boolean isWiped;

    Acts(Chance chance) {
        this.chance = chance;
        this.commands = new Commands(chance);
        this.belonging = new MembershipChanges(chance, commands);
        this.lengths = new LeaseLengths(chance, commands);
        this.meddling = new Meddling(chance);
        this.dice = chance.dice();
        this.surprises = dice.of("surprises");
        this.nodes = chance.nodes();
    }

    List<Scenario.Moment> of(Trouble trouble, long at) {
        return of(trouble, chance.node(), at);
    }

    List<Scenario.Moment> of(Trouble trouble, NodeId node, long at) {
        return switch (trouble) {
            case POWER -> chance.pair(at, new Act.Power(node, false), new Act.Power(node, true));
            case NETWORK -> chance.pair(at, new Act.Network(node, false), new Act.Network(node, true));
            case PARTITION -> chance.pair(at, new Act.Partition(groups()), new Act.Heal());
            case LINK -> link(node, at);
            case RULE, RACK, BALANCE, MAINTENANCE, BLACKOUT -> new Wishlist(chance).of(trouble, at);
            case ONE_WAY -> oneWay(node, at);
            case STORE_LINK -> chance.pair(at, new Act.StoreLink(node, false), new Act.StoreLink(node, true));
            case HANG_CALL -> List.of(at(at, new Act.HangNextCall(node, Duration.ofNanos(chance.length()))));
            case SLOW_TO_STOP -> List.of(at(at, slowToStop(node).toArray(Act[]::new)));
            case LISTING -> chance.pair(at, lists(node), new Act.ListGuests(node, GuestList.Extent.ALL));
            case GUARD -> List.of(at(at, new Act.LoseGuard(node, dice.chance(0.5))));
            case BOTH_PROCESSES -> new SilentHosts(chance).withoutProcesses(node, at);
            case BLUE_SCREEN -> new SilentHosts(chance).blueScreen(node, at);
            case IMPOSTOR ->
                nodes.stream()
                        .map(each -> at(at, new Act.Impostor(each, dice.chance(0.8))))
                        .toList();
            case SLEEP -> chance.pair(at, new Act.Sleep(node, true), new Act.Sleep(node, false));
            case SLOW_DISKS -> slowDisks(at);
            case RESTART_MANY -> restartMany(at);
            case AMBUSH -> List.of(at(at, ambush()));
            case KILL -> chance.pair(at, process(node, Act.ProcessAct.KILL), process(node, Act.ProcessAct.RESTART));
            case STOP -> chance.pair(at, process(node, Act.ProcessAct.STOP), process(node, Act.ProcessAct.RESTART));
            case RESTART -> List.of(at(at, process(node, Act.ProcessAct.RESTART)));
            case FREEZE -> chance.pair(at, process(node, Act.ProcessAct.FREEZE), process(node, Act.ProcessAct.THAW));
            case FREEZE_BEFORE_CALL -> List.of(at(at, freezeBefore(node)));
            case FREEZE_BEFORE_WRITE -> freezeBeforeWrite(at);
            case SHUT_OUT -> shutOut(node, at);
            case SEVERED_MOVE -> commands.severedMove(node, at);
            case STORAGE -> chance.pair(at, new Act.Storage(node, false), new Act.Storage(node, true));
            case SHARE -> new ShareOutages(chance).of(node, at);
            case FAILOVER -> new FileTroubles(chance).failover(node, at);
            case CHECKPOINT -> new FileTroubles(chance).checkpoint(at);
            case ADMINISTRATION -> new FileTroubles(chance).administration(at);
            case DATA_FOLDER -> dataFolder(node, at);
            case CERTIFICATE -> chance.pair(at, new Act.Certificate(node, false), new Act.Certificate(node, true));
            case RENEWALS -> chance.pair(at, new Act.Renewals(node, false), new Act.Renewals(node, true));
            case ROOM -> room(at);
            case SECOND_NETWORK -> secondNetwork(node, at);
            case WIPE_DISK -> wipe(node, at);
            case DEVICE -> device(node, at);
            case CLOCK -> List.of(at(at, new Act.ClockDrift(node, (int) dice.between(-CLOCK_PPM, CLOCK_PPM))));
            case REBOOT -> List.of(at(at, new Act.Reboot(node)));
            case SERVER, ENSEMBLE, LEADER_CHANGE, EXPIRE_SESSION -> ofZooKeeper(trouble, node, at);
            case TAKE_OUT -> belonging.takeOut(node, at);
            case NEWER_RECORD -> newerRecord(at);
            case NAMESAKE -> belonging.namesake(node, at);
            case REMOVE_NODE -> belonging.removeNode(node, at);
            case FORCE -> belonging.force(node, at);
            case REINSTALL -> reinstall(node, at);
            case LEASE_LENGTH -> leaseLength(node, at);
            case OUTSIDER -> outsider(node, at);
            case HALT -> halt(node, at);
            case SWITCH -> restartOfSwitch(at);
            case STOP_MANY -> stopMany(at);
            case CARE -> protectionLevelChange(at);
            case NAMES -> List.of(at(at, meddling.names(node)));
            default -> commands.of(trouble, node, at);
        };
    }

    private List<Scenario.Moment> ofZooKeeper(Trouble trouble, NodeId node, long at) {
        int server = dice.below(5);
        return switch (trouble) {
            case SERVER -> chance.pair(at, new Act.Server(server, false), new Act.Server(server, true));
            case ENSEMBLE -> chance.pair(at, new Act.Coordination(false), new Act.Coordination(true));
            case LEADER_CHANGE -> List.of(at(at, new Act.LeaderChange()));
            case EXPIRE_SESSION -> List.of(at(at, new Act.ExpireSession(node)));
            default -> throw new AssertionError("not a fault of ZooKeeper: " + trouble);
        };
    }

    /** Often adds a fault or a move of the same VM, because the hard cases last only a second or two. */
    private List<Scenario.Moment> outsider(NodeId node, long at) {
        VmId vm = chance.vm();
        List<Scenario.Moment> all = new ArrayList<>(meddling.of(vm, node, at));
        long near = at + dice.between(-3 * SECOND, 6 * SECOND);
        if (dice.chance(0.3)) {
            all.addAll(of(IN_WAIT[dice.below(IN_WAIT.length)], dice.chance(0.5) ? node : chance.node(), near));
        } else if (dice.chance(0.2)) {
            all.addAll(commands.migrate(vm, chance.node(), near));
        }
        return all;
    }

    private List<Scenario.Moment> halt(NodeId node, long at) {
        Trouble[] next = {Trouble.REBOOT, Trouble.SWITCH, Trouble.FREEZE, Trouble.NETWORK};
        List<Scenario.Moment> all = new ArrayList<>(List.of(at(at, meddling.halt())));
        all.addAll(of(next[dice.below(next.length)], node, at + dice.between(0, 10 * SECOND)));
        return all;
    }

    private List<Scenario.Moment> restartOfSwitch(long at) {
        List<Act> away = new ArrayList<>(
                List.of(new Act.Partition(nodes.stream().map(Set::of).toList())));
        List<Act> back = new ArrayList<>(List.of(new Act.Heal()));
        for (NodeId node : dice.chance(0.5) ? nodes : List.<NodeId>of()) {
            away.add(new Act.Storage(node, false));
            back.add(new Act.Storage(node, true));
        }
        return List.of(
                at(at, away.toArray(Act[]::new)), at(at + dice.between(SECOND, 90 * SECOND), back.toArray(Act[]::new)));
    }

    private List<Scenario.Moment> stopMany(long at) {
        List<Scenario.Moment> all = new ArrayList<>();
        boolean isSuspended = dice.chance(0.5);
        if (isSuspended) {
            all.add(at(at, new Act.Disarm(Optional.empty(), "upgrade")));
        }
        long spread = dice.chance(0.5) ? 0 : dice.between(0, 10 * SECOND);
        long length = dice.between(5 * SECOND, (isSuspended ? 150 : 40) * SECOND);
        for (NodeId node : nodes) {
            long stop = at + SECOND + dice.between(0, spread);
            if (dice.chance(0.8)) {
                all.add(at(stop, process(node, Act.ProcessAct.STOP)));
                all.add(at(stop + length, process(node, Act.ProcessAct.RESTART)));
            }
        }
        return all;
    }

    private List<Scenario.Moment> protectionLevelChange(long at) {
        List<Scenario.Moment> all = new ArrayList<>(List.of(at(at, meddling.changeOfProtectionLevel())));
        if (dice.chance(0.4)) {
            all.addAll(of(IN_WAIT[dice.below(IN_WAIT.length)], at + dice.between(-SECOND, SECOND)));
        }
        return all;
    }

    private Act freezeBefore(NodeId node) {
        Duration length = Duration.ofNanos(chance.length());
        return new Act.FreezeBefore(node, dice.chance(0.5) ? Machine.Step.CALL : Machine.Step.CHECK, length);
    }

    /** Freezes whichever node coordinates. An idle coordinator barely writes, so this adds a migration. */
    private List<Scenario.Moment> freezeBeforeWrite(long at) {
        Duration length = Duration.ofNanos(dice.between(4 * SECOND, 15 * SECOND));
        List<Scenario.Moment> all = new ArrayList<>();
        all.add(at(
                at,
                nodes.stream()
                        .map(each -> new Act.FreezeBefore(each, Machine.Step.WRITE, length))
                        .toArray(Act[]::new)));
        all.addAll(commands.migrate(chance.vm(), chance.node(), at + dice.between(0, SECOND)));
        return all;
    }

    /** Isolates a node long enough to be fenced, and from the store for longer, so it does not find out. */
    private List<Scenario.Moment> shutOut(NodeId node, long at) {
        long back = at + dice.between(2 * SECOND, dice.chance(0.6) ? 14 * SECOND : 60 * SECOND);
        List<Scenario.Moment> all = new ArrayList<>();
        all.add(at(at, new Act.StoreLink(node, false), new Act.Network(node, false)));
        if (dice.chance(0.3)) {
            all.add(at(at + dice.between(0, 2 * SECOND), new Act.Fence(node)));
        }
        if (dice.chance(0.3)) {
            all.addAll(slowDisks(at + dice.between(0, 3 * SECOND)));
        }
        double what = dice.share();
        if (what < 0.5) {
            all.addAll(restartMany(dice.between(at, back)));
        } else if (what < 0.75) {
            back = otherVoters(at + 5 * SECOND, all);
        } else {
            NodeId other = chance.other(node);
            all.addAll(of(dice.chance(0.5) ? Trouble.POWER : Trouble.WIPE_DISK, other, dice.between(at, back)));
        }
        all.add(at(back, new Act.Network(node, true)));
        all.add(at(back + dice.between(5 * SECOND, 20 * SECOND), new Act.StoreLink(node, true)));
        return all;
    }

    /** Removes initial voters and adds non-voters. Returns the time at which that ends. */
    private long otherVoters(long from, List<Scenario.Moment> all) {
        long at = from;
        int number = (int) dice.between(1, 3);
        for (int i = 0; i < 2 * number; i++) {
            NodeId whom = nodes.get(i < number ? i : nodes.size() - 1 - (i - number));
            all.add(at(at, commands.vote(whom, i >= number)));
            // A whole lease passes between two changes.
            at += dice.between(4 * SECOND, 8 * SECOND);
        }
        return at;
    }

    private List<Scenario.Moment> oneWay(NodeId node, long at) {
        boolean isOutgoing = dice.chance(0.5);
        return chance.pair(at, new Act.OneWay(node, isOutgoing, false), new Act.OneWay(node, isOutgoing, true));
    }

    private List<Scenario.Moment> slowDisks(long at) {
        List<Act> slow = new ArrayList<>();
        List<Act> mended = new ArrayList<>();
        Duration by = Duration.ofNanos(dice.between(20 * MILLI, 8 * SECOND));
        for (NodeId node : nodes) {
            if (dice.chance(0.7)) {
                slow.add(new Act.SlowDisk(node, by));
                mended.add(new Act.SlowDisk(node, Duration.ZERO));
            }
        }
        return List.of(at(at, slow.toArray(Act[]::new)), at(at + 5 * chance.length(), mended.toArray(Act[]::new)));
    }

    private List<Scenario.Moment> dataFolder(NodeId node, long at) {
        SimDisk.State state = dice.chance(0.5) ? SimDisk.State.FROZEN : SimDisk.State.FAILED;
        List<Scenario.Moment> all = new ArrayList<>(
                chance.pair(at, new Act.DataFolder(node, state), new Act.DataFolder(node, SimDisk.State.WELL)));
        if (dice.chance(0.3)) {
            all.addAll(of(Trouble.KILL, node, at + dice.between(0, 3 * SECOND)));
        }
        return all;
    }

    private List<Scenario.Moment> room(long at) {
        List<NodeId> room = nodes.subList((nodes.size() + 1) / 2, nodes.size());
        Function<Boolean, Act[]> power =
                isOn -> room.stream().map(node -> new Act.Power(node, isOn)).toArray(Act[]::new);
        return dice.chance(0.5)
                ? List.of(at(at, power.apply(false)), at(at + chance.length(), power.apply(true)))
                : chance.pair(
                        at,
                        new Act.Partition(List.of(
                                new TreeSet<>(room), new TreeSet<>(nodes.subList(0, nodes.size() - room.size())))),
                        new Act.Heal());
    }

    private List<Scenario.Moment> secondNetwork(NodeId node, long at) {
        List<Scenario.Moment> all =
                new ArrayList<>(chance.pair(at, new Act.SecondNetwork(node, false), new Act.SecondNetwork(node, true)));
        if (dice.chance(0.5)) {
            all.addAll(of(Trouble.NETWORK, node, at + dice.between(0, 3 * SECOND)));
        }
        return all;
    }

    private Act lists(NodeId node) {
        return new Act.ListGuests(node, dice.chance(0.5) ? GuestList.Extent.SOME : GuestList.Extent.NONE);
    }

    /** The longest pauses do not fit into the 6 s of a new Hyper-V cluster. */
    private List<Act> slowToStop(NodeId node) {
        long slowestPause = (surprises.chance(0.4) ? 7 : 3) * SECOND;
        List<Act> all = new ArrayList<>();
        all.add(new Act.SlowToStop(
                node,
                Duration.ofNanos(dice.between(50 * MILLI, slowestPause)),
                Duration.ofNanos(dice.between(200 * MILLI, 3 * SECOND)),
                false));
        if (surprises.chance(0.4)) {
            all.add(new Act.QueueCalls(
                    node, surprises.chance(0.5) ? 1 : 2, Duration.ofNanos(surprises.between(10 * MILLI, 60 * MILLI))));
        }
        if (surprises.chance(0.3)) {
            all.add(new Act.HangWatchdogBeforeTurnOff(node, Duration.ofNanos(surprises.between(SECOND, 25 * SECOND))));
        }
        return all;
    }

    private List<Scenario.Moment> restartMany(long at) {
        List<Act> all = new ArrayList<>();
        for (NodeId node : nodes) {
            if (dice.chance(0.6)) {
                all.add(process(node, Act.ProcessAct.RESTART));
            }
        }
        return List.of(at(at, all.toArray(Act[]::new)));
    }

    /** Triggers one to three troubles just after an event that they could disturb. */
    private Act ambush() {
        // The other points occur only in rolling updates and with replicas.
        Act.Point[] points =
                EnumSet.range(Act.Point.FENCING, Act.Point.EXECUTES).toArray(Act.Point[]::new);
        List<Scenario.Moment> then = new ArrayList<>();
        long number = dice.between(1, 3);
        for (int i = 0; i < number; i++) {
            Trouble trouble = IN_WAIT[dice.below(IN_WAIT.length)];
            then.addAll(of(trouble, dice.between(0, dice.chance(0.5) ? 20 * MILLI : 1_500 * MILLI)));
        }
        return new Act.Ambush(points[dice.below(points.length)], then);
    }

    private List<Scenario.Moment> link(NodeId node, long at) {
        NodeId other = chance.other(node);
        return chance.pair(at, new Act.Link(node, other, false), new Act.Link(node, other, true));
    }

    /** Wipes at most one disk per history: the design does not tolerate several voters losing their state. */
    private List<Scenario.Moment> wipe(NodeId node, long at) {
        if (isWiped) {
            return List.of(at(at, process(node, Act.ProcessAct.RESTART)));
        }
        isWiped = true;
        return List.of(
                at(at, process(node, Act.ProcessAct.KILL), new Act.WipeDisk(node)),
                at(at + chance.length(), process(node, Act.ProcessAct.RESTART)));
    }

    private List<Scenario.Moment> reinstall(NodeId node, long at) {
        if (isWiped) {
            return of(Trouble.POWER, node, at);
        }
        isWiped = true;
        return belonging.reinstall(node, at);
    }

    private List<Scenario.Moment> leaseLength(NodeId node, long at) {
        if (isWiped || dice.chance(0.5)) {
            return lengths.change(at);
        }
        isWiped = true;
        return lengths.changeUnheard(node, at);
    }

    private List<Scenario.Moment> newerRecord(long at) {
        Optional<VmId> vm = dice.chance(0.7) ? Optional.of(chance.vm()) : Optional.empty();
        return chance.pair(at, new Act.Rewritten(vm, false), new Act.Rewritten(vm, true));
    }

    private static Act process(NodeId node, Act.ProcessAct act) {
        return new Act.ProcessFault(node, act);
    }

    /** Often isolates the node too, because trust in a device matters when its node is silent but alive. */
    private List<Scenario.Moment> device(NodeId node, long at) {
        Act.Device broken = new Act.Device(node, mood());
        Act.Device mended = new Act.Device(node, Baseboard.Mood.WELL);
        if (dice.chance(0.5)) {
            return chance.pair(at, broken, mended);
        }
        long back = at + chance.length();
        return List.of(at(at, broken, new Act.Network(node, false)), at(back, mended, new Act.Network(node, true)));
    }

    private Baseboard.Mood mood() {
        Baseboard.Mood[] moods = {Baseboard.Mood.SLOW, Baseboard.Mood.DEAF, Baseboard.Mood.SILENT, Baseboard.Mood.VAGUE
        };
        return moods[dice.below(moods.length)];
    }

    private List<Set<NodeId>> groups() {
        Set<NodeId> one = new HashSet<>();
        Set<NodeId> other = new HashSet<>();
        for (NodeId node : nodes) {
            (dice.chance(0.5) ? one : other).add(node);
        }
        if (one.isEmpty() || other.isEmpty()) {
            one.addAll(other);
            other.clear();
            NodeId alone = chance.node();
            one.remove(alone);
            other.add(alone);
        }
        return List.of(one, other);
    }
}
