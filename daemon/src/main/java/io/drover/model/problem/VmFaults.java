package io.drover.model.problem;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.text.DurationText;
import io.drover.model.text.Summaries;
import io.drover.model.text.Words;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.ReplicaRecord;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Fills in the problems of VMs, where that takes more than passing facts on. Pure. */
public final class VmFaults {
    private VmFaults() {}

    /** Returns the problem of a VM that is down, unmonitored or paused. */
    public static Fault ofVm(FaultKind kind, VmId vm, VmState state, String message) {
        return kind.about(vm, Words.of(state), Summaries.explained(message));
    }

    public static Fault vmKept(VmId vm, NodeId host) {
        return FaultKind.VM_KEPT
                .about(vm, "waits for its host")
                .because(Cause.HOST_OUT_OF_SERVICE)
                .withToDo(Remedy.of("to bring it back", ActionKind.RESUME_NODE, host));
    }

    /** Returns the problem of a VM that has a planned failover on record. Nobody is notified. */
    public static Fault vmInPlannedFailover(VmRecord vm) {
        String text = vm.replica().planned().orElseThrow().text() + "; it has yet to start";
        return FaultKind.VM_KEPT
                .about(vm.id(), text)
                .because(Cause.PLANNED_FAILOVER)
                .withRemedy(FaultRemedy.EXPLAIN_VM)
                .planned(true);
    }

    public static Fault vmUnprotected(VmSpec vm) {
        return FaultKind.VM_UNPROTECTED
                .about(vm.id(), vm.traits().pin().map(MobilityLimit::text).orElse(""))
                .withToDo(Remedy.of(
                        "to accept that",
                        Action.setVm(vm.id(), "protection", vm.effectiveLevel().word())));
    }

    public static Fault vmSilent(VmSpec vm, String message, Optional<String> whyNotReset) {
        String next = whyNotReset
                .map(why -> "it is not reset, because " + why)
                .orElse("it is reset after " + DurationText.format(vm.resetAfter()));
        return vmHung(vm.id(), Cause.NO_HEARTBEAT, "silent: " + orUnanswered(message) + "; " + next);
    }

    /** Returns the fault of a silent guest that Drover does not manage. */
    public static Fault vmSilent(VmId vm, String message) {
        return vmHung(vm, Cause.NO_HEARTBEAT, "silent: " + orUnanswered(message));
    }

    public static Fault vmStalled(VmId vm, String message) {
        return vmHung(vm, Cause.DISKS_STALLED, "stalled: it is waiting for its storage" + Summaries.bracketed(message))
                .withRemedy(FaultRemedy.CHECK_DISKS);
    }

    public static Fault vmStuckInStart(VmId vm, String message) {
        return vmHung(vm, Cause.SLOW_START, "stalled: its start has not completed" + Summaries.explained(message))
                .withRemedy(FaultRemedy.EXPLAIN_VM);
    }

    private static Fault vmHung(VmId vm, Cause cause, String how) {
        return FaultKind.VM_HUNG.about(vm, how).because(cause);
    }

    public static Fault vmUnsafe(VmId vm, String why) {
        return FaultKind.VM_UNSAFE.about(vm, "", why).because(Cause.NO_CAPACITY);
    }

    public static Fault replicaRefuses(VmId vm, String why, Remedy remedy) {
        return vmUnrecoverable(vm, why)
                .because(Cause.NONE)
                .withRemedy(FaultRemedy.NONE)
                .withToDo(remedy);
    }

    public static Fault replicaTestFailed(VmId vm, ReplicaRecord.TestResult test) {
        return vmUnrecoverable(vm, "its last test, " + test.operation() + ", has failed")
                .because(Cause.NONE)
                .withRemedy(FaultRemedy.TEST_REPLICA);
    }

    public static Fault vmUnrecoverable(VmId vm, String why) {
        return FaultKind.VM_UNSAFE.about(vm, " to its replica", why).because(Cause.NO_CAPACITY);
    }

    /** Returns the problem of a VM whose place a replica or a restored copy has taken. */
    public static Fault conflictingCopy(VmRecord vm) {
        return ofCopies(
                vm,
                vm.conflictingHosts(),
                "a conflicting copy",
                vm.isBlockedByCopy()
                        ? "which may have newer data; Drover starts neither, and turns neither off"
                        : "which has stopped, but may have data that the original lacks; Drover keeps the original"
                                + " available");
    }

    public static Fault rejectedCopyRuns(VmRecord vm, List<NodeId> hosts) {
        return ofCopies(vm, hosts, "a rejected copy", "which is running; turn that copy off in Hyper-V")
                .withRemedy(FaultRemedy.NONE);
    }

    private static Fault ofCopies(VmRecord vm, List<NodeId> hosts, String what, String detail) {
        String where = vm.phase().node().map(node -> " on " + node).orElse("");
        return FaultKind.CONFLICTING_COPY
                .about(vm.id(), where, what, Summaries.names(hosts), detail)
                .affecting(
                        Stream.concat(vm.phase().node().stream(), hosts.stream())
                                .distinct()
                                .toList(),
                        List.of());
    }

    private static String orUnanswered(String message) {
        return message.isEmpty() ? "it does not answer" : message;
    }
}
