package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.UsualSettings;
import io.drover.model.event.Reason;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The events of a node that returns after it was down. */
class StateChangesTest {
    private final NodeView joined =
            ClusterModel.of(1).view().nodes().values().iterator().next();
    private final NodeView withoutSession = new NodeView(joined.record(), Optional.empty(), Optional.empty());
    private final List<Reason> events = new ArrayList<>();
    private final StateChanges watch = new StateChanges(events::add);

    @BeforeEach
    void readTheRecordBeforeTheSession() {
        poll(Duration.ZERO, new NodeView(NodeRecord.unseen(joined.id(), true), Optional.empty(), Optional.empty()));
        poll(Duration.ZERO, withoutSession);
    }

    @Test
    void aNormalReturnIsNotReportedAsIsolation() {
        poll(Duration.ofMillis(20), new NodeView(joined.record(), joined.live(), Optional.empty()));

        assertThat(events).extracting(Reason::text).singleElement().asString().startsWith("Down -> Joining");
    }

    @Test
    void anIsolationThatLastsIsReported() {
        poll(NodeStates.SILENCE, withoutSession);

        assertThat(events).extracting(Reason::text).singleElement().asString().startsWith("Down -> Isolated");
    }

    private void poll(Duration elapsed, NodeView node) {
        watch.poll(new ClusterView(
                1,
                ClusterModel.START,
                ClusterModel.START.plus(elapsed),
                UsualSettings.NEWEST,
                new TreeMap<>(Map.of(node.id(), node)),
                new TreeMap<>(),
                new TreeMap<>(),
                VoterSet.NONE,
                new TreeMap<>()));
    }
}
