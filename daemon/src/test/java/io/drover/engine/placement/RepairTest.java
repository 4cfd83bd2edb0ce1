package io.drover.engine.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.placement.Repair.Answer;
import io.drover.engine.placement.Repair.Piece;
import io.drover.engine.placement.Repair.Step;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.Racks;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The fewest moves that bring rules back in force, compared with those of an exhaustive search. */
class RepairTest {
    private static final int CASES = Integer.getInteger("cases", 1000);
    private static final long GIB = 1L << 30;

    private final Map<NodeId, Host> hosts = new TreeMap<>();
    private final Map<VmId, Piece> pieces = new TreeMap<>();
    private final List<AffinityRule> rules = new ArrayList<>();
    private Affinity affinity = Affinity.NONE;

    private static LongStream seeds() {
        Long wanted = Long.getLong("seed");
        return wanted == null ? LongStream.rangeClosed(1, CASES) : LongStream.of(wanted);
    }

    private RepairTest host(String name, long free) {
        NodeId id = new NodeId(name);
        hosts.put(
                id,
                new Host(
                        id,
                        Optional.empty(),
                        HealthLevel.HEALTHY,
                        64 * GIB,
                        free * GIB,
                        Set.of(),
                        Set.of(),
                        List.of()));
        return this;
    }

    private RepairTest vm(String name, long gib, String at) {
        VmSpec spec = VmSpec.of(new VmId(name), gib * GIB);
        Optional<NodeId> node = at.isEmpty() ? Optional.empty() : Optional.of(new NodeId(at));
        pieces.put(spec.id(), new Piece(spec, node, true, Set.of()));
        node.ifPresent(place -> hosts.computeIfPresent(place, (id, host) -> host.with(spec)));
        return this;
    }

    private RepairTest rule(AffinityRule.Kind kind, String... vms) {
        rules.add(new AffinityRule(
                "r" + rules.size(), kind, Stream.of(vms).map(VmId::new).toList(), true));
        affinity = Affinity.of(rules);
        return this;
    }

    private Answer answer() {
        return Repair.find(hosts.values(), pieces.values(), affinity);
    }

    private static String text(Answer answer) {
        return answer.steps().stream()
                .flatMap(step -> step.moves().stream())
                .map(move -> move.vm().id() + " to " + move.target())
                .collect(Collectors.joining(", "));
    }

    @Test
    void theSmallerPartOfAGroupMoves() {
        Answer answer = host("a", 64)
                .host("b", 64)
                .vm("vm1", 4, "a")
                .vm("vm2", 4, "b")
                .vm("vm3", 4, "b")
                .rule(AffinityRule.Kind.TOGETHER, "vm1", "vm2", "vm3")
                .answer();

        assertThat(text(answer)).isEqualTo("vm1 to b");
        assertThat(answer.before()).isEqualTo(1);
        assertThat(answer.after()).isZero();
    }

    @Test
    void whoMakesRoomMovesFirst() {
        Answer answer = host("a", 8)
                .host("b", 10)
                .host("c", 64)
                .vm("vm1", 4, "a")
                .vm("vm2", 8, "b")
                .vm("vm3", 4, "a")
                .vm("vm4", 2, "b")
                .rule(AffinityRule.Kind.TOGETHER, "vm1", "vm4")
                .rule(AffinityRule.Kind.SEPARATE, "vm2", "vm3")
                .answer();

        assertThat(answer.after()).isZero();
        assertThat(answer.steps()).hasSize(1);
    }

    @Test
    void whatWaitsIsMadeRoomFor() {
        Answer answer = host("a", 4)
                .host("b", 64)
                .vm("vm1", 4, "a")
                .vm("vm2", 8, "")
                .rule(AffinityRule.Kind.TOGETHER, "vm1", "vm2")
                .answer();

        assertThat(text(answer)).isEqualTo("vm1 to b");
    }

    @Test
    void partOfItIsRepairedWhereNotAllCanBe() {
        Answer answer = host("a", 64)
                .host("b", 64)
                .vm("vm1", 4, "a")
                .vm("vm2", 4, "a")
                .vm("vm3", 4, "a")
                .rule(AffinityRule.Kind.SEPARATE, "vm1", "vm2", "vm3")
                .answer();

        assertThat(answer.before()).isEqualTo(3);
        assertThat(answer.after()).isEqualTo(1);
        assertThat(answer.steps()).hasSize(1);
    }

