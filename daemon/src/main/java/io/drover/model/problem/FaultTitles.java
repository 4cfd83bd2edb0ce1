package io.drover.model.problem;

import io.drover.model.event.Severity;
import io.drover.model.text.Printable;
import io.drover.model.text.Summaries;
import java.util.List;

/** Words a group of problems as one short line. The problems' own sentences have the details. Pure. */
public final class FaultTitles {
    private FaultTitles() {}

    /** Returns a sentence without a full stop. It begins with a capital letter, unless it begins with a name. */
    public static String of(FaultGroup group) {
        Fault lead = group.lead();
        String subject = lead.subject();
        int count = group.isOfEquals() ? group.others().size() + 1 : 1;
        String vms = count == 1 ? subject : count + " VMs";
        String are = vms + (count == 1 ? " is " : " are ");
        return switch (lead.kind()) {
            case NO_COORDINATOR -> withoutCoordinator(lead);
            case NO_QUORUM -> "The cluster has lost quorum";
            case QUORUM_AT_RISK -> "One more failure would cost Drover its quorum";
            case QUORUM_FORCED -> "The quorum is forced";
            case DISARMED ->
                lead.cause() == Cause.SAFE_MODE
                        ? "Safe mode: the cluster database is lost or outdated"
                        : "Automatic failover is suspended";
            case CLUSTER_STOPPED -> "The cluster is stopped";
            case FENCING_ON_HOLD -> "Failovers are on hold";
            case CLOCK_SKEW -> "The clock of " + subject + " is wrong";
            case PATH_BROKEN ->
                count == 1
                        ? "A network path between hosts is broken"
                        : count + " network paths between hosts are broken";
            case PROBES_BLOCKED -> "No probe reaches " + subject + ", which would delay its failover";
            case STORAGE_LOST -> subject + " is unreachable";
            case STORAGE_UNKNOWN -> subject + " cannot be checked";
            case LOCAL_VOLUME_FULL -> "The volume " + subject + " is nearly full";
            case FENCING_DEVICE -> "The fencing device of " + subject + " fails its test";
            case NO_COLD_START -> "No VM would start after a power failure";
            case NODE_TOO_OLD -> subject + " needs an upgrade";
            case NODE_AWAY -> subject + " is offline for maintenance";
            case NODE_DOWN ->
                subject + (lead.cause() == Cause.HOST_DOWN ? " is down" : " is unresponsive") + decision(group);
            case NODE_QUARANTINED -> subject + " is quarantined after repeated failures";
            case DRAIN_FAILED ->
                subject + (lead.cause() == Cause.HARDWARE_FAULT ? " has a hardware fault, and" : "")
                        + " still has VMs after its drain";
            case NODE_UNDRAINABLE -> subject + " cannot be drained";
            case NODE_UNHEALTHY -> subject + ailment(lead.cause());
            case NO_SPARE_ROOM -> "There is too little spare capacity";
            case RULE_BROKEN -> "The rule " + subject + " is violated";
            case VM_DOWN -> are + "down" + decision(group);
            case VM_KEPT ->
                are + "stopped for a " + (lead.cause() == Cause.PLANNED_FAILOVER ? "planned failover" : "drain");
            case VM_UNMONITORED -> are + "unmonitored" + decision(group);
            case VM_UNPROTECTED -> vms + " cannot be highly available";
            case VM_HUNG ->
                are
                        + switch (lead.cause()) {
                            case DISKS_STALLED -> "Paused-Critical";
                            case SLOW_START -> "slow to start";
                            default -> "hung";
                        };
            case VM_PAUSED -> are + "paused or saved";
            case VM_UNSAFE -> vms + " would not be able to fail over";
            case CONFLICTING_COPY -> subject + " has conflicting copies on " + Summaries.names(lead.nodes());
            case STALE_REGISTRATION ->
                count == 1 ? "A host has a stale registration" : "Hosts have " + count + " stale registrations";
            case REPLICATION_FAILING -> are + "not being replicated";
            case REPLICATION_UNKNOWN -> "The replication of " + vms + " cannot be checked";
            case MAINTENANCE_STOPPED -> "The rolling update has stopped";
            case ALERTS_UNDELIVERED -> "Alerts do not reach " + subject;
            case MAINTENANCE_FAILED, UPDATE_MISSED -> ofUpdate(group);
            case CREDENTIALS_EXPIRING -> "The credentials of " + subject + " must be renewed";
            case WINDOWS_CLUSTER ->
                lead.cause() == Cause.WINDOWS_STOPPED
                        ? "The Windows cluster has stopped, and all roles are off"
                        : "The Windows cluster of " + subject + " needs attention";
            case WINDOWS_CLUSTER_DEGRADED -> WindowsFaults.title(lead, count);
            case UNREADABLE_RECORD -> "A record in the cluster database cannot be read";
            case OLD_COPY_SAVED -> "The old copy of " + vms + " has run, and is now saved";
            case VM_RESTARTED -> subject + " failed and was restarted";
            case FAILOVER, MAINTENANCE_ENDED, OTHER -> clauses(lead).get(0);
        };
    }

