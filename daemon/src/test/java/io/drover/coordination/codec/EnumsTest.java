package io.drover.coordination.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.model.AssignmentRole;
import io.drover.model.DesiredState;
import io.drover.model.DrainStatus;
import io.drover.model.ErrorKind;
import io.drover.model.FailbackMode;
import io.drover.model.FencingState;
import io.drover.model.GuestState;
import io.drover.model.HealthLevel;
import io.drover.model.MoveKind;
import io.drover.model.NodeMode;
import io.drover.model.NodeState;
import io.drover.model.OperationKind;
import io.drover.model.OperationState;
import io.drover.model.Priority;
import io.drover.model.Purpose;
import io.drover.model.Severity;
import io.drover.model.StepState;
import io.drover.model.VmState;
import io.drover.platform.messages.EnumMapping;
import org.junit.jupiter.api.Test;

class EnumsTest {
    @Test
    void everyStoredWordComesBackAsItWas() {
        check(FencingState.values(), Enums.FENCING_STATE);
        check(NodeMode.values(), Enums.NODE_MODE);
        check(DrainStatus.values(), Enums.DRAIN_STATUS);
        check(DesiredState.values(), Enums.DESIRED_STATE);
        check(AssignmentRole.values(), Enums.ASSIGNMENT_ROLE);
        check(Priority.values(), Enums.PRIORITY);
        check(FailbackMode.values(), Enums.FAILBACK_MODE);
        check(OperationKind.values(), Enums.OPERATION_KIND);
        check(Purpose.values(), Enums.PURPOSE);
        check(OperationState.values(), Enums.OPERATION_STATE);
        check(StepState.values(), Enums.STEP_STATE);
        check(MoveKind.values(), Enums.MOVE_KIND);
    }

    @Test
    void everyReportedWordComesBackAsItWas() {
        check(NodeState.values(), Enums.NODE_STATE);
        check(VmState.values(), Enums.VM_STATE);
        check(GuestState.values(), Enums.GUEST_STATE);
        check(HealthLevel.values(), Enums.HEALTH_LEVEL);
        check(Severity.values(), Enums.SEVERITY);
        check(ErrorKind.values(), Enums.PROBLEM_KIND);
    }

    @Test
    void anAbsentWordIsRefused() {
        assertThatThrownBy(() -> Enums.NODE_MODE.fromProto(io.drover.proto.v1.NodeMode.NODE_MODE_UNSPECIFIED))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("NodeMode");
        assertThatThrownBy(() -> Enums.VM_STATE.fromProto(io.drover.proto.v1.VmState.UNRECOGNIZED))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("VmState");
    }

    private static <M extends Enum<M>, P extends Enum<P>> void check(M[] values, EnumMapping<M, P> words) {
        assertThat(values).isNotEmpty();
        assertThat(values)
                .allSatisfy(value ->
                        assertThat(words.fromProto(words.toProto(value))).isEqualTo(value));
        assertThat(values).extracting(words::toProto).doesNotHaveDuplicates();
    }
}
