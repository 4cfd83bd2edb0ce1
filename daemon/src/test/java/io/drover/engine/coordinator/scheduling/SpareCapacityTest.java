package io.drover.engine.coordinator.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.engine.coordinator.scheduling.targets.SpareCapacity;
import io.drover.model.problem.FailureImpact;
import io.drover.model.settings.PlacementPolicy;
import io.drover.model.vm.DesiredState;
import io.drover.platform.messages.RemedyText;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How many hosts may fail, and the room that is kept for it. */
class SpareCapacityTest extends AffinityRulesFixture {

    @Test
    void theWorstLossesAreFoundUpToTheFirstThatLeavesAVmWithoutRoom() {
        ClusterModel cluster = ClusterModel.of(4)
                .host("hv3", 128)
                .running("a", "hv1", 30)
                .running("b", "hv3", 60)
                .running("c", "hv3", 40)
                .running(Specs.onlyOn(Specs.of("bound", 1), "hv3"), "hv3");

        List<FailureImpact> worst = SpareCapacity.worstLosses(cluster.view());

        assertThat(worst)
                .extracting(loss -> loss.nodes() + " " + (loss.homelessMemory() >> 30))
                .containsExactly("[hv3] 0", "[hv2, hv3] 40");
        assertThat(worst.get(0).barred()).extracting(vm -> vm.id().value()).containsExactly("bound");
        assertThat(worst).allMatch(FailureImpact::isExhaustive);
    }

    @Test
    void spareRoomIsRefusedToStartsButUsedByFailovers() {
        ClusterModel cluster = ClusterModel.of(3)
                .running("a", "hv1", 40)
                .running("b", "hv2", 40)
                .off(Specs.of("c", 30));
        with(cluster, PlacementPolicy.DEFAULTS.withSpareHosts(1)).ticks(2);

        assertThat(cluster.refused(Requests.start("c")).why())
                .isEqualTo("placement.spareHosts is 1, and with this VM, a failure of hv1 would leave 40 GiB"
                        + " without capacity: a");
        assertThat(RemedyText.of(cluster.refused(Requests.add(Specs.of("d", 30), DesiredState.RUNNING))
                        .remedies()))
                .contains("drover capacity");
        assertThat(cluster.ask(Requests.add(Specs.of("d", 20), DesiredState.RUNNING)))
                .isInstanceOf(Verdict.Accepted.class);

        cluster.quiet().host("hv2").powerOff();
        assertThat(cluster.ticks(15).quiet().nodeOf("b")).isEqualTo("hv3");
    }
}