    @Test
    void manyVmsThatMustBeApartAreSpreadInTime() {
        String[] vms = new String[12];
        for (int i = 0; i < 12; i++) {
            host("h" + i, 64);
        }
        for (int i = 0; i < 12; i++) {
            vms[i] = "vm" + i;
            vm(vms[i], 4, "h" + i / 4);
        }
        Answer answer = rule(AffinityRule.Kind.SEPARATE, vms).answer();

        assertThat(answer.after()).isZero();
        assertThat(answer.steps()).hasSize(9);
    }

    @Test
    void componentsAreWhatRulesLink() {
        rule(AffinityRule.Kind.TOGETHER, "a", "b");
        rule(AffinityRule.Kind.SEPARATE, "b", "c");
        rule(AffinityRule.Kind.SEPARATE, "x", "y");
        List<VmId> vms = Stream.of("a", "b", "c", "d", "x", "y").map(VmId::new).toList();

        assertThat(Repair.components(vms, affinity))
                .extracting(Object::toString)
                .containsExactly("[a, b, c]", "[d]", "[x, y]");
    }

    @Test
    void noOtherWayNeedsFewerMovesOrLeavesLessWrong() {
        int[] found = new int[2];
        seeds().forEach(seed -> {
            try {
                compare(new SplittableRandom(seed), found);
            } catch (AssertionError e) {
                throw new AssertionError("seed " + seed + " (repeat with -Dseed=" + seed + "): " + e.getMessage(), e);
            }
        });

        assertThat(Long.getLong("seed") != null || (found[0] > CASES / 4 && found[1] > CASES / 20))
                .as("%s repaired, %s of them in part", found[0], found[1])
                .isTrue();
    }

    private void compare(SplittableRandom random, int[] found) {
        scene(random);
        Answer answer = Repair.find(hosts.values(), pieces.values(), affinity);
        List<PlanChecker.Move> moves =
                answer.steps().stream().map(Step::moves).flatMap(List::stream).toList();
        List<PlanChecker.Veto> vetoes = PlanChecker.check(hosts.values(), moves, rules, Racks.NONE);
        assertThat(vetoes).isEmpty();
        Map<VmId, NodeId> end = new HashMap<>();
        pieces.forEach((vm, piece) -> piece.at().ifPresent(node -> end.put(vm, node)));
        moves.forEach(move -> end.put(move.vm().id(), move.target()));
        assertThat(wrong(end)).isEqualTo(answer.after());
        int[] best = {answer.before(), 0};
        search(new ArrayList<>(pieces.keySet()), new HashMap<>(), best);
        assertThat(List.of(answer.after(), moves.size()))
                .as(() -> pieces + "\n" + rules + "\n" + answer)
                .isEqualTo(List.of(best[0], best[1]));
        found[0] += moves.isEmpty() ? 0 : 1;
        found[1] += moves.isEmpty() || answer.after() == 0 ? 0 : 1;
    }

    private void scene(SplittableRandom random) {
        hosts.clear();
        pieces.clear();
        rules.clear();
        affinity = Affinity.NONE;
        boolean roomy = random.nextBoolean();
        int count = 2 + random.nextInt(3);
        for (int i = 0; i < count; i++) {
            host("h" + i, roomy ? 128 : 4 + random.nextInt(16));
        }
        int vms = 2 + random.nextInt(5);
        for (int i = 0; i < vms; i++) {
            vm("vm" + i, 1 + random.nextInt(6), "h" + random.nextInt(count));
        }
        for (int i = 1 + random.nextInt(3); i > 0; i--) {
            List<String> names = new ArrayList<>();
            for (int j = 0; j < vms; j++) {
                if (random.nextInt(2) == 0) {
                    names.add("vm" + j);
                }
            }
            if (names.size() >= 2) {
                rule(
                        random.nextBoolean() ? AffinityRule.Kind.TOGETHER : AffinityRule.Kind.SEPARATE,
                        names.toArray(String[]::new));
            }
        }
    }

