package io.drover.api.access;

import io.drover.proto.v1.AccessServiceGrpc;
import io.drover.proto.v1.ChoreServiceGrpc;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.EnsembleServiceGrpc;
import io.drover.proto.v1.HistoryServiceGrpc;
import io.drover.proto.v1.HostCheckServiceGrpc;
import io.drover.proto.v1.HostServiceGrpc;
import io.drover.proto.v1.IntegrationServiceGrpc;
import io.drover.proto.v1.InventoryServiceGrpc;
import io.drover.proto.v1.LeaseServiceGrpc;
import io.drover.proto.v1.MigrationServiceGrpc;
import io.drover.proto.v1.RehearsalServiceGrpc;
import io.drover.proto.v1.RepairServiceGrpc;
import io.drover.proto.v1.ReportServiceGrpc;
import io.drover.proto.v1.ScratchServiceGrpc;
import io.drover.proto.v1.VerificationServiceGrpc;
import io.drover.tls.AccessRole;
import io.grpc.MethodDescriptor;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The least role that each gRPC method needs. A method that is not listed is refused to everybody. */
public final class MethodRoles {
    private static final Map<String, AccessRole> ROLES = new HashMap<>();

    static {
        declare(
                AccessRole.VIEWER,
                ClusterServiceGrpc.getGetStatusMethod(),
                ClusterServiceGrpc.getGetQuorumMethod(),
                ClusterServiceGrpc.getGetConfigMethod(),
                ClusterServiceGrpc.getExplainVmMethod(),
                ClusterServiceGrpc.getDiscoverVmsMethod(),
                ClusterServiceGrpc.getGetCapacityMethod(),
                ClusterServiceGrpc.getGetBackupMethod(),
                ClusterServiceGrpc.getListOperationsMethod(),
                ClusterServiceGrpc.getGetOperationMethod(),
                ClusterServiceGrpc.getWatchOperationMethod(),
                ClusterServiceGrpc.getListEventsMethod(),
                ClusterServiceGrpc.getGetIncidentMethod(),
                ClusterServiceGrpc.getGetAvailabilityMethod(),
                ClusterServiceGrpc.getParseTimeMethod(),
                ClusterServiceGrpc.getGetLoadMethod(),
                ClusterServiceGrpc.getWatchEventsMethod(),
                RehearsalServiceGrpc.getListRehearsalsMethod(),
                AccessServiceGrpc.getCreateLoginLinkMethod(),
                HealthGrpc.getCheckMethod(),
                HealthGrpc.getWatchMethod(),
                ServerReflectionGrpc.getServerReflectionInfoMethod());
        declare(
                AccessRole.OPERATOR,
                ClusterServiceGrpc.getDrainNodeMethod(),
                ClusterServiceGrpc.getResumeNodeMethod(),
                ClusterServiceGrpc.getEvacuateNodeMethod(),
                ClusterServiceGrpc.getBalanceMethod(),
                ClusterServiceGrpc.getStopClusterMethod(),
                ClusterServiceGrpc.getSetMaintenanceMethod(),
                ClusterServiceGrpc.getStartMaintenanceMethod(),
                ClusterServiceGrpc.getResumeMaintenanceMethod(),
                ClusterServiceGrpc.getPauseMaintenanceMethod(),
                ClusterServiceGrpc.getCancelMaintenanceMethod(),
                ClusterServiceGrpc.getDismissMissedUpdatesMethod(),
                ClusterServiceGrpc.getClearQuarantineMethod(),
                ClusterServiceGrpc.getClearFaultsMethod(),
                ClusterServiceGrpc.getStartVmMethod(),
                ClusterServiceGrpc.getRestartVmMethod(),
                ClusterServiceGrpc.getStopVmMethod(),
                ClusterServiceGrpc.getMigrateVmMethod(),
                ClusterServiceGrpc.getStartVmsMethod(),
                ClusterServiceGrpc.getStopVmsMethod(),
                ClusterServiceGrpc.getRestartVmsMethod(),
                ClusterServiceGrpc.getMigrateVmsMethod(),
                ClusterServiceGrpc.getCancelVmMethod(),
                ClusterServiceGrpc.getCancelOperationMethod());
        declare(
                AccessRole.ADMINISTRATOR,
                ClusterServiceGrpc.getFenceNodeMethod(),
                ClusterServiceGrpc.getConfirmNodeDeadMethod(),
                ClusterServiceGrpc.getRemoveNodeMethod(),
                ClusterServiceGrpc.getPlanEvictionMethod(),
                ClusterServiceGrpc.getAddVoterMethod(),
                ClusterServiceGrpc.getRemoveVoterMethod(),
                ClusterServiceGrpc.getForceQuorumMethod(),
                EnsembleServiceGrpc.getForceEnsembleMethod(),
                ClusterServiceGrpc.getArmMethod(),
                ClusterServiceGrpc.getDisarmMethod(),
                ClusterServiceGrpc.getCommitUpgradeMethod(),
                ClusterServiceGrpc.getSetConfigMethod(),
                ClusterServiceGrpc.getAddRuleMethod(),
                ClusterServiceGrpc.getRemoveRuleMethod(),
                ClusterServiceGrpc.getSetRackMethod(),
                ClusterServiceGrpc.getRemoveRackMethod(),
                ClusterServiceGrpc.getSetIntegrationMethod(),
                ClusterServiceGrpc.getRemoveIntegrationMethod(),
                ClusterServiceGrpc.getAddVmMethod(),
                ClusterServiceGrpc.getRemoveVmMethod(),
                ClusterServiceGrpc.getKeepVmMethod(),
                ClusterServiceGrpc.getFailOverReplicasMethod(),
                ClusterServiceGrpc.getTestReplicasMethod(),
                ClusterServiceGrpc.getSetVmMethod(),
                ClusterServiceGrpc.getAddVmsMethod(),
                ClusterServiceGrpc.getSetVmsMethod(),
                ClusterServiceGrpc.getRemoveVmsMethod(),
                HostServiceGrpc.getLeaveMethod(),
                RehearsalServiceGrpc.getRehearseMethod(),
                RepairServiceGrpc.getRevertConfigurationMethod(),
                VerificationServiceGrpc.getVerifyHostsMethod(),
                AccessServiceGrpc.getIssueCertificateMethod(),
                AccessServiceGrpc.getListCertificatesMethod(),
                AccessServiceGrpc.getRevokeCertificateMethod(),
                AccessServiceGrpc.getRenewCertificateMethod(),
                AccessServiceGrpc.getReplaceAuthorityMethod(),
                AccessServiceGrpc.getListLoginsMethod(),
                AccessServiceGrpc.getEndLoginsMethod(),
                AccessServiceGrpc.getCreateJoinTokenMethod());
        declare(
                AccessRole.AGENT,
                ReportServiceGrpc.getReportMethod(),
                ChoreServiceGrpc.getRunChoreMethod(),
                HistoryServiceGrpc.getListWatchesMethod(),
                HistoryServiceGrpc.getListHostOutagesMethod(),
                HistoryServiceGrpc.getListLoadMethod(),
                HistoryServiceGrpc.getGetGuestLogMethod(),
                HistoryServiceGrpc.getListEventSegmentsMethod(),
                HistoryServiceGrpc.getGetEventSegmentMethod(),
                InventoryServiceGrpc.getListHostVmsMethod(),
                InventoryServiceGrpc.getGetRoleOwnersMethod(),
                InventoryServiceGrpc.getRemoveRoleMethod(),
                HostCheckServiceGrpc.getDescribeTargetMethod(),
                HostCheckServiceGrpc.getCheckHostMethod(),
                ScratchServiceGrpc.getExamineMethod(),
                ScratchServiceGrpc.getBeginMethod(),
                ScratchServiceGrpc.getExamineReplicaServerMethod(),
                ScratchServiceGrpc.getKeepPlannedFailoverResultMethod(),
                ScratchServiceGrpc.getContinueMethod(),
                ScratchServiceGrpc.getActMethod(),
                ScratchServiceGrpc.getTimePauseMethod(),
                ScratchServiceGrpc.getDescribeMethod(),
                ScratchServiceGrpc.getDigestMethod(),
                ScratchServiceGrpc.getEndMethod(),
                ScratchServiceGrpc.getGetResultsMethod(),
                IntegrationServiceGrpc.getExchangeKeysMethod(),
                IntegrationServiceGrpc.getGetSerialNumberMethod(),
                LeaseServiceGrpc.getRenewMethod(),
                LeaseServiceGrpc.getRevokeMethod(),
                LeaseServiceGrpc.getAnnounceMethod(),
                MigrationServiceGrpc.getMigrateMethod(),
                MigrationServiceGrpc.getCheckMigrationMethod(),
                MigrationServiceGrpc.getCheckReceptionMethod(),
                MigrationServiceGrpc.getCheckGuestMethod(),
                AccessServiceGrpc.getAdvanceAuthorityMethod(),
                AccessServiceGrpc.getExchangeLedgerMethod());
    }

    private MethodRoles() {}

    private static void declare(AccessRole role, MethodDescriptor<?, ?>... methods) {
        for (MethodDescriptor<?, ?> method : methods) {
            ROLES.put(method.getFullMethodName(), role);
        }
    }

    /** Returns the least role for a method; empty if nobody may call it. */
    public static Optional<AccessRole> of(MethodDescriptor<?, ?> method) {
        return Optional.ofNullable(ROLES.get(method.getFullMethodName()));
    }

    /** Returns whether a token takes the place of a certificate. */
    static boolean takesToken(MethodDescriptor<?, ?> method) {
        return method.getFullMethodName()
                .equals(AccessServiceGrpc.getJoinMethod().getFullMethodName());
    }
}
