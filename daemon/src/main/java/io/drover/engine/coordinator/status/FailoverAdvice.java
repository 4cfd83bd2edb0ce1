package io.drover.engine.coordinator.status;

import io.drover.model.problem.FailoverAdviceKind;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.Remedy;
import io.drover.model.text.ByteCount;
import io.drover.model.text.Summaries;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Tells an administrator how to shorten failovers. Advice never counts against the cluster's health.
 *
 * @param id see {@link DelayCause#id}
 * @param text the cause
 * @param remedy what helps; empty if there is none
 */
public record FailoverAdvice(String id, FailoverAdviceKind kind, String subject, String text, Remedy remedy) {
    private static final String SOCKET_OPTIONS =
            "socket options = TCP_NODELAY TCP_KEEPIDLE=10 TCP_KEEPINTVL=2 TCP_KEEPCNT=5 TCP_USER_TIMEOUT=20000";

    /** Returns one entry for each cause, however many VMs it affects, in the order of their kinds. Pure. */
    public static List<FailoverAdvice> of(Validation validation) {
        Comparator<DelayCause> order = Comparator.comparing(DelayCause::kind).thenComparing(DelayCause::subject);
        return validation.failovers().values().stream()
                .flatMap(outlook -> outlook.estimate().stream())
                .flatMap(estimate -> estimate.causes().stream())
                .distinct()
                .collect(Collectors.groupingBy(cause -> cause, () -> new TreeMap<>(order), Collectors.toList()))
                .values()
                .stream()
                .map(FailoverAdvice::describe)
                .toList();
    }

    private static FailoverAdvice describe(List<DelayCause> causes) {
        DelayCause cause = causes.get(0);
        String subject = cause.subject();
        String nodes = Summaries.names(
                causes.stream().map(DelayCause::node).distinct().sorted().toList());
        String bytes = ByteCount.text(
                causes.stream().mapToLong(DelayCause::bytes).max().orElseThrow());
        return switch (cause.kind()) {
            case CLOSE_HANDLES_OFF ->
                advice(
                        cause,
                        "Closing a failed host's file handles is turned off, so its VMs wait for the file server.",
                        Remedy.of("Turn it on", Action.set("failover.closeHandles", true)));
            case STRICT_FENCING ->
                advice(
                        cause,
                        "Strict fencing is on, so a failed host's VMs wait for the file server unless its power-off is confirmed.",
                        "Give each host a fencing device with its own power supply, or shorten the file server's timeout.");
            case PROBES_BLOCKED ->
                advice(
                        cause,
                        "No voter's probes reach a host, so its VMs wait for the file server unless its power-off is confirmed.",
                        "Allow WinRM from all nodes, including witnesses.");
            case CLOSE_HANDLES_DENIED ->
                advice(
                        cause,
                        "The file server " + subject + " does not allow " + nodes
                                + " to close a failed host's file handles.",
                        "Make the agents' account an administrator there. Windows: Install-Drover.ps1 -AllowClosingHandles. Samba: net sam addmem 'BUILTIN\\Administrators' ACCOUNT");
            case NO_SMB_ACCOUNT ->
                advice(
                        cause,
                        "No account for closing file handles on " + subject + " is configured on " + nodes + ".",
                        "Add " + subject + " to hypervisor.smbServers in agent.yaml.");
            case CLOSE_HANDLES_UNSUPPORTED ->
                advice(
                        cause,
                        "The file server " + subject + " does not support closing file handles over SMB.",
                        "Shorten its timeout for unresponsive clients. If it runs Windows, add it to hypervisor.fileServers in agent.yaml.");
            case NOT_CHECKED ->
                advice(
                        cause,
                        "It is not known whether " + nodes + " may close file handles on " + subject + ".",
                        "Try again in a minute. If this remains, check that the server is reachable and that the agents are upgraded.");
            case SHARED_DISK ->
                advice(
                        cause,
                        "A VM on " + nodes
                                + " shares a disk with another VM, so Drover does not close the handles on its disks.",
                        "");
            case CLUSTER_VOLUME ->
                advice(
                        cause,
                        "The Windows failover cluster decides when a failed host's handles on a Cluster Shared Volume are released.",
                        "");
            case SAMBA_TIMEOUT ->
                advice(
                        cause,
                        subject + " runs Samba, which by default can keep a failed host's handles for two hours.",
                        "To drop any client that is unreachable for 20 s, set in smb.conf: " + SOCKET_OPTIONS);
            case LOCK_TIMEOUT ->
                advice(
                        cause,
                        "A QEMU guest starts only after the storage has released the failed host's locks. Drover cannot read that timeout.",
                        "On NFS 4, it is the server's lease time. On Samba, to drop any client that is unreachable for 20 s, set in smb.conf: "
                                + SOCKET_OPTIONS);
            case OLD_CONFIGURATION ->
                advice(
                        cause,
                        "VM " + subject
                                + " has configuration version 5.0. A failover imports it in place, so it cannot return to its former host.",
                        "Shut it down, and run: Update-VMVersion");
            case FREE_SPACE ->
                advice(
                        cause,
                        subject + " has too little free space if a failover of " + nodes + " has to copy state files.",
                        "Free another " + bytes + ", or keep those files small: Set-VM -AutomaticStopAction ShutDown");
            case START_LIMIT ->
                advice(
                        cause,
                        "Some VMs of " + nodes + " would wait more than " + FailoverEstimator.LONG_QUEUE.toSeconds()
                                + " s for their turn to start.",
                        Remedy.of(
                                "If the storage can take the load, raise the limit",
                                Action.set("failover.startsPerNode", "")));
            case FENCING_DEVICE ->
                advice(
                        cause,
                        "There is no working fencing device for " + nodes
                                + ", so even a loss of power waits for the lease to expire.",
                        "Configure each host's BMC under fencing.nodes in agent.yaml, on all nodes.");
        };
    }

    private static FailoverAdvice advice(DelayCause cause, String text, String remedy) {
        return advice(cause, text, Remedy.of(remedy));
    }

    private static FailoverAdvice advice(DelayCause cause, String text, Remedy remedy) {
        return new FailoverAdvice(cause.id(), cause.kind(), cause.subject(), text, remedy);
    }
}