    private static String withoutCoordinator(Fault fault) {
        if (fault.remedy() == FaultRemedy.FORCE_QUORUM_FOR_REPLICAS) {
            return Summaries.names(fault.nodes()) + " does not answer, and quorum is lost: a decision is needed";
        } else if (fault.cause() == Cause.HANDOVER) {
            return "The coordinator is being handed over";
        }
        return fault.cause() == Cause.HOST_OUT_OF_CONTACT
                ? Summaries.names(fault.nodes()) + " is isolated, or the cluster has lost quorum"
                : "The cluster has no coordinator";
    }

    private static String decision(FaultGroup group) {
        long vms = group.undecidedVms();
        if (vms == 0) {
            return "";
        }
        return ": a decision is needed"
                + (group.lead().kind() == FaultKind.NODE_DOWN ? " for " + Summaries.count(vms, "VM") : "");
    }

    /** Returns the word for a severity in the status and in notifications. */
    public static String severity(boolean isCritical) {
        return isCritical ? "critical" : "warning";
    }

    /** Returns the word for a fault's severity in notifications. A VM that has crashed is worth a warning. */
    public static String severity(Fault fault) {
        boolean isGoodNews = fault.kind() == FaultKind.MAINTENANCE_ENDED && fault.severity() == Severity.INFO;
        return isGoodNews ? "info" : severity(fault.isCritical());
    }

    /** Returns what a fault's sentence adds to its title, as lines. */
    public static List<String> details(Fault fault) {
        return switch (fault.kind()) {
            case FAILOVER, MAINTENANCE_ENDED, OTHER ->
                clauses(fault).stream().skip(1).toList();
            default -> List.of(Printable.line(fault.text()));
        };
    }

    /** Some faults have their figures only in their sentence, whose first clause is therefore their title. */
    private static List<String> clauses(Fault fault) {
        return List.of(Printable.line(fault.text()).split("; ", -1));
    }

    private static String ailment(Cause cause) {
        return switch (cause) {
            case HARDWARE_FAULT -> " has a hardware fault";
            case NO_LEASE -> " cannot renew its lease";
            case DECLINES_VMS -> " takes no VMs";
            default -> " fails a health check";
        };
    }

    /** Returns what follows from the group's cause, as phrases. */
    public static List<String> effects(FaultGroup group) {
        if (group.isOfEquals()) {
            return List.of();
        }
        return FaultGroup.of(group.others()).stream().map(FaultTitles::of).toList();
    }

    private static String ofUpdate(FaultGroup group) {
        Fault lead = group.lead();
        // The problem of a run that has stopped is about a time, not a host.
        List<String> hosts = group.all()
                .filter(fault -> fault.kind() == lead.kind()
                        && (fault.cause() == lead.cause() || lead.cause() != Cause.REBOOT_PENDING))
                .map(Fault::subject)
                .toList();
        if (lead.cause() == Cause.REBOOT_PENDING) {
            return Summaries.names(hosts) + " must reboot to complete an update";
        } else if (lead.cause() == Cause.TURN_UNFINISHED) {
            return "The update of " + Summaries.names(hosts.stream().distinct().toList()) + " has not finished";
        } else if (lead.kind() == FaultKind.MAINTENANCE_FAILED || lead.cause() == Cause.UPDATE_FAILED) {
            return "The update of " + lead.subject() + " has failed";
        }
        return Summaries.names(hosts) + (hosts.size() == 1 ? " was" : " were") + " not updated";
    }
}
