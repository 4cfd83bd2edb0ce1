package io.drover.engine.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.Racks;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Many VMs are placed together. */
class PlannerTest {
    private static final long GIB = 1L << 30;
    private static final NodeId SOURCE = new NodeId("source");

    private final Map<NodeId, Host> hosts = new TreeMap<>();
    private final Map<NodeId, List<VmSpec>> residents = new HashMap<>();
    private final List<VmSpec> leaving = new ArrayList<>();
    private final List<AffinityRule> rules = new ArrayList<>();

    private static VmSpec vm(String name, long gib) {
        return VmSpec.of(new VmId(name), gib * GIB);
    }

    private void host(String name, long gib, VmSpec... vms) {
        NodeId id = new NodeId(name);
        Host host = new Host(
                id, Optional.empty(), HealthLevel.HEALTHY, gib * GIB, gib * GIB, Set.of(), Set.of(), List.of());
        for (VmSpec vm : vms) {
            host = host.with(vm);
        }
        hosts.put(id, host);
        residents.put(id, List.of(vms));
    }

    /** Plans, and has the independent checker replay the plan. */
    private Solution plan() {
        List<Host> all = List.copyOf(hosts.values());
        Affinity affinity = Affinity.of(rules);
        Solution plan = new Planner(all, affinity, node -> residents.getOrDefault(node, List.of()), 10_000_000)
                .plan(Demand.of(leaving, all, affinity));
        List<PlanChecker.Move> moves = new ArrayList<>();
        plan.shifts().forEach(shift -> moves.add(shift.move()));
        plan.placed()
                .forEach(placed -> placed.demand()
                        .group()
                        .movers()
                        .forEach(vm -> moves.add(new PlanChecker.Move(vm, SOURCE, placed.target()))));
        assertThat(PlanChecker.check(all, moves, rules, Racks.NONE)).isEmpty();
        assertThat(plan.placed().size() + plan.left().size())
                .isEqualTo(Demand.of(leaving, all, affinity).size());
        return plan;
    }

    private static List<String> shifts(Solution plan) {
        return plan.shifts().stream()
                .map(shift -> shift.move().vm().id() + " to " + shift.move().target())
                .toList();
    }

    @Test
    void vmsThatFitOnlyInOneWayFindItWithoutAnotherMove() {
        host("a", 10);
        host("b", 10);
        leaving.addAll(List.of(vm("v1", 5), vm("v2", 4), vm("v3", 3), vm("v4", 3), vm("v5", 3), vm("v6", 2)));

        assertThat(plan().left()).isEmpty();
    }

    @Test
    void roomIsNotMadeOnTheOnlyHostThatAnotherVmFitsOn() {
        host("a", 8, vm("a2", 2), vm("a4", 4));
        host("b", 2);
        host("c", 8, vm("c2", 2), vm("c3", 3));
        leaving.addAll(List.of(vm("four", 4), vm("three", 3)));

        Solution plan = plan();

        assertThat(plan.left()).isEmpty();
        assertThat(plan.shifts()).hasSize(1);
    }

    @Test
    void theSmallestVmThatMakesEnoughRoomMoves() {
        host("a", 20, vm("small", 1), vm("middle", 4), vm("large", 7));
        host("b", 8);
        leaving.add(vm("wide", 11));

        Solution plan = plan();

        assertThat(shifts(plan)).containsExactly("middle to b");
        assertThat(plan.shifts().get(0).why()).isEqualTo("it makes room for wide");
    }

    @Test
    void roomIsMadeByAChainThroughAThirdHost() {
        host("a", 16, vm("first", 8));
        host("b", 9, vm("second", 4));
        host("c", 4);
        leaving.add(vm("wide", 16));

        assertThat(shifts(plan())).containsExactly("second to c", "first to b");
    }

    @Test
    void twoVmsSwapTheirHostsIfThereIsNoThird() {
        host("a", 16, vm("first", 8));
        host("b", 9, vm("second", 3));
        leaving.add(vm("wide", 13));

        assertThat(shifts(plan())).containsExactly("second to a", "first to b");
    }

    @Test
    void aRivalMovesAsideFromTheOnlyPossibleOwner() {
        host("a", 16, vm("rival", 1), vm("other", 1));
        host("b", 16);
        leaving.add(vm("bound", 1).withOwners(List.of(), List.of(new NodeId("a"))));
        rules.add(new AffinityRule(
                "apart", AffinityRule.Kind.SEPARATE, List.of(new VmId("rival"), new VmId("bound")), true));

        assertThat(shifts(plan())).containsExactly("rival to b");
    }

