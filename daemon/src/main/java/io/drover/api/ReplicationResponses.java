package io.drover.api;

import io.drover.engine.coordinator.status.ReplicationAssessment;
import io.drover.model.vm.Replication;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.ReplicationStatus;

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
                        .setRemedy(finding.remedy()));
        return status.build();
    }
}
