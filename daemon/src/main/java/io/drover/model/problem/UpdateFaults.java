package io.drover.model.problem;

import io.drover.model.Finding;
import io.drover.model.NodeId;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.text.Summaries;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.TurnReport;
import io.drover.model.update.UpdateHistory;
import io.drover.model.update.UpdateWait;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Fills in the problems and the news of a rolling update. Pure. */
public final class UpdateFaults {
    private UpdateFaults() {}

    /** Returns the problem of a host that its turn has left drained. */
    public static Fault leftDrained(NodeId node, RollingUpdate.Setback setback, UpdateHistory.Entry history) {
        Optional<String> failure = history.unproven().flatMap(TurnReport::failure);
        if (setback.kind() != RollingUpdate.Setback.Kind.CANCELLED) {
            return rollingUpdateFailed(node, setback.why());
        } else if (failure.isPresent()) {
            return rollingUpdateFailed(node, failure.get());
        }
        return history.needsReboot()
                ? rebootPending(FaultKind.MAINTENANCE_FAILED, node, "; it stays drained")
                : FaultKind.MAINTENANCE_FAILED
                        .about(node, "the update of " + node + " has not finished: " + setback.why())
                        .because(Cause.TURN_UNFINISHED);
    }

    /**
     * Returns the problem of a host in service that is unproven after its turn, or has missed an update.
     *
     * @param shortfall says what an unproven host that is back from its update still lacks
     */
    public static Optional<Fault> of(
            NodeId node, UpdateHistory.Entry history, Supplier<Optional<Finding<UpdateWait>>> shortfall) {
        Optional<TurnReport> unproven = history.unproven();
        Optional<String> missed = history.unresolved().map(UpdateHistory.Miss::why);
        if (unproven.filter(turn -> turn.endedAt().isPresent() || missed.isPresent())
                .isEmpty()) {
            return missed.map(why -> FaultKind.UPDATE_MISSED.about(node, "was not updated: " + why));
        }
        TurnReport turn = unproven.orElseThrow();
        if (turn.failure().isPresent()) {
            return Optional.of(failed(node, turn.failure().get()));
        } else if (history.needsReboot()) {
            return Optional.of(rebootPending(FaultKind.UPDATE_MISSED, node, ""));
        } else if (!turn.isApplied()) {
            return Optional.of(FaultKind.UPDATE_MISSED.about(
                    node,
                    "was not updated, and is unproven"
                            + missed.map(why -> ": " + why).orElse("")));
        }
        String why = shortfall
                .get()
                .filter(found -> found.isLasting() && turn.backAt().isPresent())
                .map(Finding::text)
                .orElseGet(() -> "it is unproven"
                        + missed.map(end -> ", and its turn ended early: " + end)
                                .orElse(""));
        return Optional.of(FaultKind.UPDATE_MISSED
                .about(node, "has its update, but " + why)
                .because(Cause.TURN_UNFINISHED));
    }

    /** Returns the problem of a host in service that has failed a trial, or whose VMs have failed on it. */
    public static Fault failed(NodeId node, String why) {
        return FaultKind.UPDATE_MISSED
                .about(node, "does not work after its update: " + why)
                .because(Cause.UPDATE_FAILED);
    }

    private static Fault rebootPending(FaultKind kind, NodeId node, String more) {
        return Fault.of(kind, node, node + " has its update, and still needs its reboot" + more)
                .because(Cause.REBOOT_PENDING);
    }

    public static Fault rollingUpdateStopped(RollingUpdate run, String why) {
        return FaultKind.MAINTENANCE_STOPPED
                .about("", run.current(), Summaries.explained(why))
                .affecting(run.pending(), List.of());
    }

    public static Fault rollingUpdateFailed(NodeId node, String why) {
        return FaultKind.MAINTENANCE_FAILED
                .about(node, "the update of " + node + " has failed: " + why)
                .withToDo(Remedy.of("once the host is fixed", ActionKind.RESUME_NODE, node));
    }

    /** Returns the news that a run has ended. The time is the subject, so that each run is told once. */
    public static Fault rollingUpdateEnded(
            RollingUpdate run, UpdateHistory history, List<String> withoutAgent, Instant at) {
        Instant second = at.truncatedTo(ChronoUnit.SECONDS);
        boolean isComplete = run.failed().isEmpty() && run.pending().isEmpty();
        List<TurnReport> turns = history.turnsOf(run);
        long skipped = turns.stream()
                .filter(turn -> run.done().contains(turn.node()) && turn.hadNothingToInstall())
                .count();
        String outcome = Summaries.count(run.done().size() - (int) skipped, "host") + " updated"
                + (skipped == 0 ? "" : ", " + skipped + " already up to date")
                + (isComplete ? "" : ", " + run.unfinished())
                + WindowsFaults.notPatched(withoutAgent)
                        .map(nodes -> "; " + nodes)
                        .orElse("")
                + turns.stream().map(turn -> "; " + turn.text()).collect(Collectors.joining());
        return FaultKind.MAINTENANCE_ENDED
                .about(second, run.pending().isEmpty() ? "ended" : "stopped", outcome)
                .because(isComplete ? Cause.NONE : Cause.UPDATE_FAILED)
                .withToDo(Remedy.of("for the report", ActionKind.SHOW_UPDATE))
                .affecting(run.pending(), List.of());
    }

    static String title(FaultGroup group) {
        Fault lead = group.lead();
        // The problem of a run that has stopped is about a time, not a host.
        List<String> hosts = group.all()
                .filter(fault -> fault.kind() == lead.kind()
                        && (fault.cause() == lead.cause() || lead.cause() != Cause.REBOOT_PENDING))
                .map(Fault::subject)
                .toList();
        if (lead.cause() == Cause.REBOOT_PENDING) {
            return Summaries.names(hosts) + " must reboot to complete an update";
        } else if (lead.cause() == Cause.TURN_UNFINISHED) {
            return "The update of " + Summaries.names(hosts.stream().distinct().toList()) + " has not finished";
        } else if (lead.kind() == FaultKind.MAINTENANCE_FAILED || lead.cause() == Cause.UPDATE_FAILED) {
            return "The update of " + lead.subject() + " has failed";
        }
        return Summaries.names(hosts) + (hosts.size() == 1 ? " was" : " were") + " not updated";
    }
}
