package io.drover.api;

import io.drover.codec.Enums;
import io.drover.codec.NodeCodec;
import io.drover.codec.PolicyCodec;
import io.drover.codec.ReplicationCodec;
import io.drover.codec.TraitsCodec;
import io.drover.codec.VmCodec;
import io.drover.engine.coordinator.CancelOrder;
import io.drover.engine.coordinator.NodeOrders;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.node.LeaseState;
import io.drover.model.node.ProbeStatus;
import io.drover.model.node.RenewalSeen;
import io.drover.model.node.VoterSet;
import io.drover.model.operation.MoveProgress;
import io.drover.model.report.AbilityReport;
import io.drover.model.report.GuestReport;
import io.drover.model.report.GuestWait;
import io.drover.model.report.HealthReport;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.LeaseReport;
import io.drover.model.report.NodeReport;
import io.drover.model.report.PartialReport;
import io.drover.model.report.PollReport;
import io.drover.model.report.ResourceReport;
import io.drover.model.text.Printable;
import io.drover.model.vm.Vitals;
import io.drover.model.windows.ReadingOrder;
import io.drover.platform.messages.Times;
import io.drover.platform.messages.TurnReportCodec;
import io.drover.proto.v1.Cancellation;
import io.drover.proto.v1.ReportPart;
import io.drover.proto.v1.ReportRequest;
import io.drover.proto.v1.ReportResponse;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Converts agent reports to and from messages. */
public final class ReportCodec {

    private ReportCodec() {}

    static ReportResponse.Builder toProto(NodeOrders orders) {
        ReportResponse.Builder message = ReportResponse.newBuilder();
        orders.windows().map(WindowsCodec::toProto).ifPresent(message::setWindowsOrder);
        if (!orders.reading().equals(ReadingOrder.NONE)) {
            message.setWindowsReading(SignalCodec.toProto(orders.reading()));
        }
        orders.roles().forEach(order -> message.addRoleOrders(WindowsCodec.toProto(order)));
        orders.power().forEach(order -> message.addPowerOrders(RolePowerCodec.toProto(order)));
        orders.practiceProbe().map(FencingCodec::toProto).ifPresent(message::setPracticeProbe);
        orders.shares()
                .forEach((share, disks) ->
                        message.addShareSamplesBuilder().setShare(share).addAllDisks(disks));
        orders.identifiers().forEach((vm, identifier) -> message.putIdentifiers(vm.value(), identifier));
        orders.closings().forEach(order -> FencingCodec.add(order, message));
        orders.observations().forEach(order -> message.addObservations(FencingCodec.toProto(order)));
        orders.replicas().forEach(order -> message.addReplicaOrders(ReplicationCodec.toProto(order)));
        return message.addAllDisks(orders.disks())
                .addAllResets(orders.resets().stream().map(VmId::value).toList())
                .addAllResumes(orders.resumes().stream().map(VmId::value).toList())
                .addAllCleared(orders.cleared().stream().map(VmId::value).toList())
                .addAllSeparations(
                        orders.separations().stream().map(VmId::value).toList())
                .addAllCancellations(orders.cancellations().stream()
                        .map(ReportCodec::toProto)
                        .toList())
                .addAllListings(orders.listings().stream().map(VmId::value).toList());
    }

    static NodeOrders fromProto(ReportResponse response) {
        Map<String, List<String>> shares = new HashMap<>();
        response.getShareSamplesList()
                .forEach(sample -> shares.put(sample.getShare(), List.copyOf(sample.getDisksList())));
        Map<VmId, String> identifiers = new HashMap<>();
        response.getIdentifiersMap().forEach((vm, identifier) -> identifiers.put(new VmId(vm), identifier));
        return new NodeOrders(
                response.getCancellationsList().stream()
                        .map(ReportCodec::fromProto)
                        .toList(),
                new TreeSet<>(response.getListingsList().stream().map(VmId::new).toList()),
                shares,
                response.getDisksList(),
                FencingCodec.closings(response),
                response.getObservationsList().stream()
                        .map(FencingCodec::fromProto)
                        .toList(),
                response.getSeparationsList().stream().map(VmId::new).toList(),
                WindowsCodec.fromProto(response.getWindowsOrder()),
                SignalCodec.fromProto(response.getWindowsReading()),
                response.getRoleOrdersList().stream()
                        .map(WindowsCodec::fromProto)
                        .toList(),
                response.getPowerOrdersList().stream()
                        .flatMap(order -> RolePowerCodec.fromProto(order).stream())
                        .toList(),
                response.getClearedList().stream().map(VmId::new).toList(),
                response.getResetsList().stream().map(VmId::new).toList(),
                response.getResumesList().stream().map(VmId::new).toList(),
                identifiers,
                response.getReplicaOrdersList().stream()
                        .flatMap(order -> ReplicationCodec.fromProto(order).stream())
                        .toList(),
                FencingCodec.practiceProbe(response));
    }

