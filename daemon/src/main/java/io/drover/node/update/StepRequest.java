package io.drover.node.update;

import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.update.RollingUpdateStep;
import io.drover.engine.update.StepResult;
import io.drover.node.seat.AcceptedRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/** The request that carries out a step of a rolling update, and what its answer means. Pure. */
public record StepRequest(Request request, Function<AcceptedRequest, StepResult> result) {
    /**
     * Returns empty for a step that is no single request.
     *
     * @param limit of a drain
     * @param contexts makes the context of a request, or of a dry run
     */
    public static Optional<StepRequest> of(
            RollingUpdateStep step, Duration limit, Function<Boolean, Request.Context> contexts) {
        return switch (step) {
            case RollingUpdateStep.TryDrain drain ->
                with(
                        new Request.Drain(
                                contexts.apply(true),
                                drain.node(),
                                Optional.empty(),
                                Optional.of(limit),
                                drain.policy(),
                                Request.Drain.Asker.UPDATE_AHEAD),
                        StepRequest::tried);
            case RollingUpdateStep.Drain drain ->
                with(
                        new Request.Drain(
                                        contexts.apply(false),
                                        drain.node(),
                                        Optional.empty(),
                                        Optional.of(limit),
                                        drain.policy())
                                .forUpdate(),
                        StepRequest::begun);
            case RollingUpdateStep.Resume resume ->
                with(new Request.Resume(contexts.apply(false), resume.node(), resume.failback()), StepRequest::begun);
            case RollingUpdateStep.Store store ->
                with(new Request.SetRollingUpdate(contexts.apply(false), store.next()), done -> StepResult.NONE);
            case RollingUpdateStep.Cancel cancel ->
                with(new Request.CancelOperation(contexts.apply(false), cancel.operation()), done -> StepResult.NONE);
            case RollingUpdateStep.Wait _,
                    RollingUpdateStep.Follow _,
                    RollingUpdateStep.Execute _,
                    RollingUpdateStep.End _ -> Optional.empty();
        };
    }

    private static Optional<StepRequest> with(Request request, Function<AcceptedRequest, StepResult> result) {
        return Optional.of(new StepRequest(request, result));
    }

    private static StepResult tried(AcceptedRequest dryRun) {
        return new StepResult.Tried(dryRun.plan().blocked().stream()
                .map(blocked ->
                        new StepResult.Staying(blocked.vm().orElseThrow().value(), blocked.why()))
                .toList());
    }

    private static StepResult begun(AcceptedRequest accepted) {
        return accepted.operation().<StepResult>map(StepResult.Begun::new).orElse(StepResult.NONE);
    }
}