    @Test
    void oneImportantVmOutweighsManyOthersAndNothingMovesInVain() {
        host("a", 9, vm("resident", 1));
        host("b", 1);
        leaving.addAll(List.of(vm("high", 8).withPriority(Priority.HIGH), vm("v1", 2), vm("v2", 2), vm("v3", 2)));

        Solution plan = plan();

        assertThat(plan.placed())
                .extracting(placed -> placed.demand().first().id().value())
                .contains("high");
        assertThat(plan.shifts().size()).isLessThan(plan.placed().size());
    }

    @Test
    void nothingIsLeftThatAnExhaustiveSearchPlaces() {
        int solvable = 0;
        int shifted = 0;
        for (int seed = 1; seed <= 3000; seed++) {
            scene(new SplittableRandom(seed));
            Solution plan = plan();
            if (fits(List.copyOf(hosts.values()), 0)) {
                solvable++;
                assertThat(plan.left()).as("seed %d", seed).isEmpty();
                assertThat(plan.shifts()).as("seed %d", seed).isEmpty();
            }
            shifted += plan.shifts().isEmpty() ? 0 : 1;
            Collections.reverse(leaving);
            assertThat(plan()).as("seed %d", seed).isEqualTo(plan);
        }
        assertThat(solvable).isGreaterThan(500);
        assertThat(shifted).isGreaterThan(200);
    }

    @Test
    void spreadingChoosesWhatPlacementChoosesForOneVmAfterTheOther() {
        for (int seed = 1; seed <= 1000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            hosts.clear();
            // Sizes that are prime avoid ties between hosts of different sizes.
            IntStream.range(0, 6)
                    .forEach(i -> host(
                            "h" + i, List.of(61, 127, 251).get(random.nextInt(3)), vm("r" + i, random.nextInt(1, 30))));
            List<VmSpec> vms = IntStream.range(0, 12)
                    .mapToObj(i -> vm("v" + i, random.nextInt(1, 30)))
                    .toList();
            List<Host> all = List.copyOf(hosts.values());
            for (Solution.Placed placed : new Planner(all, Affinity.NONE, node -> List.of(), 0)
                    .spread(Demand.of(vms, all, Affinity.NONE))
                    .placed()) {
                VmSpec vm = placed.demand().first();
                Choice.Chosen chosen = (Choice.Chosen) Placement.choose(vm, hosts.values(), Set.of(), Optional.empty());
                assertThat(placed.target()).as("seed %d", seed).isEqualTo(chosen.target());
                hosts.computeIfPresent(chosen.target(), (id, host) -> host.with(vm));
            }
        }
    }

    private void scene(SplittableRandom random) {
        hosts.clear();
        leaving.clear();
        rules.clear();
        List<VmId> names = new ArrayList<>();
        for (int i = random.nextInt(2, 5); i > 0; i--) {
            VmSpec[] vms = {vm("a" + i, random.nextInt(1, 5)), vm("b" + i, random.nextInt(1, 5))};
            host("h" + i, random.nextInt(8, 17), vms);
            names.add(vms[0].id());
        }
        for (int i = random.nextInt(1, 7); i > 0; i--) {
            VmSpec vm = vm("v" + i, random.nextInt(1, 9))
                    .withPriority(List.of(Priority.HIGH, Priority.MEDIUM, Priority.LOW)
                            .get(random.nextInt(3)));
            leaving.add(random.nextInt(6) == 0 ? vm.withOwners(List.of(), List.of(new NodeId("h1"))) : vm);
            names.add(vm.id());
        }
        VmId rival = names.get(random.nextInt(names.size() - 1));
        rules.add(new AffinityRule("apart", AffinityRule.Kind.SEPARATE, List.of(rival, names.getLast()), true));
    }

    private boolean fits(List<Host> state, int next) {
        if (next == leaving.size()) {
            return true;
        }
        VmSpec vm = leaving.get(next);
        List<VmId> apart = rules.get(0).vms();
        return state.stream()
                .filter(host -> host.memoryFree() >= vm.memory() && vm.mayRunOn(host.id()))
                .filter(host -> !apart.contains(vm.id()) || apart.stream().noneMatch(host.vms()::contains))
                .anyMatch(host -> fits(
                        state.stream()
                                .map(each -> each.equals(host) ? host.with(vm) : each)
                                .toList(),
                        next + 1));
    }
}
