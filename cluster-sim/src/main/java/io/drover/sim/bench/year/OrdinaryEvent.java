package io.drover.sim.bench.year;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.settings.FailbackMode;
import io.drover.model.update.Immovable;
import io.drover.sim.scenario.Act;
import io.drover.sim.scenario.Scenario.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** What happens in an ordinary server room, how often, and for how long. Each event ends by itself. */
public enum OrdinaryEvent {
    /** The length is that of one host's update. The host is then off for as long as in a {@link #PATCH_REBOOT}. */
    ROLLING_UPDATE(Scope.CLUSTER, 12, Duration.ofMinutes(10)),
    /** A reboot outside the monthly update, such as for firmware. */
    PATCH_REBOOT(Scope.HOST, 2, Duration.ofMinutes(5)),
    /** Windows shuts a host down that has no shutdown script, and Hyper-V its guests. */
    REBOOT_WITHOUT_HOOK(Scope.HOST, 0.5, Duration.ofMinutes(3)),
    AGENT_UPGRADE(Scope.HOST, 4, Duration.ofSeconds(25)),
    AGENT_CRASH(Scope.HOST, 1, Duration.ofSeconds(2)),
    CABLE_BLIP(Scope.HOST, 6, Duration.ofSeconds(4)),
    DRAIN(Scope.HOST, 2, Duration.ofHours(1)),
    FAILING_HOST(Scope.HOST, 0.5, Duration.ofHours(2)),
    HOST_CUT_OFF(Scope.HOST, 0.5, Duration.ofMinutes(10)),
    HOST_LOSES_STORAGE(Scope.HOST, 0.5, Duration.ofMinutes(10)),
    HOST_DIES(Scope.HOST, 0.5, Duration.ofHours(4)),
    GUEST_CRASH(Scope.VM, 0.5, Duration.ZERO),
    MOVE_BY_HAND(Scope.VM, 0.5, Duration.ZERO),
    /** Only the backups that meet another event. By itself, one changes nothing. */
    BACKUP(Scope.VM, 1, Duration.ofMinutes(5)),
    SWITCH_RESTART(Scope.CLUSTER, 2, Duration.ofSeconds(90)),
    FILE_SERVER_RESTART(Scope.CLUSTER, 4, Duration.ofMinutes(4)),
    POWER_CUT(Scope.CLUSTER, 1, Duration.ofMinutes(10));

    /** Hyper-V's guests are down this long before Windows stops the agent, and the host goes off as much later. */
    private static final Duration SHUTDOWN_STEP = Duration.ofSeconds(10);

    /** The default of {@code drover rolling-update}. */
    private static final Duration UPDATE_LIMIT = Duration.ofHours(3);

    /** What a rate counts for. */
    public enum Scope {
        CLUSTER,
        HOST,
        VM
    }

    /**
     * Where an event happens.
     *
     * @param other another host
     * @param guests the VMs that run on the host then
     * @param nodes all hosts, and the witness if there is one
     */
    record Place(NodeId host, NodeId other, VmId vm, List<VmId> guests, List<NodeId> nodes) {}

    private final Scope scope;
    private final double perYear;
    private final Duration length;

    OrdinaryEvent(Scope scope, double perYear, Duration length) {
        this.scope = scope;
        this.perYear = perYear;
        this.length = length;
    }

    public Scope scope() {
        return scope;
    }

    /** Returns how often it happens in a year to the cluster, to each host or to each VM. */
    public double perYear() {
        return perYear;
    }

    public Duration length() {
        return length;
    }

    /** Returns its acts, timed from its beginning. */
    List<Moment> at(Place place) {
        NodeId host = place.host;
        return switch (this) {
            case ROLLING_UPDATE ->
                List.of(
                        now(new Act.UpdateTimes(length, PATCH_REBOOT.length)),
                        now(new Act.StartMaintenance(Immovable.FAIL, UPDATE_LIMIT, 0, List.of())));
            case PATCH_REBOOT -> List.of(now(new Act.Shutdown(host)));
            case REBOOT_WITHOUT_HOOK ->
                List.of(
                        new Moment(
                                Duration.ZERO,
                                place.guests.stream()
                                        .<Act>map(Act.GuestShutdown::new)
                                        .toList(),
                                0),
                        after(SHUTDOWN_STEP, new Act.ProcessFault(host, Act.ProcessAct.STOP)),
                        after(SHUTDOWN_STEP.multipliedBy(2), new Act.Power(host, false)),
                        after(length, new Act.Power(host, true)));
            case AGENT_UPGRADE -> agent(host, Act.ProcessAct.STOP);
            case AGENT_CRASH -> agent(host, Act.ProcessAct.KILL);
            case CABLE_BLIP, HOST_CUT_OFF -> outage(List.of(host), Act.Network::new);
            case DRAIN ->
                List.of(
                        now(new Act.Drain(host, Optional.empty(), Optional.empty(), false, Immovable.FAIL)),
                        after(length, new Act.Resume(host, FailbackMode.IMMEDIATE)));
            case FAILING_HOST ->
                outage(
                        List.of(host),
                        (node, isWell) -> new Act.Probe(node, isWell ? HealthLevel.HEALTHY : HealthLevel.CRITICAL));
            case HOST_LOSES_STORAGE -> outage(List.of(host), Act.Storage::new);
            case HOST_DIES -> outage(List.of(host), Act.Power::new);
            case GUEST_CRASH -> List.of(now(new Act.GuestCrash(place.vm)));
            case MOVE_BY_HAND -> List.of(now(new Act.MoveByHand(place.vm, place.other)));
            case BACKUP -> List.of(now(new Act.Backup(place.vm, length, false)));
            case SWITCH_RESTART -> outage(place.nodes, Act.Network::new);
            case FILE_SERVER_RESTART -> outage(place.nodes, Act.Storage::new);
            case POWER_CUT -> outage(place.nodes, Act.Power::new);
        };
    }

    private List<Moment> agent(NodeId host, Act.ProcessAct end) {
        return List.of(
                now(new Act.ProcessFault(host, end)),
                after(length, new Act.ProcessFault(host, Act.ProcessAct.RESTART)));
    }

    private List<Moment> outage(List<NodeId> nodes, BiFunction<NodeId, Boolean, Act> act) {
        return List.of(
                new Moment(
                        Duration.ZERO,
                        nodes.stream().map(node -> act.apply(node, false)).toList(),
                        0),
                new Moment(
                        length,
                        nodes.stream().map(node -> act.apply(node, true)).toList(),
                        0));
    }

    private static Moment now(Act act) {
        return after(Duration.ZERO, act);
    }

    private static Moment after(Duration time, Act act) {
        return new Moment(time, List.of(act), 0);
    }
}
