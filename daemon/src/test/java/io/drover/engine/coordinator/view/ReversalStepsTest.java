package io.drover.engine.coordinator.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ReplicaPairModel;
import io.drover.engine.coordinator.Requests;
import io.drover.proto.v1.HostScript;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReversalStepsTest {
    private final ReplicaPairModel pair = new ReplicaPairModel(3);

    private void recover(String... vms) {
        pair.cluster.host("hv1").powerOff();
        pair.cluster.ticks(60).ask(Requests.confirmDead("hv1", true));
        pair.cluster.ticks(4);
        pair.failOver(vms);
        pair.cluster.ticks(10);
        pair.promote(vms);
        pair.survey(vms);
        pair.cluster.ticks(10);
    }

    private List<String> scripts() {
        return pair.status().getNodesList().stream()
                .flatMap(node -> node.getReversalList().stream())
                .map(ReversalStepsTest::text)
                .toList();
    }

    private static String text(HostScript script) {
        return String.join("\n", script.getLinesList());
    }

    @Test
    void oneScriptForEachHostHasAllItsVms() {
        recover("app", "db");

        assertThat(scripts())
                .allSatisfy(script -> assertThat(script).contains("= 'app'", "= 'db'"))
                .satisfiesExactly(
                        old -> assertThat(old).contains("-AsReplica").doesNotContain("-Reverse"),
                        next -> assertThat(next).contains("-Reverse").doesNotContain("-AsReplica"));
    }

    @Test
    void theOnlyCopyOfAVmThatHasNotFailedOverIsNotOverwritten() {
        recover("db");

        assertThat(scripts()).hasSize(2).noneMatch(script -> script.contains("'app'"));
    }

    @Test
    void aReplicaThatSomebodyElseHasFailedOverToGetsNoScript() {
        pair.survey("db");
        pair.cluster.ticks(10);

        assertThat(scripts()).isEmpty();
    }
}
