package io.drover.codec;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.HostEndpoint;
import io.drover.model.node.HostFault;
import io.drover.model.node.HostIdentity;
import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeHome;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.PowerCycle;
import io.drover.model.node.ProbeStatus;
import io.drover.model.node.ProofKind;
import io.drover.model.node.UnmanagedGuests;
import io.drover.model.vm.Assignment;
import io.drover.model.vm.Assignments;
import io.drover.model.windows.WindowsNotes;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.AssignmentsRecord;
import io.drover.proto.v1.FencingDetails;
import io.drover.proto.v1.LiveRecord;
import io.drover.proto.v1.Provenance;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Converts stored node data to and from messages. Every {@code fromProto} throws {@link IllegalArgumentException} if a
 * name or enum value is invalid in the model.
 */
public final class NodeCodec {
    private NodeCodec() {}

    public static io.drover.proto.v1.NodeRecord toProto(NodeRecord node, Provenance provenance) {
        io.drover.proto.v1.NodeRecord.Builder message = io.drover.proto.v1.NodeRecord.newBuilder()
                .setProvenance(provenance)
                .setName(node.id().value())
                .setIncarnation(node.incarnation())
                .setFencing(Enums.FENCING_STATE.toProto(node.fencing()))
                .setFencingProof(node.fencingProof())
                .setMode(Enums.NODE_MODE.toProto(node.mode()))
                .setDrainStatus(Enums.DRAIN_STATUS.toProto(node.drainStatus()))
                .setDrainOperation(IdCodec.orEmpty(node.drainOperation()))
                .setVoter(node.voter())
                .setFaultDomain(node.faultDomain())
                .setReason(node.reason())
                .setActor(node.actor())
                .addAllDepartures(node.departures().stream().map(Times::toProto).toList())
                .setWitness(node.witness())
                .setMayHoldEarlierLease(node.mayHoldEarlierLease())
                .setConfirmedOff(node.confirmedOff())
                .setWindowsPause(IdCodec.orEmpty(node.windowsPause()))
                .setStrangers(toProto(node.unmanaged()));
        node.faults().forEach(fault -> message.addFaults(toProto(fault)));
        if (node.isPausedByUpdate()) {
            message.setUpdateDrain(message.getDrainOperation());
        }
        if (node.readsVotersOnJoin()) {
            message.setReadsVotersIncarnation(node.incarnation());
        }
        node.powerCycle()
                .ifPresent(cycle -> message.setPowerCycle(io.drover.proto.v1.PowerCycle.newBuilder()
                        .setSince(Times.toProto(cycle.since()))
                        .setWasOn(cycle.stage() != PowerCycle.Stage.DECIDED)
                        .setOff(cycle.isOff())));
        if (node.proof() != ProofKind.NONE || node.powerOffRequestedAt().isPresent()) {
            FencingDetails.Builder details = message.getFencingDetailsBuilder()
                    .setIncarnation(node.incarnation())
                    .setProof(Enums.PROOF_KIND.toProto(node.proof()));
            node.powerOffRequestedAt().map(Times::toProto).ifPresent(details::setPowerOffRequestedAt);
        }
        if (!node.host().equals(HostIdentity.UNKNOWN)) {
            message.getHostBuilder()
                    .setComputer(node.host().computer())
                    .addAllEndpoints(toProto(node.host().endpoints()))
                    .addAllReachedBy(node.host().reachedBy().stream()
                            .map(NodeId::value)
                            .sorted()
                            .toList());
        }
        if (!node.windows().equals(WindowsNotes.NONE)) {
            message.setWindows(WindowsNotesCodec.toProto(node.windows()));
        }
        node.stoppedRoles().forEach(role -> message.addStoppedRoles(WindowsNotesCodec.toProto(role)));
        if (node.isVoteChosen()) {
            message.setVoteChosen(true);
        }
        if (!node.home().equals(NodeHome.UNKNOWN)) {
            message.setHome(toProto(node.home()));
        }
        node.quarantinedUntil().map(Times::toProto).ifPresent(message::setQuarantinedUntil);
        node.expectedBack()
                .map(Times::toProto)
                .ifPresent(due -> message.setExpectedBack(due).setStoppingIncarnation(node.incarnation()));
        return message.build();
    }

