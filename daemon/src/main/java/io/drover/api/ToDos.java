package io.drover.api;

import io.drover.model.Fault;
import io.drover.model.VmId;
import io.drover.proto.v1.GetStatusResponse;

/** Says what to do about each problem of a status, so that the command, the page and PowerShell say the same. Pure. */
final class ToDos {
    private ToDos() {}

    /** Returns the status with an entry for each problem. That of an older coordinator has none. */
    static GetStatusResponse added(GetStatusResponse status) {
        return status.getToDoCount() == status.getProblemsCount()
                ? status
                : status.toBuilder()
                        .clearToDo()
                        .addAllToDo(
                                status.getProblemsList().stream().map(ToDos::of).toList())
                        .build();
    }

    /** Returns nothing for a problem that names its remedy itself. */
    static String of(String problem) {
        if (problem.contains(": drover ")) {
            return "";
        }
        Fault fault = Fault.of(problem);
        String subject = fault.subject();
        return switch (fault.kind()) {
            case NO_COORDINATOR, NO_QUORUM -> "bring the missing hosts back; the last resort is: drover quorum force";
            case QUORUM_AT_RISK -> "bring the missing voter back before you take another host down";
            case DISARMED -> "when the work is done: drover arm";
            case NODE_DOWN ->
                problem.startsWith("node " + subject + " is down")
                        ? "start the host and its agent; it rejoins by itself"
                        : "check its network and its agent; if you know that it is off: drover node confirm-dead "
                                + subject;
            case NODE_QUARANTINED -> "find out why it was lost so often, then: drover node clear-quarantine " + subject;
            case DRAIN_FAILED -> "make room for what could not move, then: drover node drain " + subject;
            case NODE_UNHEALTHY -> "see what happened there: drover events --node " + subject;
            case STORAGE_LOST -> "check the file server, and the hosts' way to it";
            case PATH_BROKEN -> "check the cables, the switch and the firewalls between them";
            case FENCING_DEVICE -> "check the device's address and password in the agents' configuration";
            case RULE_BROKEN -> "make room, or change the rule";
            case VM_DOWN, VM_UNMONITORED, VM_PAUSED -> "see what it waits for: drover vm explain " + argument(subject);
            case VM_HUNG -> "look at its console";
            case VM_UNSAFE -> "see where each VM would go: drover validate";
            default -> "";
        };
    }

    private static String argument(String vm) {
        try {
            return new VmId(vm).argument();
        } catch (IllegalArgumentException noName) {
            return "VM";
        }
    }
}
