package io.drover.api;

import io.drover.codec.ReplicationCodec;
import io.drover.engine.coordinator.scheduling.targets.ReplicaRecovery;
import io.drover.engine.coordinator.view.ReplicationAssessment;
import io.drover.model.NodeId;
import io.drover.model.vm.Replication;
import io.drover.model.vm.VmRecord;
import io.drover.platform.messages.RemedyMessages;
import io.drover.platform.messages.RemedyText;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.HostScript;
import io.drover.proto.v1.ReplicationStatus;
import java.time.temporal.ChronoUnit;

/** Builds the Hyper-V Replica part of a VM's status. Pure. */
final class ReplicationResponses {
    private ReplicationResponses() {}

    static ReplicationStatus of(ReplicationAssessment assessment) {
        Replication facts = assessment.facts();
        ReplicationStatus.Builder status = ReplicationStatus.newBuilder()
                .setHealth(assessment.health().label())
                .setRole(facts.role().label())
                .setState(facts.state().label())
                .setPeer(facts.peer());
        if (!facts.interval().isZero()) {
            status.setInterval(Times.toProto(facts.interval()));
        }
        facts.age().map(Times::toProto).ifPresent(status::setAge);
        assessment
                .findings()
                .forEach(finding -> status.addFindingsBuilder()
                        .setKind(finding.kind().label())
                        .setText(finding.text())
                        .setRemedy(RemedyText.of(finding.remedy()))
                        .addAllRemedySteps(RemedyMessages.toProto(finding.remedy()))
                        .addAllSteps(finding.steps().stream()
                                .map(ReplicationResponses::of)
                                .toList()));
        return status.build();
    }

    static HostScript of(ReplicationAssessment.Script script) {
        return HostScript.newBuilder()
                .setHost(script.host())
                .addAllLines(script.lines())
                .build();
    }

    static io.drover.proto.v1.ReplicaRecovery of(ReplicaRecovery recovery) {
        VmRecord vm = recovery.vm();
        var message = io.drover.proto.v1.ReplicaRecovery.newBuilder()
                .setVm(vm.id().value())
                .setSource(vm.phase().node().map(NodeId::value).orElse(""))
                .setTarget(recovery.target().map(NodeId::value).orElse(""))
                .setMemory(vm.spec().atRest().memory())
                .setStartAction(recovery.oldCopy().label())
                .addAllWarnings(recovery.warnings());
        recovery.replica().ifPresent(replica -> {
            replica.replication().age().map(Times::toProto).ifPresent(message::setCopyAge);
            replica.safeUntil()
                    .map(time -> Times.toProto(time.truncatedTo(ChronoUnit.SECONDS)))
                    .ifPresent(message::setSafeUntil);
        });
        vm.replica().lastTest().ifPresent(test -> message.setLastTest(ReplicationCodec.toProto(test)));
        recovery.obstacles().forEach(obstacle -> message.addObstacles(ObstacleCodec.toProto(obstacle)));
        return message.build();
    }
}
