package io.drover.api;

import io.drover.codec.Enums;
import io.drover.codec.NodeCodec;
import io.drover.codec.SettingsCodec;
import io.drover.codec.TraitsCodec;
import io.drover.codec.VmCodec;
import io.drover.engine.coordinator.requests.Offers;
import io.drover.engine.coordinator.status.Advice;
import io.drover.engine.coordinator.status.Arrivals;
import io.drover.engine.coordinator.status.BlockedProbes;
import io.drover.engine.coordinator.status.Diagnosis;
import io.drover.engine.coordinator.status.Explanation;
import io.drover.engine.coordinator.status.FailoverAdvice;
import io.drover.engine.coordinator.status.HostAfterUpdate;
import io.drover.engine.coordinator.status.LastMigrations;
import io.drover.engine.coordinator.status.NodeMessages;
import io.drover.engine.coordinator.status.PausedHosts;
import io.drover.engine.coordinator.status.QuorumView;
import io.drover.engine.coordinator.status.Replications;
import io.drover.engine.coordinator.status.Validation;
import io.drover.engine.coordinator.status.VmStates;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.HostHealth;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.OtherVms;
import io.drover.engine.coordinator.view.OwnQuorum;
import io.drover.engine.coordinator.view.RemainingVms;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.ReversalSteps;
import io.drover.engine.coordinator.view.TurnQuestions;
import io.drover.engine.coordinator.view.UpdatedHost;
import io.drover.model.Finding;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.LeaseState;
import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeState;
import io.drover.model.operation.MoveProgress;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationState;
import io.drover.model.problem.Cause;
import io.drover.model.problem.Fault;
import io.drover.model.problem.RecordedFailover;
import io.drover.model.remedy.Remedy;
import io.drover.model.report.GuestReport;
import io.drover.model.report.NodeReport;
import io.drover.model.report.UpdateFacts;
import io.drover.model.update.UpdateWait;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StorageMove;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.platform.messages.FaultMessages;
import io.drover.platform.messages.RemedyMessages;
import io.drover.platform.messages.RemedyText;
import io.drover.platform.messages.Times;
import io.drover.platform.messages.TurnReportCodec;
import io.drover.proto.v1.CandidateNode;
import io.drover.proto.v1.ClusterHealth;
import io.drover.proto.v1.ExplainVmResponse;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.MoveKind;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.QuorumStatus;
import io.drover.proto.v1.VmStatus;
import io.drover.proto.v1.VoterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Builds status responses from the coordinator's view. Pure. */
public final class StatusResponses {

    /** How many finished operations a status shows. */
    private static final int RECENT = 10;

    private StatusResponses() {}

    /**
     * Builds the full status.
     *
     * @param since when a node or VM entered its current state, by kind and name; empty if this coordinator did not see
     *     it
     */
    public static GetStatusResponse.Builder of(ClusterView view, Function<String, Optional<Instant>> since) {
        return of(view, since, Validation.of(view));
    }

    /** Builds the full status with a validation that may be a little older than the view. */
    public static GetStatusResponse.Builder of(
            ClusterView view, Function<String, Optional<Instant>> since, Validation validation) {
        return of(view, since, validation, List.of(), List.of(), vm -> true);
    }

