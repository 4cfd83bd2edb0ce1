package io.drover.cli.output;

import com.google.protobuf.ProtocolMessageEnum;
import io.drover.model.vm.ProtectionLevel;
import io.drover.platform.json.ProtoWords;
import io.drover.proto.v1.DrainStatus;
import io.drover.proto.v1.FencingState;
import io.drover.proto.v1.HealthLevel;
import io.drover.proto.v1.LeaseState;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.OperationState;
import io.drover.proto.v1.Outlook;
import io.drover.proto.v1.Severity;
import io.drover.proto.v1.StepState;
import io.drover.proto.v1.VmState;
import io.drover.proto.v1.VmStatus;
import java.util.Locale;
import java.util.stream.Stream;

/** Labels and colours for states. */
public final class StateLabels {
    private StateLabels() {}

    /** A state's display name: {@code InProgress}. */
    public static String of(ProtocolMessageEnum value) {
        return ProtoWords.of(value);
    }

    /** The name for use in a sentence: {@code live}. */
    public static String lower(ProtocolMessageEnum value) {
        return of(value).toLowerCase(Locale.ROOT);
    }

    public static String protectionLevel(VmStatus vm) {
        return of(vm.getCare());
    }

    public static Table.Cell state(NodeState state) {
        return cell(
                state,
                switch (state) {
                    case NODE_STATE_UP -> Colour.GREEN;
                    case NODE_STATE_JOINING, NODE_STATE_PAUSED -> Colour.YELLOW;
                    case NODE_STATE_ISOLATED,
                            NODE_STATE_QUARANTINED,
                            NODE_STATE_DOWN,
                            NODE_STATE_UNSPECIFIED,
                            UNRECOGNIZED -> Colour.RED;
                });
    }

    /** A node's drain status; blank if it was never drained. */
    public static Table.Cell drain(DrainStatus status) {
        return switch (status) {
            case DRAIN_STATUS_IN_PROGRESS -> cell(status, Colour.YELLOW);
            case DRAIN_STATUS_FAILED -> cell(status, Colour.RED);
            case DRAIN_STATUS_COMPLETED -> cell(status, Colour.PLAIN);
            case DRAIN_STATUS_NOT_INITIATED, DRAIN_STATUS_UNSPECIFIED, UNRECOGNIZED -> new Table.Cell("", Colour.PLAIN);
        };
    }

    public static Table.Cell state(VmState state) {
        return cell(
                state,
                switch (state) {
                    case VM_STATE_RUNNING -> Colour.GREEN;
                    case VM_STATE_OFF, VM_STATE_SAVED -> Colour.PLAIN;
                    case VM_STATE_FAILED, VM_STATE_UNMONITORED -> Colour.RED;
                    case VM_STATE_PAUSED,
                            VM_STATE_STARTING,
                            VM_STATE_STOPPING,
                            VM_STATE_MIGRATING,
                            VM_STATE_UNSPECIFIED,
                            UNRECOGNIZED -> Colour.YELLOW;
                });
    }

    public static Table.Cell state(OperationState state) {
        return cell(
                state,
                switch (state) {
                    case OPERATION_STATE_COMPLETED -> Colour.GREEN;
                    case OPERATION_STATE_FAILED -> Colour.RED;
                    case OPERATION_STATE_RUNNING,
                            OPERATION_STATE_CANCELLED,
                            OPERATION_STATE_UNSPECIFIED,
                            UNRECOGNIZED -> Colour.YELLOW;
                });
    }

    public static Table.Cell state(StepState state) {
        return cell(
                state,
                switch (state) {
                    case STEP_STATE_DONE -> Colour.GREEN;
                    case STEP_STATE_FAILED -> Colour.RED;
                    case STEP_STATE_WAITING,
                            STEP_STATE_RUNNING,
                            STEP_STATE_CANCELLED,
                            STEP_STATE_UNSPECIFIED,
                            UNRECOGNIZED -> Colour.YELLOW;
                });
    }

