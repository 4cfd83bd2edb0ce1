package io.drover.hyperv.moves;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.ErrorCodes.HostError;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HostRefusal;
import io.drover.hyperv.calls.JobView;
import io.drover.hyperv.guests.Connections;
import io.drover.hyperv.guests.Registration;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hyperv.wsman.CimResult;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.hypervisor.LiveMigration;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.operation.MoveProgress;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A move performed by the host. This class checks it, starts it, follows its job to the end and cancels it on request.
 * Subclasses determine the outcome by inspecting the VM.
 */
abstract sealed class HostMove implements LiveMigration.Outgoing, Runnable permits HypervSending, StorageMoving {
    private static final Logger LOG = LoggerFactory.getLogger(HostMove.class);
    private static final Duration CHECK = Duration.ofMinutes(2);
    private static final Duration PREPARATION = Duration.ofMinutes(30);
    private static final Duration POLL_EVERY = Duration.ofMillis(250);
    private static final int PERCENT = 100;
    private static final String LET_GO = "this agent has stopped tracking the move, which continues on the host";

    final Source source;
    final VmId vm;
    final SystemFacts before;
    private final Duration timeout;
    private final Thread thread;
    private final MonotonicClock timer;
    private final long began;
    private volatile boolean isCancelled;
    private volatile boolean isLetGo;
    private volatile boolean isOver;
    private boolean isTooLate;
    private boolean isEndAsked;
    private long endAskedAt;

    /** The host services that a move needs. */
    record Source(
            LocalVms host,
            HostCalls calls,
            Registration registration,
            Connections connections,
            HypervMigration migration) {}

    HostMove(Source source, VmId vm, SystemFacts before, Duration timeout) {
        this.source = source;
        this.timer = source.calls().timer();
        this.began = timer.nanos();
        this.vm = vm;
        this.before = before;
        this.timeout = timeout;
        thread = Thread.ofPlatform().name("move-" + vm).daemon().unstarted(this);
    }

    /** Handles a move whose job reports success. */
    abstract Runnable succeeded();

    /** Handles a move not known to have succeeded. The location of the VM and its files decides. */
    abstract Runnable judge(Kind kind, String reason, String remedy);

    /** Handles a move whose outcome is unknown. */
    abstract Runnable unclear(String reason);

    abstract void tell(MoveProgress progress);

    /** Returns whether a host job is this move, regardless of who started it. */
    abstract boolean isOurs(CimInstance job);

    /** Returns false if only the VM's files move. */
    boolean leavesHost() {
        return false;
    }

    /** Returns whether the VM has left this host. */
    boolean hasLeft() {
        return false;
    }

    /** Has the target adjust its planned VM. Does nothing for a move within one host. */
    void fit() {}

    private Duration left() {
        return TimeOrder.shorter(PREPARATION, timeout.minus(took()));
    }

    /** Reads the necessary data and builds the request. */
    abstract MoveRequest request();

    final void begin() {
        thread.start();
    }

    final boolean isUnderWay() {
        return !isOver;
    }

    final boolean isCancelled() {
        return isCancelled;
    }

    final Duration took() {
        return timer.since(began);
    }

    @Override
    public final void cancel() {
        isCancelled = true;
        LockSupport.unpark(thread);
    }

    /** Stops following the move when the agent shuts down. The move continues. */
    final void letGo() {
        isLetGo = true;
        thread.interrupt();
    }

    @Override
    public final void run() {
        Runnable outcome;
        try {
            outcome = move();
        } catch (HypervisorException e) {
            outcome = unclear(isLetGo ? LET_GO : text(e));
        } catch (RuntimeException e) {
            // A caller is still waiting for an outcome, and the VM's location can be checked.
            LOG.error("vm {}: tracking its move failed", vm, e);
            outcome = unclear("tracking the move failed: " + e);
        }
        isOver = true; // Set first, so listeners see the outcome in the guest's status too.
        outcome.run();
    }

    private Runnable move() {
        tell(progress(0));
        Optional<CimReference> begun = ownJob();
        if (begun.isPresent()) {
            return follow(begun.get());
        }
        MoveRequest request;
        try {
            request = request();
        } catch (HypervisorException e) {
            return judge(e);
        }
        if (isDone(request)) {
            return succeeded();
        }
        MoveRequest checked;
        try {
            checked = new MovePreparation(source.calls(), "VM '" + vm + "' cannot move " + request.where(), CHECK)
                    .prepare(request, this::left, this::fit);
        } catch (HypervisorException e) {
            return judge(e);
        }
        if (isCancelled) {
            return judge(Kind.FAILED, "cancelled", "");
        }
        return migrate(checked);
    }

    /** Returns whether the request is already satisfied. */
    boolean isDone(MoveRequest request) {
        return false;
    }

