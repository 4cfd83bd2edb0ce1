package io.drover.sim.fuzz;

import static io.drover.sim.fuzz.Chance.SECOND;
import static io.drover.sim.fuzz.Chance.at;

import io.drover.engine.placement.Affinity;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.BalanceMode;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FailbackMode;
import io.drover.model.settings.FailoverPolicyBuilder;
import io.drover.model.settings.PlacementPolicy;
import io.drover.model.settings.Rack;
import io.drover.model.settings.Racks;
import io.drover.model.settings.RuleScope;
import io.drover.model.update.Immovable;
import io.drover.model.update.RollingUpdateTerms.Reboots;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmSpecBuilder;
import io.drover.sim.kernel.Dice;
import io.drover.sim.scenario.Act;
import io.drover.sim.scenario.Scenario;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.shell.ClusterPlanBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives a cluster what administrators ask of it: racks, rules, owners, start orders, priorities, spare room and a
 * balance, on hosts that are small enough for these to get in each other's way.
 */
final class Wishlist {
    private static final long GIB = 1L << 30;
    private static final long DISK = 10 * GIB;

    private final Chance chance;
    private final Dice dice;

    Wishlist(Chance chance) {
        this.chance = chance;
        this.dice = chance.dice();
    }

    ClusterPlan addTo(ClusterPlan plan) {
        List<ClusterPlan.Vm> vms = new ArrayList<>();
        Map<NodeId, Long> used = new TreeMap<>();
        Map<NodeId, Long> stored = new TreeMap<>();
        boolean hasLocalDisks = dice.chance(0.3);
        for (ClusterPlan.Vm vm : plan.vms()) {
            NodeId owner = vm.owner().orElseThrow();
            long disk = hasLocalDisks && dice.chance(0.3) ? dice.between(1, 3) * DISK : 0;
            vms.add(new ClusterPlan.Vm(preferences(vm.spec(), owner, vms), vm.owner(), vm.isRunning())
                    .withLocalDisk(disk));
            used.merge(owner, vm.spec().memory(), Long::sum);
            stored.merge(owner, disk, Long::sum);
        }
        long share = used.values().stream().mapToLong(Long::longValue).sum()
                / plan.nodes().size()
                / GIB;
        List<ClusterPlan.Node> nodes = plan.nodes().stream()
                .map(node -> new ClusterPlan.Node(
                        node.id(),
                        Math.max(used.getOrDefault(node.id(), 0L), (share + dice.between(1, 2 * share + 4)) * GIB),
                        node.cpus(),
                        true,
                        node.hasFencing(),
                        false,
                        hasLocalDisks ? stored.getOrDefault(node.id(), 0L) + dice.between(0, 4) * DISK + 2 * GIB : 0))
                .toList();
        List<AffinityRule> rules = IntStream.range(0, dice.below(4))
                .mapToObj(this::rule)
                .flatMap(Optional::stream)
                .toList();
        return ClusterPlanBuilder.builder(plan)
                .nodes(nodes)
                .vms(vms)
                .settings(settings(plan.settings())
                        .withRules(Affinity.contradictions(rules).isEmpty() ? rules : List.of()))
                .build();
    }

    private VmSpec preferences(VmSpec vm, NodeId owner, List<ClusterPlan.Vm> earlier) {
        Priority[] priorities = {Priority.HIGH, Priority.MEDIUM, Priority.MEDIUM, Priority.LOW};
        VmSpecBuilder spec = VmSpecBuilder.builder(vm).priority(priorities[dice.below(priorities.length)]);
        if (!earlier.isEmpty() && dice.chance(0.2)) {
            spec.startAfter(
                    List.of(earlier.get(dice.below(earlier.size())).spec().id()));
        }
        if (dice.chance(0.3)) {
            spec.preferredOwners(List.of(chance.node()));
        } else if (dice.chance(0.1)) {
            spec.possibleOwners(List.of(owner, chance.other(owner)));
        }
        return spec.readyAfter(Duration.ofSeconds(dice.below(5))).build();
    }

