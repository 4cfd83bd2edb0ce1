package io.drover.sim.scenario;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.VoterSet;
import io.drover.sim.checks.Checks;
import io.drover.sim.checks.Excuse;
import io.drover.sim.checks.Seating;
import io.drover.sim.checks.Violation;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Machine;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Judges how a cluster comes back once its faults have ended, in three steps. First a majority is healed, and as many
 * dead hosts as possible stay dead. Then all hosts are. Both times every VM must run without anybody's help, unless an
 * {@link Excuse} applies. Only then does an {@link Operator} come, after whom the status must be Healthy.
 */
final class RecoveryCheck {
    private static final long SECOND = 1_000_000_000L;
    private static final long POLL_EVERY = 5 * SECOND;

    /** Longer than the cluster waits before it moves a VM again, or begins a balance. */
    private static final long REST = 12 * 60 * SECOND;

    /** The status shows for so long that VMs have failed to start or arrive on a host. */
    private static final long BLAME_LASTS = 10 * 60 * SECOND;

    private static final long UNREST_MOST = 3 * 3600 * SECOND;

    private static final String WITH_MAJORITY = "runs with a majority";
    private static final String BY_ITSELF = "runs without help";
    private static final String HEALTHY = "liveness";

    private final Scenario scenario;
    private final SimCluster cluster;
    private final Kernel kernel;
    private final Checks checks;
    private final Stage stage;
    private final Operator operator;
    private final Unaided unaided;
    private final LongSupplier storedAt;

    /**
     * Watches a cluster from its beginning.
     *
     * @param storedAt when a record last changed, in virtual nanoseconds
     */
    RecoveryCheck(Scenario scenario, SimCluster cluster, Checks checks, Stage stage, LongSupplier storedAt) {
        this.scenario = scenario;
        this.cluster = cluster;
        this.kernel = cluster.world().kernel();
        this.checks = checks;
        this.stage = stage;
        this.unaided = new Unaided(cluster, checks.rivals());
        this.operator = new Operator(cluster, stage, unaided);
        this.storedAt = storedAt;
        List.of(WITH_MAJORITY, BY_ITSELF, HEALTHY).forEach(checks.tally()::list);
    }

    /** Ends the faults now, and returns the first step that fails. The invariants may have broken instead. */
    Optional<Violation> play() {
        // Requests made during the faults must not take effect after them.
        cluster.console().changeShift();
        cluster.plan().nodes().forEach(node -> stage.perform(new Act.Probe(node.id(), HealthLevel.HEALTHY)));
        Set<NodeId> dead =
                dispensable(machine -> machine.isHalted() && !machine.isRebooting(), checks.tally()::excused);
        return (dead.isEmpty() ? Optional.<Violation>empty() : withoutHelp(WITH_MAJORITY, dead))
                .or(() -> withoutHelp(BY_ITSELF, Set.of()))
                .or(this::withOperator);
    }

    private Optional<Violation> withoutHelp(String check, Set<NodeId> dead) {
        cluster.world().journal().note("* all faults end" + (dead.isEmpty() ? "" : ", but " + dead + " stay off"));
        stage.heal(leftOff(dead, checks.tally()::excused));
        Supplier<Optional<String>> objection = () -> {
            Set<NodeId> off = leftOff(dead, countedWhenSwitchedOn -> {});
            switchOnAllBut(off);
            return unaided.objection()
                    .or(() -> off.stream()
                            .filter(host -> !dead.contains(host))
                            .findFirst()
                            .map(host -> host + " was powered off by the cluster, and is still off"));
        };
        Optional<Violation> failure = await(check, 0, objection);
        unaided.excuses().forEach(checks.tally()::excused);
        // That excuse expires, and the VM must then fail over.
        while (failure.isEmpty() && !checks.isBroken() && unaided.excuses().contains(Excuse.SAVED_FOR_REBOOT)) {
            failure = await(check, 0, objection);
        }
        return failure;
    }

    /** Returns the hosts that nobody switches on: the dead ones, or else those that the cluster must power on. */
    private Set<NodeId> leftOff(Set<NodeId> dead, Consumer<Excuse> needed) {
        return dead.isEmpty() ? dispensable(unaided.devices()::mustPowerOn, needed) : dead;
    }

    private Optional<Violation> withOperator() {
        cluster.world().journal().note("* an operator comes");
        Supplier<Optional<String>> objection = () -> {
            switchOnAllBut(Set.of());
            return operator.help().or(() -> LivenessCheck.objection(cluster)).or(operator::problem);
        };
        Optional<Violation> failure =
                await(HEALTHY, BLAME_LASTS, objection).or(() -> scenario.hasPlans() ? unrest() : Optional.empty());
        operator.excuses().forEach(checks.tally()::excused);

        return failure;
    }

