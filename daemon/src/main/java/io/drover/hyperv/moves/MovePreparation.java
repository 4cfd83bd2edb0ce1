package io.drover.hyperv.moves;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HostRefusal;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hypervisor.HypervisorException;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the pre-move check and works around a switch that the target lacks: the source host creates a planned VM there,
 * the target's agent connects it to another switch, and the move uses it. Microsoft's live migration sample
 * (VmMigrationDetailed) does the same.
 */
final class MovePreparation {
    private static final Logger LOG = LoggerFactory.getLogger(MovePreparation.class);

    private final HostCalls calls;
    private final String what;
    private final Duration checkTime;

    /**
     * Creates the preparation for one move.
     *
     * @param what the prefix for error messages
     * @param checkTime the timeout for each check
     */
    MovePreparation(HostCalls calls, String what, Duration checkTime) {
        this.calls = calls;
        this.what = what;
        this.checkTime = checkTime;
    }

    /**
     * Returns a request that the hosts have accepted.
     *
     * @param left the time remaining to create a planned VM
     * @param fitting has the target connect the planned VM
     * @throws HypervisorException if the hosts refuse; the target removes any planned VM or reuses it next time
     */
    MoveRequest prepare(MoveRequest request, Supplier<Duration> left, Runnable fitting) {
        try {
            check(request);
            return request;
        } catch (HypervisorException e) {
            if (request.target().isEmpty() || !HostRefusal.is(e, HypervProblem.INCOMPATIBLE_SWITCH)) {
                throw e;
            }
            LOG.debug("{}; the target may know another one", e.getMessage());
        }
        make(request, left.get());
        fitting.run();
        MoveRequest prepared = request.at(MoveRequest.Stage.USED);
        check(prepared);
        return prepared;
    }

    private void make(MoveRequest request, Duration left) {
        try {
            var _ = calls.run(what, request.at(MoveRequest.Stage.MADE).call("MigrateVirtualSystemToHost"), left);
        } catch (HypervisorException e) {
            if (!HostRefusal.is(e, HypervProblem.ALREADY_THERE)) {
                throw e;
            }
            LOG.debug("{}; an earlier try has prepared it", e.getMessage());
        }
    }

    private void check(MoveRequest request) {
        var _ = calls.run(what, request.call("CheckVirtualSystemIsMigratable"), checkTime);
    }
}