    /** What is wrong, counted straight from the rules. */
    private int wrong(Map<VmId, NodeId> at) {
        int wrong = 0;
        Set<List<VmId>> pairs = new java.util.HashSet<>();
        for (AffinityRule rule : rules) {
            for (VmId one : rule.vms()) {
                for (VmId other : rule.vms()) {
                    boolean near = at.get(one).equals(at.get(other));
                    if (rule.kind() == AffinityRule.Kind.SEPARATE && one.compareTo(other) < 0 && near) {
                        pairs.add(List.of(one, other));
                    }
                }
            }
        }
        wrong += pairs.size();
        for (SortedSet<VmId> group : affinity.groups()) {
            wrong += (int) group.stream().map(at::get).distinct().count() - 1;
        }
        return wrong;
    }

    /** Every end that memory allows. */
    private void search(List<VmId> left, Map<VmId, NodeId> at, int[] best) {
        if (left.isEmpty()) {
            int moves = (int) at.entrySet().stream()
                    .filter(place -> !pieces.get(place.getKey()).at().equals(Optional.of(place.getValue())))
                    .count();
            int wrong = keepsGroups(at) ? wrong(at) : Integer.MAX_VALUE;
            boolean better = wrong < best[0] || (wrong == best[0] && moves < best[1]);
            if (better && isReachable(groupsThatMove(at), at, now())) {
                best[0] = wrong;
                best[1] = moves;
            }
            return;
        }
        VmId next = left.removeLast();
        for (NodeId host : hosts.keySet()) {
            at.put(next, host);
            search(left, at, best);
        }
        at.remove(next);
        left.add(next);
    }

    /** A group stays as it is, or ends on one node: none is torn to put another rule right. */
    private boolean keepsGroups(Map<VmId, NodeId> at) {
        return affinity.groups().stream()
                .allMatch(group -> group.stream().map(at::get).distinct().count() == 1
                        || group.stream().allMatch(vm -> pieces.get(vm).at().equals(Optional.of(at.get(vm)))));
    }

    private Map<VmId, NodeId> now() {
        Map<VmId, NodeId> now = new HashMap<>();
        pieces.forEach((vm, piece) -> now.put(vm, piece.at().orElseThrow()));
        return now;
    }

    private List<SortedSet<VmId>> groupsThatMove(Map<VmId, NodeId> at) {
        return pieces.keySet().stream()
                .map(affinity::group)
                .distinct()
                .filter(group -> group.stream().anyMatch(vm -> !at.get(vm).equals(now().get(vm))))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Whether the groups can go one after the other, in any order, with room and without meeting those they may not. */
    private boolean isReachable(List<SortedSet<VmId>> left, Map<VmId, NodeId> end, Map<VmId, NodeId> now) {
        for (SortedSet<VmId> group : List.copyOf(left)) {
            Map<VmId, NodeId> then = new HashMap<>(now);
            if (canGo(group, end, then)) {
                List<SortedSet<VmId>> rest = new ArrayList<>(left);
                rest.remove(group);
                if (isReachable(rest, end, then)) {
                    return true;
                }
            }
        }
        return left.isEmpty();
    }

    private boolean canGo(SortedSet<VmId> group, Map<VmId, NodeId> end, Map<VmId, NodeId> now) {
        for (VmId vm : group) {
            NodeId target = end.get(vm);
            if (target.equals(now.get(vm))) {
                continue;
            }
            long free = hosts.get(target).memoryFree();
            for (Map.Entry<VmId, NodeId> place : now.entrySet()) {
                Piece other = pieces.get(place.getKey());
                boolean was = other.at().equals(Optional.of(target));
                boolean is = place.getValue().equals(target);
                free += was && !is ? other.vm().memory() : 0;
                free -= is && !was ? other.vm().memory() : 0;
            }
            boolean near = affinity.apartFrom(vm).keySet().stream().anyMatch(other -> target.equals(now.get(other)));
            if (near || free < pieces.get(vm).vm().memory()) {
                return false;
            }
            now.put(vm, target);
        }
        return true;
    }
}
