package io.drover.transport;

import io.drover.codec.Enums;
import io.drover.engine.migration.Refusal;
import io.drover.hypervisor.MoveFindings;
import io.drover.hypervisor.Reception;
import io.drover.model.Finding;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.Severity;
import io.drover.proto.v1.CheckGuestResponse;
import io.drover.proto.v1.CheckReceptionResponse;
import io.drover.proto.v1.Objection;
import java.util.List;

/** Converts objections to and from the wire format. */
final class ObjectionCodec {
    /** The problem name for disks that a target does not reach. */
    static final String STORAGE = "STORAGE";

    private ObjectionCodec() {}

    static List<Objection> toWire(VmId vm, NodeId source, NodeId target, List<Finding<String>> objections) {
        return objections.stream()
                .map(each -> toWire(each)
                        .setVm(vm.value())
                        .setSource(source.value())
                        .setTarget(target.value())
                        .build())
                .toList();
    }

    private static Objection.Builder toWire(Finding<String> objection) {
        return Objection.newBuilder()
                .setProblem(objection.kind())
                .setText(objection.text())
                .setRemedy(objection.remedy())
                .setSeverity(Enums.SEVERITY.toProto(objection.rulesOut() ? Severity.ERROR : Severity.WARNING));
    }

    static CheckReceptionResponse toWire(Reception reception) {
        CheckReceptionResponse.Builder message = CheckReceptionResponse.newBuilder()
                .setEndpoint(reception.endpoint())
                .setProcessors(reception.processors())
                .addAllNetworks(reception.networks());
        reception.objections().forEach(each -> message.addObjections(toWire(each)));
        return message.build();
    }

    /**
     * Decodes a target's response.
     *
     * @throws IllegalArgumentException if a severity is missing or unknown
     */
    static Reception fromWire(CheckReceptionResponse message) {
        return new Reception(
                message.getEndpoint(),
                message.getProcessors(),
                message.getNetworksList(),
                fromWire(message.getObjectionsList()));
    }

    static CheckGuestResponse toWire(List<Finding<String>> objections) {
        CheckGuestResponse.Builder message = CheckGuestResponse.newBuilder();
        objections.forEach(each -> message.addObjections(toWire(each)));
        return message.build();
    }

    /**
     * Reads objections without their nodes.
     *
     * @throws IllegalArgumentException if a severity is missing or unknown
     */
    static List<Finding<String>> fromWire(List<Objection> objections) {
        return objections.stream()
                .map(each -> Finding.of(each.getProblem(), effect(each), each.getText(), each.getRemedy()))
                .toList();
    }

    /** The wire has one severity for a warning and for an inconclusive check, so the kind tells the two apart. */
    private static Finding.Effect effect(Objection message) {
        if (Enums.SEVERITY.fromProto(message.getSeverity()) == Severity.ERROR) {
            return Finding.Effect.DEFEATS;
        }
        return message.getProblem().equals(MoveFindings.NOT_KNOWN) ? Finding.Effect.UNCHECKED : Finding.Effect.WARNS;
    }

    /** Converts a refusal to an objection, using the hypervisors' problem names. */
    static Finding<String> of(Refusal refusal) {
        String problem = switch (refusal.cause()) {
            case NOT_ENOUGH_MEMORY -> "NO_RESOURCES";
            case NO_SLOT -> "BUSY_RETRY";
            case STALE_RECORD -> "INVALID_STATE";
            case INCOMPATIBLE_CPU -> "INCOMPATIBLE_CPU";
            case STORAGE_UNREACHABLE -> STORAGE;
            case NETWORK_MISSING -> "INCOMPATIBLE_SWITCH";
            case TRANSPORT_UNSUPPORTED -> "UNSUPPORTED";
            case NOT_ACCEPTING -> "NOT_ACCEPTING";
            case HYPERVISOR_FAILED -> "ALREADY_THERE";
            case NO_LEASE -> "NO_LEASE";
        };
        // A move can wait for a slot. The other problems need intervention.
        Finding.Effect effect = problem.equals("BUSY_RETRY") ? Finding.Effect.WARNS : Finding.Effect.DEFEATS;
        return Finding.of(problem, effect, refusal.text(), refusal.remedy());
    }
}
