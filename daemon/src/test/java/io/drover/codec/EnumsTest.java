package io.drover.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.model.event.Severity;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.FencingState;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeState;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationState;
import io.drover.model.operation.Purpose;
import io.drover.model.operation.StepState;
import io.drover.model.problem.ErrorKind;
import io.drover.model.settings.FailbackMode;
import io.drover.model.vm.AssignmentRole;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmState;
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
