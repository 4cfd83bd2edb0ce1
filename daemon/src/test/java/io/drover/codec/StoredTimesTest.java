package io.drover.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.round.ClockStep;
import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.status.LastKnown;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.ClusterViewBuilder;
import io.drover.engine.coordinator.view.NodeView;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StoredTimesTest {
    private static final Duration DAY = Duration.ofDays(1);

    private final ClusterView before = full();

    @Test
    void aStepMovesTheTimesOfEveryKindOfRecordAndNothingElse() {
        ClusterView after = stepped(before, DAY);

        assertThat(new ClockStep(DAY, Duration.ZERO).proposals(before)).hasSize(4);
        assertThat(after.operations().get(Samples.OPERATION).deadline())
                .isEqualTo(Samples.operation().deadline().map(at -> at.plus(DAY)));
        ClusterView back = stepped(after, DAY.negated());
        assertThat(ClusterViewBuilder.builder(back).vms(before.vms()).build()).isEqualTo(before);
        assertThat(back.vms().values())
                .singleElement()
                .usingRecursiveComparison()
                .ignoringFields("revision")
                .isEqualTo(Samples.vm(Samples.migrating()));
    }

    @Test
    void schedulesStay() {
        ClusterView after = stepped(before, DAY);

        assertThat(after.settings().rollingUpdateLead().order())
                .isPresent()
                .isEqualTo(before.settings().rollingUpdateLead().order());
        assertThat(after.settings().updateHistory().windowsCheckedAt())
                .isPresent()
                .isEqualTo(before.settings().updateHistory().windowsCheckedAt());
    }

    private static ClusterView full() {
        ClusterView empty = LastKnown.NOTHING.records();
        return ClusterViewBuilder.builder(empty)
                .settings(Samples.settings())
                .nodes(new TreeMap<>(
                        Map.of(Samples.node().id(), new NodeView(Samples.node(), Optional.empty(), Optional.empty()))))
                .operations(new TreeMap<>(Map.of(Samples.OPERATION, Samples.operation())))
                .vms(empty.vms().with(Samples.vm(Samples.migrating())))
                .build();
    }

    private static ClusterView stepped(ClusterView view, Duration size) {
        ClusterView next = view;
        for (Proposal proposal :
                new ClockStep(size, Duration.ZERO).proposals(view).values()) {
            next = proposal.appliedTo(next);
        }
        return next;
    }
}
