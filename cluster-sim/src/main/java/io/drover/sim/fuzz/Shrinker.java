package io.drover.sim.fuzz;

import io.drover.sim.scenario.Scenario;
import io.drover.sim.scenario.ScenarioWriter;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.world.FaultRates;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Removes the parts of a history that are not needed to violate the same invariant. */
public final class Shrinker {
    private final String invariant;
    private int trialsLeft;
    private Scenario best;

    private Shrinker(Scenario history, String invariant, int trials) {
        this.best = history;
        this.invariant = invariant;
        this.trialsLeft = trials;
    }

    /** Returns the smallest history that is found within this many attempts. */
    public static Scenario shrink(Scenario history, int trials) {
        Fuzz.Outcome first = Fuzz.play(history, 0);
        Shrinker shrinker = new Shrinker(history, first.invariant(), trials);
        shrinker.cutTail(Duration.ofNanos(first.virtualNanos()));
        boolean isSmaller = true;
        while (isSmaller && shrinker.trialsLeft > 0) {
            isSmaller = shrinker.dropMoments();
            isSmaller = shrinker.dropFaultRates() || isSmaller;
            isSmaller = shrinker.dropGuests() || isSmaller;
        }
        return shrinker.best;
    }

    private boolean take(Scenario smaller) {
        if (trialsLeft <= 0 || smaller.equals(best)) {
            return false;
        }
        trialsLeft--;
        boolean isBroken = Fuzz.play(smaller, 0).invariant().equals(invariant);
        if (isBroken) {
            best = smaller;
        }
        return isBroken;
    }

    /** Drops everything after the violation. */
    private void cutTail(Duration brokenAt) {
        take(best.withTimeline(best.timeline().stream()
                .filter(moment -> moment.at().compareTo(brokenAt) <= 0)
                .toList()));
    }

    private boolean dropMoments() {
        boolean isSmaller = false;
        for (int length = Math.max(1, best.timeline().size() / 2); length >= 1; length /= 2) {
            for (int from = 0; from < best.timeline().size() && trialsLeft > 0; ) {
                List<Scenario.Moment> fewer = new ArrayList<>(best.timeline());
                fewer.subList(from, Math.min(fewer.size(), from + length)).clear();
                if (take(best.withTimeline(fewer))) {
                    isSmaller = true;
                } else {
                    from += length;
                }
            }
        }
        return isSmaller;
    }

    private boolean dropFaultRates() {
        boolean isSmaller = false;
        FaultRates now = best.faultRates();
        if (!now.isFair()) {
            isSmaller = take(best.withFaultRates(FaultRates.FAIR))
                    || take(best.withFaultRates(now.withNetwork(FaultRates.FAIR)))
                    || take(best.withFaultRates(now.withHypervisor(FaultRates.FAIR)))
                    || take(best.withFaultRates(now.withZooKeeper(FaultRates.FAIR)));
        }
        boolean isCalmer = !best.faults().isEmpty() && take(best.withFaults(List.of()));
        return isCalmer || isSmaller;
    }

    private boolean dropGuests() {
        boolean isSmaller = false;
        for (int i = best.plan().vms().size() - 1; i >= 0 && trialsLeft > 0; i--) {
            ClusterPlan plan = best.plan();
            List<ClusterPlan.Vm> fewer = new ArrayList<>(plan.vms());
            ClusterPlan.Vm gone = fewer.remove(i);
            if (!isNamed(gone.spec().id())
                    && (!fewer.isEmpty() || plan.windows().isPresent())) {
                isSmaller |= take(best.withPlan(plan.withVms(fewer)));
            }
        }
        return dropNodes() || isSmaller;
    }

    /** Drops the last node if nothing in the history needs it. */
    private boolean dropNodes() {
        ClusterPlan plan = best.plan();
        int last = plan.nodes().size() - 1;
        if (last < plan.servers() || last < 3) {
            return false;
        }
        return !isNamed(plan.nodes().get(last).id())
                && take(best.withPlan(plan.withNodes(plan.nodes().subList(0, last))));
    }

    /** Returns whether the file names a node or a VM anywhere but in its own entry. */
    private boolean isNamed(Object name) {
        return Pattern.compile("\\b" + name + "\\b")
                        .matcher(String.join(" ", ScenarioWriter.lines(best)))
                        .results()
                        .count()
                > 1;
    }
}
