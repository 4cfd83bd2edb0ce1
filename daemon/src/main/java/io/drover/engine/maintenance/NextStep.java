package io.drover.engine.maintenance;

import io.drover.engine.maintenance.MaintenanceStep.End;
import io.drover.engine.maintenance.MaintenanceStep.Ending;
import io.drover.engine.maintenance.MaintenanceTerms.Reboots;
import io.drover.engine.maintenance.Turn.Storing;
import io.drover.model.Immovable;
import io.drover.model.Maintenance;
import io.drover.model.Maintenance.Setback;
import io.drover.model.Maintenance.Stage;
import io.drover.model.NodeId;
import io.drover.model.NodeState;
import io.drover.model.OperationId;
import io.drover.model.text.Summaries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Decides the next step of a maintenance run. Each stage is stored before it begins and may be repeated, so another
 * leader can go on where one has ended. Pure.
 */
public final class NextStep {
    private static final int MESSAGE_MAX = 190;
    private static final int WRITES_MAX = 3;

    private final MaintenanceFacts facts;
    private final MaintenanceTerms terms;
    private final List<String> notes = new ArrayList<>();
    private MaintenanceRun run;

    /**
     * A step to carry out.
     *
     * @param run to ask with once the step has ended
     * @param notes to tell the operator first
     */
    public record Decided(MaintenanceStep step, MaintenanceRun run, List<String> notes) {
        public Decided {
            notes = List.copyOf(notes);
        }
    }

    private NextStep(MaintenanceRun run, MaintenanceFacts facts) {
        this.run = run;
        this.facts = facts;
        this.terms = run.terms();
    }

    /** Decides. The facts must have a result that the last step can end with, and that step must not be the end. */
    public static Decided next(MaintenanceRun run, MaintenanceFacts facts) {
        NextStep decision = new NextStep(run, facts);
        MaintenanceStep step = decision.after(facts.result());
        return new Decided(step, decision.run, decision.notes);
    }

    private MaintenanceStep after(StepResult result) {
        Turn turn = run.turn();
        if (turn instanceof Turn.Sparing) {
            return spare(result);
        } else if (turn instanceof Turn.BeforeDrain before) {
            return result instanceof StepResult.Failed failed
                    ? notDrained(failed)
                    : seeing(checks -> beginDrain(checks, before.chore(), result));
        } else if (turn instanceof Turn.Draining draining) {
            return drain(draining.chore(), result);
        } else if (turn instanceof Turn.BeforeCommand before) {
            return spareAgain(before.chore());
        } else if (turn instanceof Turn.Executing executing) {
            // The host may have rebooted meanwhile. The update then says whether it needs another reboot.
            return result instanceof StepResult.Exited exit
                    ? exited(executing, exit)
                    : enter(new Turn.BeforeCommand(Chore.COMMAND));
        } else if (turn instanceof Turn.Returning) {
            return takeBack();
        } else if (turn instanceof Turn.Resuming resuming) {
            return resumed(resuming.then(), result);
        } else if (turn instanceof Turn.FailingBack back) {
            return failBack(back);
        } else if (turn instanceof Turn.WithoutCoordinator without) {
            return awaitCoordinator(without.then());
        }
        return store((Storing) turn, result);
    }

    private MaintenanceStep beginStage() {
        Maintenance record = run.record();
        if (record.pending().isEmpty()) {
            return new End(Ending.FINISHED, "");
        }
        return switch (record.stage()) {
            case WAITING -> {
                if (record.isPaused()) {
                    yield new End(Ending.PAUSED, "");
                }
                yield record.failures() > terms.maxFailures()
                        ? new End(Ending.TOO_MANY_FAILURES, "")
                        : enter(new Turn.Sparing());
            }
            case DRAINING -> {
                notes.add(node() + ": draining");
                yield enter(new Turn.BeforeDrain(Chore.COMMAND));
            }
            case WORKING -> enter(new Turn.BeforeCommand(Chore.COMMAND));
            case RETURNING -> {
                notes.add(node() + ": waiting for it to return");
                yield enter(new Turn.Returning());
            }
        };
    }

    private MaintenanceStep spare(StepResult result) {
        if (facts.isLate()) {
            return new End(Ending.TOO_LATE, "");
        }
        Optional<String> lack = result instanceof StepResult.Failed failed
                ? Optional.of(failed.why())
                : missing(MaintenanceChecks::lackOfQuorum);
        if (lack.isEmpty() && checks().absentHost().isPresent()) {
            if (!(result instanceof StepResult.Tried tried)) {
                return tryDrain();
            }
            lack = checks().lackOfRoom(tried.staying());
        }
        if (lack.isPresent()) {
            return isOverdue() ? new End(Ending.HOST_IS_NEEDED, lack.get()) : waitAloud(lack.get());
        }
        ClusterSight.Node host = checks().host();
        if (host.state() == NodeState.PAUSED) {
            String reason =
                    host.pause().reason().isEmpty() ? "" : ": " + host.pause().reason();
            return enter(setback(
                    Setback.Kind.LEFT_ALONE,
                    "it was left alone, because " + host.pause().actor() + " has paused it" + reason));
        }
        return enter(Storing.of(run.record().withStage(Stage.DRAINING)));
    }

