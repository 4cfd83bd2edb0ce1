package io.drover.codec;

import io.drover.model.event.Severity;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.FencingState;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.LeaseState;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeState;
import io.drover.model.node.ProofKind;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationState;
import io.drover.model.operation.Purpose;
import io.drover.model.operation.StepState;
import io.drover.model.problem.ErrorKind;
import io.drover.model.report.DiskAccess;
import io.drover.model.report.DiskUse;
import io.drover.model.report.EndpointAnswer;
import io.drover.model.report.HandleAccess;
import io.drover.model.report.PartialReport;
import io.drover.model.report.ShareReach;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.FailbackMode;
import io.drover.model.settings.RuleScope;
import io.drover.model.vm.AssignmentRole;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Need;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Priority;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmState;
import io.drover.platform.messages.EnumMapping;
import io.drover.proto.v1.VmPriority;

/** Mappings between model and wire enums: first the stored ones, then those that are only reported. */
public final class Enums {
    public static final EnumMapping<FencingState, io.drover.proto.v1.FencingState> FENCING_STATE =
            new EnumMapping<>(FencingState.class, io.drover.proto.v1.FencingState.class);
    public static final EnumMapping<ProofKind, io.drover.proto.v1.ProofKind> PROOF_KIND =
            new EnumMapping<>(ProofKind.class, io.drover.proto.v1.ProofKind.class);
    public static final EnumMapping<AffinityRule.Kind, io.drover.proto.v1.AffinityKind> AFFINITY_KIND =
            new EnumMapping<>(AffinityRule.Kind.class, io.drover.proto.v1.AffinityKind.class);
    public static final EnumMapping<RuleScope, io.drover.proto.v1.RuleScope> RULE_SCOPE =
            new EnumMapping<>(RuleScope.class, io.drover.proto.v1.RuleScope.class);
    public static final EnumMapping<NodeMode, io.drover.proto.v1.NodeMode> NODE_MODE =
            new EnumMapping<>(NodeMode.class, io.drover.proto.v1.NodeMode.class);
    public static final EnumMapping<DrainStatus, io.drover.proto.v1.DrainStatus> DRAIN_STATUS =
            new EnumMapping<>(DrainStatus.class, io.drover.proto.v1.DrainStatus.class);
    public static final EnumMapping<DesiredState, io.drover.proto.v1.DesiredState> DESIRED_STATE =
            new EnumMapping<>(DesiredState.class, io.drover.proto.v1.DesiredState.class);
    public static final EnumMapping<AssignmentRole, io.drover.proto.v1.AssignmentRole> ASSIGNMENT_ROLE =
            new EnumMapping<>(AssignmentRole.class, io.drover.proto.v1.AssignmentRole.class);
    public static final EnumMapping<Priority, VmPriority> PRIORITY =
            new EnumMapping<>(Priority.class, VmPriority.class);
    public static final EnumMapping<FailbackMode, io.drover.proto.v1.FailbackMode> FAILBACK_MODE =
            new EnumMapping<>(FailbackMode.class, io.drover.proto.v1.FailbackMode.class);
    public static final EnumMapping<OperationKind, io.drover.proto.v1.OperationKind> OPERATION_KIND =
            new EnumMapping<>(OperationKind.class, io.drover.proto.v1.OperationKind.class);
    public static final EnumMapping<Purpose, io.drover.proto.v1.Purpose> PURPOSE =
            new EnumMapping<>(Purpose.class, io.drover.proto.v1.Purpose.class);
    public static final EnumMapping<OperationState, io.drover.proto.v1.OperationState> OPERATION_STATE =
            new EnumMapping<>(OperationState.class, io.drover.proto.v1.OperationState.class);
    public static final EnumMapping<StepState, io.drover.proto.v1.StepState> STEP_STATE =
            new EnumMapping<>(StepState.class, io.drover.proto.v1.StepState.class);
    public static final EnumMapping<MoveKind, io.drover.proto.v1.MoveKind> MOVE_KIND =
            new EnumMapping<>(MoveKind.class, io.drover.proto.v1.MoveKind.class);

