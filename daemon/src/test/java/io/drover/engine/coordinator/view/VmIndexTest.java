package io.drover.engine.coordinator.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.status.VmStateChanges;
import io.drover.engine.coordinator.status.VmStates;
import io.drover.engine.placement.Host;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.UsualReport;
import io.drover.model.UsualSettings;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import io.drover.model.report.GuestReport;
import io.drover.model.report.NodeReport;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmSpecBuilder;
import io.drover.model.vm.VmState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Changes records and reports at random, and compares the indexes with their plain definitions after each change. */
class VmIndexTest {
    private static final List<NodeId> NODES = List.of(new NodeId("hv1"), new NodeId("hv2"), new NodeId("hv3"));
    private static final List<VmId> VMS =
            IntStream.range(0, 8).mapToObj(i -> new VmId("vm" + i)).toList();
    private static final List<OperationId> MOVES = List.of(new OperationId("1-1"), new OperationId("1-2"));

    private final SplittableRandom random = new SplittableRandom(1);
    private final SortedMap<VmId, VmRecord> records = new TreeMap<>();
    private final SortedMap<NodeId, NodeView> nodes = new TreeMap<>();
    private VmIndex index = VmIndex.EMPTY;
    private Instant now = Instant.EPOCH;

    @Test
    void recordsAreFoundAsAScanFindsThem() {
        afterEachChange(view -> {
            assertThat(List.copyOf(index.values())).isEqualTo(scan(vm -> true));
            assertThat(List.copyOf(index.unsettled())).isEqualTo(scan(VmIndexTest::isUnsettled));
            assertThat(List.copyOf(index.unsettledOrAbsent()))
                    .isEqualTo(scan(vm -> isUnsettled(vm)
                            || vm.phase().nodes().stream().anyMatch(node -> !isInMemory(view, vm.id(), node))));
            assertThat(List.copyOf(index.misplaced()))
                    .isEqualTo(scan(vm -> vm.phase() instanceof Phase.Placed placed
                            && !vm.spec().preferredOwners().contains(placed.owner())));
            assertThat(List.copyOf(index.displaced()))
                    .isEqualTo(scan(vm -> vm.drainedFrom().isPresent()
                            || vm.phase() instanceof Phase.Migrating
                            || index.misplaced().contains(vm)));
            for (OperationId move : MOVES) {
                assertThat(List.copyOf(index.movedBy(move).values()))
                        .isEqualTo(scan(vm -> vm.phase() instanceof Phase.Migrating migrating
                                && migrating.operation().equals(move)));
            }
            for (NodeId node : NODES) {
                assertThat(List.copyOf(index.on(node)))
                        .isEqualTo(scan(vm -> vm.phase().nodes().contains(node)));
                List<VmId> unplaced = new ArrayList<>(VMS);
                unplaced.removeIf(vm -> !isInMemory(view, vm, node));
                scan(vm -> vm.phase().equals(new Phase.Placed(node, 1))).forEach(vm -> unplaced.remove(vm.id()));
                assertThat(List.copyOf(index.node(node).unplaced())).isEqualTo(unplaced);
            }
        });
    }

    @Test
    void guestsMemoryAndSlotsOfHostsAreWhatAScanCounts() {
        afterEachChange(view -> {
            Round draft = new Round(view);
            for (Host host : draft.hosts()) {
                NodeId node = host.id();
                List<VmRecord> here = scan(vm -> vm.phase() instanceof Phase.Migrating move
                        ? move.target().equals(node)
                        : vm.phase().nodes().contains(node));
                long promised = here.stream()
                        .filter(vm -> !isInMemory(view, vm.id(), node))
                        .mapToLong(vm -> vm.spec().memory())
                        .sum();
                assertThat(List.copyOf(host.vms()))
                        .isEqualTo(here.stream().map(VmRecord::id).toList());
                assertThat(host.memoryFree()).isEqualTo(host.memoryTotal() - promised);
                assertThat(draft.migrationsOf(node))
                        .isEqualTo(scan(vm -> vm.phase() instanceof Phase.Migrating move
                                        && move.nodes().contains(node))
                                .size());
            }
        });
    }

