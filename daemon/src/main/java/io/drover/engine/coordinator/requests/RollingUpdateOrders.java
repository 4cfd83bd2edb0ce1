package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.NodeState;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.ActionOption;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.RollingUpdatePolicy;
import io.drover.model.text.Summaries;
import io.drover.model.update.DrainPolicy;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.RollingUpdateLead;
import io.drover.model.update.RollingUpdateOrder;
import io.drover.model.vm.DesiredState;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether the cluster takes on a rolling update. Pure. */
public final class RollingUpdateOrders {
    private static final String NOT_BEGUN = "no rolling update was started";

    /** A client that sends the current time needs this allowance for its clock and for retries. */
    private static final Duration START_TOLERANCE = Duration.ofSeconds(30);

    private RollingUpdateOrders() {}

    /** Returns the request that begins the window's run, if the window is open and no run has used it. */
    public static Optional<Request.StartRollingUpdate> ofWindow(ClusterView view) {
        Request.Context context = new Request.Context("the maintenance window", "", false, "");
        return new RollingUpdateState(view)
                .nextWindow()
                .filter(span -> !span.from().isAfter(view.now()))
                // A run that is planned for this window uses it.
                .filter(span -> view.settings()
                        .openOrder()
                        .filter(order -> order.at().isBefore(span.until()))
                        .isEmpty())
                .map(span -> ofAllHosts(context, Optional.of(span.until())));
    }

    static Request.StartRollingUpdate ofAllHosts(Request.Context context, Optional<Instant> until) {
        return new Request.StartRollingUpdate(
                context, List.of(), Optional.empty(), until, Optional.empty(), Optional.empty(), 0, Optional.empty());
    }

    /** Returns why a run of all hosts would be refused now. */
    static Optional<String> refusal(ClusterView view) {
        List<NodeId> hosts = defaultOrder(view);
        return unlessFree(new RollingUpdateState(view))
                .or(() -> GateRefusals.unlessLedOn(view, NOT_BEGUN, RollingUpdate.NONE.followedBy(hosts)))
                .or(() -> unlessInService(view, hosts))
                .or(() -> unlessAble(view, NOT_BEGUN, hosts))
                .map(verdict -> ((Verdict.Refused) verdict).problem().why());
    }

    static Verdict start(ClusterView view, Request.StartRollingUpdate request) {
        RollingUpdateState last = new RollingUpdateState(view);
        RollingUpdateOrder order = order(view, request);
        if (!order.requestId().isEmpty()
                && last.lead().order().map(RollingUpdateOrder::requestId).equals(Optional.of(order.requestId()))) {
            return unchanged(view);
        }
        List<NodeId> hosts = request.nodes().isEmpty() ? defaultOrder(view) : request.nodes();
        RollingUpdate run = last.run().followedBy(hosts).withMaxUnproven(order.maxFailures());
        return unlessFree(last)
                .or(() -> GateRefusals.unlessLedOn(view, NOT_BEGUN, run))
                .or(() -> unlessFuture(view, request))
                .or(() -> unlessTimely(order))
                .or(() -> unlessInService(view, hosts))
                .or(() -> unlessAble(view, NOT_BEGUN, hosts))
                .orElseGet(() -> taken(
                        MissedUpdates.withOthersSkipped(view, request, hosts),
                        request.context(),
                        run,
                        order,
                        "updates " + Summaries.all(hosts) + (hosts.size() > 1 ? ", one after the other" : "")
                                + (request.at().isPresent() && !order.at().isAfter(view.now())
                                        ? ", starting now"
                                        : "")));
    }

    private static RollingUpdateOrder order(ClusterView view, Request.StartRollingUpdate request) {
        RollingUpdatePolicy usual = view.settings().maintenance();
        return new RollingUpdateOrder(
                request.context().actor(),
                request.context().requestId(),
                TimeOrder.later(request.at().orElse(view.now()), view.now()),
                request.until(),
                new DrainPolicy(
                                false,
                                request.leaveOthers().orElse(usual.leaveOthers()),
                                request.immovable().orElse(usual.immovable()))
                        .preferringPlannedFailovers(
                                request.preferPlannedFailover().orElse(usual.preferPlannedFailover())),
                request.maxFailures(),
                request.limit().orElse(usual.limit()));
    }