    /**
     * Also lists problems that the view does not show, and takes the history's recent failovers.
     *
     * @param isListed chooses the VMs of the list. The problems are always those of all VMs
     */
    public static GetStatusResponse.Builder of(
            ClusterView view,
            Function<String, Optional<Instant>> since,
            Validation validation,
            List<Fault> more,
            List<RecordedFailover> failovers,
            Predicate<VmId> isListed) {
        GetStatusResponse.Builder answer = GetStatusResponse.newBuilder()
                .setEpoch(view.epoch())
                .setCoordinatorSince(Times.toProto(view.since()))
                .setAt(Times.toProto(view.now()))
                .setQuorate(true)
                .setSettings(SettingsCodec.toProto(view.settings()));
        Diagnosis diagnosis = Diagnosis.of(view, validation, vm -> since.apply("vm/" + vm), failovers);
        answer.setQuorum(toProto(diagnosis.quorum()));
        if (OwnQuorum.isUnneeded(view)) {
            answer.getQuorumBuilder().setUnneeded(true);
        }
        RemainingVms remaining = new RemainingVms(view);
        Map<NodeId, Instant> arrived = LastMigrations.of(view);
        view.nodes().values().forEach(node -> {
            NodeStatus.Builder status = node(node, view);
            remaining
                    .on(node)
                    .forEach((vm, note) ->
                            status.addRemainingVmsBuilder().setName(vm.value()).setNote(note));
            since.apply("node/" + node.id()).ifPresent(at -> status.setSince(Times.toProto(at)));
            Optional.ofNullable(validation.drains().get(node.id())).ifPresent(drain -> status.setDrain(toProto(drain)));
            Optional.ofNullable(arrived.get(node.id())).ifPresent(at -> status.setLastMigrationAt(Times.toProto(at)));
            ReversalSteps.of(node, view).forEach(script -> status.addReversal(ReplicationResponses.of(script)));
            Optional.ofNullable(diagnosis.nodeRemedies().get(node.id()))
                    .ifPresent(remedy ->
                            status.setRemedy(RemedyText.of(remedy)).addAllRemedySteps(RemedyMessages.toProto(remedy)));
            answer.addNodes(status);
        });
        Arrivals arrivals = new Arrivals(view);
        Replications replications = new Replications(view);
        view.vms().values().stream().filter(vm -> isListed.test(vm.id())).forEach(vm -> {
            VmStatus.Builder status = vm(
                    vm, diagnosis.condition(vm.id()), diagnosis.vmRemedies().getOrDefault(vm.id(), Remedy.NONE), view);
            since.apply("vm/" + vm.id())
                    .or(() -> status.getState() == io.drover.proto.v1.VmState.VM_STATE_RUNNING
                            ? arrivals.runningSince(vm)
                            : Optional.empty())
                    .ifPresent(at -> status.setSince(Times.toProto(at)));
            Optional.ofNullable(validation.failovers().get(vm.id()))
                    .ifPresent(failover -> status.setFailover(toProto(failover)));
            replications.of(vm).map(ReplicationResponses::of).ifPresent(status::setReplication);
            Optional.ofNullable(validation.recoveries().get(vm.id()))
                    .map(ReplicationResponses::of)
                    .ifPresent(status::setReplicaRecovery);
            answer.addVms(status.setProtection(validation.protections().of(vm).label()));
        });
        WindowsResponses.addTo(answer, view);
        operations(view).stream().map(new OperationResponses(view)::of).forEach(answer::addOperations);
        FaultMessages.setProblems(
                answer,
                Stream.concat(diagnosis.problems().stream(), more.stream()).toList());
        FaultMessages.setNews(answer, diagnosis.news());
        answer.addAllFailovers(FailoverSummaries.of(failovers, view.now()));
        answer.addAllAdvice(RemedyText.of(diagnosis.advice()))
                .addAllAdviceSteps(RemedyMessages.toProto(diagnosis.advice()));
        Advice.onTimeToPause(view).map(RemedyText::of).ifPresent(answer::setLeaseAdvice);
        Advice.onCheckpoints(view).map(RemedyText::of).ifPresent(answer::setCheckpointAdvice);
        FailoverAdvice.of(validation).stream().map(EstimateCodec::toProto).forEach(answer::addFailoverAdvice);
        answer.setHealth(
                answer.getProblemsCount() == 0
                        ? ClusterHealth.CLUSTER_HEALTH_HEALTHY
                        : ClusterHealth.CLUSTER_HEALTH_DEGRADED);
        return answer;
    }