    private MaintenanceStep tryDrain() {
        return new MaintenanceStep.TryDrain(node(), terms.policy().withImmovable(Immovable.FAIL));
    }

    private MaintenanceStep beginDrain(MaintenanceChecks checks, Chore chore, StepResult result) {
        ClusterSight.Pause pause = checks.host().pause();
        if (pause.isDraining() && pause.drain().isPresent()) {
            return follow(chore, pause.drain().get());
        }
        // A VM that Drover does not move would fail the drain at its end, so the others need not leave and return.
        Set<String> unmoved = checks.unmovedVms();
        if (!unmoved.isEmpty()) {
            if (!(result instanceof StepResult.Tried tried)) {
                return tryDrain();
            }
            for (StepResult.Staying staying : tried.staying()) {
                if (unmoved.contains(staying.vm())) {
                    return enter(failure("it was not drained: VM " + staying.vm() + " would stay, because "
                            + staying.why() + "; see --leave-others"));
                }
            }
        }
        run = run.at(new Turn.Draining(chore));
        return new MaintenanceStep.Drain(node(), terms.policyBefore(chore));
    }

    private MaintenanceStep follow(Chore chore, OperationId drain) {
        run = run.at(new Turn.Draining(chore)).following(drain);
        return new MaintenanceStep.Follow(drain);
    }

    private MaintenanceStep drain(Chore chore, StepResult result) {
        if (result instanceof StepResult.Begun begun) {
            return follow(chore, begun.operation());
        }
        if (!(result instanceof StepResult.Finished drain)) {
            return notDrained((StepResult.Failed) result);
        }
        if (!drain.isCompleted()) {
            return resume(failure("it was not drained: " + drain.message()));
        }
        return chore == Chore.REBOOT_COMMAND
                ? enter(new Turn.BeforeCommand(chore))
                : seeing(checks -> enter(Storing.of(run.record()
                        .withStage(Stage.WORKING)
                        .withIncarnation(checks.host().incarnation()))));
    }

    private MaintenanceStep notDrained(StepResult.Failed call) {
        return call instanceof StepResult.Refused
                ? enter(failure(call.why()))
                : new End(Ending.CALL_FAILED, call.why());
    }

    /**
     * A drain and an update may each take an hour, so what allowed them is checked again before each command. A host
     * that is needed goes back into service, and its turn begins anew.
     */
    private MaintenanceStep spareAgain(Chore chore) {
        Maintenance anew = run.record().withStage(Stage.WAITING);
        Optional<String> lack = missing(MaintenanceChecks::lackOfQuorum);
        if (lack.isPresent()) {
            return isOverdue()
                    ? resume(new Storing(anew, Optional.of(new End(Ending.HOST_IS_NEEDED, lack.get())), 0))
                    : waitAloud(lack.get());
        }
        Optional<String> need = checks().lackOfRoom(List.of());
        if (need.isPresent()) {
            notes.add(node() + " goes back into service, because " + need.get());
            return resume(Storing.of(anew));
        }
        Optional<String> newcomer = checks().newcomer(terms.policy());
        return newcomer.isPresent() ? commandFailed(chore, "was not run, because " + newcomer.get()) : execute(chore);
    }

    private MaintenanceStep execute(Chore chore) {
        long incarnation = switch (chore) {
            case COMMAND -> terms.reboots() == Reboots.ALWAYS ? run.record().incarnation() : 0;
            // The update may have restarted the agent, which is no reboot.
            case REBOOT_COMMAND -> checks().host().incarnation();
        };
        notes.add(node() + ": running " + chore.text());
        run = run.at(new Turn.Executing(chore, incarnation));
        return new MaintenanceStep.Execute(node(), chore);
    }

    private MaintenanceStep exited(Turn.Executing turn, StepResult.Exited exit) {
        if (exit.code() == 0) {
            return enter(Storing.of(run.record().withStage(Stage.RETURNING).withIncarnation(turn.incarnation())));
        }
        if (exit.asksForReboot() && turn.chore() == Chore.COMMAND && terms.reboots() == Reboots.ON_REQUEST) {
            notes.add(node() + ": it needs a reboot");
            return enter(
                    terms.stopsLate()
                            ? new Turn.BeforeDrain(Chore.REBOOT_COMMAND)
                            : new Turn.BeforeCommand(Chore.REBOOT_COMMAND));
        }
        return commandFailed(
                turn.chore(), exit.text() + (exit.asksForReboot() ? ", which asks for --reboot-command" : ""));
    }

    private MaintenanceStep commandFailed(Chore chore, String how) {
        return enter(failure(chore.text() + " " + how + "; the run does not resume the host"));
    }

