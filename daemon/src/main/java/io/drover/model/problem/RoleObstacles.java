package io.drover.model.problem;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.ActionOption;
import io.drover.model.remedy.Remedy;
import io.drover.model.text.Summaries;
import io.drover.model.update.DrainPolicy;
import io.drover.model.update.Immovable;
import io.drover.model.windows.RoleAnswer;
import io.drover.model.windows.RoleOrder;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsNodeState;
import java.util.List;
import java.util.stream.Collectors;

/** Words what keeps a role of a Windows failover cluster from moving. Pure. */
public final class RoleObstacles {
    private RoleObstacles() {}

    /** Takes the host's state, worded to follow its name. */
    public static Obstacle closed(String state, NodeId host) {
        return of(ObstacleKind.HOST_CLOSED, host + " " + state, Remedy.of(ActionKind.SHOW_NODE, host));
    }

    /** Is worded to follow the host's name, as is the next. */
    public static Obstacle notAnOwner() {
        return of(
                ObstacleKind.NOT_AN_OWNER,
                "is not among its possible owners",
                "add a possible owner to the role's resources in Failover Cluster Manager");
    }

    /** Takes what is unread, in the plural, and why; that may be empty. */
    public static Obstacle unread(String what, String trouble) {
        return of(
                ObstacleKind.NOT_KNOWN,
                what + " have not been read" + (trouble.isEmpty() ? "" : ": " + trouble),
                Remedy.NONE);
    }

    /** Has the same kind, because a node that is not up cannot own a role now. */
    public static Obstacle notUp(WindowsNodeState state) {
        return of(
                ObstacleKind.NOT_AN_OWNER,
                "is " + (state.isPaused() ? "paused" : state.text()) + " in its Windows cluster",
                "bring another possible owner up, or resume it: Get-ClusterNode");
    }

    public static Obstacle orderDecides() {
        return of(
                ObstacleKind.NOT_KNOWN,
                "memory is so tight that it fits only if Windows places the other roles well",
                "free memory on another node");
    }

    public static Obstacle noOtherNode() {
        return of(ObstacleKind.NOT_AN_OWNER, "has no other node", "add a node to its Windows cluster");
    }

    /** Sums up why none of these hosts takes a role. Each obstacle's words are a sentence. */
    public static Obstacle noHost(List<Obstacle> ofHosts) {
        if (ofHosts.isEmpty()) {
            return of(
                    ObstacleKind.CLUSTER_ROLE,
                    "no other node of its Windows cluster has an agent",
                    "move it in Failover Cluster Manager");
        }
        List<String> all = ofHosts.stream().map(Obstacle::why).distinct().toList();
        String why = all.stream().limit(Summaries.NAMES_LISTED).collect(Collectors.joining(", "));
        return of(
                ObstacleKind.CLUSTER_ROLE,
                all.size() == 1 ? why : "no host takes it: " + why,
                ofHosts.get(0).remedy());
    }

    /** Takes why a role fits on no other node, and files that as an obstacle of a role. */
    public static Obstacle staying(Obstacle why) {
        return of(ObstacleKind.CLUSTER_ROLE, why.why(), why.remedy());
    }

    /** Returns the command with which a role permits its stop. */
    public static Action permitStop(VmId role) {
        return Action.setVm(role, "stopForMaintenance", true);
    }

    /** Takes why a role cannot leave, whose setting does not permit its stop. */
    public static Obstacle stopNotPermitted(Obstacle pin, VmId role, DrainPolicy policy) {
        Remedy permit = Remedy.of("allow Drover to stop it for maintenance", permitStop(role));
        return policy.immovable() == Immovable.FAIL
                ? amended(pin, despiteLeavingOthers(policy), permit.and(askForStop("and add")))
                : amended(pin, ", and its settings do not permit stopping it", permit);
    }

    /** Takes why a role cannot leave, which its drain was not told to stop. */
    public static Obstacle stopNotAsked(Obstacle pin, DrainPolicy policy) {
        return amended(pin, despiteLeavingOthers(policy), askForStop("to have it stopped, add"));
    }

    private static Remedy askForStop(String text) {
        return Remedy.of(text, Action.repeat(ActionOption.IMMOVABLE, "shut-down"));
    }

    private static String despiteLeavingOthers(DrainPolicy policy) {
        return policy.leavesOthers() ? ", and leaving other VMs does not cover a role" : "";
    }

    /** Takes why a role cannot leave, whose guest is paused. A stop and a start would make it run. */
    public static Obstacle paused(Obstacle pin) {
        return amended(
                pin,
                ", and it is not stopped while it is paused",
                Remedy.of("resume or save it in Failover Cluster Manager"));
    }

    /** Takes why a role cannot leave, and a node whose agent is of an earlier release. */
    public static Obstacle tooOldToStop(Obstacle pin, NodeId node) {
        return amended(
                pin,
                ", and the agent of " + node + " is too old to bring back a role that is stopped",
                Remedy.of("upgrade Drover on " + node));
    }

    private static Obstacle amended(Obstacle pin, String clause, Remedy first) {
        return new Obstacle(
                pin.kind(),
                pin.vm(),
                pin.host(),
                pin.cause(),
                pin.parts(),
                new Obstacle.Wording(pin.why() + clause, pin.wording().general(), first.or(pin.remedy())));
    }

    public static Obstacle notOnline(RoleState state) {
        return of(
                ObstacleKind.CLUSTER_ROLE,
                "it is " + state.text() + " in its Windows cluster, and only a running role is live migrated",
                "move it in Failover Cluster Manager");
    }

    public static Obstacle unreported(NodeId host) {
        return of(ObstacleKind.CLUSTER_ROLE, host + " does not report it", Remedy.of(ActionKind.SHOW_NODE, host));
    }

    public static Obstacle notPassedOn(NodeId host, RoleOrder order) {
        return of(ObstacleKind.CLUSTER_ROLE, host + " has not passed the order on to Windows", order.cmdlet());
    }

    public static Obstacle refused(RoleAnswer answer, RoleOrder order) {
        return of(
                ObstacleKind.CLUSTER_ROLE,
                "Windows refused its live migration to " + order.node() + ": " + answer.error(),
                order.cmdlet());
    }

    /** Takes Hyper-V's error, which may be empty, and the computer that has the role. */
    public static Obstacle stayed(String error, String computer) {
        return of(
                ObstacleKind.CLUSTER_ROLE,
                error.isEmpty()
                        ? "Windows did not move it, and Hyper-V gives no error"
                        : "its live migration failed: " + error,
                "fix the cause, which this event log explains, and repeat the request: Get-WinEvent -ComputerName "
                        + computer + " -LogName Microsoft-Windows-Hyper-V-VMMS-Admin -MaxEvents 10");
    }

    private static Obstacle of(ObstacleKind kind, String why, String remedy) {
        return of(kind, why, Remedy.of(remedy));
    }

    private static Obstacle of(ObstacleKind kind, String why, Remedy remedy) {
        return Obstacles.of(kind, "", why, remedy);
    }
}