    private static Cancellation toProto(CancelOrder order) {
        return Cancellation.newBuilder()
                .setVm(order.vm().value())
                .setOperation(order.operation().value())
                .setAttempt(order.attempt())
                .setReason(order.reason())
                .build();
    }

    private static CancelOrder fromProto(Cancellation order) {
        return new CancelOrder(
                new VmId(order.getVm()), new OperationId(order.getOperation()), order.getAttempt(), order.getReason());
    }

    static ReportRequest toProto(PartialReport report) {
        ReportRequest.Builder message =
                builderOf(report.rest()).setBaseSequence(report.base()).addAllChangedGuests(report.changedGuests());
        report.omitted().forEach(part -> message.addOmitted(Enums.REPORT_PART.toProto(part)));
        return message.build();
    }

    /** Decodes a report that may be partial. Throws like {@link #fromProto(ReportRequest)}. */
    static PartialReport partialFromProto(ReportRequest message) {
        Set<PartialReport.Part> omitted = EnumSet.noneOf(PartialReport.Part.class);
        for (ReportPart part : message.getOmittedList()) {
            omitted.add(Enums.REPORT_PART
                    .find(part)
                    .orElseThrow(() -> new IllegalArgumentException("it omits a part that is not known here")));
        }
        return new PartialReport(
                message.getBaseSequence(), omitted, message.getChangedGuestsList(), fromProto(message));
    }

    public static ReportRequest toProto(NodeReport report) {
        return builderOf(report).build();
    }

    private static ReportRequest.Builder builderOf(NodeReport report) {
        ReportRequest.Builder message = ReportRequest.newBuilder()
                .setNode(report.node().value())
                .setIncarnation(report.incarnation())
                .setSequence(report.sequence())
                .setMemoryTotal(report.resources().memoryTotal())
                .setMemoryAvailable(Math.max(0, report.resources().memoryAvailable()))
                .setCpus(report.resources().cpus())
                .setCpuLoad(report.resources().cpuLoad())
                .addAllNetworks(report.resources().networks())
                .setVersion(report.version())
                .setGrpcAddress(report.grpcAddress())
                .setHttpAddress(report.httpAddress());
        message.setLease(Enums.LEASE_STATE.toProto(report.lease().state()))
                .setVoterSetVersion(report.lease().votersVersion())
                .setLeaving(report.health().isLeaving())
                .setHighestEpoch(report.lease().highestEpoch())
                .setRemembersOtherRecords(report.lease().remembersOtherRecords())
                .setLaterEra(report.lease().laterEra())
                .setFeatureLevel(report.abilities().featureLevel())
                .setKeepsSavedGuests(report.abilities().keepsSavedGuests())
                .setTransport(report.abilities().transport())
                .setRunsQemu(report.abilities().runsQemu())
                .setRegistersVms(report.abilities().hasRegistrations())
                .setUpdatesHost(report.abilities().updatesHost())
                .setEnsembleSize(report.ensembleSize())
                .setLeaseVoterSetVersion(report.lease().leaseVotersVersion())
                .setVoters(PolicyCodec.toProto(report.lease().voters()));
        message.addAllClosedFor(report.health().closedFor()).addAllLoginServers(report.loginServers());
        if (!report.health().clockAhead().isZero()) {
            message.setClockAhead(Times.toProto(report.health().clockAhead()));
        }
        if (!report.abilities().host().equals(HostAbilities.UNKNOWN)) {
            message.setAbilities(TraitsCodec.toProto(report.abilities().host()));
        }
        report.windows().map(WindowsCodec::toProto).ifPresent(message::setWindows);
        report.observer().map(FencingCodec::toProto).ifPresent(message::setObserver);
        report.updates().map(TurnReportCodec::toProto).ifPresent(message::setUpdates);
        report.strays().forEach((vm, generation) -> message.putStrays(vm.value(), generation));
        report.resources().guestLoads().forEach((vm, load) -> message.putGuestLoads(vm.value(), load));
        report.health().deviceFaults().forEach((node, fault) -> message.putDeviceFaults(node.value(), fault));
        message.putAllUndeliveredAlerts(report.health().undeliveredAlerts());
        message.setPollAge(Times.toProto(report.health().poll().age()));
        report.health().poll().at().map(Times::toProto).ifPresent(message::setPolledAt);
        report.health().poll().unconfirmed().forEach(vm -> message.addUnconfirmedGuests(vm.value()));
        report.mayStart().forEach(vm -> message.addMayStart(vm.value()));
        report.lease().terms().map(PolicyCodec::toProto).ifPresent(message::setLeaseTerms);
        message.addAllBrokenPaths(PolicyCodec.toProto(report.lease().brokenPaths()));
        report.lease().renewals().forEach(renewal -> message.addRenewals(toProto(renewal)));
        report.health().probes().forEach(probe -> add(probe, message));
        report.guests().forEach(guest -> message.addGuests(toProto(guest)));
        return message;
    }