    @Test
    void noStateOfAVmChangesUnnoticed() {
        VmStateChanges changes = new VmStateChanges();
        Map<VmId, Optional<VmState>> known = new HashMap<>();
        afterEachChange(view -> {
            Function<VmId, Optional<VmState>> state = vm -> view.vm(vm).map(new VmStates(view)::state);
            changes.next(view).forEach(vm -> known.put(vm, state.apply(vm)));
            VMS.forEach(
                    vm -> assertThat(known.getOrDefault(vm, Optional.empty())).isEqualTo(state.apply(vm)));
        });
    }

    private static boolean isUnsettled(VmRecord vm) {
        boolean isInTransit = vm.phase() instanceof Phase.Assigned || vm.phase() instanceof Phase.Migrating;
        boolean isStopped = vm.phase() instanceof Phase.Stopped;
        return isInTransit
                || vm.failed()
                || vm.stopRequest().isPresent()
                || isStopped != (vm.desired() == DesiredState.OFF);
    }

    private static boolean isInMemory(ClusterView view, VmId vm, NodeId node) {
        return Reports.guest(view, vm, node).filter(GuestReport::isInMemory).isPresent();
    }

    private List<VmRecord> scan(Predicate<VmRecord> wanted) {
        return records.values().stream().filter(wanted).toList();
    }

    private void afterEachChange(Consumer<ClusterView> check) {
        for (int i = 0; i < 5_000; i++) {
            now = now.plusMillis(random.nextInt(800));
            VmId vm = any(VMS);
            NodeId node = any(NODES);
            switch (random.nextInt(10)) {
                case 0 -> {
                    records.remove(vm);
                    index = index.without(vm);
                }
                case 1 -> nodes.remove(node);
                case 2, 3, 4 -> nodes.put(node, anyReport(node));
                default -> {
                    VmRecord record = anyRecord(vm, node);
                    records.put(vm, record);
                    index = index.with(record);
                }
            }
            ClusterView view = new ClusterView(
                    1,
                    Instant.EPOCH,
                    now,
                    UsualSettings.NEWEST,
                    nodes,
                    index,
                    new TreeMap<>(),
                    VoterSet.NONE,
                    new TreeMap<>());
            index = view.vms();
            check.accept(view);
        }
    }

    private VmRecord anyRecord(VmId vm, NodeId node) {
        VmSpec spec = VmSpecBuilder.builder(VmSpec.of(vm, 1 << 20))
                .preferredOwners(List.of(any(NODES)))
                .build();
        VmRecord assigned =
                VmRecord.added(spec, any(List.of(DesiredState.values()))).assignedTo(node);
        VmRecord placed = assigned.claimedBy(node, 1);
        NodeId other = NODES.get((NODES.indexOf(node) + 1) % NODES.size());
        return any(List.of(
                assigned,
                placed,
                placed,
                placed.stopped(node),
                placed.withFailed(true),
                placed.withStopRequest(StopRequest.of(any(MOVES), false)),
                placed.migrating(new Phase.Migrating(node, 1, other, any(MOVES), 1))));
    }

    private NodeView anyReport(NodeId node) {
        List<GuestState> states =
                List.of(GuestState.RUNNING, GuestState.RUNNING, GuestState.PAUSED, GuestState.OFF, GuestState.SAVED);
        List<GuestReport> guests = VMS.stream()
                .filter(vm -> random.nextBoolean())
                .map(vm -> new GuestReport(vm, any(states), 0, "", Optional.empty()))
                .toList();
        // Some reports are from another incarnation, and do not count.
        NodeReport report =
                UsualReport.of(node, any(List.of(1, 1, 1, 2))).guests(guests).build();
        FencingState fencing =
                any(List.of(FencingState.CLEAR, FencingState.CLEAR, FencingState.FENCING, FencingState.FENCED));
        return new NodeView(
                NodeRecord.unseen(node, true).joined().withFencing(fencing, ""),
                Optional.empty(),
                Optional.of(new NodeView.Heard(report, now)));
    }

    private <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
