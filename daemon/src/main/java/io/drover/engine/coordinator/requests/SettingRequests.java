package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.Limits;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.FencingState;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.Rack;
import io.drover.model.settings.Racks;
import io.drover.model.text.NearMiss;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Handles changes to the cluster settings.
 *
 * <p>Leases can be lengthened at any time: a node uses the shorter of its own setting and the promise its voter
 * reports, and the voter uses what it promised. Shortening is refused while a node might miss the change, or during a
 * wait measured in lease periods, because nodes on the longer lease would keep running for longer than the others wait.
 */
final class SettingRequests {
    /** Each compares a name with those of all VMs, on the event loop. */
    private static final int SUGGESTIONS_MAX = 3;

    private SettingRequests() {}

    static Verdict configure(ClusterView view, Request.Configure request) {
        String what = "the settings are not changed";
        ClusterSettings next;
        try {
            next = withResolvedRacks(
                    view, withResolvedRules(view, request.change().apply(view.settings())));
        } catch (IllegalArgumentException e) {
            return new Verdict.Refused(
                    RequestError.of(ErrorKind.USAGE, what, String.valueOf(e.getMessage()), request.remedy()));
        }
        List<VmId> named = next.rules().stream()
                .filter(rule -> isNew(view, rule))
                .flatMap(rule -> rule.vms().stream())
                .toList();
        Optional<Verdict> badRule = RuleChecks.refusal(view, what, next.rules());
        if (badRule.isPresent()) {
            return badRule.get();
        }
        Optional<String> excess = excess(
                        "rules", view.settings().rules().size(), next.rules().size(), Limits.RULES)
                .or(() ->
                        excess("names of VMs in all rules", names(view.settings()), names(next), Limits.NAMES_IN_RULES))
                .or(() -> excess(
                        "nodes in all racks",
                        0,
                        next.placement().racks().byNode().size(),
                        Limits.NODES));
        if (excess.isPresent()) {
            return Verdicts.refused(
                    what, excess.get(), Remedy.of("remove a rule first"), Remedy.of(ActionKind.LIST_RULES));
        }
        Optional<String> hindrance = hindrance(view, next);
        if (hindrance.isPresent()) {
            return Verdicts.refused(
                    what,
                    hindrance.get(),
                    Remedy.of("ask again when all nodes are up or down, or set a longer lease"),
                    Remedy.of(ActionKind.SHOW_STATUS));
        }
        if (next.equals(view.settings())) {
            return new Verdict.Accepted(
                    new Proposal(Optional.empty(), List.of(), List.of()), Optional.empty(), Plan.EMPTY);
        }
        Reason reason = Reason.of(
                        Severity.INFO,
                        EventKind.SETTINGS_CHANGED,
                        Reason.CLUSTER,
                        "settings: " + request.what() + replaced(view, next) + Verdicts.because(request.context()))
                .by(request.context().actor());
        List<Reason> reasons = Stream.of(Stream.of(reason), misspelled(view, named), WindowPreview.of(view, next))
                .flatMap(Function.identity())
                .toList();
        return new Verdict.Accepted(
                new Proposal(Optional.empty(), List.of(new Proposal.Put.Settings(next)), reasons),
                Optional.empty(),
                Plan.EMPTY);
    }

    private static String replaced(ClusterView view, ClusterSettings next) {
        return next.rules().stream()
                .filter(rule -> isNew(view, rule))
                .flatMap(rule -> view.settings().rules().stream()
                        .filter(old -> old.name().equals(rule.name())))
                .map(old -> ", in place of: " + old.text())
                .collect(Collectors.joining());
    }

    private static boolean isNew(ClusterView view, AffinityRule rule) {
        return !view.settings().rules().contains(rule);
    }

    private static ClusterSettings withResolvedRules(ClusterView view, ClusterSettings next) {
        return next.withRules(next.rules().stream()
                .map(rule -> isNew(view, rule) ? rule.withVms(References.vms(view, rule.vms())) : rule)
                .toList());
    }

    /** The racks that name a node under another spelling come last, so that the node moves to them. */
    private static ClusterSettings withResolvedRacks(ClusterView view, ClusterSettings next) {
        List<Rack> known = view.settings().placement().racks().list();
        List<Rack> racks = next.placement().racks().list().stream()
                .sorted(Comparator.comparingInt(
                        rack -> References.owners(view, rack.nodes()).equals(rack.nodes()) ? 0 : 1))
                .map(rack -> known.contains(rack) ? rack : rack.withNodes(References.owners(view, rack.nodes())))
                .toList();
        return next.withPlacement(next.placement().withRacks(Racks.of(racks)));
    }

    /** A rule may name a VM that is added later, so that is only a warning. */
    private static Stream<Reason> misspelled(ClusterView view, List<VmId> named) {
        return named.stream()
                .filter(vm -> !view.vms().containsKey(vm))
                .limit(SUGGESTIONS_MAX)
                .map(vm -> Reason.of(
                        Severity.WARNING,
                        EventKind.VM,
                        vm,
                        "is named by a rule, and is not in the cluster"
                                + NearMiss.hint(vm.value(), References.vmNames(view))));
    }

    /** Only growth is refused: settings that an earlier version stored may exceed a limit already. */
    private static Optional<String> excess(String what, int before, int after, int limit) {
        return after > Math.max(before, limit)
                ? Optional.of(what + ": " + after + " (expected: at most " + limit + ")")
                : Optional.empty();
    }

    private static int names(ClusterSettings settings) {
        return settings.rules().stream().mapToInt(rule -> rule.vms().size()).sum();
    }

    /** Returns why the lease cannot change to that of these settings now. */
    static Optional<String> hindrance(ClusterView view, ClusterSettings next) {
        Duration before = view.settings().lease().duration();
        if (next.lease().duration().compareTo(before) >= 0) {
            return Optional.empty();
        }
        for (NodeView node : view.nodes().values()) {
            if (node.record().fencing() == FencingState.FENCING) {
                return Optional.of("the lease cannot be shortened while a node is being fenced: " + node.id());
            }
            boolean mayHold = node.record().fencing() == FencingState.CLEAR
                    && node.record().incarnation() > 0
                    && !NodeStates.isHeard(node, view.now());
            if (mayHold) {
                return Optional.of(
                        "the lease cannot be shortened while a node is unresponsive, because it would miss the"
                                + " change: " + node.id());
            }
        }
        return view.voters().known()
                ? Optional.empty()
                : Optional.of("the lease cannot be shortened while the voters are changing");
    }
}