    private static io.drover.proto.v1.Outlook toProto(Validation.Outlook outlook) {
        io.drover.proto.v1.Outlook.Builder message = io.drover.proto.v1.Outlook.newBuilder();
        outlook.obstacle().map(ObstacleCodec::toProto).ifPresent(message::setObstacle);
        outlook.estimate().map(EstimateCodec::toProto).ifPresent(message::setEstimate);
        switch (outlook.finding()) {
            case BY_WINDOWS -> message.setByWindows(true);
            case RECOVERABLE_VMS_STAY -> message.setOnlyRecoverableVmsStay(true);
            case NOT_KNOWN -> message.setNotChecked(true);
            default -> {}
        }
        return message.setPossible(outlook.isPossible())
                .setTarget(outlook.target().map(NodeId::value).orElse(""))
                .setWhy(outlook.why())
                .build();
    }

    private static QuorumStatus toProto(QuorumView quorum) {
        QuorumStatus.Builder status = QuorumStatus.newBuilder()
                .setVersion(quorum.version())
                .setKnown(quorum.known())
                .setMajority(quorum.majority())
                .setAlive(quorum.alive())
                .setSpare(quorum.spare())
                .setText(quorum.text())
                .setChange(quorum.change().orElse(""));
        quorum.voters()
                .forEach(voter -> status.addVoters(VoterStatus.newBuilder()
                        .setNode(voter.node().value())
                        .setWitness(voter.witness())
                        .setAlive(voter.alive())
                        .setWhy(voter.why())));
        return status.build();
    }

    /** Explains a VM's placement. */
    public static ExplainVmResponse explanation(VmRecord vm, ClusterView view) {
        Explanation explanation = Explanation.of(vm, view);
        ExplainVmResponse.Builder answer =
                ExplainVmResponse.newBuilder().setVm(vm(vm, view)).addAllSentences(explanation.sentences());
        Validation.failoverOf(vm, view).map(StatusResponses::toProto).ifPresent(answer.getVmBuilder()::setFailover);
        VmSpec.SETTINGS
                .values(vm.spec())
                .forEach((name, value) ->
                        answer.putSettings(name, VmSpec.SETTINGS.named(name).format(value)));
        for (Explanation.Candidate candidate : explanation.candidates()) {
            CandidateNode.Builder node = answer.addCandidatesBuilder()
                    .setNode(candidate.node().value())
                    .setPossible(candidate.possible())
                    .setWhy(candidate.why());
            candidate.obstacle().map(ObstacleCodec::toProto).ifPresent(node::setObstacle);
        }
        return answer.build();
    }

    private static List<Operation> operations(ClusterView view) {
        Comparator<Operation> newest =
                Comparator.comparing(Operation::createdAt).reversed().thenComparing(Operation::id);
        List<Operation> shown = new ArrayList<>(view.operations().values().stream()
                .filter(operation -> operation.state() == OperationState.RUNNING)
                .sorted(newest)
                .toList());
        view.operations().values().stream()
                .filter(operation -> operation.state().isFinal())
                .sorted(newest)
                .limit(RECENT)
                .forEach(shown::add);
        return shown;
    }

