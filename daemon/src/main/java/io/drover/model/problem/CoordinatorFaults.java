package io.drover.model.problem;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.text.Summaries;
import java.util.ArrayList;
import java.util.List;

/** Words the reasons why a node gets no status from a coordinator. Pure. */
public final class CoordinatorFaults {
    private CoordinatorFaults() {}

    public static Fault noCoordinator() {
        return FaultKind.NO_COORDINATOR.about(
                "",
                "there is no coordinator: this is the last stored state, and no failover or migration" + " can start");
    }

    /** ZooKeeper answers, and most voters are connected to it. */
    public static Fault election() {
        String text =
                "there is no coordinator, and an election is in progress: running VMs keep running, and this is the"
                        + " last stored state";
        return FaultKind.NO_COORDINATOR.about("", text).withRemedy(FaultRemedy.NONE);
    }

    /** Takes the hosts that shut down in order, or that a rolling update reboots. */
    public static Fault handover(List<NodeId> leaving) {
        String text = "the coordinator and the quorum are being handed over for " + Summaries.names(leaving)
                + ", which takes a few seconds; running VMs keep running";
        return FaultKind.NO_COORDINATOR
                .about("", text)
                .because(Cause.HANDOVER)
                .withRemedy(FaultRemedy.NONE)
                .planned(true);
    }

    /** The answering node cannot become the coordinator, because it joins only once its hypervisor answers. */
    public static Fault waitsForHypervisor(NodeId self, String why) {
        String text = "there is no coordinator, and " + self + " cannot join until its hypervisor answers: " + why;
        return FaultKind.NO_COORDINATOR.about("", text).withRemedy(FaultRemedy.CHECK_HYPERVISOR);
    }

    public static Fault coordinatorSilent() {
        return FaultKind.NO_COORDINATOR.about("", "there is no coordinator that answers");
    }

    /** The records could not be read for a status. */
    public static Fault recordsUnread(String why) {
        String text = "the coordination service does not answer (" + why
                + "): running VMs keep running, but no failover or migration can start without ZooKeeper,"
                + " and this status may be outdated";
        return FaultKind.NO_COORDINATOR.about("", text).because(Cause.NO_ZOOKEEPER);
    }

    /** Takes the hosts whose ZooKeeper servers do not answer, and those whose servers have lost data. */
    public static Fault noServerMajority(List<String> silent, List<String> damaged) {
        List<String> reasons = new ArrayList<>();
        if (!silent.isEmpty()) {
            reasons.add("no ZooKeeper server answers on " + String.join(", ", silent));
        }
        if (!damaged.isEmpty()) {
            reasons.add("ZooKeeper's data is damaged on " + String.join(", ", damaged));
        }
        return recordsUnread(String.join("; ", reasons));
    }

    /** The node that sends notifications does not reach ZooKeeper. */
    public static Fault cutOff(NodeId self) {
        String text = "the coordination service does not answer " + self
                + ": the cluster has lost its quorum, or this node is isolated";
        return FaultKind.NO_COORDINATOR
                .about("", text)
                .because(Cause.HOST_OUT_OF_CONTACT)
                .affecting(List.of(self), List.of())
                .withRemedy(FaultRemedy.NONE);
    }

    /** Adds to a loss of quorum between two hosts that this one has the replicas of the other's VMs. */
    public static Fault withReplicasHere(Fault lost, NodeId self, NodeId other, List<VmId> vms) {
        String text = self + " has no contact with " + other
                + ", and has no quorum alone: its own VMs keep running, and it has replicas of " + Summaries.names(vms)
                + ", which Drover does not start by itself";
        return Fault.of(lost.kind(), lost.subject(), text)
                .because(lost.cause())
                .affecting(List.of(other), vms)
                .withRemedy(FaultRemedy.FORCE_QUORUM_FOR_REPLICAS);
    }

    static String title(FaultGroup group) {
        Fault fault = group.lead();
        if (fault.remedy() == FaultRemedy.FORCE_QUORUM_FOR_REPLICAS) {
            return Summaries.names(fault.nodes()) + " does not answer, and quorum is lost: a decision is needed";
        } else if (fault.cause() == Cause.HANDOVER) {
            return "The coordinator is being handed over";
        }
        return fault.cause() == Cause.HOST_OUT_OF_CONTACT
                ? Summaries.names(fault.nodes()) + " is isolated, or the cluster has lost quorum"
                : "The cluster has no coordinator";
    }
}