    public static final EnumMapping<ProtectionLevel, io.drover.proto.v1.Care> CARE =
            new EnumMapping<>(ProtectionLevel.class, io.drover.proto.v1.Care.class);
    public static final EnumMapping<MobilityLimit, io.drover.proto.v1.Tie> TIE =
            new EnumMapping<>(MobilityLimit.class, io.drover.proto.v1.Tie.class);
    public static final EnumMapping<Need.Kind, io.drover.proto.v1.NeedKind> NEED_KIND =
            new EnumMapping<>(Need.Kind.class, io.drover.proto.v1.NeedKind.class);
    public static final EnumMapping<OtherCopy.State, io.drover.proto.v1.OtherCopyState> OTHER_COPY =
            new EnumMapping<>(OtherCopy.State.class, io.drover.proto.v1.OtherCopyState.class);
    public static final EnumMapping<OutsideAct.Kind, io.drover.proto.v1.OutsideActKind> OUTSIDE_ACT =
            new EnumMapping<>(OutsideAct.Kind.class, io.drover.proto.v1.OutsideActKind.class);
    public static final EnumMapping<HandleAccess.Status, io.drover.proto.v1.HandleAccess> HANDLE_ACCESS =
            new EnumMapping<>(HandleAccess.Status.class, io.drover.proto.v1.HandleAccess.class);
    public static final EnumMapping<HandleAccess.ServerKind, io.drover.proto.v1.FileServerKind> FILE_SERVER_KIND =
            new EnumMapping<>(HandleAccess.ServerKind.class, io.drover.proto.v1.FileServerKind.class);
    public static final EnumMapping<PartialReport.Part, io.drover.proto.v1.ReportPart> REPORT_PART =
            new EnumMapping<>(PartialReport.Part.class, io.drover.proto.v1.ReportPart.class);
    public static final EnumMapping<LeaseState, io.drover.proto.v1.LeaseState> LEASE_STATE =
            new EnumMapping<>(LeaseState.class, io.drover.proto.v1.LeaseState.class);
    public static final EnumMapping<NodeState, io.drover.proto.v1.NodeState> NODE_STATE =
            new EnumMapping<>(NodeState.class, io.drover.proto.v1.NodeState.class);
    public static final EnumMapping<VmState, io.drover.proto.v1.VmState> VM_STATE =
            new EnumMapping<>(VmState.class, io.drover.proto.v1.VmState.class);
    public static final EnumMapping<GuestState, io.drover.proto.v1.GuestState> GUEST_STATE =
            new EnumMapping<>(GuestState.class, io.drover.proto.v1.GuestState.class);
    public static final EnumMapping<HealthLevel, io.drover.proto.v1.HealthLevel> HEALTH_LEVEL =
            new EnumMapping<>(HealthLevel.class, io.drover.proto.v1.HealthLevel.class);
    public static final EnumMapping<Severity, io.drover.proto.v1.Severity> SEVERITY =
            new EnumMapping<>(Severity.class, io.drover.proto.v1.Severity.class);
    public static final EnumMapping<ErrorKind, io.drover.proto.v1.ProblemKind> PROBLEM_KIND =
            new EnumMapping<>(ErrorKind.class, io.drover.proto.v1.ProblemKind.class);

    public static final EnumMapping<Vitals, io.drover.proto.v1.Vitals> VITALS =
            new EnumMapping<>(Vitals.class, io.drover.proto.v1.Vitals.class);
    public static final EnumMapping<DiskAccess, io.drover.proto.v1.DiskAccess> DISK_ACCESS =
            new EnumMapping<>(DiskAccess.class, io.drover.proto.v1.DiskAccess.class);
    public static final EnumMapping<EndpointAnswer, io.drover.proto.v1.EndpointAnswer> ENDPOINT_ANSWER =
            new EnumMapping<>(EndpointAnswer.class, io.drover.proto.v1.EndpointAnswer.class);
    public static final EnumMapping<DiskUse, io.drover.proto.v1.DiskUse> DISK_USE =
            new EnumMapping<>(DiskUse.class, io.drover.proto.v1.DiskUse.class);
    public static final EnumMapping<ShareReach.State, io.drover.proto.v1.ShareState> SHARE_STATE =
            new EnumMapping<>(ShareReach.State.class, io.drover.proto.v1.ShareState.class);

    private Enums() {}
}