    /** Returns the hosts in service, in the order of a new run. Those that the last run did not get to come early. */
    public static List<NodeId> defaultOrder(ClusterView view) {
        List<NodeId> left = new RollingUpdateState(view).run().pending();
        List<NodeId> up = inService(view);
        return GateRefusals.gate(view)
                .inOrder(
                        Stream.concat(left.stream().filter(up::contains), up.stream())
                                .distinct()
                                .toList(),
                        left::contains,
                        host -> left.contains(host) || hasVmThatReturns(view, host));
    }

    private static boolean hasVmThatReturns(ClusterView view, NodeId host) {
        return view.node(host)
                        .filter(node -> !node.record().windows().roles().isEmpty())
                        .isPresent()
                || view.vms().placedOn(host).stream()
                        .anyMatch(vm -> vm.desired() == DesiredState.RUNNING
                                && !vm.spec().isWatched()
                                && vm.spec().leavesLive());
    }

    private static List<NodeId> inService(ClusterView view) {
        return view.nodes().values().stream()
                .filter(node -> !node.record().witness() && NodeStates.of(node, view) == NodeState.UP)
                .map(NodeView::id)
                .toList();
    }

    private static Optional<Verdict> unlessFree(RollingUpdateState last) {
        if (!last.run().pending().isEmpty() && !last.isGivenUp()) {
            return Optional.of(Verdicts.refused(
                    NOT_BEGUN,
                    last.plannedStart()
                            .map(at -> "another rolling update is planned for " + at.truncatedTo(ChronoUnit.SECONDS))
                            .orElse("the previous rolling update has not ended: "
                                    + last.run().counts()),
                    Remedy.of(ActionKind.SHOW_UPDATE),
                    Remedy.of("to end it", ActionKind.CANCEL_UPDATE)));
        }
        return Optional.empty();
    }

    private static Optional<Verdict> unlessFuture(ClusterView view, Request.StartRollingUpdate request) {
        return request.at()
                .filter(at -> at.isBefore(view.now().minus(START_TOLERANCE)))
                .map(at -> new Verdict.Refused(RequestError.of(
                        ErrorKind.USAGE,
                        NOT_BEGUN,
                        "the start time " + at.truncatedTo(ChronoUnit.SECONDS) + " has passed: it is now "
                                + view.now().truncatedTo(ChronoUnit.SECONDS),
                        "choose a later time, or omit it to start now")));
    }

    private static Optional<Verdict> unlessTimely(RollingUpdateOrder order) {
        return order.until()
                .filter(until -> !until.isAfter(order.at()))
                .map(until -> new Verdict.Refused(
                        RequestError.of(ErrorKind.USAGE, NOT_BEGUN, "it would end before it begins")));
    }

    private static Optional<Verdict> unlessInService(ClusterView view, List<NodeId> hosts) {
        List<NodeId> up = inService(view);
        if (up.size() < 2) {
            return Optional.of(Verdicts.refused(
                    NOT_BEGUN,
                    "fewer than two hosts are up, so VMs have nowhere to go",
                    Remedy.of(ActionKind.SHOW_STATUS)));
        }
        return hosts.stream()
                .filter(node -> !up.contains(node))
                .findFirst()
                .map(node -> view.node(node).isEmpty()
                        ? Verdicts.unknownNode(view, node)
                        : Verdicts.refused(
                                NOT_BEGUN,
                                node + " is not a host that is in service",
                                Remedy.of(ActionKind.LIST_NODES)));
    }

