package io.drover.sim.scenario;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.settings.FailbackMode;
import io.drover.model.update.Immovable;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** An ordinary event that may interrupt a rolling update. Each ends by itself. */
enum UpdateInterruption {
    CABLE_BLIP,
    SWITCH_RESTART,
    FILE_SERVER_RESTART,
    AGENT_UPGRADE,
    AGENT_CRASH,
    ZOOKEEPER_OUTAGE,
    DRAIN,
    FAILING_HOST,
    BACKUP,
    BACKUP_THAT_SAVES,
    MOVE_BY_HAND,
    GUEST_CRASH,
    HOST_REBOOT,
    HOST_CUT_OFF,
    HOST_LOSES_STORAGE,
    HOST_DIES,
    POWER_CUT,
    DISARM,
    CLUSTER_STOP;

    boolean isClusterWide() {
        return EnumSet.of(SWITCH_RESTART, FILE_SERVER_RESTART, ZOOKEEPER_OUTAGE, POWER_CUT, DISARM, CLUSTER_STOP)
                .contains(this);
    }

    /** Returns the acts, timed from the event's beginning, for a host and the VM that began there. */
    List<Scenario.Moment> moments(NodeId host, VmId vm, NodeId other, List<NodeId> all) {
        return switch (this) {
            case CABLE_BLIP -> outage(List.of(host), 4, Act.Network::new);
            case SWITCH_RESTART -> outage(all, 90, Act.Network::new);
            case FILE_SERVER_RESTART -> outage(all, 240, Act.Storage::new);
            case AGENT_UPGRADE -> agentOutage(host, Act.ProcessAct.STOP, 25);
            case AGENT_CRASH -> agentOutage(host, Act.ProcessAct.KILL, 2);
            case ZOOKEEPER_OUTAGE -> List.of(at(0, new Act.Coordination(false)), at(120, new Act.Coordination(true)));
            case DRAIN ->
                List.of(
                        at(0, new Act.Drain(host, Optional.empty(), Optional.empty(), false, Immovable.FAIL)),
                        at(600, new Act.Resume(host, FailbackMode.IMMEDIATE)));
            case FAILING_HOST ->
                List.of(
                        at(0, new Act.Probe(host, HealthLevel.CRITICAL)),
                        at(240, new Act.Probe(host, HealthLevel.HEALTHY)));
            case BACKUP -> List.of(at(0, new Act.Backup(vm, Duration.ofMinutes(5), false)));
            case BACKUP_THAT_SAVES -> List.of(at(0, new Act.Backup(vm, Duration.ofSeconds(30), true)));
            case MOVE_BY_HAND -> List.of(at(0, new Act.MoveByHand(vm, other)));
            case GUEST_CRASH -> List.of(at(0, new Act.GuestCrash(vm)));
            case HOST_REBOOT -> List.of(at(0, new Act.Reboot(host)));
            case HOST_CUT_OFF -> outage(List.of(host), 180, Act.Network::new);
            case HOST_LOSES_STORAGE -> outage(List.of(host), 180, Act.Storage::new);
            case HOST_DIES -> outage(List.of(host), 180, Act.Power::new);
            case POWER_CUT -> outage(all, 120, Act.Power::new);
            case DISARM -> List.of(at(0, new Act.Disarm(Optional.empty(), "firmware")), at(180, new Act.Arm()));
            case CLUSTER_STOP ->
                List.of(
                        at(0, new Act.StopCluster(Optional.empty())),
                        onEach(150, all, Act.Shutdown::new),
                        onEach(180, all, node -> new Act.Power(node, false)),
                        onEach(200, all, node -> new Act.Power(node, true)));
        };
    }

    private static List<Scenario.Moment> agentOutage(NodeId host, Act.ProcessAct end, int seconds) {
        return outage(
                List.of(host),
                seconds,
                (node, isUp) -> new Act.ProcessFault(node, isUp ? Act.ProcessAct.RESTART : end));
    }

    private static List<Scenario.Moment> outage(List<NodeId> nodes, int seconds, BiFunction<NodeId, Boolean, Act> act) {
        return List.of(
                onEach(0, nodes, node -> act.apply(node, false)),
                onEach(seconds, nodes, node -> act.apply(node, true)));
    }

    private static Scenario.Moment onEach(int second, List<NodeId> nodes, Function<NodeId, Act> act) {
        return new Scenario.Moment(
                Duration.ofSeconds(second), nodes.stream().map(act).toList(), 0);
    }

    private static Scenario.Moment at(int second, Act act) {
        return new Scenario.Moment(Duration.ofSeconds(second), List.of(act), 0);
    }
}