    public static NodeRecord fromProto(io.drover.proto.v1.NodeRecord message) {
        FencingDetails details = message.getFencingDetails().getIncarnation() == message.getIncarnation()
                ? message.getFencingDetails()
                : FencingDetails.getDefaultInstance();
        return new NodeRecord(
                new NodeId(message.getName()),
                message.getIncarnation(),
                Enums.FENCING_STATE.fromProto(message.getFencing()),
                message.getFencingProof(),
                Enums.NODE_MODE.fromProto(message.getMode()),
                Enums.DRAIN_STATUS.fromProto(message.getDrainStatus()),
                IdCodec.operation(message.getDrainOperation()),
                message.getVoter(),
                message.getFaultDomain(),
                message.getReason(),
                message.getActor(),
                message.getDeparturesList().stream().map(Times::fromProto).toList(),
                message.hasQuarantinedUntil()
                        ? Optional.of(Times.fromProto(message.getQuarantinedUntil()))
                        : Optional.empty(),
                message.getWitness(),
                fromProto(message.getStrangers()),
                fromProto(message.getHome()),
                expectedBack(message),
                message.getMayHoldEarlierLease(),
                message.getConfirmedOff(),
                IdCodec.operation(message.getWindowsPause()),
                message.getVoteChosen(),
                message.getFaultsList().stream().map(NodeCodec::fromProto).toList(),
                message.hasUpdateDrain() && message.getUpdateDrain().equals(message.getDrainOperation()),
                message.hasReadsVotersIncarnation() && message.getReadsVotersIncarnation() == message.getIncarnation(),
                powerCycle(message),
                Enums.PROOF_KIND.find(details.getProof()).orElse(ProofKind.NONE),
                details.hasPowerOffRequestedAt()
                        ? Optional.of(Times.fromProto(details.getPowerOffRequestedAt()))
                        : Optional.empty(),
                new HostIdentity(
                        message.getHost().getComputer(),
                        fromProto(message.getHost().getEndpointsList()),
                        message.getHost().getReachedByList().stream()
                                .map(NodeId::new)
                                .collect(Collectors.toSet())),
                WindowsNotesCodec.fromProto(message.getWindows()),
                message.getStoppedRolesList().stream()
                        .map(WindowsNotesCodec::fromProto)
                        .toList());
    }

    public static List<io.drover.proto.v1.HostEndpoint> toProto(List<HostEndpoint> endpoints) {
        return endpoints.stream()
                .map(endpoint -> io.drover.proto.v1.HostEndpoint.newBuilder()
                        .setAddress(endpoint.address())
                        .setIdentity(endpoint.identity())
                        .build())
                .toList();
    }

    public static List<HostEndpoint> fromProto(List<io.drover.proto.v1.HostEndpoint> messages) {
        return messages.stream()
                .map(message -> new HostEndpoint(message.getAddress(), message.getIdentity()))
                .toList();
    }

    public static io.drover.proto.v1.HostFault toProto(HostFault fault) {
        return io.drover.proto.v1.HostFault.newBuilder()
                .setProbe(fault.found().name())
                .setLevel(Enums.HEALTH_LEVEL.toProto(fault.found().level()))
                .setEvidence(fault.found().evidence())
                .setSince(Times.toProto(fault.found().since()))
                .setCleared(fault.isCleared())
                .build();
    }

    private static HostFault fromProto(io.drover.proto.v1.HostFault message) {
        ProbeStatus found = new ProbeStatus(
                message.getProbe(),
                Enums.HEALTH_LEVEL.fromProto(message.getLevel()),
                message.getEvidence(),
                Times.fromProto(message.getSince()),
                true);
        return new HostFault(found, message.getCleared());
    }