    private static Optional<Verdict> unlessAble(ClusterView view, String what, List<NodeId> hosts) {
        if (!view.settings().failover().isEnabled(view.now())) {
            return Optional.of(
                    Verdicts.refused(what, "automatic failover is suspended", Remedy.of(ActionKind.RESUME_FAILOVER)));
        }
        List<NodeId> unable = hosts.stream()
                .filter(node ->
                        view.node(node).filter(NodeView::lacksUpdateCommands).isPresent())
                .toList();
        return unable.isEmpty()
                ? PendingPreview.unlessSupported(view, what, hosts).or(() -> Verdicts.unlessRunning(view, what))
                : Optional.of(Verdicts.refused(
                        what,
                        "no update command is configured on " + Summaries.names(unable),
                        Remedy.of("on Windows: Install-Drover.ps1 -WindowsUpdate; on Linux: drover-update --enable"),
                        Remedy.of("or supply your own command", ActionKind.RUN_UPDATE)));
    }

    static Verdict resume(ClusterView view, Request.ResumeRollingUpdate request) {
        String what = "nothing was changed";
        RollingUpdateState last = new RollingUpdateState(view);
        RollingUpdate run = last.run();
        Optional<RollingUpdateOrder> open = view.settings().openOrder();
        if (run.pending().isEmpty()) {
            return Verdicts.refused(what, "no rolling update is in progress", Remedy.of(ActionKind.SHOW_UPDATE));
        } else if (open.isPresent()) {
            return run.isPaused() ? taken(view, request.context(), run, open.get(), "continues") : unchanged(view);
        } else if (!run.runner().isEmpty() && !last.isRunnerSilent() && !request.force()) {
            return Verdicts.refused(
                    what,
                    "the rolling update is orchestrated by " + run.runner(),
                    Remedy.of("if that process has ended, add", Action.repeat(ActionOption.FORCE)));
        }
        RollingUpdatePolicy usual = view.settings().maintenance();
        Optional<RollingUpdateOrder> former = last.lead().order();
        // Somebody has dealt with the failures so far, or they were allowed.
        RollingUpdateOrder order = new RollingUpdateOrder(
                request.context().actor(),
                request.context().requestId(),
                view.now(),
                Optional.empty(),
                former.map(RollingUpdateOrder::policy).orElse(usual.drainPolicy()),
                Math.max(
                        (int) run.failures(),
                        former.map(RollingUpdateOrder::maxFailures).orElse(0)),
                former.map(RollingUpdateOrder::limit).orElse(usual.limit()));
        return GateRefusals.unlessLedOn(view, what, run)
                .or(() -> unlessAble(view, what, run.pending()))
                .orElseGet(() ->
                        taken(view, request.context(), run, order, "continues with " + Summaries.all(run.pending())));
    }

    private static Verdict unchanged(ClusterView view) {
        return new Verdict.Accepted(new Round(view).together(Optional.empty()), Optional.empty(), Plan.EMPTY);
    }

    private static Verdict taken(
            ClusterView view, Request.Context context, RollingUpdate run, RollingUpdateOrder order, String does) {
        String text = does
                + (order.at().isAfter(view.now()) ? ", from " + order.at().truncatedTo(ChronoUnit.SECONDS) : "")
                + order.until()
                        .map(until -> ", and starts no host's update and stops no VM after "
                                + until.truncatedTo(ChronoUnit.SECONDS))
                        .orElse("");
        Round round = new Round(view);
        ClusterSettings next = view.settings()
                .withRollingUpdate(
                        run.ledBy(RollingUpdate.CLUSTER).revised().withChangedAt(Optional.of(view.now())),
                        RollingUpdateLead.NONE.withOrder(Optional.of(order)).withTurn(HostTurns.after(view, run)));
        round.put(
                next,
                Reason.of(Severity.INFO, EventKind.MAINTENANCE, Reason.CLUSTER, text + Verdicts.because(context))
                        .by(context.actor()));
        new RollingUpdateState(view.withSettings(next))
                .windowConflict()
                .ifPresent(why -> round.put(
                        next,
                        Reason.of(Severity.WARNING, EventKind.MAINTENANCE, Reason.CLUSTER, "maintenance: " + why)));
        return new Verdict.Accepted(round.together(Optional.empty()), Optional.empty(), Plan.EMPTY);
    }
}
