package io.drover.engine.ensemble;

import static io.drover.engine.ensemble.ServerCondition.DAMAGED;
import static io.drover.engine.ensemble.ServerCondition.INTACT;
import static io.drover.engine.ensemble.ServerCondition.SILENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultRemedy;
import io.drover.platform.messages.RemedyText;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MissingMajorityTest {
    @Test
    void intactMajorityNeedsNoExplanation() {
        assertThat(seenByNode1(INTACT, INTACT, DAMAGED)).isEmpty();
        assertThat(seenByNode1()).isEmpty();
    }

    @Test
    void missingHostIsNamedBeforeDataIsGivenUp() {
        Fault fault = seenByNode1(INTACT, DAMAGED, SILENT).orElseThrow();

        assertThat(fault.remedy()).isEqualTo(FaultRemedy.BRING_HOSTS_BACK);
        assertThat(RemedyText.of(fault.toDo())).startsWith("start node3 first");
        assertThat(fault.text()).contains("damaged on node2");
    }

    @Test
    void hostThatAnswersTheStatusIsNotCalledMissing() {
        assertThat(seenByNode1(SILENT, SILENT, INTACT).map(Fault::remedy)).contains(FaultRemedy.REPAIR_SERVER);
    }

    @Test
    void damagedMajorityMayHaveToBeForced() {
        assertThat(seenByNode1(INTACT, DAMAGED, DAMAGED).map(Fault::remedy)).contains(FaultRemedy.ACCEPT_DATA_LOSS);
    }

    private static Optional<Fault> seenByNode1(ServerCondition... conditions) {
        return MissingMajority.explain(
                new NodeId("node1"),
                IntStream.range(0, conditions.length)
                        .mapToObj(at -> new MissingMajority.Server(
                                Optional.of(new NodeId("node" + (at + 1))), "host:2181", conditions[at]))
                        .toList());
    }
}
