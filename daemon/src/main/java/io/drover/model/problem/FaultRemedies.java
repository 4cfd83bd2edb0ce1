package io.drover.model.problem;

import io.drover.model.NodeId;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.ActionOption;
import io.drover.model.remedy.Remedy;
import java.util.List;

/** The steps that a {@link FaultRemedy} shares with obstacles, refusals and commands. Pure. */
public final class FaultRemedies {
    /** Advice, which the commands also give before a cluster of two is relied on. */
    public static final Remedy NO_WITNESS = Remedy.of(
            "two hosts cannot tell a dead host from a broken cable: if one fails, the other may"
                    + " pause its own highly available VMs and start none. Add a witness on any third machine",
            ActionKind.INVITE_NODE);

    /** What to do about a host on which Hyper-V may start VMs that have failed over to their replicas. */
    public static final String KEEP_OLD_COPIES_OFF = "disconnect that host from the network before you switch it on,"
            + " then run there for each VM that has failed over: Stop-VM -TurnOff, and Set-VM -AutomaticStartAction"
            + " Nothing; only then connect it again";

    static final String CHECK_STORAGE = "check the file server, and the network between it and the hosts";
    static final String GRANT_ACCESS = "give the agents' account full control of the share and of its folders";

    private FaultRemedies() {}

    /** Says what helps a host that keeps its VMs although its agent does not answer. */
    public static Remedy restartAgent(Object host) {
        return Remedy.of("restart the agent").or(confirmDead("switch the host off, then", host));
    }

    /** The cluster takes no such word while the host shows signs of life. */
    public static Remedy confirmDead(String text, Object host) {
        return Remedy.later(text, Action.of(ActionKind.CONFIRM_DEAD, host));
    }

    /** Says how a host gets a CA that was replaced while it was down. */
    public static Remedy rejoin(String host) {
        return Remedy.of("run on a working host", ActionKind.INVITE_NODE, host)
                .and(Remedy.of("then run on " + host, ActionKind.REJOIN));
    }

    /** Says how a node of a Windows cluster gets an agent. */
    static Remedy join(String host) {
        return Remedy.of("get a token", ActionKind.INVITE_NODE, host)
                .and(Remedy.of("then run on " + host + ": .\\windows\\Install-Drover.ps1 -Join 'TOKEN'"));
    }

    /** The cluster fails a host's VMs over only once that host is confirmed to be off. */
    public static Remedy failOver(String text, String host) {
        return Remedy.later(text, Action.of(ActionKind.FAIL_OVER_NODE, host));
    }

    static Remedy chooseCopy(Object vm, List<NodeId> hosts) {
        return hosts.stream()
                .map(host -> Remedy.of(
                        "to keep the copy on " + host,
                        Action.of(ActionKind.KEEP_VM, vm).with(ActionOption.ON, host)))
                .reduce(Remedy.of("turn off the copy that you do not want"), Remedy::and);
    }
}
