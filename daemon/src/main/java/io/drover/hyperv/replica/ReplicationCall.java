package io.drover.hyperv.replica;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.JobView;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hyperv.wsman.CimResult;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.platform.polling.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Calls a method of Hyper-V Replica, and tells the host's refusal from a missing answer. {@link HostCalls#run} throws for both,
 * and would explain an error of the network as one of live migration. Blocks.
 */
public final class ReplicationCall {
    /** Longer than Windows tries to connect to a server that does not answer. */
    private static final Duration LIMIT = Duration.ofSeconds(45);

    private ReplicationCall() {}

    /** Starts building a call of Msvm_ReplicationService. */
    public static CimInvocation.Builder of(String method) {
        return CimInvocation.of(HostCalls.type("Msvm_ReplicationService").singleton(), method);
    }

    /** The same, for a method that takes a VM first. */
    public static CimInvocation.Builder of(String method, String guid) {
        return of(method).reference("ComputerSystem", HostCalls.vm(guid));
    }

    /** Builds a request for a ReplicationState of a VM's first relationship. */
    static CimInvocation.Builder ofState(String guid, int state) {
        return CimInvocation.of(HostCalls.vm(guid), "RequestReplicationStateChangeEx")
                .number("RequestedState", state);
    }

    /**
     * Makes a call and waits for its job.
     *
     * @return what the host says if it rejects the call or the job fails; empty after a success
     * @throws HypervisorException if the outcome is not known, and never of a kind that calls a repetition useless
     */
    public static Optional<String> refusal(HostCalls calls, String what, CimInvocation.Builder call) {
        CimResult answer = send(calls, what, call);
        Optional<CimReference> job = jobOf(what, answer);
        if (job.isEmpty()) {
            return rejection(answer);
        }
        Deadline end = calls.timer().in(LIMIT);
        JobView view = calls.poll(job.get());
        while (view.stage() == JobView.Stage.RUNNING) {
            calls.pause(what, end);
            view = calls.poll(job.get());
        }
        if (view.stage() == JobView.Stage.GONE) {
            throw again(what, "Hyper-V no longer knows its job");
        }
        return view.stage() == JobView.Stage.FAILED ? Optional.of(errors(calls, job.get(), view)) : Optional.empty();
    }

    /** A restarting service finds no object, which does not show that the VM is gone. */
    static CimResult send(HostCalls calls, String what, CimInvocation.Builder call) {
        try {
            return calls.call(what, call.build());
        } catch (HypervisorException e) {
            throw e.kind() == Kind.REFUSED || e.kind() == Kind.NO_SUCH_GUEST
                    ? new HypervisorException(Kind.FAILED, String.valueOf(e.getMessage()), e.remedy(), e)
                    : e;
        }
    }

    static Optional<CimReference> jobOf(String what, CimResult answer) {
        return answer.returnValue() == HostCalls.JOB_STARTED
                ? Optional.of(answer.reference("Job").orElseThrow(() -> again(what, "Hyper-V has not named its job")))
                : Optional.empty();
    }

    /** Describes an answer without a job, unless it is a success. */
    static Optional<String> rejection(CimResult answer) {
        long value = answer.returnValue();
        return value == HostCalls.DONE
                ? Optional.empty()
                : Optional.of(ErrorCodes.ofReturn(value).cause() + " (return value " + value + ")");
    }

    static String errors(HostCalls calls, CimReference job, JobView failed) {
        List<ErrorCodes.HostError> errors = calls.errors(job);
        String text = ErrorCodes.evidence(errors.isEmpty() ? failed.asErrors() : errors);
        return text.isEmpty() ? "its job has failed or was cancelled" : "the host says: " + text;
    }

    /** Returns a failure after which the call is to be repeated. */
    static HypervisorException again(String what, String why) {
        return new HypervisorException(Kind.FAILED, what + ": " + why, "Drover tries again");
    }

    static HypervisorException refused(String what, String why) {
        return new HypervisorException(Kind.REFUSED, what + ": " + why, "check it on its host with Get-VMReplication");
    }
}
