package io.drover.engine.update;

import io.drover.engine.update.ClusterSnapshot.Pause;
import io.drover.engine.update.RollingUpdateRun.Waiting;
import io.drover.engine.update.RollingUpdateStep.Cancel;
import io.drover.engine.update.RollingUpdateStep.Drain;
import io.drover.engine.update.RollingUpdateStep.End;
import io.drover.engine.update.RollingUpdateStep.Execute;
import io.drover.engine.update.RollingUpdateStep.Follow;
import io.drover.engine.update.RollingUpdateStep.Resume;
import io.drover.engine.update.RollingUpdateStep.Store;
import io.drover.engine.update.RollingUpdateStep.TryDrain;
import io.drover.engine.update.RollingUpdateStep.Wait;
import io.drover.model.Finding;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.TimeOrder;
import io.drover.model.node.DrainStatus;
import io.drover.model.settings.FailbackMode;
import io.drover.model.text.Summaries;
import io.drover.model.update.DrainPolicy;
import io.drover.model.update.Ending;
import io.drover.model.update.Immovable;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.RollingUpdate.Setback;
import io.drover.model.update.RollingUpdate.Stage;
import io.drover.model.update.RollingUpdateTask;
import io.drover.model.update.RollingUpdateTerms;
import io.drover.model.update.RollingUpdateTerms.Reboots;
import io.drover.model.update.UpdateWait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Decides the next step of a rolling update. Level-triggered: each decision starts from the stored stage and the
 * cluster's present state, and no step blocks, so any leader can take over at any time. Pure.
 *
 * <p>Whenever the cluster cannot spare the host and no command is running on it, its turn goes back to {@link
 * Stage#WAITING}. That returns the host to service, and with it the VMs that the update has saved.
 */
public final class NextStep {
    private static final int MESSAGE_MAX = 190;
    private static final int FAILED_CALLS_MAX = 5;
    private static final int DRAINS_MAX = 10;
    private static final Pattern FIGURE = Pattern.compile(" [0-9][0-9.]*");

    /** How long a holdup that {@linkplain UpdateWait#mayBeBrief may be brief} is waited out with the host drained. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    /** How long a drained host waits for a reading. Storage queries can take four minutes after a reboot. */
    private static final Duration READING_MAX = Duration.ofMinutes(5);

    /** A wait for a reading is part of every turn, and is told only after this time. */
    private static final Duration READING_USUALLY = Duration.ofMinutes(1);

    /** How long the next host waits for the trials of one whose turn has ended. */
    private static final Duration TRIALS_MAX = Duration.ofMinutes(10);

    private final RollingUpdateFacts facts;
    private final RollingUpdateTerms terms;
    private final List<String> notes = new ArrayList<>();
    private RollingUpdateRun run;

    /**
     * A step to carry out.
     *
     * @param run to ask with once the step has ended
     * @param notes to tell the operator first
     */
    public record Decided(RollingUpdateStep step, RollingUpdateRun run, List<String> notes) {
        public Decided {
            notes = List.copyOf(notes);
        }
    }

    private NextStep(RollingUpdateRun run, RollingUpdateFacts facts) {
        this.run = run;
        this.facts = facts;
        this.terms = run.terms();
    }

    /** Decides. The facts must have a result that the last step can end with, and that step must not be the end. */
    public static Decided next(RollingUpdateRun run, RollingUpdateFacts facts) {
        NextStep decision = new NextStep(run, facts);
        RollingUpdateStep step = decision.decide();
        return new Decided(step, decision.run.withLast(step), decision.notes);
    }

    private RollingUpdateStep decide() {
        if (run.last() instanceof Drain && facts.result() instanceof StepResult.Begun begun) {
            remember(turn().withOwnDrain(Optional.of(begun.operation())).withDrains(turn().drains() + 1));
        }
        ClusterSnapshot seen = cluster();
        if (!seen.run().runner().equals(run.record().runner())) {
            // The view may be from before this leader took the run up.
            return seen.run().revision() < run.record().revision()
                    ? await(UpdateWait.COORDINATOR.because("the cluster status does not show the rolling update"))
                    : new End(Ending.TAKEN_AWAY, "");
        }
        catchUp(seen.run());
        if (seen.run().pending().isEmpty()) {
            return new End(Ending.FINISHED, "");
        }
        return retry().orElseGet(this::advance);
    }

    /** Forgets what the stored record has made obsolete. */
    private void catchUp(RollingUpdate stored) {
        RollingUpdate before = run.record();
        run = run.withRecord(stored);
        boolean isNextHost = !stored.pending().equals(before.pending());
        if (isNextHost || stored.stage() != before.stage()) {
            run = run.withWaiting(Optional.empty());
        }
        if (isNextHost || stored.pending().isEmpty()) {
            remember(Turn.NEW);
        } else if (stored.stage() == Stage.WAITING) {
            remember(turn().withWasPaused(false).withNeedsReboot(false));
        } else if (run.turn().isEmpty() && host().update().isEmpty()) {
            // An older version began this turn, and did not store whose drain this is.
            remember(Turn.NEW.withOwnDrain(host().pause().map(Pause::drain)));
        } else {
            remember(turn().withWasPaused(turn().wasPaused() || host().pause().isPresent()));
        }
    }

    /** A change that has failed is decided anew after a moment, because the cluster may have changed first. */
    private Optional<RollingUpdateStep> retry() {
        RollingUpdateStep last = run.last();
        if (!(last instanceof Store || last instanceof Drain || last instanceof Resume || last instanceof Cancel)) {
            return Optional.empty();
        }
        if (!(facts.result() instanceof StepResult.Failed failed)) {
            run = run.withFailedCalls(0).withWaiting(Optional.empty());
            return Optional.empty();
        }
        run = run.withFailedCalls(run.failedCalls() + 1);
        if (run.failedCalls() < FAILED_CALLS_MAX) {
            return Optional.of(new Wait());
        }
        return Optional.of(
                last instanceof Drain && failed instanceof StepResult.Refused
                        ? resumeAndFail(failed.why())
                        : new End(Ending.CALL_FAILED, failed.why()));
    }

    private RollingUpdateStep advance() {
        if (turn().failure().isPresent()) {
            return resumeAndFail(turn().failure().get());
        }
        return switch (run.record().stage()) {
            case WAITING -> begin();
            case DRAINING ->
                isReadyFor(RollingUpdateTask.COMMAND)
                        ? awaitAnswer().orElseGet(() -> permit(RollingUpdateTask.COMMAND))
                        : prepare(RollingUpdateTask.COMMAND);
            case WORKING -> work();
            case RETURNING -> comeBack();
        };
    }

    private RollingUpdateStep begin() {
        if (ownsPause() && !checks().isAway() && !cluster().isStopped()) {
            return resume();
        } else if (run.record().isPaused()) {
            return new End(Ending.PAUSED, "");
        } else if (run.record().failures() > terms.maxFailures()) {
            return new End(Ending.TOO_MANY_FAILURES, "");
        } else if (facts.isLate()) {
            return new End(Ending.TOO_LATE, turn().isRebootPutOff() ? node() + " still needs its reboot" : "");
        } else if (host().pause().isPresent() && !ownsPause()) {
            return leaveAlone(host().pause().get());
        }
        return awaitProof()
                .or(this::followCheck)
                .or(() -> checks().holdup().map(this::await))
                .or(this::awaitFailback)
                .or(this::tryDrain)
                .orElseGet(() -> store(run.record().withStage(Stage.DRAINING).withIncarnation(0)));
    }

    /** Returns empty unless too many other hosts are unproven. Trials that may be under way get a few minutes. */
    private Optional<RollingUpdateStep> awaitProof() {
        return cluster().gate().barring(run.record()).stream().findFirst().map(unproven -> {
            Finding<UpdateWait> holdup = UpdateWait.GATE.because(UpdateGate.why(unproven));
            boolean mayPass =
                    unproven.backAt().isPresent() && unproven.failure().isEmpty();
            return mayPass && waited(holdup).compareTo(TRIALS_MAX) < 0 ? await(holdup) : giveUp(holdup);
        });
    }

    /** Ends the turn of a host that needs no update, or that its update command would refuse, before any VM moves. */
    private Optional<RollingUpdateStep> followCheck() {
        TurnAnswers answers = cluster().answers();
        if (checks().isAway()) {
            return Optional.empty();
        } else if (answers.isUpToDate()) {
            return Optional.of(store(run.record().afterSuccess()));
        }
        return answers.refusal().map(this::fail).or(this::awaitAnswer);
    }

    /** The coordinator limits this wait. */
    private Optional<RollingUpdateStep> awaitAnswer() {
        return cluster().answers().isAwaited() ? Optional.of(new Wait()) : Optional.empty();
    }

    /** Returns empty once a dry run has just shown that a drain is worth beginning. */
    private Optional<RollingUpdateStep> tryDrain() {
        if (facts.result() instanceof StepResult.Tried dryRun) {
            return checks().lackOfRoom(dryRun)
                    .map(this::giveWay)
                    .or(() -> checks().futility(dryRun, policyBefore(RollingUpdateTask.COMMAND))
                            .map(this::notDrained));
        } else if (run.last() instanceof TryDrain && facts.result() instanceof StepResult.Failed failed) {
            return Optional.of(
                    giveWay((failed instanceof StepResult.Refused ? UpdateWait.CAPACITY : UpdateWait.COORDINATOR)
                            .because(failed.why())));
        }
        return Optional.of(new TryDrain(node(), terms.policy().withImmovable(Immovable.FAIL)));
    }

    /** A planned failover restarts the guest, so it waits until a reboot is needed, as saving does. */
    private DrainPolicy policyBefore(RollingUpdateTask task) {
        DrainPolicy policy = terms.policyBefore(task);
        boolean defers = task == RollingUpdateTask.COMMAND
                && terms.reboots() == Reboots.ON_REQUEST
                && cluster().vms().stream().anyMatch(ClusterSnapshot.Vm::mayUsePlannedFailover);
        return defers ? policy.deferringPlannedFailovers() : policy;
    }

    private boolean isReadyFor(RollingUpdateTask task) {
        return checks().holdup().isEmpty() && checks().isEmpty(policyBefore(task)) && !hasStoppedVmsEarly(task);
    }

    /** The update command may have to run again after VMs were saved for the reboot. They do not wait for it. */
    private boolean hasStoppedVmsEarly(RollingUpdateTask task) {
        return task == RollingUpdateTask.COMMAND && terms.stopsLate() && ownsPause() && checks().mayHaveStoppedVms();
    }

    /** Gets the host ready for a command, or gives it up. No command may be running. */
    private RollingUpdateStep prepare(RollingUpdateTask task) {
        Optional<Finding<UpdateWait>> holdup = checks().holdup();
        if (holdup.isPresent()) {
            return giveWay(holdup.get());
        } else if (host().pause().isEmpty()) {
            return turn().wasPaused()
                            || host().update().isPresent()
                            || !run.record().isBeforeCommand()
                    ? fail(task.text() + " was not run, because somebody has taken the host back into service")
                    : drain(task);
        }
        Pause pause = host().pause().get();
        if (pause.status() == DrainStatus.IN_PROGRESS) {
            return follow(pause.drain());
        } else if (!ownsPause()) {
            return leaveAlone(pause);
        } else if (pause.status() != DrainStatus.COMPLETED) {
            return facts.isLate() ? putOff(task) : notDrained(pause.outcome());
        }
        return hasStoppedVmsEarly(task) ? store(run.record().waiting()) : drain(task);
    }

    /** The drain has its own deadline, so a refusal is only reported. */
    private RollingUpdateStep follow(OperationId drain) {
        Optional<String> refusal = host().windows().refusal();
        Optional<String> told = run.last() instanceof Follow ? run.refusal() : Optional.empty();
        if (!refusal.equals(told)) {
            notes.add(node() + refusal.map(why -> ": waiting, because " + why).orElse(": draining"));
        }
        run = run.withRefusal(refusal).withWaiting(Optional.empty());
        return new Follow(drain);
    }

    private RollingUpdateStep drain(RollingUpdateTask task) {
        if (facts.isLate()) {
            return putOff(task);
        } else if (turn().drains() >= DRAINS_MAX) {
            return notDrained("it was needed again after each of " + DRAINS_MAX + " drains");
        }
        return tryDrain().orElseGet(() -> {
            notes.add(node() + ": draining");
            return new Drain(node(), policyBefore(task));
        });
    }

    /** A host that is not empty at the end time has not failed. It stays first in line for the next run. */
    private RollingUpdateStep putOff(RollingUpdateTask task) {
        remember(turn().withIsRebootPutOff(task == RollingUpdateTask.REBOOT_COMMAND));
        notes.add(node() + " goes back into service, because the end time has passed");
        return store(run.record().waiting());
    }

    private RollingUpdateStep giveWay(Finding<UpdateWait> holdup) {
        if (run.record().stage() == Stage.WAITING
                || (holdup.kind() == UpdateWait.READING
                        && waited(holdup).compareTo(TimeOrder.shorter(READING_MAX, terms.limit())) < 0)) {
            return await(holdup);
        } else if (holdup.kind().mayBeBrief()
                && waited(holdup).compareTo(TimeOrder.shorter(GRACE, terms.limit())) < 0) {
            return new Wait();
        }
        notes.add(node() + " goes back into service, because " + holdup.text());
        return store(run.record().waiting());
    }

    /** Stores that a command may start. For a reboot, the coordinator checks that the host is empty, and closes it. */
    private RollingUpdateStep permit(RollingUpdateTask task) {
        return store(run.record()
                .withStage(Stage.WORKING)
                .withIncarnation(terms.isRebootedBy(task) ? host().incarnation() : 0));
    }

    private RollingUpdateStep work() {
        boolean needsReboot = turn().needsReboot()
                || (terms.reboots() == Reboots.ON_REQUEST
                        && checks().hasRebooted().isPresent());
        RollingUpdateTask task = needsReboot ? RollingUpdateTask.REBOOT_COMMAND : RollingUpdateTask.COMMAND;
        StepResult state =
                run.last() instanceof Execute asked && asked.task() == task ? facts.result() : StepResult.NONE;
        if (state instanceof StepResult.Exited exit) {
            return exited(task, exit);
        } else if (state instanceof StepResult.Failed) {
            // The host may be rebooting. Without a boot id, only the update command can tell afterwards.
            remember(turn().withNeedsReboot(false));
            return await(UpdateWait.AGENT.because("its agent does not answer"));
        } else if (state instanceof StepResult.Running) {
            run = run.withWaiting(Optional.empty());
        }
        long orderedAs = run.record().incarnation();
        boolean reboots = terms.isRebootedBy(task);
        if (isReadyFor(task) && (!reboots || orderedAs == host().incarnation())) {
            return new Execute(node(), task, true);
        }
        // A dry run is only made when no command is running.
        boolean isIdle =
                state instanceof StepResult.NotStarted || run.last() instanceof TryDrain || (reboots && orderedAs == 0);
        return isIdle ? beforeCommand(task) : new Execute(node(), task, false);
    }

    private RollingUpdateStep beforeCommand(RollingUpdateTask task) {
        if (task == RollingUpdateTask.REBOOT_COMMAND && checks().hasRebooted().orElse(false)) {
            return store(run.record().withStage(Stage.RETURNING));
        } else if (run.record().incarnation() > 0 && checks().isAway()) {
            return await(UpdateWait.RETURN.because("it is rebooting"));
        }
        return isReadyFor(task) ? permit(task) : prepare(task);
    }

    private RollingUpdateStep exited(RollingUpdateTask task, StepResult.Exited exit) {
        if (exit.code() == 0) {
            RollingUpdate returning = run.record().withStage(Stage.RETURNING);
            return store(terms.isRebootedBy(task) ? returning : returning.withIncarnation(0));
        } else if (exit.asksForReboot() && task == RollingUpdateTask.COMMAND && terms.reboots() == Reboots.ON_REQUEST) {
            notes.add(node() + ": it needs a reboot");
            remember(turn().withNeedsReboot(true));
            return run.record().incarnation() == 0 ? work() : store(run.record().withIncarnation(0));
        }
        return fail(task.text() + " " + exit.text() + (exit.asksForReboot() ? ", which requires a reboot command" : "")
                + "; the rolling update does not resume the host");
    }

    /** Resumes the host once it is back, and ends its turn once it works. */
    private RollingUpdateStep comeBack() {
        Optional<Finding<UpdateWait>> shortfall = checks().shortfall(terms.reboots());
        if (shortfall.isEmpty()) {
            return returnToService().or(this::awaitLastRepair).orElseGet(this::succeed);
        } else if (shortfall.get().isLasting()) {
            return fail(shortfall.get().text() + (ownsPause() ? "; it stays drained" : ""));
        } else if (cluster().isStopped() && !checks().isAway()) {
            return await(checks().holdup().orElseThrow());
        }
        return awaitFailback().orElseGet(() -> await(shortfall.get()));
    }

    /** The repair after any other host holds up the next turn. A host that stays paused may keep its disks out. */
    private Optional<RollingUpdateStep> awaitLastRepair() {
        return host().windows()
                .repair()
                .filter(_ ->
                        run.record().pending().size() == 1 && host().pause().isEmpty())
                .map(why -> await(UpdateWait.REPAIR.because(why)));
    }

    private RollingUpdateStep doesNotWork(String why) {
        return fail(ownsPause() ? "it has not returned: " + why + "; it stays drained" : why);
    }

    /** Returns empty once the host is in service with its VMs, or if an administrator has paused it. */
    private Optional<RollingUpdateStep> returnToService() {
        if (!ownsPause()) {
            return awaitFailback();
        }
        return cluster().isStopped() ? checks().holdup().map(this::await) : Optional.of(resume());
    }

    private RollingUpdateStep resume() {
        return new Resume(
                node(),
                cluster().isEnabled() && !host().hasCriticalProbe() ? FailbackMode.IMMEDIATE : FailbackMode.NONE);
    }

    private Optional<RollingUpdateStep> awaitFailback() {
        return host().failback().map(running -> await(UpdateWait.FAILBACK.because("its VMs are moving back")));
    }

    private RollingUpdateStep await(Finding<UpdateWait> holdup) {
        Duration waited = waited(holdup);
        if (waited.compareTo(terms.limit()) >= 0) {
            return giveUp(holdup);
        }
        Waiting waiting = run.waiting().orElseThrow();
        boolean isExpected = holdup.kind() == UpdateWait.READING
                ? waited.compareTo(READING_USUALLY) < 0
                : run.record().stage() != Stage.WAITING && waited.compareTo(GRACE) < 0;
        // Each note is stored, and a figure such as an age changes at every step.
        String reason = FIGURE.matcher(holdup.text()).replaceAll("");
        if (!reason.equals(waiting.reported())
                && !isExpected
                && !run.record().pending().isEmpty()) {
            notes.add(node() + ": waiting, because " + holdup.text());
            run = run.withWaiting(Optional.of(new Waiting(waiting.kind(), waiting.sinceNanos(), reason)));
        }
        return new Wait();
    }

    /** Returns how long this kind of holdup has lasted, and starts counting if it is new. */
    private Duration waited(Finding<UpdateWait> holdup) {
        Waiting waiting = run.waiting()
                .filter(known -> known.kind() == holdup.kind())
                .orElseGet(() -> new Waiting(holdup.kind(), facts.nowNanos(), ""));
        run = run.withWaiting(Optional.of(waiting));
        return Duration.ofNanos(facts.nowNanos() - waiting.sinceNanos());
    }

    private RollingUpdateStep giveUp(Finding<UpdateWait> holdup) {
        return switch (holdup.kind()) {
            case COORDINATOR -> new End(Ending.CALL_FAILED, holdup.text());
            case ADMINISTRATOR, CAPACITY, QUORUM, READING -> new End(Ending.HOST_IS_NEEDED, holdup.text());
            case GATE -> new End(Ending.GATE_CLOSED, holdup.text());
            case REPAIR -> new End(Ending.REPAIR_UNFINISHED, node() + " is updated, but " + holdup.text());
            case HOST -> notDrained(holdup.text());
            case AGENT -> fail("the command has no result, because " + holdup.text() + "; it stays drained");
            case RETURN -> doesNotWork(holdup.text());
            case FAILBACK -> {
                if (run.record().stage() == Stage.RETURNING && turn().failure().isEmpty()) {
                    remember(turn().withFailure(
                                    checks().shortfall(terms.reboots()).map(Finding::text)));
                }
                notes.add(node() + ": its VMs have not all returned within the limit; the others stay where they are");
                yield new Cancel(host().failback().orElseThrow());
            }
        };
    }

    private RollingUpdateStep succeed() {
        host().pause()
                .ifPresent(pause ->
                        notes.add(node() + " stays drained, because " + pause.actor() + " has drained it meanwhile"));
        return store(run.record().afterSuccess());
    }

    private RollingUpdateStep leaveAlone(Pause pause) {
        return endTurn(
                Setback.Kind.LEFT_ALONE,
                "it was left alone, because " + pause.actor() + " has paused it"
                        + (pause.reason().isEmpty() ? "" : ": " + pause.reason()));
    }

    private RollingUpdateStep notDrained(String why) {
        return resumeAndFail("it was not drained: " + why);
    }

    private RollingUpdateStep resumeAndFail(String why) {
        remember(turn().withFailure(Optional.of(why)));
        return returnToService().orElseGet(() -> fail(why));
    }

    private RollingUpdateStep fail(String why) {
        return endTurn(Setback.Kind.FAILED, why);
    }

    private RollingUpdateStep endTurn(Setback.Kind kind, String why) {
        notes.add(node() + " failed: " + why);
        return store(run.record().after(new Setback(kind, Summaries.cut(why, MESSAGE_MAX))));
    }

    private static RollingUpdateStep store(RollingUpdate progress) {
        return new Store(progress.revised());
    }

    private boolean ownsPause() {
        return host().update().filter(ClusterSnapshot.Update::ownsPause).isPresent()
                || (host().pause().isPresent()
                        && host().pause().map(Pause::drain).equals(turn().ownDrain()));
    }

    private Turn turn() {
        return run.turn().orElse(Turn.NEW);
    }

    private void remember(Turn turn) {
        run = run.withTurn(Optional.of(turn));
    }

    /** Only {@link #decide} deals with a cluster that is not seen. */
    private ClusterSnapshot cluster() {
        return facts.cluster();
    }

    private RollingUpdateChecks checks() {
        return new RollingUpdateChecks(cluster(), node());
    }

    private ClusterSnapshot.Node host() {
        return cluster().node(node());
    }

    private NodeId node() {
        return run.record().current();
    }
}