    private Runnable migrate(MoveRequest request) {
        Optional<CimReference> job;
        try {
            job = start(request);
        } catch (HypervisorException e) {
            return judge(e);
        }
        return job.isEmpty() ? followWithoutJob() : follow(job.get());
    }

    /** Starts the move. Returns empty if it may have started but its job is unknown. */
    private Optional<CimReference> start(MoveRequest request) {
        String what = "cannot move VM '" + vm + "' " + request.where();
        CimResult result;
        try {
            result = source.calls().callOrThrow(request.call("MigrateVirtualSystemToHost"));
        } catch (CimException e) {
            if (e.isOutcomeUnknown()) {
                return Optional.empty();
            }
            throw ErrorCodes.exception(what, e);
        }
        if (result.returnValue() != HostCalls.JOB_STARTED && result.returnValue() != HostCalls.DONE) {
            throw ErrorCodes.exception(what, result);
        }
        return result.reference("Job");
    }

    /** Waits for the job to appear after a lost response, since the host may still start the move. */
    private Runnable followWithoutJob() {
        Deadline end = timer.in(HostCalls.STOP_TIMEOUT);
        while (!end.isOver() && !hasLeft()) {
            Optional<CimReference> job = ownJob();
            if (job.isPresent()) {
                return follow(job.get());
            }
            if (!timer.sleep(POLL_EVERY)) {
                return unclear(LET_GO);
            }
        }
        return judge(Kind.FAILED, "the host's answer was lost", "");
    }

    private Optional<CimReference> ownJob() {
        return source.migration().moves(before.guid()).stream()
                .filter(this::isOurs)
                .map(HypervMigration::reference)
                .findFirst();
    }

    private Runnable follow(CimReference begun) {
        CimReference job = begun;
        while (true) {
            JobView view = source.calls().poll(job);
            switch (view.stage()) {
                case SUCCEEDED -> {
                    if (view.hasWarnings()) {
                        warn(source.calls().errors(job));
                    }
                    return succeeded();
                }
                case FAILED -> {
                    List<HostError> errors = source.calls().errors(job);
                    return failed(errors.isEmpty() ? view.asErrors() : errors);
                }
                case GONE -> {
                    Optional<CimReference> other = ownJob();
                    if (other.isEmpty()) {
                        return judge(Kind.FAILED, "the host does not know the move any more", "");
                    }
                    job = other.get();
                }
                case RUNNING -> {
                    tell(progress(view.percent()));
                    endIfDue(job, view);
                }
            }
            if (!timer.sleep(POLL_EVERY)) {
                return unclear(LET_GO);
            }
        }
    }

    private void warn(List<HostError> warnings) {
        if (!warnings.isEmpty()) {
            HypervisorException warning = ErrorCodes.exception("VM '" + vm + "' has moved", warnings);
            LOG.warn("{} ({})", warning.getMessage(), warning.remedy());
        }
    }

    private void endIfDue(CimReference job, JobView view) {
        long now = timer.nanos();
        isTooLate = isTooLate || now - began > timeout.toNanos();
        if ((!isCancelled && !isTooLate) || !view.isCancellable()) {
            return;
        }
        boolean isKill = isEndAsked && now - endAskedAt > HostCalls.STOP_TIMEOUT.toNanos();
        if (isKill) {
            var _ = source.calls().endJob(job, HostCalls.KILL);
        } else if (!isEndAsked) {
            endAskedAt = now;
            isEndAsked = source.calls().endJob(job, HostCalls.TERMINATE);
        }
    }

    /** Returns the failure reason if the move timed out, whatever the host reports. */
    final Optional<String> tooSlow() {
        return isTooLate ? Optional.of("not converged within " + timeout.toSeconds() + " s") : Optional.empty();
    }

    private Runnable failed(List<HostError> errors) {
        return judge(ErrorCodes.exception("VM '" + vm + "' could not be moved", errors));
    }

    /** Only a limit that is seen to be reached is worth waiting for. */
    private Runnable judge(HypervisorException failure) {
        if (isCancelled || isTooLate || (failure.kind() != Kind.NO_SLOT && !HostRefusal.isUnexplained(failure))) {
            return judge(failure.kind(), text(failure), failure.remedy());
        }
        return source.migration()
                .state()
                .causeOfRefusal(leavesHost())
                .map(cause -> ErrorCodes.exception(
                        "VM '" + vm + "' could not be moved", cause, HostRefusal.errorsOf(failure)))
                .map(found -> judge(found.kind(), text(found), found.remedy()))
                .orElseGet(() -> judge(Kind.REFUSED, text(failure), failure.remedy()));
    }

    static String text(HypervisorException failure) {
        return String.valueOf(failure.getMessage());
    }

    final MoveProgress progress(int percent) {
        long sent = before.memory() / PERCENT * percent;
        return new MoveProgress(percent, sent, before.memory() - sent, 1, 0, 0);
    }
}
