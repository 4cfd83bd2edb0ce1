package io.drover.sim.scenario;

import com.google.protobuf.Message;
import io.drover.api.RequestCodec;
import io.drover.codec.Enums;
import io.drover.codec.PlacementCodec;
import io.drover.codec.PolicyCodec;
import io.drover.codec.StorageCodec;
import io.drover.codec.VmCodec;
import io.drover.engine.coordinator.requests.Request;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.settings.Racks;
import io.drover.model.update.DrainPolicy;
import io.drover.model.vm.DesiredState;
import io.drover.platform.messages.DrainPolicyCodec;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.AddRuleRequest;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.AddVoterRequest;
import io.drover.proto.v1.ArmRequest;
import io.drover.proto.v1.BalanceRequest;
import io.drover.proto.v1.CancelOperationRequest;
import io.drover.proto.v1.CancelVmRequest;
import io.drover.proto.v1.ClearFaultsRequest;
import io.drover.proto.v1.ClearQuarantineRequest;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.ClusterServiceGrpc.ClusterServiceBlockingStub;
import io.drover.proto.v1.CommitUpgradeRequest;
import io.drover.proto.v1.ConfirmNodeDeadRequest;
import io.drover.proto.v1.DisarmRequest;
import io.drover.proto.v1.DismissMissedUpdatesRequest;
import io.drover.proto.v1.DrainNodeRequest;
import io.drover.proto.v1.EvacuateNodeRequest;
import io.drover.proto.v1.FailOverReplicasRequest;
import io.drover.proto.v1.FenceNodeRequest;
import io.drover.proto.v1.ForceQuorumRequest;
import io.drover.proto.v1.KeepVmRequest;
import io.drover.proto.v1.MigrateVmRequest;
import io.drover.proto.v1.RemoveNodeRequest;
import io.drover.proto.v1.RemoveRackRequest;
import io.drover.proto.v1.RemoveRuleRequest;
import io.drover.proto.v1.RemoveVmRequest;
import io.drover.proto.v1.RemoveVoterRequest;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.RestartVmRequest;
import io.drover.proto.v1.ResumeNodeRequest;
import io.drover.proto.v1.SetConfigRequest;
import io.drover.proto.v1.SetRackRequest;
import io.drover.proto.v1.SetVmRequest;
import io.drover.proto.v1.StartVmRequest;
import io.drover.proto.v1.StopClusterRequest;
import io.drover.proto.v1.StopVmRequest;
import io.drover.proto.v1.TestReplicasRequest;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import java.util.List;
import java.util.Optional;