    private static void add(ProbeStatus probe, ReportRequest.Builder message) {
        message.addProbes(toProto(probe)).putProbesChecked(probe.name(), probe.isChecked());
    }

    private static io.drover.proto.v1.RenewalSeen toProto(RenewalSeen renewal) {
        io.drover.proto.v1.RenewalSeen.Builder message = io.drover.proto.v1.RenewalSeen.newBuilder()
                .setNode(renewal.node().value())
                .setIncarnation(renewal.incarnation())
                .setAge(Times.toProto(renewal.age()))
                .setTrouble(renewal.note().trouble())
                .setHealth(PolicyCodec.healthOf(renewal.note()));
        renewal.note().joiningFrom().map(NodeCodec::toProto).ifPresent(message::setJoiningFrom);
        return message.build();
    }

    private static RenewalSeen fromProto(io.drover.proto.v1.RenewalSeen message) {
        return new RenewalSeen(
                new NodeId(message.getNode()),
                message.getIncarnation(),
                Times.fromProto(message.getAge()),
                PolicyCodec.note(message.getTrouble(), message.getHealth(), message.getJoiningFrom()));
    }

    private static io.drover.proto.v1.GuestReport toProto(GuestReport guest) {
        boolean isForDependencies = guest.awaited().kind() == GuestWait.Kind.DEPENDENCIES;
        io.drover.proto.v1.GuestReport.Builder message = io.drover.proto.v1.GuestReport.newBuilder()
                .setVm(guest.vm().value())
                .setState(Enums.GUEST_STATE.toProto(guest.state()))
                .setMemory(guest.memory())
                .setMessage(guest.message())
                .setListed(guest.isListed())
                .setExpected(guest.isExpected())
                .setWaitsFor(guest.waitsFor())
                .setWaitsForDependencies(isForDependencies)
                .setShuttingDown(guest.awaited().kind() == GuestWait.Kind.SHUTDOWN)
                .setStartDelayed(guest.awaited().kind() == GuestWait.Kind.START_DELAY)
                .setLockedOut(guest.awaited().kind() == GuestWait.Kind.LOCKED_OUT)
                .setMoveExtended(guest.move().filter(MoveProgress::isExtended).isPresent())
                .setWarmingUp(guest.isWarmingUp())
                .setHeld(guest.isHeld())
                .setHypervisorId(guest.identifier())
                .setNameOnHost(guest.nameOnHost())
                .setVitals(Enums.VITALS.toProto(guest.vitals()));
        guest.move().ifPresent(move -> message.setMove(VmCodec.toProto(move)));
        return message.build();
    }

    public static io.drover.proto.v1.ProbeStatus toProto(ProbeStatus probe) {
        io.drover.proto.v1.ProbeStatus.Builder message = io.drover.proto.v1.ProbeStatus.newBuilder()
                .setName(probe.name())
                .setLevel(Enums.HEALTH_LEVEL.toProto(probe.level()))
                .setEvidence(probe.evidence())
                .setSince(Times.toProto(probe.since()));
        return (probe.isLasting() ? message.setLasting(true) : message).build();
    }