    static NodeStatus.Builder node(NodeView node, ClusterView view) {
        NodeState state = NodeStates.of(node, view);
        NodeStatus.Builder status = NodeStatus.newBuilder()
                .setName(node.id().value())
                .setState(Enums.NODE_STATE.toProto(state))
                .setDrainStatus(Enums.DRAIN_STATUS.toProto(node.record().drainStatus()))
                .setIncarnation(node.record().incarnation())
                .setMessage(NodeMessages.of(node, state, view))
                .setReason(node.record().reason())
                .setActor(node.record().actor())
                .setVoter(view.voters().members().contains(node.id()))
                .setWitness(node.record().witness())
                .setFencing(Enums.FENCING_STATE.toProto(node.record().fencing()))
                .setFencingProof(node.record().fencingProof())
                .setDepartures(node.record().departures().size())
                .addAllBlockedProbes(BlockedProbes.addressesOf(node, view))
                .setDrainOperation(
                        node.record().drainOperation().map(Object::toString).orElse(""));
        view.vms().on(node.id()).stream()
                .filter(vm -> vm.phase().node().equals(Optional.of(node.id())))
                .forEach(vm -> status.addVms(vm.id().value()));
        OtherVms.lastKnown(view, node).forEach(vm -> status.addOtherVms(vm.value()));
        PausedHosts.stillRunning(node, view).forEach(vm -> status.addStillRunning(vm.value()));
        long moving = view.vms().on(node.id()).stream()
                .filter(vm -> vm.phase() instanceof Phase.Migrating)
                .count();
        status.setMigrationsRunning((int) moving);
        node.heard()
                .ifPresent(heard ->
                        status.setHeardAgo(Times.toProto(nonNegative(Duration.between(heard.at(), view.now())))));
        node.record()
                .quarantinedUntil()
                .filter(until -> until.isAfter(view.now()))
                .ifPresent(until -> status.setQuarantinedUntil(Times.toProto(until)));
        view.settings()
                .updateHistory()
                .of(node.id())
                .updatedAt()
                .map(Times::toProto)
                .ifPresent(status::setUpdatedAt);
        node.report().ifPresent(report -> fillReport(status, report));
        if (state != NodeState.DOWN && NodeStates.isHeard(node, view.now())) {
            status.setHealth(Enums.HEALTH_LEVEL.toProto(HostHealth.of(node, view)));
        } else if (state == NodeState.DOWN && node.report().isPresent()) {
            // Its last report is from when it lived.
            status.setLease(Enums.LEASE_STATE.toProto(LeaseState.NONE))
                    .clearProbes()
                    .clearShares();
        }
        node.record().openFaults().forEach(fault -> status.addFaults(NodeCodec.toProto(fault)));
        node.live().ifPresent(live -> fillLive(status, live));
        fillUpdate(status, new UpdatedHost(view, node));
        node.report()
                .flatMap(NodeReport::updates)
                .flatMap(UpdateFacts::pending)
                .map(TurnReportCodec::toProto)
                .ifPresent(status::setPendingUpdates);
        TurnQuestions.of(view, node.id())
                .ifPresent(turn -> status.getTurnAnswersBuilder()
                        .setAwaited(turn.open().isPresent())
                        .setUpToDate(turn.report().isUpToDate())
                        .setRefusal(turn.report().refusal().orElse("")));
        return status;
    }

    private static void fillUpdate(NodeStatus.Builder status, UpdatedHost updated) {
        boolean ownsPause = updated.host().record().isPausedByUpdate();
        Optional<Finding<UpdateWait>> shortfall = HostAfterUpdate.shortfall(updated.view(), updated.host());
        if (ownsPause || updated.turn().isPresent() || shortfall.isPresent()) {
            var update = status.getRollingUpdateBuilder().setOwnsPause(ownsPause);
            updated.blockingVms().forEach(vm -> update.addBlockingVms(vm.value()));
            updated.hasRebooted().ifPresent(update::setRebooted);
            shortfall.ifPresent(found -> update.setShortfall(found.text()).setShortfallIsFinal(found.isLasting()));
        }
    }

    private static Duration nonNegative(Duration duration) {
        return duration.isNegative() ? Duration.ZERO : duration;
    }

    private static void fillReport(NodeStatus.Builder status, NodeReport report) {
        status.setMemoryTotal(report.resources().memoryTotal())
                .setMemoryAvailable(Math.max(0, report.resources().memoryAvailable()))
                .setCpuLoad(report.resources().cpuLoad())
                .setCpus(report.resources().cpus())
                .setVersion(report.version())
                .setFeatureLevel(report.abilities().featureLevel())
                .setLease(Enums.LEASE_STATE.toProto(report.lease().state()));
        report.health().probes().forEach(probe -> status.addProbes(ReportCodec.toProto(probe)));
        status.addAllClosedFor(report.health().closedFor())
                .addAllShares(TraitsCodec.toProto(report.abilities().host().shares()))
                .addAllSwitches(report.resources().networks());
    }

    private static void fillLive(NodeStatus.Builder status, LiveNode live) {
        status.setGrpcAddress(live.grpcAddress()).setHttpAddress(live.httpAddress());
    }

