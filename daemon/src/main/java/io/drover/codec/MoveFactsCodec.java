package io.drover.codec;

import io.drover.model.Labelled;
import io.drover.model.report.MoveFacts;
import io.drover.model.vm.ProcessorVector;
import io.drover.proto.v1.MigrationFacts;
import io.drover.proto.v1.VmMoveFacts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Converts {@link MoveFacts}. What a message lacks is unread, and so is all of it from an agent of release 0.8. */
final class MoveFactsCodec {

    private MoveFactsCodec() {}

    static io.drover.proto.v1.MoveFacts toProto(MoveFacts facts) {
        io.drover.proto.v1.MoveFacts.Builder message = io.drover.proto.v1.MoveFacts.newBuilder()
                .setWindows(facts.windows())
                .addAllProcessor(toProto(facts.processor()));
        facts.switchesWithoutLink()
                .ifPresent(names -> message.setLinksRead(true).addAllSwitchesWithoutLink(new TreeSet<>(names)));
        facts.migration()
                .ifPresent(settings -> message.getMigrationBuilder()
                        .setOn(settings.isOn())
                        .setLogin(settings.login().label())
                        .setListens(settings.listens())
                        .addAllSubnets(new TreeSet<>(settings.subnets())));
        facts.vms().forEach((id, vm) -> message.putVms(id, toProto(vm)));
        return message.build();
    }

    static MoveFacts fromProto(io.drover.proto.v1.MoveFacts message) {
        return new MoveFacts(
                message.getWindows(),
                fromProto(message.getProcessorList()),
                message.getLinksRead()
                        ? Optional.of(Set.copyOf(message.getSwitchesWithoutLinkList()))
                        : Optional.empty(),
                fromProto(message.getMigration()),
                message.getVmsMap().entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, vm -> fromProto(vm.getValue()))));
    }

    private static Optional<MoveFacts.Migration> fromProto(MigrationFacts message) {
        return Labelled.find(MoveFacts.Login.class, message.getLogin())
                .map(login -> new MoveFacts.Migration(
                        message.getOn(), login, message.getListens(), Set.copyOf(message.getSubnetsList())));
    }

    private static VmMoveFacts toProto(MoveFacts.Vm vm) {
        return VmMoveFacts.newBuilder()
                .setCpus(vm.cpus())
                .addAllNetworks(vm.networks())
                .setTraits(TraitsCodec.toProto(vm.traits()))
                .addAllStorage(vm.storage())
                .addAllLocalImages(vm.localImages())
                .setPassThroughDisks(vm.passThroughDisks())
                .addAllProcessor(toProto(vm.processor()))
                .build();
    }

    private static MoveFacts.Vm fromProto(VmMoveFacts message) {
        return new MoveFacts.Vm(
                message.getCpus(),
                message.getNetworksList(),
                TraitsCodec.fromProto(message.getTraits()),
                message.getStorageList(),
                message.getLocalImagesList(),
                message.getPassThroughDisks(),
                fromProto(message.getProcessorList()));
    }

    private static List<io.drover.proto.v1.ProcessorVector> toProto(List<ProcessorVector> vectors) {
        return vectors.stream()
                .map(vector -> io.drover.proto.v1.ProcessorVector.newBuilder()
                        .setId(vector.id())
                        .setOperation(vector.operation())
                        .setBits(vector.bits())
                        .build())
                .toList();
    }

    private static List<ProcessorVector> fromProto(List<io.drover.proto.v1.ProcessorVector> messages) {
        return messages.stream()
                .map(vector -> new ProcessorVector(vector.getId(), vector.getOperation(), vector.getBits()))
                .toList();
    }
}
