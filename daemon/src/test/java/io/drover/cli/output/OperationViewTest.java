package io.drover.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.proto.v1.MoveKind;
import io.drover.proto.v1.OperationKind;
import io.drover.proto.v1.OperationRecord;
import org.junit.jupiter.api.Test;

class OperationViewTest {
    @Test
    void aStopIsNotListedAsARestart() {
        OperationRecord.Builder stop = OperationRecord.newBuilder().setKind(OperationKind.OPERATION_KIND_STOP);
        stop.addStepsBuilder().setVm("vm1").setKind(MoveKind.MOVE_KIND_RESTART);

        assertThat(String.join("\n", OperationView.steps(stop.build(), false)))
                .contains("Stop")
                .doesNotContain("Restart");
    }
}