    private MaintenanceStep takeBack() {
        long rebootedAs = terms.reboots() == Reboots.NEVER ? 0 : run.record().incarnation();
        Optional<String> absence = missing(checks -> checks.absence(rebootedAs));
        if (absence.isEmpty()) {
            return resume(Storing.of(run.record().afterSuccess()));
        }
        return isOverdue()
                ? enter(failure("it has not returned: " + absence.get() + "; it stays drained"))
                : waitQuietly();
    }

    private MaintenanceStep resume(Storing then) {
        return seeing(checks -> {
            if (checks.host().state() == NodeState.UP) {
                return enter(then);
            }
            ClusterSight.Pause pause = checks.host().pause();
            if (pause.drain().isPresent()
                    && run.ownDrain().isPresent()
                    && !pause.drain().equals(run.ownDrain())) {
                notes.add(node() + " stays drained, because " + pause.actor() + " has drained it meanwhile");
                return enter(then);
            }
            run = run.at(new Turn.Resuming(then));
            return new MaintenanceStep.Resume(node());
        });
    }

    private MaintenanceStep resumed(Storing then, StepResult result) {
        if (result instanceof StepResult.Failed failed) {
            return new End(Ending.CALL_FAILED, failed.why());
        }
        return enter(result instanceof StepResult.Begun begun ? new Turn.FailingBack(begun.operation(), then) : then);
    }

    /** A VM that fails to move back runs on where it is, so that is no failure of the host. */
    private MaintenanceStep failBack(Turn.FailingBack turn) {
        if (facts.cluster() instanceof ClusterSight.Seen seen && !seen.running().contains(turn.operation())) {
            return enter(turn.then());
        }
        if (!isOverdue()) {
            return waitQuietly();
        }
        notes.add(node() + ": its VMs have not all returned within the limit; the others stay where they are");
        run = run.at(new Turn.Resuming(turn.then()));
        return new MaintenanceStep.Cancel(turn.operation());
    }

    private Storing failure(String why) {
        return setback(Setback.Kind.FAILED, why);
    }

    private Storing setback(Setback.Kind kind, String why) {
        notes.add(node() + " failed: " + why);
        return Storing.of(run.record().after(new Setback(kind, Summaries.cut(why, MESSAGE_MAX))));
    }

    private MaintenanceStep store(Storing turn, StepResult result) {
        if (result instanceof StepResult.Stored stored) {
            if (!stored.record().runner().equals(run.record().runner())) {
                return new End(Ending.TAKEN_AWAY, "");
            }
            run = run.stored(stored.record());
            return turn.end().isPresent() ? turn.end().get() : beginStage();
        }
        if (result instanceof StepResult.Failed failed) {
            Storing again = new Storing(turn.progress(), turn.end(), turn.failures() + 1);
            if (again.failures() == WRITES_MAX) {
                return new End(Ending.CALL_FAILED, failed.why());
            }
            return enter(failed instanceof StepResult.Refused ? again : new Turn.WithoutCoordinator(again));
        }
        return new MaintenanceStep.Store(turn.progress());
    }

    private MaintenanceStep awaitCoordinator(Storing then) {
        if (facts.cluster() instanceof ClusterSight.Seen seen && seen.hasCoordinator()) {
            return enter(then);
        }
        return isOverdue() ? new End(Ending.CALL_FAILED, "there is no coordinator") : waitQuietly();
    }

    private MaintenanceStep enter(Turn turn) {
        run = run.at(turn);
        return after(StepResult.NONE);
    }

    private boolean isOverdue() {
        long waited = facts.nowNanos() - run.waitingSinceNanos().orElse(facts.nowNanos());
        return Duration.ofNanos(waited).compareTo(terms.limit()) >= 0;
    }

    private MaintenanceStep waitAloud(String why) {
        if (run.waitingSinceNanos().isEmpty()) {
            notes.add(node() + ": waiting, because " + why);
        }
        return waitQuietly();
    }

    private MaintenanceStep waitQuietly() {
        run = run.waitingSince(run.waitingSinceNanos().orElse(facts.nowNanos()));
        return new MaintenanceStep.Wait();
    }

    /** Returns what a check finds missing. A cluster that is not seen passes no check. */
    private Optional<String> missing(Function<MaintenanceChecks, Optional<String>> check) {
        return facts.cluster() instanceof ClusterSight.Unseen unseen
                ? Optional.of(unseen.why())
                : check.apply(checks());
    }

    /** Takes a decision that does not wait for the cluster to be seen. */
    private MaintenanceStep seeing(Function<MaintenanceChecks, MaintenanceStep> decide) {
        return facts.cluster() instanceof ClusterSight.Unseen unseen
                ? new End(Ending.CALL_FAILED, unseen.why())
                : decide.apply(checks());
    }

    /** The cluster must have been seen, as it has once a check has passed. */
    private MaintenanceChecks checks() {
        return new MaintenanceChecks((ClusterSight.Seen) facts.cluster(), node());
    }

    private NodeId node() {
        return run.record().current();
    }
}
