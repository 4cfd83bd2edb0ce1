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
        if (command instanceof Act.Drain drain) {
            DrainNodeRequest.Builder request = DrainPolicyCodec.toRequest(
                            DrainPolicy.DEFAULT.withForce(drain.force()).withImmovable(drain.immovable()))
                    .setNode(drain.node().value())
                    .setTarget(orEmpty(drain.to()));
            drain.deadline().map(Times::toProto).ifPresent(request::setDeadline);
            return of(ClusterServiceGrpc.getDrainNodeMethod(), request, context);
        } else if (command instanceof Act.Resume resume) {
            return of(
                    ClusterServiceGrpc.getResumeNodeMethod(),
                    ResumeNodeRequest.newBuilder()
                            .setNode(resume.node().value())
                            .setFailback(Enums.FAILBACK_MODE.toProto(resume.failback())),
                    context);
        } else if (command instanceof Act.Evacuate evacuate) {
            return of(
                    ClusterServiceGrpc.getEvacuateNodeMethod(),
                    EvacuateNodeRequest.newBuilder().setNode(evacuate.node().value()),
                    context);
        } else if (command instanceof Act.Fence fence) {
            return of(
                    ClusterServiceGrpc.getFenceNodeMethod(),
                    FenceNodeRequest.newBuilder().setNode(fence.node().value()),
                    context);
        } else if (command instanceof Act.ConfirmDead dead) {
            return of(
                    ClusterServiceGrpc.getConfirmNodeDeadMethod(),
                    ConfirmNodeDeadRequest.newBuilder()
                            .setNode(dead.node().value())
                            .setForce(dead.force()),
                    context);
        } else if (command instanceof Act.ClearQuarantine clear) {
            return of(
                    ClusterServiceGrpc.getClearQuarantineMethod(),
                    ClearQuarantineRequest.newBuilder().setNode(clear.node().value()),
                    context);
        } else if (command instanceof Act.ClearFaults clear) {
            return of(
                    ClusterServiceGrpc.getClearFaultsMethod(),
                    ClearFaultsRequest.newBuilder().setNode(clear.node().value()),
                    context);
        } else if (command instanceof Act.DismissMissedUpdate dismiss) {
            return of(
                    ClusterServiceGrpc.getDismissMissedUpdatesMethod(),
                    DismissMissedUpdatesRequest.newBuilder()
                            .addNodes(dismiss.node().value()),
                    context);
        } else if (command instanceof Act.Keep keep) {
            return of(
                    ClusterServiceGrpc.getKeepVmMethod(),
                    KeepVmRequest.newBuilder()
                            .setVm(keep.vm().value())
                            .setNode(keep.node().value()),
                    context);
        } else if (command instanceof Act.RemoveNode remove) {
            return of(
                    ClusterServiceGrpc.getRemoveNodeMethod(),
                    RemoveNodeRequest.newBuilder()
                            .setNode(remove.node().value())
                            .setForce(remove.force()),
                    context);
        } else if (command instanceof Act.Vote vote && vote.isVoter()) {
            return of(
                    ClusterServiceGrpc.getAddVoterMethod(),
                    AddVoterRequest.newBuilder().setNode(vote.node().value()),
                    context);
        } else if (command instanceof Act.Vote vote) {
            return of(
                    ClusterServiceGrpc.getRemoveVoterMethod(),
                    RemoveVoterRequest.newBuilder().setNode(vote.node().value()).setForce(vote.force()),
                    context);
        }
        return aboutVm(command, context);
    }

    /** Makes the call, and returns the answer. */
    public Object send(ClusterServiceBlockingStub stub) {
        return ClientCalls.blockingUnaryCall(stub.getChannel(), method, stub.getCallOptions(), request);
    }

    /** Reads the call as an agent does. */
    Request decoded() {
        return RequestCodec.read(method, request);
    }

    private static OperatorCall<?> aboutVm(Act.Command command, RequestContext context) {
        if (command instanceof Act.Start start) {
            return of(
                    ClusterServiceGrpc.getStartVmMethod(),
                    StartVmRequest.newBuilder().setVm(start.vm().value()),
                    context);
        } else if (command instanceof Act.RestartVm restart) {
            return of(
                    ClusterServiceGrpc.getRestartVmMethod(),
                    RestartVmRequest.newBuilder().setVm(restart.vm().value()),
                    context);
        } else if (command instanceof Act.Stop stop) {
            return of(
                    ClusterServiceGrpc.getStopVmMethod(),
                    StopVmRequest.newBuilder().setVm(stop.vm().value()).setTurnOff(stop.turnOff()),
                    context);
        } else if (command instanceof Act.Migrate move) {
            MigrateVmRequest.Builder request =
                    MigrateVmRequest.newBuilder().setVm(move.vm().value()).setTarget(orEmpty(move.to()));
            move.kind().map(Enums.MOVE_KIND::toProto).ifPresent(request::setKind);
            if (!move.storage().isEmpty()) {
                request.setStorage(StorageCodec.toProto(move.storage()));
            }
            return of(ClusterServiceGrpc.getMigrateVmMethod(), request, context);
        } else if (command instanceof Act.FailOverReplicas failover) {
            return of(
                    ClusterServiceGrpc.getFailOverReplicasMethod(),
                    FailOverReplicasRequest.newBuilder()
                            .addAllVms(failover.vms().stream().map(VmId::value).toList())
                            .setNode(orEmpty(failover.node())),
                    context);
        } else if (command instanceof Act.TestReplicas test) {
            return of(
                    ClusterServiceGrpc.getTestReplicasMethod(),
                    TestReplicasRequest.newBuilder()
                            .addAllVms(test.vms().stream().map(VmId::value).toList())
                            .setNode(orEmpty(test.node())),
                    context);
        } else if (command instanceof Act.Cancel cancel) {
            return of(
                    ClusterServiceGrpc.getCancelVmMethod(),
                    CancelVmRequest.newBuilder().setVm(cancel.vm().value()),
                    context);
        } else if (command instanceof Act.Add add) {
            return of(
                    ClusterServiceGrpc.getAddVmMethod(),
                    AddVmRequest.newBuilder()
                            .setSpec(VmCodec.toProto(add.spec()))
                            .setNode(orEmpty(add.node()))
                            .setDesired(Enums.DESIRED_STATE.toProto(
                                    add.isRunning() ? DesiredState.RUNNING : DesiredState.OFF))
                            .setConfirmedOff(add.isConfirmedOff()),
                    context);
        } else if (command instanceof Act.Remove remove) {
            return of(
                    ClusterServiceGrpc.getRemoveVmMethod(),
                    RemoveVmRequest.newBuilder().setVm(remove.vm().value()),
                    context);
        } else if (command instanceof Act.SetVm set) {
            return of(
                    ClusterServiceGrpc.getSetVmMethod(),
                    SetVmRequest.newBuilder().setVm(set.vm().value()).putAllValues(set.values()),
                    context);
        }
        return aboutCluster(command, context);
    }

    private static OperatorCall<?> aboutCluster(Act.Command command, RequestContext context) {
        if (command instanceof Act.Disarm disarm) {
            DisarmRequest.Builder request = DisarmRequest.newBuilder();
            disarm.length().map(Times::toProto).ifPresent(request::setLength);
            disarm.tolerate().map(Times::toProto).ifPresent(request::setToleratedInterruption);
            return of(
                    ClusterServiceGrpc.getDisarmMethod(),
                    request,
                    context.toBuilder().setReason(disarm.reason()).build());
        } else if (command instanceof Act.StopCluster stop) {
            StopClusterRequest.Builder request = StopClusterRequest.newBuilder();
            stop.deadline().map(Times::toProto).ifPresent(request::setDeadline);
            return of(ClusterServiceGrpc.getStopClusterMethod(), request, context);
        } else if (command instanceof Act.Arm) {
            return of(ClusterServiceGrpc.getArmMethod(), ArmRequest.newBuilder(), context);
        } else if (command instanceof Act.Configure change) {
            return of(
                    ClusterServiceGrpc.getSetConfigMethod(),
                    SetConfigRequest.newBuilder().putAllValues(change.values()),
                    context);
        } else if (command instanceof Act.Balance) {
            return of(ClusterServiceGrpc.getBalanceMethod(), BalanceRequest.newBuilder(), context);
        } else if (command instanceof Act.AddRule add) {
            return of(
                    ClusterServiceGrpc.getAddRuleMethod(),
                    AddRuleRequest.newBuilder().setRule(PolicyCodec.toProto(add.rule())),
                    context);
        } else if (command instanceof Act.RemoveRule remove) {
            return of(
                    ClusterServiceGrpc.getRemoveRuleMethod(),
                    RemoveRuleRequest.newBuilder().setName(remove.name()),
                    context);
        } else if (command instanceof Act.SetRack set) {
            return of(
                    ClusterServiceGrpc.getSetRackMethod(),
                    SetRackRequest.newBuilder()
                            .setRack(PlacementCodec.toProto(Racks.of(List.of(set.rack())))
                                    .get(0)),
                    context);
        } else if (command instanceof Act.RemoveRack remove) {
            return of(
                    ClusterServiceGrpc.getRemoveRackMethod(),
                    RemoveRackRequest.newBuilder().setName(remove.name()),
                    context);
        } else if (command instanceof Act.ForceQuorum) {
            return of(ClusterServiceGrpc.getForceQuorumMethod(), ForceQuorumRequest.newBuilder(), context);
        } else if (command instanceof Act.CommitUpgrade) {
            return of(ClusterServiceGrpc.getCommitUpgradeMethod(), CommitUpgradeRequest.newBuilder(), context);
        } else if (command instanceof Act.CancelOperation cancel) {
            return of(
                    ClusterServiceGrpc.getCancelOperationMethod(),
                    CancelOperationRequest.newBuilder().setId(cancel.id()),
                    context);
        }
        throw new AssertionError("unhandled command: " + command);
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