    public static Table.Cell severity(Severity severity) {
        return cell(
                severity,
                switch (severity) {
                    case SEVERITY_ERROR -> Colour.RED;
                    case SEVERITY_WARNING -> Colour.YELLOW;
                    case SEVERITY_INFO, SEVERITY_UNSPECIFIED, UNRECOGNIZED -> Colour.PLAIN;
                });
    }

    public static Table.Cell health(HealthLevel level) {
        return cell(
                level,
                switch (level) {
                    case HEALTH_LEVEL_HEALTHY -> Colour.GREEN;
                    case HEALTH_LEVEL_WARNING -> Colour.YELLOW;
                    case HEALTH_LEVEL_CRITICAL, HEALTH_LEVEL_FATAL -> Colour.RED;
                    case HEALTH_LEVEL_UNSPECIFIED, UNRECOGNIZED -> Colour.PLAIN;
                });
    }

    /** A node's lease state; blank if it has not reported one. */
    public static Table.Cell lease(LeaseState state) {
        return cell(
                state,
                switch (state) {
                    case LEASE_STATE_HELD -> Colour.GREEN;
                    case LEASE_STATE_ENDING -> Colour.YELLOW;
                    case LEASE_STATE_NONE, LEASE_STATE_GIVEN_UP -> Colour.RED;
                    case LEASE_STATE_UNSPECIFIED, UNRECOGNIZED -> Colour.PLAIN;
                });
    }

    /** The fencing state: whether a node may still run VMs. */
    public static Table.Cell fencing(FencingState state) {
        return cell(
                state,
                switch (state) {
                    case FENCING_STATE_FENCING -> Colour.RED;
                    case FENCING_STATE_FENCED -> Colour.YELLOW;
                    case FENCING_STATE_CLEAR, FENCING_STATE_LEFT, FENCING_STATE_UNSPECIFIED, UNRECOGNIZED ->
                        Colour.PLAIN;
                });
    }

    /** What an operation does, as a noun with its object: {@code drain of node1}. */
    public static String title(OperationRecord operation) {
        String object = operation.getNode().isEmpty() ? operation.getVm() : operation.getNode();
        return switch (operation.getKind()) {
            case OPERATION_KIND_DRAIN -> "drain of " + object;
            case OPERATION_KIND_RESUME -> "resume of " + object;
            case OPERATION_KIND_EVACUATE -> "evacuation of " + object;
            case OPERATION_KIND_MIGRATE -> object.isEmpty() ? "balance" : "migration of " + object;
            case OPERATION_KIND_START ->
                (operation.getStepsList().stream()
                                        .allMatch(step -> step.getSource().isEmpty())
                                ? "start of "
                                : "restart of ")
                        + object;
            case OPERATION_KIND_STOP -> "stop of " + (object.isEmpty() ? "the cluster" : object);
            case OPERATION_KIND_REPLICA_FAILOVER -> "replica failover";
            case OPERATION_KIND_REPLICA_TEST -> "replica test";
            case OPERATION_KIND_UNSPECIFIED, UNRECOGNIZED -> "operation on " + object;
        };
    }

    private static Table.Cell cell(ProtocolMessageEnum value, Colour colour) {
        return new Table.Cell(of(value), colour);
    }

    /** Says how a failover that is possible would go. */
    public static String failover(Outlook outlook) {
        return outlook.getByWindows() ? "by Windows" : "to " + outlook.getTarget();
    }

    /** Returns the glossary's term for a protection level as JSON names it. Any other text stays as it is. */
    public static String protection(String protectionLevel) {
        return Stream.of(ProtectionLevel.values())
                .filter(level -> level.name().equalsIgnoreCase(protectionLevel))
                .map(ProtectionLevel::term)
                .findFirst()
                .orElse(protectionLevel);
    }

    /** Drover's own priority does not apply to a role. */
    static String priority(VmStatus vm) {
        return vm.getWindowsRole() ? "by Windows" : of(vm.getPriority());
    }
}
