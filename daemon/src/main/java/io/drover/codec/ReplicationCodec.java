package io.drover.codec;

import io.drover.model.Labelled;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.report.ReplicaOrder;
import io.drover.model.report.ReplicaResult;
import io.drover.model.vm.PlannedFailover;
import io.drover.model.vm.ReplicaRecord;
import io.drover.model.vm.ReplicatedCopy;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationHealth;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import io.drover.model.vm.StartAction;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.ReplicationReport;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** Converts the reports, orders and records about Hyper-V Replica. A label of a newer release reads as unknown. */
public final class ReplicationCodec {
    private ReplicationCodec() {}

    static ReplicationReport toProto(Replication copy) {
        ReplicationReport.Builder message = ReplicationReport.newBuilder()
                .setRole(copy.role().label())
                .setState(copy.state().label())
                .setPeer(copy.peer())
                .setInterval(Times.toProto(copy.interval()))
                .addAllExcludedDisks(copy.excludedDisks())
                .addAllDiskSizes(copy.diskSizes())
                .addAllSwitches(copy.switches())
                .setReplicaServer(copy.isReplicaServer())
                .setStartAction(copy.startAction().label())
                .setExtended(copy.isExtended())
                .setExtendedReplica(copy.isExtendedReplica())
                .setHypervisorHealth(copy.hypervisorHealth().label())
                .setTestCopy(copy.hasTestCopy())
                .setStartupMemory(copy.startupMemory())
                .setProcessors(copy.processors())
                .setClusterRole(copy.isClusterRole());
        copy.arrivedAt().map(Times::toProto).ifPresent(message::setArrivedAt);
        copy.dataAge().map(Times::toProto).ifPresent(message::setDataAge);
        copy.age().map(Times::toProto).ifPresent(message::setAge);
        return message.build();
    }

    static Replication fromProto(ReplicationReport message) {
        return new Replication(
                Labelled.find(ReplicationRole.class, message.getRole()).orElse(ReplicationRole.UNKNOWN),
                Labelled.find(ReplicationState.class, message.getState()).orElse(ReplicationState.UNKNOWN),
                message.getPeer(),
                Times.fromProto(message.getInterval()),
                message.hasAge() ? Optional.of(Times.fromProto(message.getAge())) : Optional.empty(),
                message.getExcludedDisksList(),
                message.getDiskSizesList(),
                message.getSwitchesList(),
                message.getReplicaServer(),
                startAction(message.getStartAction()),
                message.getExtended(),
                message.getExtendedReplica(),
                message.getTestCopy(),
                message.getClusterRole(),
                message.hasArrivedAt() ? Optional.of(Times.fromProto(message.getArrivedAt())) : Optional.empty(),
                message.hasDataAge() ? Optional.of(Times.fromProto(message.getDataAge())) : Optional.empty(),
                Labelled.find(ReplicationHealth.class, message.getHypervisorHealth())
                        .orElse(ReplicationHealth.UNKNOWN),
                message.getStartupMemory(),
                message.getProcessors());
    }

    private static StartAction startAction(String label) {
        return Labelled.find(StartAction.class, label).orElse(StartAction.UNKNOWN);
    }

    static io.drover.proto.v1.ReplicaRecord toProto(ReplicaRecord replica) {
        var message = io.drover.proto.v1.ReplicaRecord.newBuilder()
                .setStartAction(replica.startAction().label())
                .setFailoverPending(replica.isFailoverPending())
                .setOldCopyMayStart(replica.mayOldCopyStart())
                .addAllUnreplicatedDisks(replica.unreplicatedDisks());
        replica.lastTest().ifPresent(test -> message.setLastTest(toProto(test)));
        replica.planned().ifPresent(planned -> message.setPlanned(toProto(planned)));
        return message.build();
    }

    static ReplicaRecord fromProto(io.drover.proto.v1.ReplicaRecord message) {
        return new ReplicaRecord(
                startAction(message.getStartAction()),
                message.getFailoverPending(),
                message.hasLastTest() ? Optional.of(fromProto(message.getLastTest())) : Optional.empty(),
                message.hasPlanned() ? Optional.of(fromProto(message.getPlanned())) : Optional.empty(),
                message.getOldCopyMayStart(),
                message.getUnreplicatedDisksList());
    }

