package io.drover.node.update;

import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.engine.update.NextStep;
import io.drover.engine.update.RollingUpdateFacts;
import io.drover.engine.update.RollingUpdateRun;
import io.drover.engine.update.RollingUpdateStep;
import io.drover.engine.update.StepResult;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestException;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.TerminalCommand;
import io.drover.model.update.TerminalRun;
import io.drover.node.port.Loop;
import io.drover.node.seat.AcceptedRequest;
import io.drover.node.seat.CoordinatorSeat;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;

/** Carries out what {@link NextStep} decides, for one order in one coordinator's term. Runs on the node's loop. */
final class OrchestratedRun {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Loop loop;
    private final CoordinatorSeat seat;
    private final RollingUpdateLeader.Ports ports;
    private final long epoch;
    private final Mandate mandate;
    private final Runnable stopped;

    /** Calls {@code stopped} once it leads no more, for whatever reason. */
    OrchestratedRun(
            Loop loop,
            CoordinatorSeat seat,
            RollingUpdateLeader.Ports ports,
            long epoch,
            Mandate mandate,
            Runnable stopped) {
        this.loop = loop;
        this.seat = seat;
        this.ports = ports;
        this.epoch = epoch;
        this.mandate = mandate;
        this.stopped = stopped;
    }

    void takeUp(RollingUpdate record) {
        decide(RollingUpdateRun.of(mandate.terms(), record), StepResult.NONE);
    }

    /** Goes on only while this node coordinates, and nobody has cancelled the run or taken it over. */
    private void whileLeading(Consumer<ClusterView> next) {
        seat.view()
                .filter(view -> view.epoch() == epoch && Mandate.of(view).equals(Optional.of(mandate)))
                .ifPresentOrElse(next, stopped);
    }

    private void decide(RollingUpdateRun run, StepResult result) {
        whileLeading(view -> {
            boolean isLate = mandate.order().until().filter(view.now()::isAfter).isPresent();
            NextStep.Decided next =
                    NextStep.next(run, new RollingUpdateFacts(loop.nanos(), result, ports.snapshot(view), isLate));
            if (awaitsTerminal(view, next.step())) {
                loop.pollAfter(PAUSE, () -> decide(run, result));
            } else {
                carryOut(next, outcome -> decide(next.run(), outcome));
            }
        });
    }

    /** A host that is permitted its command stays drained and unproven, which a terminal that has just died must not cause. */
    private boolean awaitsTerminal(ClusterView view, RollingUpdateStep step) {
        RollingUpdateState state = new RollingUpdateState(view);
        Instant lately = view.now().minus(TerminalRun.SIGN_WHILE_DRAINING.multipliedBy(2));
        return mandate.isOfTerminal()
                && step instanceof RollingUpdateStep.Store store
                && store.next().permitsCommandSince(state.run())
                && state.lead().heardAt().filter(lately::isBefore).isEmpty();
    }

    private void carryOut(NextStep.Decided next, Consumer<StepResult> then) {
        RollingUpdateStep step = next.step();
        switch (step) {
            case RollingUpdateStep.Wait _, RollingUpdateStep.Follow _ -> {
                Runnable pause = () -> loop.pollAfter(PAUSE, () -> then.accept(StepResult.NONE));
                next.notes().stream().reduce((earlier, later) -> later).ifPresentOrElse(why -> note(why, pause), pause);
            }
            case RollingUpdateStep.Execute execute -> execute(execute, then);
            case RollingUpdateStep.End end -> end(end);
            default -> {
                StepRequest call = StepRequest.of(step, mandate.terms().limit(), this::context)
                        .orElseThrow();
                ask(call.request(), call.result(), then);
            }
        }
    }

    private void execute(RollingUpdateStep.Execute step, Consumer<StepResult> then) {
        Consumer<StepResult> answered = state -> {
            if (state instanceof StepResult.Running) {
                note(
                        step.node() + ": running " + step.task().text(),
                        () -> loop.pollAfter(PAUSE, () -> then.accept(state)));
            } else {
                then.accept(state);
            }
        };
        if (mandate.isOfTerminal()) {
            whileLeading(view -> executeInTerminal(view, step, answered));
        } else {
            loop.when(
                    ports.task(mandate.order().id(), step),
                    (state, failure) -> answered.accept(failure == null ? state : failed(failure)));
        }
    }

    /** A command that is on offer may start at any moment, so it counts as running. */
    private void executeInTerminal(ClusterView view, RollingUpdateStep.Execute step, Consumer<StepResult> then) {
        Optional<TerminalCommand> known = view.settings()
                .rollingUpdateLead()
                .terminal()
                .flatMap(terminal -> terminal.command(step.node(), step.task()))
                .filter(command -> !command.hasLapsed(view.now()));
        if (known.isPresent()) {
            TerminalCommand command = known.get();
            then.accept(
                    command.state() == TerminalCommand.State.EXITED
                            ? new StepResult.Exited(command.code(), command.text())
                            : new StepResult.Running());
        } else if (step.starts()) {
            ask(
                    new Request.OfferCommand(context(false), mandate.runner(), step.node(), step.task()),
                    _ -> new StepResult.Running(),
                    then);
        } else {
            then.accept(new StepResult.NotStarted());
        }
    }

    private void end(RollingUpdateStep.End end) {
        Runnable release = () -> whileLeading(view -> ask(
                mandate.isOfTerminal()
                        ? new Request.EndTerminalRun(context(false), mandate.runner(), end.ending())
                        : new Request.SetRollingUpdate(
                                context(false),
                                new RollingUpdateState(view).run().releasedBy(RollingUpdate.CLUSTER)),
                done -> StepResult.NONE,
                result -> stopped.run()));
        switch (end.ending()) {
            // The run keeps its runner, and is taken up again.
            case CALL_FAILED, TAKEN_AWAY -> note("trying again, because " + end.why(), stopped);
            case FINISHED, PAUSED -> release.run();
            case TOO_LATE -> note("the end time has passed" + (end.why().isEmpty() ? "" : "; " + end.why()), release);
            case GATE_CLOSED, REPAIR_UNFINISHED -> note(end.why(), release);
            case TOO_MANY_FAILURES -> note("too many hosts have failed", release);
            case HOST_IS_NEEDED -> note("the cluster cannot do without this host: " + end.why(), release);
        }
    }

    private void note(String text, Runnable then) {
        if (seat.view()
                .filter(view -> view.settings().rollingUpdateLead().note().equals(text))
                .isPresent()) {
            then.run();
        } else {
            ask(
                    new Request.NoteRollingUpdate(context(false), mandate.runner(), text),
                    done -> StepResult.NONE,
                    result -> then.run());
        }
    }

    private void ask(Request request, Function<AcceptedRequest, StepResult> result, Consumer<StepResult> then) {
        loop.when(
                seat.submit(request),
                (accepted, failure) -> then.accept(failure == null ? result.apply(accepted) : failed(failure)));
    }

    private Request.Context context(boolean isDryRun) {
        return new Request.Context(mandate.order().actor(), "", isDryRun, "");
    }

    static StepResult.Failed failed(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return cause instanceof RequestException known && known.problem().kind() != ErrorKind.NO_COORDINATOR
                ? new StepResult.Refused(
                        known.problem().what() + ": " + known.problem().why())
                : new StepResult.Unanswered(String.valueOf(cause.getMessage()));
    }
}
