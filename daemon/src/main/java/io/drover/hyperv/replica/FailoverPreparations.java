package io.drover.hyperv.replica;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.JobView;
import io.drover.hyperv.replica.CopyReader.PreparationJob;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hyperv.wsman.CimResult;
import io.drover.hypervisor.HostPlannedFailovers;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.vm.ReplicatedCopy;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Prepares primaries for a planned failover, and cancels that. Hyper-V shows the prepared state as soon as it is requested, so
 * only the success of an attempt's own job shows that the last writes have arrived. Blocks; thread-safe.
 */
final class FailoverPreparations {
    static final int REPLICATING = 3;

    private static final int PREPARED = 4;
    private static final int DONE = 100;
    private static final String PREPARE = "cannot prepare the planned failover";
    private static final String CANCEL = "cannot cancel the planned failover";

    /** The host may be busy with a regular copy. The guest is off meanwhile, so a lasting rejection must end the attempt. */
    private static final int REJECTIONS_MAX = 3;

    private final HostCalls calls;
    private final CopyReader copies;

    /** The latest attempt for each VM. */
    private final Map<String, Attempt> attempts = new ConcurrentHashMap<>();

    /** What this process knows of one attempt. Its lock is held during each call for it. */
    private static final class Attempt {
        final long number;

        /** The jobs that were there before the last request, while that has no answer. */
        Optional<Set<String>> jobsBeforeRequest = Optional.empty();

        Optional<CimReference> job = Optional.empty();
        boolean hasSucceeded;
        int rejections;

        Attempt(long number) {
            this.number = number;
        }
    }

    FailoverPreparations(HostCalls calls, CopyReader copies) {
        this.calls = calls;
        this.copies = copies;
    }

    /** See {@link HostPlannedFailovers#prepareFailover}. */
    int prepare(String guid, long number) {
        Attempt attempt =
                attempts.compute(guid, (_, last) -> last != null && last.number == number ? last : new Attempt(number));
        synchronized (attempt) {
            if (attempt.job.isEmpty()) {
                attempt.job = attempt.jobsBeforeRequest.flatMap(before -> newJob(guid, before));
            }
            if (attempt.job.isEmpty() && !attempt.hasSucceeded) {
                request(guid, attempt);
            }
            int percent = attempt.hasSucceeded ? DONE : progress(attempt, attempt.job.orElseThrow());
            if (percent == DONE
                    && !copies.require(ReplicationRole.PRIMARY, PREPARE, guid).isPrepared()) {
                throw ReplicationCall.refused(PREPARE, "the VM is not prepared, although its job has succeeded");
            }
            return percent;
        }
    }

    private Optional<CimReference> newJob(String guid, Set<String> before) {
        return copies.preparations(guid).stream()
                .filter(job -> !before.contains(job.id()))
                .map(PreparationJob::reference)
                .findFirst();
    }

    private void request(String guid, Attempt attempt) {
        ReplicatedCopy copy = copies.require(ReplicationRole.PRIMARY, PREPARE, guid);
        if (copy.state() == ReplicationState.PREPARED_FOR_FAILOVER) {
            throw ReplicationCall.refused(
                    PREPARE, "the VM is already prepared, and it is not known whether its last changes were sent");
        } else if (copy.state() != ReplicationState.REPLICATING) {
            throw ReplicationService.notReady(PREPARE, copy.state());
        } else if (!copy.isOff()) {
            throw ReplicationCall.refused(PREPARE, "the VM is not off");
        }
        attempt.jobsBeforeRequest = Optional.of(
                copies.preparations(guid).stream().map(PreparationJob::id).collect(Collectors.toSet()));
        CimResult answer = ReplicationCall.send(calls, PREPARE, ReplicationCall.ofState(guid, PREPARED));
        attempt.job = ReplicationCall.jobOf(PREPARE, answer);
        attempt.jobsBeforeRequest = Optional.empty();
        if (attempt.job.isEmpty()) {
            ReplicationCall.rejection(answer).ifPresent(why -> {
                throw ++attempt.rejections < REJECTIONS_MAX
                        ? ReplicationCall.again(PREPARE, why)
                        : ReplicationCall.refused(PREPARE, why);
            });
            attempt.hasSucceeded = true;
        }
    }

    private int progress(Attempt attempt, CimReference job) {
        JobView view = calls.poll(job);
        attempt.hasSucceeded = view.stage() == JobView.Stage.SUCCEEDED;
        return switch (view.stage()) {
            case RUNNING -> Math.min(view.percent(), DONE - 1);
            case SUCCEEDED -> DONE;
            case FAILED -> throw ReplicationCall.refused(PREPARE, ReplicationCall.errors(calls, job, view));
            case GONE ->
                throw ReplicationCall.refused(
                        PREPARE,
                        "Hyper-V no longer knows the job, so it is not known whether the last changes were sent");
        };
    }

    /** See {@link HostPlannedFailovers#cancelPreparation}. */
    void cancel(String guid) {
        // A job that cannot reach the replica might otherwise keep the VM off for good.
        for (PreparationJob job : copies.preparations(guid)) {
            if (job.isRunning()) {
                var _ = calls.endJob(job.reference(), HostCalls.TERMINATE);
            }
        }
        if (!isPrepared(guid)) {
            return;
        }
        Optional<String> refusal = ReplicationCall.refusal(calls, CANCEL, ReplicationCall.ofState(guid, REPLICATING));
        // On a copy that has been failed over, RevertFailover discards the guest's writes. Hence the fresh read.
        if (refusal.isPresent() && isPrepared(guid)) {
            refusal = ReplicationCall.refusal(calls, CANCEL, ReplicationCall.of("RevertFailover", guid));
        }
        if (isPrepared(guid)) {
            throw new HypervisorException(
                    HypervisorException.Kind.FAILED,
                    CANCEL + ": " + refusal.orElse("the VM is still prepared"),
                    "run Stop-VMFailover for it on its host");
        }
    }

    private boolean isPrepared(String guid) {
        return copies.require(ReplicationRole.PRIMARY, CANCEL, guid).state() == ReplicationState.PREPARED_FOR_FAILOVER;
    }
}
