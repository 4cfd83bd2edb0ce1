package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.placement.Host;
import io.drover.engine.placement.PlanChecker;
import io.drover.model.AffinityRule;
import io.drover.model.ClusterSettings;
import io.drover.model.NodeId;
import io.drover.model.RuleScope;
import io.drover.model.VmRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Passes plans through the independent checker before they are used. */
public final class CheckedPlan {
    /** The remedy shown to an operator when the checker rejects a plan. */
    public static final String DISAGREEMENT =
            "this is a bug in Drover: report it with the output of 'drover status -o json'";

    private CheckedPlan() {}

    /** Returns the plan, with vetoed moves shown as blocked. */
    public static Plan of(Round round, List<Plan.Move> moves, List<Plan.Blocked> blocked) {
        List<PlanChecker.Move> intended = moves.stream()
                .map(move ->
                        new PlanChecker.Move(round.vm(move.vm()).orElseThrow().spec(), move.source(), move.target()))
                .toList();
        List<PlanChecker.Veto> vetoes = vetoes(round, round.hosts(), intended);
        if (vetoes.isEmpty()) {
            return new Plan(moves, blocked);
        }
        List<Plan.Move> sound = new ArrayList<>();
        List<Plan.Blocked> all = new ArrayList<>(blocked);
        for (int i = 0; i < moves.size(); i++) {
            PlanChecker.Move move = intended.get(i);
            if (vetoes.stream().noneMatch(veto -> veto.move().equals(move))) {
                sound.add(moves.get(i));
            }
        }
        vetoes.forEach(veto -> all.add(new Plan.Blocked(veto.move().vm().id(), veto.why(), DISAGREEMENT)));
        return new Plan(sound, all);
    }

    /** Returns the checker's objection to a single move. For a group, it sees only the first of the moves. */
    static Optional<String> veto(Round round, List<Host> hosts, VmRecord vm, NodeId source, NodeId target) {
        List<AffinityRule> rules = round.view().settings().rules().stream()
                .filter(rule -> rule.kind() == AffinityRule.Kind.SEPARATE || rule.scope() != RuleScope.HOST)
                .toList();
        return PlanChecker.check(
                        hosts,
                        List.of(new PlanChecker.Move(vm.spec(), source, target)),
                        rules,
                        round.view().settings().placement().racks())
                .stream()
                .map(PlanChecker.Veto::why)
                .findFirst();
    }

    public static List<PlanChecker.Veto> vetoes(Round round, List<Host> hosts, List<PlanChecker.Move> moves) {
        ClusterSettings settings = round.view().settings();
        return PlanChecker.check(
                hosts, moves, settings.rules(), settings.placement().racks());
    }
}
