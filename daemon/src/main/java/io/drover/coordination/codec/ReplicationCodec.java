package io.drover.coordination.codec;

import io.drover.model.Labelled;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.ReplicationReport;
import java.util.Optional;

/** Converts what hosts report about Hyper-V Replica. A label of a newer release reads as unknown. */
final class ReplicationCodec {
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
                .setReplicaServer(copy.isReplicaServer());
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
                message.getReplicaServer());
    }
}