/** An operator's command as the call that a client makes. The simulator and real clusters get the same call. */
public record OperatorCall<Q>(MethodDescriptor<Q, ?> method, Q request) {
    public static OperatorCall<?> of(Act.Command command, RequestContext context) {
        return switch (command) {
            case Act.Drain drain -> {
                DrainNodeRequest.Builder request = DrainPolicyCodec.toRequest(DrainPolicy.DEFAULT
                                .withForce(drain.force())
                                .withImmovable(drain.immovable())
                                .preferringPlannedFailovers(drain.preferPlannedFailover()))
                        .setNode(drain.node().value())
                        .setTarget(orEmpty(drain.to()));
                drain.deadline().map(Times::toProto).ifPresent(request::setDeadline);
                yield of(ClusterServiceGrpc.getDrainNodeMethod(), request, context);
            }
            case Act.Resume resume ->
                of(
                        ClusterServiceGrpc.getResumeNodeMethod(),
                        ResumeNodeRequest.newBuilder()
                                .setNode(resume.node().value())
                                .setFailback(Enums.FAILBACK_MODE.toProto(resume.failback())),
                        context);
            case Act.Evacuate evacuate ->
                of(
                        ClusterServiceGrpc.getEvacuateNodeMethod(),
                        EvacuateNodeRequest.newBuilder().setNode(evacuate.node().value()),
                        context);
            case Act.Fence fence ->
                of(
                        ClusterServiceGrpc.getFenceNodeMethod(),
                        FenceNodeRequest.newBuilder().setNode(fence.node().value()),
                        context);
            case Act.ConfirmDead dead ->
                of(
                        ClusterServiceGrpc.getConfirmNodeDeadMethod(),
                        ConfirmNodeDeadRequest.newBuilder()
                                .setNode(dead.node().value())
                                .setForce(dead.force()),
                        context);
            case Act.ClearQuarantine clear ->
                of(
                        ClusterServiceGrpc.getClearQuarantineMethod(),
                        ClearQuarantineRequest.newBuilder().setNode(clear.node().value()),
                        context);
            case Act.ClearFaults clear ->
                of(
                        ClusterServiceGrpc.getClearFaultsMethod(),
                        ClearFaultsRequest.newBuilder().setNode(clear.node().value()),
                        context);
            case Act.DismissMissedUpdate dismiss ->
                of(
                        ClusterServiceGrpc.getDismissMissedUpdatesMethod(),
                        DismissMissedUpdatesRequest.newBuilder()
                                .addNodes(dismiss.node().value()),
                        context);
            case Act.Keep keep ->
                of(
                        ClusterServiceGrpc.getKeepVmMethod(),
                        KeepVmRequest.newBuilder()
                                .setVm(keep.vm().value())
                                .setNode(keep.node().value()),
                        context);
            case Act.RemoveNode remove ->
                of(
                        ClusterServiceGrpc.getRemoveNodeMethod(),
                        RemoveNodeRequest.newBuilder()
                                .setNode(remove.node().value())
                                .setForce(remove.force()),
                        context);
            case Act.Vote vote
            when vote.isVoter() ->
                of(
                        ClusterServiceGrpc.getAddVoterMethod(),
                        AddVoterRequest.newBuilder().setNode(vote.node().value()),
                        context);
            case Act.Vote vote ->
                of(
                        ClusterServiceGrpc.getRemoveVoterMethod(),
                        RemoveVoterRequest.newBuilder()
                                .setNode(vote.node().value())
                                .setForce(vote.force()),
                        context);
            case Act.Start start ->
                of(
                        ClusterServiceGrpc.getStartVmMethod(),
                        StartVmRequest.newBuilder().setVm(start.vm().value()),
                        context);
            case Act.RestartVm restart ->
                of(
                        ClusterServiceGrpc.getRestartVmMethod(),
                        RestartVmRequest.newBuilder().setVm(restart.vm().value()),
                        context);
            case Act.Stop stop ->
                of(
                        ClusterServiceGrpc.getStopVmMethod(),
                        StopVmRequest.newBuilder().setVm(stop.vm().value()).setTurnOff(stop.turnOff()),
                        context);
            case Act.Migrate move -> {
                MigrateVmRequest.Builder request =
                        MigrateVmRequest.newBuilder().setVm(move.vm().value()).setTarget(orEmpty(move.to()));
                move.kind().map(Enums.MOVE_KIND::toProto).ifPresent(request::setKind);
                if (!move.storage().isEmpty()) {
                    request.setStorage(StorageCodec.toProto(move.storage()));
                }
                yield of(ClusterServiceGrpc.getMigrateVmMethod(), request, context);
            }
            case Act.FailOverReplicas failover ->
                of(
                        ClusterServiceGrpc.getFailOverReplicasMethod(),
                        FailOverReplicasRequest.newBuilder()
                                .addAllVms(
                                        failover.vms().stream().map(VmId::value).toList())
                                .setNode(orEmpty(failover.node())),
                        context);
            case Act.TestReplicas test ->
                of(
                        ClusterServiceGrpc.getTestReplicasMethod(),
                        TestReplicasRequest.newBuilder()
                                .addAllVms(test.vms().stream().map(VmId::value).toList())
                                .setNode(orEmpty(test.node())),
                        context);
            case Act.Cancel cancel ->
                of(
                        ClusterServiceGrpc.getCancelVmMethod(),
                        CancelVmRequest.newBuilder().setVm(cancel.vm().value()),
                        context);
            case Act.Add add ->
                of(
                        ClusterServiceGrpc.getAddVmMethod(),
                        AddVmRequest.newBuilder()
                                .setSpec(VmCodec.toProto(add.spec()))
                                .setNode(orEmpty(add.node()))
                                .setDesired(Enums.DESIRED_STATE.toProto(
                                        add.isRunning() ? DesiredState.RUNNING : DesiredState.OFF))
                                .setConfirmedOff(add.isConfirmedOff()),
                        context);
            case Act.Remove remove ->
                of(
                        ClusterServiceGrpc.getRemoveVmMethod(),
                        RemoveVmRequest.newBuilder().setVm(remove.vm().value()),
                        context);
            case Act.SetVm set ->
                of(
                        ClusterServiceGrpc.getSetVmMethod(),
                        SetVmRequest.newBuilder().setVm(set.vm().value()).putAllValues(set.values()),
                        context);
            case Act.Disarm disarm -> {
                DisarmRequest.Builder request = DisarmRequest.newBuilder();
                disarm.length().map(Times::toProto).ifPresent(request::setLength);
                disarm.tolerate().map(Times::toProto).ifPresent(request::setToleratedInterruption);
                yield of(
                        ClusterServiceGrpc.getDisarmMethod(),
                        request,
                        context.toBuilder().setReason(disarm.reason()).build());
            }
            case Act.StopCluster stop -> {
                StopClusterRequest.Builder request = StopClusterRequest.newBuilder();
                stop.deadline().map(Times::toProto).ifPresent(request::setDeadline);
                yield of(ClusterServiceGrpc.getStopClusterMethod(), request, context);
            }
            case Act.Arm _ -> of(ClusterServiceGrpc.getArmMethod(), ArmRequest.newBuilder(), context);
            case Act.Configure change ->
                of(
                        ClusterServiceGrpc.getSetConfigMethod(),
                        SetConfigRequest.newBuilder().putAllValues(change.values()),
                        context);
            case Act.Balance _ -> of(ClusterServiceGrpc.getBalanceMethod(), BalanceRequest.newBuilder(), context);
            case Act.AddRule add ->
                of(
                        ClusterServiceGrpc.getAddRuleMethod(),
                        AddRuleRequest.newBuilder().setRule(PolicyCodec.toProto(add.rule())),
                        context);
            case Act.RemoveRule remove ->
                of(
                        ClusterServiceGrpc.getRemoveRuleMethod(),
                        RemoveRuleRequest.newBuilder().setName(remove.name()),
                        context);
            case Act.SetRack set ->
                of(
                        ClusterServiceGrpc.getSetRackMethod(),
                        SetRackRequest.newBuilder()
                                .setRack(PlacementCodec.toProto(Racks.of(List.of(set.rack())))
                                        .get(0)),
                        context);
            case Act.RemoveRack remove ->
                of(
                        ClusterServiceGrpc.getRemoveRackMethod(),
                        RemoveRackRequest.newBuilder().setName(remove.name()),
                        context);
            case Act.ForceQuorum _ ->
                of(ClusterServiceGrpc.getForceQuorumMethod(), ForceQuorumRequest.newBuilder(), context);
            case Act.CommitUpgrade _ ->
                of(ClusterServiceGrpc.getCommitUpgradeMethod(), CommitUpgradeRequest.newBuilder(), context);
            case Act.CancelOperation cancel ->
                of(
                        ClusterServiceGrpc.getCancelOperationMethod(),
                        CancelOperationRequest.newBuilder().setId(cancel.id()),
                        context);
        };
    }

    /** Makes the call, and returns the answer. */
    public Object send(ClusterServiceBlockingStub stub) {
        return ClientCalls.blockingUnaryCall(stub.getChannel(), method, stub.getCallOptions(), request);
    }

    /** Reads the call as an agent does. */
    Request decoded() {
        return RequestCodec.read(method, request);
    }

    private static <Q> OperatorCall<Q> of(
            MethodDescriptor<Q, ?> method, Message.Builder request, RequestContext context) {
        request.setField(request.getDescriptorForType().findFieldByName("context"), context);
        return new OperatorCall<>(
                method,
                ((MethodDescriptor.ReflectableMarshaller<Q>) method.getRequestMarshaller())
                        .getMessageClass()
                        .cast(request.build()));
    }

    private static String orEmpty(Optional<NodeId> node) {
        return node.map(NodeId::value).orElse("");
    }
}
