package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.automatic.AutoMoves;
import io.drover.engine.coordinator.scheduling.automatic.RuleRepair;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.RuleBreaches;
import io.drover.engine.placement.Affinity;
import io.drover.engine.placement.Host;
import io.drover.model.VmId;
import io.drover.model.settings.AffinityRule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reports which rules are broken, and why. */
public final class RuleStates {
    private RuleStates() {}

    /**
     * A rule that is currently broken.
     *
     * @param where the nodes its VMs are on
     * @param why why it is not being repaired; empty if a repair is under way
     */
    public record Broken(AffinityRule rule, String where, String why) {}

    /** Returns the broken rules in the order the settings list them. */
    public static List<Broken> broken(ClusterView view) {
        List<Broken> broken = new ArrayList<>();
        Round round = new Round(view);
        for (AffinityRule rule : view.settings().rules()) {
            RuleBreaches.of(view, rule).ifPresent(where -> broken.add(new Broken(rule, where, why(rule, round))));
        }
        return broken;
    }

    private static String why(AffinityRule rule, Round round) {
        if (!rule.enforced()) {
            return "it is not enforced: it guides placement, but moves no VM";
        }
        if (!round.isEnabled()) {
            return "automatic failover is suspended";
        }
        Optional<String> contradiction = Affinity.contradictions(
                        round.view().settings().rules())
                .stream()
                .filter(found -> rule.vms().contains(found.one()) || rule.vms().contains(found.other()))
                .map(Affinity.Contradiction::text)
                .findFirst();
        if (contradiction.isPresent()) {
            return contradiction.get();
        }
        Set<VmId> named = new HashSet<>(rule.vms());
        boolean moves = round.running().stream()
                .flatMap(operation -> operation.steps().stream())
                .anyMatch(step -> named.contains(step.vm()) && !step.state().isFinal());
        if (moves) {
            return "";
        }
        List<Host> hosts = round.hosts();
        return RuleRepair.hasAnswer(round, hosts, named)
                ? AutoMoves.rest(round, named) ? "the last attempt to repair it failed; another follows" : ""
                : "no placement satisfies it, so its VMs stay where they are";
    }

    /** Returns, by VM, a message about the first enforced rule that names it and does not hold. */
    static Map<VmId, String> complaints(ClusterView view) {
        Map<VmId, String> found = new HashMap<>();
        for (AffinityRule rule : view.settings().rules()) {
            if (rule.enforced() && RuleBreaches.of(view, rule).isPresent()) {
                String text = "rule '" + rule.name() + "' is violated";
                rule.vms().forEach(vm -> found.putIfAbsent(vm, text));
            }
        }
        return found;
    }
}