    /**
     * Decodes a report.
     *
     * @throws IllegalArgumentException if a name or a state is invalid
     */
    public static NodeReport fromProto(ReportRequest message) {
        SortedMap<VmId, Long> strays = new TreeMap<>();
        message.getStraysMap().forEach((vm, generation) -> strays.put(new VmId(vm), generation));
        Map<VmId, Double> loads = new HashMap<>();
        message.getGuestLoadsMap().forEach((vm, load) -> loads.put(new VmId(vm), load));
        Map<String, String> undeliveredAlerts = new HashMap<>();
        message.getUndeliveredAlertsMap()
                .forEach((target, why) -> undeliveredAlerts.put(Printable.line(target), Printable.line(why)));
        Map<NodeId, String> deviceFaults = new HashMap<>();
        message.getDeviceFaultsMap()
                .forEach((node, fault) -> deviceFaults.put(new NodeId(node), Printable.line(fault)));
        return new NodeReport(
                new NodeId(message.getNode()),
                message.getIncarnation(),
                message.getSequence(),
                message.getGuestsList().stream().map(ReportCodec::fromProto).toList(),
                message.getMayStartList().stream().map(VmId::new).toList(),
                strays,
                new ResourceReport(
                        message.getMemoryTotal(),
                        message.getMemoryAvailable(),
                        message.getCpus(),
                        message.getCpuLoad(),
                        message.getNetworksList(),
                        loads),
                new LeaseReport(
                        Enums.LEASE_STATE.find(message.getLease()).orElse(LeaseState.NONE),
                        message.hasLeaseTerms()
                                ? Optional.of(PolicyCodec.fromProto(message.getLeaseTerms()))
                                : Optional.empty(),
                        message.hasVoters() ? PolicyCodec.fromProto(message.getVoters()) : VoterSet.NONE,
                        message.getLeaseVoterSetVersion(),
                        message.getBrokenPathsList().stream()
                                .map(PolicyCodec::fromProto)
                                .toList(),
                        message.getVoterSetVersion(),
                        message.getRenewalsList().stream()
                                .map(ReportCodec::fromProto)
                                .toList(),
                        message.getHighestEpoch(),
                        message.getRemembersOtherRecords(),
                        message.getLaterEra()),
                new HealthReport(
                        message.getProbesList().stream()
                                .map(probe -> fromProto(probe, message))
                                .toList(),
                        message.getClosedForList(),
                        message.getLeaving(),
                        Times.fromProto(message.getClockAhead()),
                        deviceFaults,
                        undeliveredAlerts,
                        poll(message)),
                abilities(message),
                message.getVersion(),
                message.getGrpcAddress(),
                message.getHttpAddress(),
                message.getLoginServersList(),
                message.hasWindows() ? Optional.of(WindowsCodec.fromProto(message.getWindows())) : Optional.empty(),
                message.getEnsembleSize(),
                message.hasObserver() ? Optional.of(FencingCodec.fromProto(message.getObserver())) : Optional.empty(),
                message.hasUpdates() ? Optional.of(TurnReportCodec.fromProto(message.getUpdates())) : Optional.empty());
    }

    private static PollReport poll(ReportRequest message) {
        return new PollReport(
                Times.fromProto(message.getPollAge()),
                message.hasPolledAt() ? Optional.of(Times.fromProto(message.getPolledAt())) : Optional.empty(),
                message.getUnconfirmedGuestsList().stream().map(VmId::new).toList());
    }

    private static AbilityReport abilities(ReportRequest message) {
        return new AbilityReport(
                TraitsCodec.fromProto(message.getAbilities()),
                message.getFeatureLevel(),
                message.getKeepsSavedGuests(),
                message.getTransport(),
                message.getRunsQemu(),
                message.getRegistersVms(),
                message.getUpdatesHost());
    }

    private static GuestReport fromProto(io.drover.proto.v1.GuestReport message) {
        Optional<MoveProgress> move = message.hasMove()
                ? Optional.of(VmCodec.fromProto(message.getMove()).extended(message.getMoveExtended()))
                : Optional.empty();

        GuestWait forStart = message.getLockedOut()
                ? new GuestWait(GuestWait.Kind.LOCKED_OUT, message.getWaitsFor())
                : GuestWait.onHost(message.getWaitsFor());
        GuestWait forStartOrDelay = message.getStartDelayed() ? GuestWait.START_DELAY : forStart;
        GuestWait other = message.getShuttingDown() ? GuestWait.SHUTDOWN : forStartOrDelay;
        return new GuestReport(
                new VmId(message.getVm()),
                Enums.GUEST_STATE.fromProto(message.getState()),
                message.getMemory(),
                message.getMessage(),
                move,
                message.getListed(),
                message.getExpected(),
                message.getWaitsForDependencies() ? GuestWait.DEPENDENCIES : other,
                message.getWarmingUp(),
                message.getHeld(),
                Enums.VITALS.find(message.getVitals()).orElse(Vitals.UNKNOWN),
                message.getHypervisorId(),
                message.getNameOnHost());
    }

    private static ProbeStatus fromProto(io.drover.proto.v1.ProbeStatus message, ReportRequest report) {
        boolean isChecked = report.getProbesCheckedOrDefault(message.getName(), false);
        ProbeStatus.Finding unlessLasting = isChecked ? ProbeStatus.Finding.TRANSIENT : ProbeStatus.Finding.UNCHECKED;
        return new ProbeStatus(
                message.getName(),
                Enums.HEALTH_LEVEL.fromProto(message.getLevel()),
                message.getEvidence(),
                Times.fromProto(message.getSince()),
                message.getLasting() ? ProbeStatus.Finding.LASTING : unlessLasting);
    }
}
