package io.drover.sim.model;

import io.drover.sim.model.ClusterVariables.Guest;
import io.drover.sim.model.Variable.Dimension;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Assembles the rules and invariants of one configuration. */
final class Protocol {
    private final ClusterVariables c;
    private final ModelSetting setting;

    private Protocol(ClusterVariables cluster) {
        this.c = cluster;
        this.setting = cluster.setting;
    }

    static Model model(ModelSetting setting, Set<Mutant> mutants) {
        ClusterVariables cluster = new ClusterVariables(setting, mutants);
        List<Command> commands = new ArrayList<>();
        new LeaseRules(cluster, commands).add();
        new NodeRules(cluster, commands).add();
        EvidenceRules evidence = new EvidenceRules(cluster, commands);
        new CoordinatorRules(cluster, commands, evidence).add();
        if (setting.has(Feature.UNGUARDED)) {
            evidence.add();
        }
        if (setting.has(Feature.LATE_TURN_OFF)) {
            new TurnOffRules(cluster, commands).add();
        }
        if (setting.has(Feature.MIGRATION)) {
            new MigrationRules(cluster, commands).add();
        }
        if (setting.has(Feature.VOTER_CHANGE)) {
            new VoterRules(cluster, commands).add();
        }
        Protocol protocol = new Protocol(cluster);
        Facts facts = new Facts(cluster);
        return new Model(
                cluster.layout,
                cluster.initial(),
                List.copyOf(commands),
                protocol.invariants(facts),
                protocol.normal());
    }

    private static final class Facts extends Rules {
        Facts(ClusterVariables cluster) {
            super(cluster, new ArrayList<>());
        }
    }

    private List<StateInvariant> invariants(Facts facts) {
        if (setting.has(Feature.HIDDEN_HOST) && !setting.has(Feature.STRICT_FENCING)) {
            return invariantsOfDisks(facts);
        }
        return List.of(
                new StateInvariant("never two: a VM executes on one node at the most", this::isSingle),
                new StateInvariant(
                        "a VM executes only where its record says",
                        s -> forAllExecuting(s, (n, v) -> facts.isNamed(s, n, v) || isWoken(s, n, v))),
                new StateInvariant(
                        "proved gone: a guarded node that is FENCED executes nothing that relies on its lease",
                        s -> forAllExecuting(
                                s,
                                (n, v) -> !facts.isGone(s, n)
                                        || c.unguarded.is(s, n)
                                        || c.unleased.is(s, v)
                                        || isWoken(s, n, v))),
                new StateInvariant(
                        "proved gone: an incarnation that is FENCED holds no lease", s -> holdsNoneGone(s, facts)),
                new StateInvariant(
                        "no old copy executes: the VM has not executed elsewhere since",
                        s -> forAllExecuting(s, (n, v) -> !c.old.is(s, n, v))),
                new StateInvariant(
                        "no harm: a running guest keeps its disks",
                        s -> forAllExecuting(s, (n, v) -> !c.dropped.is(s, n, v) || isWoken(s, n, v))),
                new StateInvariant(
                        "no harm: no turn-off is sent to a paused guest or under a valid lease",
                        s -> forAll((n, v) -> !c.needless.is(s, n, v))),
                new StateInvariant(
                        "no harm: a guest that was turned off for the lease starts again",
                        s -> forAll((n, v) -> !c.staysOff.is(s, n, v))));
    }

    /** What still holds when a running host cannot be told from a dead one. */
    private List<StateInvariant> invariantsOfDisks(Facts facts) {
        return List.of(
                new StateInvariant(
                        "one writer: a running guest shares its disks with no other",
                        s -> forAllExecuting(s, (n, v) -> c.dropped.is(s, n, v) || !facts.isLockedElsewhere(s, n, v))),
                new StateInvariant(
                        "a running guest that has opened its disks again keeps them",
                        s -> forAllExecuting(s, (n, v) -> !c.reopened.is(s, n, v) || !c.dropped.is(s, n, v))));
    }

    private interface Claim {
        boolean holds(int node, int vm);
    }

    private boolean forAllExecuting(State s, Claim claim) {
        return forAll((n, v) -> !executes(s, n, v) || claim.holds(n, v));
    }

    private boolean forAll(Claim claim) {
        for (int n = 0; n < ClusterVariables.NODES; n++) {
            for (int v = 0; v < setting.vms(); v++) {
                if (!claim.holds(n, v)) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean holdsNoneGone(State s, Facts facts) {
        for (int n = 0; n < setting.leased(); n++) {
            if (facts.isGone(s, n) && facts.holdsLease(s, n)) {
                return false;
            }
        }
        return true;
    }

    private boolean executes(State s, int n, int v) {
        return c.on.is(s, n) && (c.guest.is(s, n, v, Guest.RUNNING) || isWoken(s, n, v));
    }

    /** No record or lease governs such a guest. It must still be the only one, and not be old. */
    private boolean isWoken(State s, int n, int v) {
        return c.guest.is(s, n, v, Guest.WOKEN);
    }

    private int executing(State s, int v) {
        int count = 0;
        for (int n = 0; n < ClusterVariables.NODES; n++) {
            count += executes(s, n, v) ? 1 : 0;
        }
        return count;
    }

    private boolean isSingle(State s) {
        for (int v = 0; v < setting.vms(); v++) {
            if (executing(s, v) > 1) {
                return false;
            }
        }
        return true;
    }

    private Consumer<State> normal() {
        Unread unread = new Unread(c);
        Symmetry symmetry = symmetry();
        return s -> {
            unread.accept(s);
            symmetry.accept(s);
        };
    }

    /**
     * Nodes that may fail are interchangeable. So are nodes that never fail, VMs, coordinators and, as long as their
     * set does not change, voters.
     */
    private Symmetry symmetry() {
        List<Map<Dimension, int[]>> renamings = new ArrayList<>();
        int leased = setting.leased();
        List<int[]> nodes = List.of(new int[] {0, 1, 2}, leased > 1 ? new int[] {1, 0, 2} : new int[] {0, 2, 1});
        for (int[] node : nodes) {
            for (int[] vm : swaps(setting.vms())) {
                for (int[] coordinator : swaps(setting.coordinators())) {
                    renamings.add(Map.of(c.node, node, c.leased, node, c.vm, vm, c.coordinator, coordinator));
                }
            }
        }
        // The first renaming is the identity.
        boolean areVotersAlike = !setting.has(Feature.VOTER_CHANGE);
        return new Symmetry(
                c.layout, renamings.subList(1, renamings.size()), areVotersAlike ? c.voter : new Dimension("none", 1));
    }

    private static List<int[]> swaps(int size) {
        return size == 1 ? List.of(new int[] {0}) : List.of(new int[] {0, 1}, new int[] {1, 0});
    }
}
