package io.drover.engine.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.Specs;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmSpecBuilder;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StartRoundsTest {
    private static final long ROOM = 6L << 30;
    private static final Affinity NO_RULES = Affinity.of(List.of());
    private static final List<Host> HOSTS = List.of(new Host(
            new NodeId("hv1"), Optional.empty(), HealthLevel.HEALTHY, ROOM, ROOM, Set.of(), Set.of(), List.of()));

    private static final VmSpec DB = Specs.priority(Specs.of("db", 3), Priority.LOW);
    private static final VmSpec WEB = Specs.priority(Specs.of("web", 2), Priority.MEDIUM);
    private static final VmSpec APP = VmSpecBuilder.builder(Specs.priority(Specs.of("app", 3), Priority.HIGH))
            .startAfter(List.of(DB.id()))
            .build();

    /** Returns the VMs that each plan leaves out. */
    private static List<List<VmSpec>> leftOut(Set<VmId> waiting, VmSpec... vms) {
        StartRounds rounds = new StartRounds(
                (hosts, demands) -> new Planner(hosts, NO_RULES, node -> List.of(), 1000).plan(demands),
                vm -> Set.copyOf(vm.startAfter()),
                waiting::contains);
        return rounds.plans(HOSTS, Demand.of(List.of(vms), HOSTS, NO_RULES)).stream()
                .map(plan -> plan.left().stream().map(Demand::first).toList())
                .toList();
    }

    @Test
    void vmTakesBackItsRoomOnceItsDependencyHasStarted() {
        assertThat(leftOut(Set.of(), APP, WEB, DB)).containsExactly(List.of(DB), List.of(), List.of(WEB));
    }

    @Test
    void vmKeepsItsRoomWhileItsDependencyRunsElsewhere() {
        VmSpec large = Specs.priority(Specs.of("large", 5), Priority.MEDIUM);

        assertThat(leftOut(Set.of(), APP, large)).containsExactly(List.of(large));
        assertThat(leftOut(Set.of(DB.id()), APP, large)).containsExactly(List.of(large), List.of());
    }
}