    private static Optional<PowerCycle> powerCycle(io.drover.proto.v1.NodeRecord message) {
        if (!message.hasPowerCycle()) {
            return Optional.empty();
        }
        io.drover.proto.v1.PowerCycle cycle = message.getPowerCycle();
        PowerCycle.Stage before = cycle.getWasOn() ? PowerCycle.Stage.WAS_ON : PowerCycle.Stage.DECIDED;
        return Optional.of(
                new PowerCycle(Times.fromProto(cycle.getSince()), cycle.getOff() ? PowerCycle.Stage.OFF : before));
    }

    private static Optional<Instant> expectedBack(io.drover.proto.v1.NodeRecord message) {
        long stopping = message.getStoppingIncarnation();
        return message.hasExpectedBack() && (stopping == 0 || stopping == message.getIncarnation())
                ? Optional.of(Times.fromProto(message.getExpectedBack()))
                : Optional.empty();
    }

    private static io.drover.proto.v1.Strangers toProto(UnmanagedGuests unmanaged) {
        return io.drover.proto.v1.Strangers.newBuilder()
                .setIncarnation(unmanaged.incarnation())
                .addAllVms(unmanaged.vms().stream().map(VmId::value).toList())
                .addAllLostVms(unmanaged.lost().stream().map(VmId::value).toList())
                .build();
    }

    private static UnmanagedGuests fromProto(io.drover.proto.v1.Strangers message) {
        return new UnmanagedGuests(
                message.getIncarnation(),
                new TreeSet<>(message.getVmsList().stream().map(VmId::new).toList()),
                new TreeSet<>(message.getLostVmsList().stream().map(VmId::new).toList()));
    }

    public static LiveRecord toProto(LiveNode live, Provenance provenance) {
        return LiveRecord.newBuilder()
                .setProvenance(provenance)
                .setName(live.id().value())
                .setIncarnation(live.incarnation())
                .setGrpcAddress(live.grpcAddress())
                .setHttpAddress(live.httpAddress())
                .setVersion(live.version())
                .setFolder(live.folder())
                .setBootId(live.bootId())
                .build();
    }

    public static LiveNode fromProto(LiveRecord message) {
        return new LiveNode(
                new NodeId(message.getName()),
                message.getIncarnation(),
                message.getGrpcAddress(),
                message.getHttpAddress(),
                message.getVersion(),
                message.getFolder(),
                message.getBootId());
    }

    public static AssignmentsRecord toProto(Assignments assignments, Provenance provenance) {
        AssignmentsRecord.Builder message = AssignmentsRecord.newBuilder()
                .setProvenance(provenance)
                .setNode(assignments.node().value());
        for (Assignment assignment : assignments.byVm().values()) {
            message.addAssignments(io.drover.proto.v1.Assignment.newBuilder()
                    .setVm(assignment.vm().value())
                    .setGeneration(assignment.generation())
                    .setRevision(assignment.revision())
                    .setRole(Enums.ASSIGNMENT_ROLE.toProto(assignment.role())));
        }
        return message.build();
    }

    public static Assignments fromProto(AssignmentsRecord message) {
        SortedMap<VmId, Assignment> byVm = new TreeMap<>();
        for (io.drover.proto.v1.Assignment each : message.getAssignmentsList()) {
            VmId vm = new VmId(each.getVm());
            byVm.put(
                    vm,
                    new Assignment(
                            vm,
                            each.getGeneration(),
                            each.getRevision(),
                            Enums.ASSIGNMENT_ROLE.fromProto(each.getRole())));
        }
        return new Assignments(new NodeId(message.getNode()), byVm);
    }

    public static io.drover.proto.v1.NodeHome toProto(NodeHome home) {
        return io.drover.proto.v1.NodeHome.newBuilder()
                .setFolder(home.folder())
                .addAllCards(home.cards())
                .setGrpcAddress(home.grpcAddress())
                .build();
    }

    static NodeHome fromProto(io.drover.proto.v1.NodeHome message) {
        return new NodeHome(message.getFolder(), new TreeSet<>(message.getCardsList()), message.getGrpcAddress());
    }
}
