package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.model.Limits;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.text.Summaries;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.RollingUpdateLead;
import io.drover.model.update.TerminalRun;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Keeps the record of a rolling update. Its revision lets only one of two competing clients go on. */
final class RollingUpdateRequests {

    /** In characters. The record is part of the settings, which every agent reads. */
    private static final int TEXT_MAX = 200;

    private RollingUpdateRequests() {}

    static Verdict set(ClusterView view, Request.SetRollingUpdate request) {
        String what = "the rolling update is not changed";
        Optional<RollingUpdate> stored = view.settings().rollingUpdateRun();
        RollingUpdate next = request.next().withChangedAt(stored.flatMap(RollingUpdate::changedAt));
        boolean isRepeated = stored.equals(Optional.of(next));
        if (!isRepeated
                && next.revision() != stored.map(RollingUpdate::revision).orElse(0L) + 1) {
            return Verdicts.refused(what, "somebody else has just changed it", Remedy.of(ActionKind.SHOW_UPDATE));
        }
        if (next.pending().size() + next.done().size() + next.failed().size() > Limits.NODES
                || Stream.concat(
                                Stream.of(next.runner()),
                                next.failed().values().stream().map(RollingUpdate.Setback::why))
                        .anyMatch(text -> text.length() > TEXT_MAX)) {
            return new Verdict.Refused(RequestError.of(
                    ErrorKind.USAGE,
                    what,
                    "it is too large (expected: at most " + Limits.NODES + " nodes, and texts of " + TEXT_MAX
                            + " characters)"));
        }
        if (stored.filter(run -> wouldRunSecondUpdate(run, next)).isPresent()) {
            return Verdicts.refused(
                    what,
                    "the cluster may still be running the update command on its current host",
                    Remedy.of("stop it after that host, and then resume it", ActionKind.PAUSE_UPDATE));
        }
        Optional<Verdict> failedHost = GateRefusals.unlessStorable(view, what, next);
        if (failedHost.isPresent()) {
            return failedHost.get();
        }
        Optional<String> objection = HostTurns.objectionToReboot(view, next);
        if (objection.isPresent()) {
            return Verdicts.refused("the reboot is not ordered", objection.get(), Remedy.of(ActionKind.SHOW_UPDATE));
        }
        Round round = new Round(view);
        if (!isRepeated) {
            if (next.pending().isEmpty() && next.runner().isEmpty()) {
                // After a cancellation, the record no longer names the host.
                HostTurns.resumeUntouched(round);
            }
            ClusterSettings settings = TurnReports.withTurnBegun(view, next)
                    .withRollingUpdate(
                            next.withChangedAt(Optional.of(view.now())),
                            leadAfter(view.settings(), next).withTurn(HostTurns.after(view, next)));
            round.put(
                    settings,
                    Reason.of(
                                    Severity.INFO,
                                    EventKind.MAINTENANCE,
                                    Reason.CLUSTER,
                                    "maintenance: " + text(next) + Verdicts.because(request.context()))
                            .by(request.context().actor()));
        }
        return new Verdict.Accepted(round.together(Optional.empty()), Optional.empty(), Plan.EMPTY);
    }

    /** A terminal cannot see a command that an agent runs, and would start its own beside it. */
    private static boolean wouldRunSecondUpdate(RollingUpdate stored, RollingUpdate next) {
        return stored.runner().equals(RollingUpdate.CLUSTER)
                && stored.stage() == RollingUpdate.Stage.WORKING
                && !next.runner().isEmpty()
                && !next.runner().equals(RollingUpdate.CLUSTER);
    }

    /** A run that is paused, given free or ended keeps its order and its note. A process that takes it up has neither. */
    private static RollingUpdateLead leadAfter(ClusterSettings settings, RollingUpdate next) {
        RollingUpdate before = settings.rollingUpdateRun().orElse(RollingUpdate.NONE);
        RollingUpdateLead lead = settings.rollingUpdateLead();
        boolean hasMovedOn = before.stage() != next.stage() || !before.pending().equals(next.pending());
        RollingUpdateLead kept = hasMovedOn ? lead.withNote("") : lead;
        if (next.runner().isEmpty()) {
            return kept.withHeardAt(Optional.empty()).withTerminal(Optional.empty());
        }
        return next.runner().equals(before.runner()) ? kept : RollingUpdateLead.NONE;
    }

    static Verdict hear(ClusterView view, Request.RunnerLives request) {
        RollingUpdateLead lead = view.settings().rollingUpdateLead().withHeardAt(Optional.of(view.now()));
        Optional<TerminalRun> terminal = request.terminal()
                .map(said -> lead.terminal()
                        .orElseGet(() -> said.begun(request.context().actor(), view.now()))
                        .after(said.commands(), view.now()));
        if (terminal.map(TerminalRun::order)
                .filter(order -> !order.limit().isPositive() || order.maxFailures() < 0)
                .isPresent()) {
            return new Verdict.Refused(RequestError.of(
                    ErrorKind.USAGE,
                    "the rolling update is not begun",
                    "its limit is not positive, or its number of failures is negative"));
        }
        return ofRunner(view, request.runner(), lead.withTerminal(terminal.or(lead::terminal)));
    }

    static Verdict offer(ClusterView view, Request.OfferCommand request) {
        RollingUpdate run = new RollingUpdateState(view).run();
        return run.isAt(request.node()) && run.stage() == RollingUpdate.Stage.WORKING
                ? ofTerminal(
                        view,
                        request.runner(),
                        terminal -> terminal.offering(request.node(), request.task(), view.now()))
                : Verdicts.refused(request.task().text() + " is not run", "it is not the turn of " + request.node());
    }

    static Verdict end(ClusterView view, Request.EndTerminalRun request) {
        return ofTerminal(view, request.runner(), terminal -> terminal.ended(request.ending()));
    }

    private static Verdict ofTerminal(ClusterView view, String runner, UnaryOperator<TerminalRun> change) {
        RollingUpdateLead lead = view.settings().rollingUpdateLead();
        return ofRunner(view, runner, lead.withTerminal(lead.terminal().map(change)));
    }

    static Verdict note(ClusterView view, Request.NoteRollingUpdate request) {
        String note = Summaries.cut(request.note(), TEXT_MAX);
        return ofRunner(
                view,
                request.runner(),
                view.settings().rollingUpdateLead().withNote(note),
                Reason.of(Severity.INFO, EventKind.MAINTENANCE, Reason.CLUSTER, "maintenance: " + request.note()));
    }

    private static Verdict ofRunner(ClusterView view, String runner, RollingUpdateLead lead, Reason... reasons) {
        RollingUpdate run = view.settings().rollingUpdateRun().orElse(RollingUpdate.NONE);
        if (runner.isEmpty() || !run.runner().equals(runner)) {
            return Verdicts.refused(
                    "the progress is not recorded", "the rolling update has another orchestrator, or none");
        }
        Round round = new Round(view);
        if (!lead.equals(view.settings().rollingUpdateLead())) {
            round.put(view.settings().withRollingUpdate(run, lead), reasons);
        }
        return new Verdict.Accepted(round.together(Optional.empty()), Optional.empty(), Plan.EMPTY);
    }

    private static String text(RollingUpdate run) {

        if (run.pending().isEmpty()) {
            return "ended, " + run.counts();
        }
        String state =
                run.runner().isEmpty() ? "stopped at " : run.stage().name().toLowerCase(Locale.ROOT) + " ";
        return state + run.pending().get(0) + ", " + run.counts() + (run.isPaused() ? ", paused" : "");
    }
}