    private static io.drover.proto.v1.PlannedFailover toProto(PlannedFailover planned) {
        var message = io.drover.proto.v1.PlannedFailover.newBuilder()
                .setOperation(planned.operation().value())
                .setAttempt(planned.attempt())
                .setSource(planned.source().value())
                .setTarget(planned.target().value())
                .setStage(planned.stage().label())
                .setSince(Times.toProto(planned.since()))
                .setPercent(planned.percent())
                .setFailure(planned.failure());
        planned.owesStart().ifPresent(message::setOwesStart);
        return message.build();
    }

    /** No stage can stand in for an unknown one, so that makes the record unreadable. */
    private static PlannedFailover fromProto(io.drover.proto.v1.PlannedFailover message) {
        return new PlannedFailover(
                new OperationId(message.getOperation()),
                message.getAttempt(),
                new NodeId(message.getSource()),
                new NodeId(message.getTarget()),
                Labelled.find(PlannedFailover.Stage.class, message.getStage())
                        .orElseThrow(() -> new IllegalArgumentException(
                                "unknown stage of a planned failover: " + message.getStage())),
                Times.fromProto(message.getSince()),
                message.getPercent(),
                message.getFailure(),
                message.hasOwesStart() ? OptionalLong.of(message.getOwesStart()) : OptionalLong.empty());
    }

    public static io.drover.proto.v1.ReplicaTest toProto(ReplicaRecord.TestResult test) {
        return io.drover.proto.v1.ReplicaTest.newBuilder()
                .setOperation(test.operation().value())
                .setAt(Times.toProto(test.at()))
                .setPassed(test.hasPassed())
                .build();
    }

    private static ReplicaRecord.TestResult fromProto(io.drover.proto.v1.ReplicaTest message) {
        return new ReplicaRecord.TestResult(
                new OperationId(message.getOperation()), Times.fromProto(message.getAt()), message.getPassed());
    }

    public static io.drover.proto.v1.ReplicaOrder toProto(ReplicaOrder order) {
        var message = io.drover.proto.v1.ReplicaOrder.newBuilder()
                .setKind(order.kind().label())
                .setVm(order.vm().value())
                .setHypervisorId(order.hypervisorId())
                .setOperation(order.operation().map(OperationId::value).orElse(""))
                .setAttempt(order.attempt());
        order.ownDelay().map(Times::toProto).ifPresent(message::setOwnDelay);
        return message.build();
    }

    /** Returns empty for an order that only a newer release knows. */
    public static Optional<ReplicaOrder> fromProto(io.drover.proto.v1.ReplicaOrder message) {
        Optional<OperationId> operation =
                Optional.of(message.getOperation()).filter(id -> !id.isEmpty()).map(OperationId::new);
        Optional<Duration> ownDelay =
                message.hasOwnDelay() ? Optional.of(Times.fromProto(message.getOwnDelay())) : Optional.empty();
        return Labelled.find(ReplicaOrder.Kind.class, message.getKind())
                .map(kind -> new ReplicaOrder(
                        kind,
                        new VmId(message.getVm()),
                        message.getHypervisorId(),
                        operation,
                        message.getAttempt(),
                        ownDelay));
    }

    static io.drover.proto.v1.ReplicaResult toProto(ReplicaResult result) {
        var message = io.drover.proto.v1.ReplicaResult.newBuilder()
                .setOrder(toProto(result.order()))
                .setOutcome(result.outcome().label())
                .setText(result.text())
                .setPercent(result.percent());
        result.copy()
                .ifPresent(copy -> message.getCopyBuilder()
                        .setRole(copy.role().label())
                        .setState(copy.state().label())
                        .setOff(copy.isOff())
                        .setPlanned(copy.isPlanned()));
        return message.build();
    }

    static Optional<ReplicaResult> fromProto(io.drover.proto.v1.ReplicaResult message) {
        ReplicaResult.Outcome outcome =
                Labelled.find(ReplicaResult.Outcome.class, message.getOutcome()).orElse(ReplicaResult.Outcome.FAILED);
        Optional<ReplicatedCopy> copy =
                message.hasCopy() ? Optional.of(fromProto(message.getCopy())) : Optional.empty();
        return fromProto(message.getOrder())
                .map(order -> new ReplicaResult(order, outcome, message.getText(), copy, message.getPercent()));
    }

    private static ReplicatedCopy fromProto(io.drover.proto.v1.ReplicatedCopy message) {
        return new ReplicatedCopy(
                Labelled.find(ReplicationRole.class, message.getRole()).orElse(ReplicationRole.UNKNOWN),
                Labelled.find(ReplicationState.class, message.getState()).orElse(ReplicationState.UNKNOWN),
                message.getOff(),
                message.getPlanned());
    }
}