    /** A fencing device may carry out an earlier order only now. */
    private void switchOnAllBut(Set<NodeId> dead) {
        for (Machine machine : cluster.world().machines()) {
            if (!machine.isPowered() && !dead.contains(machine.id())) {
                checks.tally().excused(Excuse.SWITCHED_OFF);
                machine.powerOn();
            }
        }
    }

    private Optional<Violation> await(String check, long extra, Supplier<Optional<String>> objections) {
        long begun = kernel.now();
        long limit = scenario.until().minus(scenario.repairAt().orElseThrow()).toNanos() + extra;
        Optional<String> objection;
        do {
            cluster.runUntil(kernel.now() + POLL_EVERY, checks::isBroken);
            objection = checks.isBroken() ? Optional.empty() : objections.get();
        } while (objection.isPresent() && kernel.now() - begun < limit);
        checks.tally().judged(check);
        return objection.map(
                text -> new Violation(check, kernel.now(), "after " + (kernel.now() - begun) / SECOND + " s, " + text));
    }

    /** Waits until the cluster does nothing more by itself, and returns what is wrong then. */
    private Optional<Violation> unrest() {
        long end = kernel.now() + UNREST_MOST;
        while (kernel.now() - storedAt.getAsLong() < REST && !checks.isBroken()) {
            if (kernel.now() > end) {
                return Optional.of(new Violation(HEALTHY, kernel.now(), "the cluster does not come to rest"));
            }
            cluster.runUntil(storedAt.getAsLong() + REST, checks::isBroken);
        }
        if (!cluster.world().machines().stream().allMatch(Machine::isPowered)) {
            return withOperator();
        }
        return LivenessCheck.objection(cluster)
                .or(() -> new Seating(cluster).mendableRule())
                .map(text -> new Violation(HEALTHY, kernel.now(), "at rest, " + text));
    }

    /**
     * Returns as many of the given hosts as the cluster has to do without.
     *
     * @param needed is given the excuse for each of the others
     */
    private Set<NodeId> dispensable(Predicate<Machine> isOff, Consumer<Excuse> needed) {
        Set<NodeId> dead = new TreeSet<>();
        for (Machine machine : cluster.world().machines()) {
            if (isOff.test(machine)) {
                dead.add(machine.id());
                whyNotWithout(dead).ifPresent(excuse -> {
                    dead.remove(machine.id());
                    needed.accept(excuse);
                });
            }
        }
        return dead;
    }

    /**
     * A cluster needs one host, ZooKeeper, and either a majority of the voters or fencing devices that show the missing
     * hosts to be off. It is no excuse that it has too few voters by its own choice.
     */
    private Optional<Excuse> whyNotWithout(Set<NodeId> dead) {
        VoterSet voters = cluster.world().ensemble().truth(RecordKey.VOTERS).orElse(VoterSet.NONE);
        List<NodeId> servers = cluster.world().ensemble().members().hosts();
        List<NodeId> all =
                cluster.plan().nodes().stream().map(ClusterPlan.Node::id).toList();
        List<NodeId> planned = all.subList(0, cluster.plan().servers());
        boolean hasVoters = hasMajority(unaided.withTheirState(voters.members()), voters.members(), dead)
                && (voters.known() || hasMajority(unaided.withTheirState(voters.previous()), voters.previous(), dead));
        // No fencing device can show that a duplicate agent on an unknown machine has stopped.
        boolean canReplaceVoters = !hasMajority(voters.members(), voters.members(), dead)
                && dead.stream()
                        .allMatch(host -> unaided.devices().hasDevice(host)
                                && !cluster.machine(host).isPowered())
                && cluster.namesakes().takenNames().isEmpty();
        boolean isMinority = hasMajority(planned, planned, dead);
        if (cluster.plan().nodes().stream().allMatch(node -> node.isWitness() || dead.contains(node.id()))) {
            return Optional.of(Excuse.MAJORITY_OFF);
        } else if (hasMajority(servers, servers, dead)
                && (hasVoters
                        || canReplaceVoters
                        || (isMinority && checks.voterShortage().isNeedless()))) {
            return Optional.empty();
        } else if (!isMinority) {
            return Optional.of(Excuse.MAJORITY_OFF);
        }
        boolean areIntact = unaided.withTheirState(voters.members()).size()
                == voters.members().size();
        return Optional.of(areIntact ? Excuse.ONLY_VOTER : Excuse.VOTERS_LOST);
    }

    private static boolean hasMajority(Collection<NodeId> able, Collection<NodeId> all, Set<NodeId> dead) {
        return able.stream().filter(node -> !dead.contains(node)).count() > all.size() / 2;
    }
}