    public static VmStatus.Builder vm(VmRecord vm, ClusterView view) {
        VmStates states = new VmStates(view);
        VmStates.Condition condition = states.of(vm);
        VmStatus.Builder status = vm(vm, condition, states.remedy(vm, condition, new Offers(view)), view);
        new Replications(view).of(vm).map(ReplicationResponses::of).ifPresent(status::setReplication);
        return status;
    }

    private static VmStatus.Builder vm(VmRecord vm, VmStates.Condition condition, Remedy remedy, ClusterView view) {
        VmStatus.Builder status = VmStatus.newBuilder()
                .setName(vm.id().value())
                .setState(Enums.VM_STATE.toProto(condition.state()))
                .setMessage(condition.message())
                .setCause(condition.cause().label())
                .setNode(
                        vm.phase() instanceof Phase.Stopped
                                ? ""
                                : vm.phase().node().map(NodeId::value).orElse(""))
                .setDesired(Enums.DESIRED_STATE.toProto(vm.desired()))
                .setGeneration(vm.generation())
                .setMemory(vm.spec().memory())
                .setCpus(vm.spec().cpus())
                .setPriority(Enums.PRIORITY.toProto(vm.spec().priority()))
                .setCare(Enums.CARE.toProto(vm.spec().effectiveLevel()))
                .setObstacle(vm.spec().traits().pin().map(MobilityLimit::text).orElse(""))
                .setRestarts(vm.failures().size())
                .setSpec(VmCodec.toProto(vm.spec()))
                .setDrainedFrom(vm.drainedFrom().map(NodeId::value).orElse(""));
        if (condition.waits() && condition.cause() == Cause.HELD_UP) {
            vm.phase()
                    .node()
                    .flatMap(owner -> Reports.guest(view, vm.id(), owner))
                    .map(GuestReport::message)
                    .filter(text -> !text.isEmpty())
                    .ifPresent(status::setDetail);
        }
        vm.phase()
                .node()
                .flatMap(owner -> Reports.guest(view, vm.id(), owner))
                .map(GuestReport::nameOnHost)
                .filter(name -> !name.isEmpty())
                .ifPresent(status::setNameOnHost);
        if (!remedy.isEmpty()) {
            status.setRemedy(RemedyText.of(remedy)).addAllRemedySteps(RemedyMessages.toProto(remedy));
        }
        if (vm.spec().isRole()) {
            status.setWindowsRole(true);
        }
        if (vm.spec().isDiscovered() && vm.spec().choicesAsRole().isEmpty()) {
            status.setUnconfigured(true);
        }
        vm.forcedStop().ifPresent(operation -> status.setForcedStop(operation.value()));
        RemainingVms.hostOf(vm, view).map(NodeId::value).ifPresent(status::setRegisteredNode);
        vm.lastMigration().ifPresent(result -> status.setLastMigration(VmCodec.toProto(result)));
        vm.failures().forEach(failure -> status.addFailures(VmCodec.toProto(failure)));
        if (vm.phase() instanceof Phase.Migrating migrating) {
            status.setMove(move(vm, migrating, view));
        } else if (vm.storageMove().isPresent() && vm.phase() instanceof Phase.Placed placed) {
            StorageMove asked = vm.storageMove().get();
            status.setMove(move(
                    vm,
                    new Phase.Migrating(
                            placed.owner(), placed.incarnation(), placed.owner(), asked.operation(), asked.attempt()),
                    view));
        }
        return status;
    }

    private static io.drover.proto.v1.MoveProgress move(VmRecord vm, Phase.Migrating migrating, ClusterView view) {
        MoveProgress progress = Optional.ofNullable(view.nodes().get(migrating.source()))
                .flatMap(source -> source.guest(vm.id()))
                .flatMap(GuestReport::move)
                .orElse(MoveProgress.NONE);
        return VmCodec.toProto(progress)
                .setOperation(migrating.operation().value())
                .setSource(migrating.source().value())
                .setTarget(migrating.target().value())
                .setKind(MoveKind.MOVE_KIND_LIVE)
                .build();
    }
}