    private ClusterSettings settings(ClusterSettings usual) {
        List<Rack> racks = dice.chance(0.5)
                ? List.of()
                : IntStream.range(0, 3).mapToObj(this::rack).toList();
        PlacementPolicy policy = PlacementPolicy.DEFAULTS
                .withPreempt(dice.chance(0.4))
                .withSpareHosts(dice.chance(0.4) ? 1 : 0)
                .withBalance(dice.chance(0.3) ? BalanceMode.AUTOMATIC : BalanceMode.MANUAL)
                .withRacks(Racks.of(racks));
        return usual.withPlacement(policy)
                .withFailover(FailoverPolicyBuilder.builder(usual.failover())
                        .failback(dice.chance(0.5) ? FailbackMode.IMMEDIATE : FailbackMode.POLICY)
                        .build());
    }

    private Rack rack(int number) {
        List<NodeId> nodes =
                Stream.generate(chance::node).limit(dice.between(1, 3)).toList();
        return new Rack("rack" + number, dice.chance(0.4) ? "site" + dice.below(2) : "", nodes, 0, 0);
    }

    /** Returns a rule over two or three VMs, or empty if the dice name only one. */
    private Optional<AffinityRule> rule(int number) {
        List<VmId> vms =
                Stream.generate(chance::vm).limit(dice.between(2, 3)).distinct().toList();
        AffinityRule.Kind kind = dice.chance(0.65) ? AffinityRule.Kind.SEPARATE : AffinityRule.Kind.TOGETHER;
        RuleScope scope = dice.chance(0.75) ? RuleScope.HOST : dice.chance(0.7) ? RuleScope.RACK : RuleScope.SITE;
        boolean isEnforced = dice.chance(0.6);
        return vms.size() < 2
                ? Optional.empty()
                : Optional.of(new AffinityRule("rule" + number, kind, vms, isEnforced, scope));
    }

    /** The cluster leads some runs. Others lose their process, and a second one takes them over. */
    private List<Scenario.Moment> maintenance(long at) {
        Immovable[] choices = Immovable.values();
        Immovable immovable = choices[dice.below(choices.length)];
        Reboots reboots = dice.chance(0.5) ? Reboots.ALWAYS : dice.chance(0.7) ? Reboots.ON_REQUEST : Reboots.NEVER;
        Duration limit = Duration.ofSeconds(dice.between(10, 150));
        int maxFailures = dice.below(4);
        List<NodeId> failsOn = dice.chance(0.3) ? List.of(chance.node()) : List.of();
        Act whole = new Act.RollingUpdate(immovable, reboots, limit, maxFailures, failsOn, Optional.empty());
        if (dice.chance(0.6)) {
            boolean isOwn = reboots == Reboots.ON_REQUEST || (reboots == Reboots.ALWAYS && maxFailures % 2 == 0);
            return List.of(at(at, isOwn ? new Act.StartMaintenance(immovable, limit, maxFailures, failsOn) : whole));
        }
        Duration life = Duration.ofSeconds(dice.between(2, 40));
        Act killed = new Act.RollingUpdate(immovable, reboots, limit, maxFailures, failsOn, Optional.of(life));
        return List.of(
                at(at, killed), at(at + life.plusSeconds(dice.between(1, 15)).toNanos(), whole));
    }

    /** Returns a change of the wishes, or planned work on the whole cluster. */
    List<Scenario.Moment> of(Trouble trouble, long at) {
        return switch (trouble) {
            case RULE ->
                List.of(at(
                        at,
                        rule(dice.below(4)).<Act>map(Act.AddRule::new).orElseGet(() -> new Act.RemoveRule("rule0"))));
            case RACK -> List.of(at(at, new Act.SetRack(rack(dice.below(3)))));
            case BALANCE -> List.of(at(at, new Act.Balance()));
            case MAINTENANCE -> maintenance(at);
            case BLACKOUT -> blackout(at);
            default -> throw new AssertionError("no wish: " + trouble);
        };
    }

    /** The hosts may be shut down or lose their power, in time or too early. */
    private List<Scenario.Moment> blackout(long at) {
        List<Scenario.Moment> moments = new ArrayList<>();
        if (dice.chance(0.7)) {
            moments.add(at(
                    at, new Act.StopCluster(dice.chance(0.3) ? Optional.of(Duration.ofMinutes(1)) : Optional.empty())));
        }
        long off = at + chance.length();
        boolean isOrderly = dice.chance(0.5);
        for (NodeId node : chance.nodes()) {
            moments.add(at(
                    off + dice.between(0, 2 * SECOND),
                    isOrderly ? new Act.Shutdown(node) : new Act.Power(node, false)));
            moments.add(at(off + 30 * SECOND + chance.length(), new Act.Power(node, true)));
        }
        return moments;
    }
}
