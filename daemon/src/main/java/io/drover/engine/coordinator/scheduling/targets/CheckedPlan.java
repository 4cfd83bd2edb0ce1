package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.placement.Host;
import io.drover.engine.placement.PlanChecker;
import io.drover.model.NodeId;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.RuleScope;
import io.drover.model.vm.VmRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Passes plans through the independent checker before they are used. */
public final class CheckedPlan {

    private CheckedPlan() {}

    /** Returns the plan, with vetoed moves shown as blocked. */
    public static Plan of(Round round, List<Plan.Move> moves, List<Obstacle> blocked) {
        List<PlanChecker.Move> intended = moves.stream()
                .map(move ->
                        new PlanChecker.Move(round.vm(move.vm()).orElseThrow().spec(), move.source(), move.target()))
                .toList();
        List<PlanChecker.Veto> vetoes = vetoes(round, round.hosts(), intended);
        if (vetoes.isEmpty()) {
            return new Plan(moves, blocked);
        }
        List<Plan.Move> sound = new ArrayList<>();
        List<Obstacle> all = new ArrayList<>(blocked);
        for (int i = 0; i < moves.size(); i++) {
            PlanChecker.Move move = intended.get(i);
            if (vetoes.stream().noneMatch(veto -> veto.move().equals(move))) {
                sound.add(moves.get(i));
            }
        }
        vetoes.forEach(veto -> all.add(obstacle(veto)));
        return new Plan(sound, all);
    }

    /** Returns the checker's objection to a single move. For a group, it sees only the first of the moves. */
    static Optional<Obstacle> veto(Round round, List<Host> hosts, VmRecord vm, NodeId source, NodeId target) {
        List<AffinityRule> rules = round.view().settings().rules().stream()
                .filter(rule -> rule.kind() == AffinityRule.Kind.SEPARATE || rule.scope() != RuleScope.HOST)
                .toList();
        return PlanChecker.check(
                        hosts,
                        List.of(new PlanChecker.Move(vm.spec(), source, target)),
                        rules,
                        round.view().settings().placement().racks())
                .stream()
                .map(CheckedPlan::obstacle)
                .findFirst();
    }

    public static List<PlanChecker.Veto> vetoes(Round round, List<Host> hosts, List<PlanChecker.Move> moves) {
        ClusterSettings settings = round.view().settings();
        return PlanChecker.check(
                hosts, moves, settings.rules(), settings.placement().racks());
    }

    private static Obstacle obstacle(PlanChecker.Veto veto) {
        return Obstacles.unsoundPlan(veto.move().vm().id(), veto.move().target(), veto.why());
    }
}
