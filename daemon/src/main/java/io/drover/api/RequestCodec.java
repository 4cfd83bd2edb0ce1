package io.drover.api;

import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import io.drover.codec.Enums;
import io.drover.codec.PlacementCodec;
import io.drover.codec.PolicyCodec;
import io.drover.codec.StorageCodec;
import io.drover.codec.VmCodec;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.model.Limits;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.FailbackMode;
import io.drover.model.settings.Rack;
import io.drover.model.settings.Racks;
import io.drover.model.text.NameMatch;
import io.drover.model.text.NearMiss;
import io.drover.model.text.Printable;
import io.drover.model.text.SizeText;
import io.drover.model.text.Summaries;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.MoveKind;
import io.drover.platform.messages.DrainPolicyCodec;
import io.drover.platform.messages.RemedyText;
import io.drover.platform.messages.RollingUpdateCodec;
import io.drover.platform.messages.TerminalRunCodec;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.AddRuleRequest;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.AddVoterRequest;
import io.drover.proto.v1.ArmRequest;
import io.drover.proto.v1.BalanceRequest;
import io.drover.proto.v1.BlockedMove;
import io.drover.proto.v1.CancelOperationRequest;
import io.drover.proto.v1.CancelVmRequest;
import io.drover.proto.v1.ClearFaultsRequest;
import io.drover.proto.v1.ClearQuarantineRequest;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.CommitUpgradeRequest;
import io.drover.proto.v1.ConfirmNodeDeadRequest;
import io.drover.proto.v1.DisarmRequest;
import io.drover.proto.v1.DrainNodeRequest;
import io.drover.proto.v1.EvacuateNodeRequest;
import io.drover.proto.v1.FenceNodeRequest;
import io.drover.proto.v1.ForceQuorumRequest;
import io.drover.proto.v1.MigrateVmRequest;
import io.drover.proto.v1.PlannedMove;
import io.drover.proto.v1.RemoveNodeRequest;
import io.drover.proto.v1.RemoveRackRequest;
import io.drover.proto.v1.RemoveRuleRequest;
import io.drover.proto.v1.RemoveVmRequest;
import io.drover.proto.v1.RemoveVoterRequest;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.ResumeNodeRequest;
import io.drover.proto.v1.SetConfigRequest;
import io.drover.proto.v1.SetMaintenanceRequest;
import io.drover.proto.v1.SetRackRequest;
import io.drover.proto.v1.SetVmRequest;
import io.drover.proto.v1.StartMaintenanceRequest;
import io.drover.proto.v1.StartVmRequest;
import io.drover.proto.v1.StopClusterRequest;
import io.drover.proto.v1.StopVmRequest;
import io.drover.proto.v1.VmSpec;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Converts operator messages to requests, and rejects invalid ones before any decision is made. */
public final class RequestCodec {
    private static final Map<MethodDescriptor<?, ? extends Message>, Function<Object, Request>> READERS =
            new LinkedHashMap<>();

    static {
        reader(ClusterServiceGrpc.getDrainNodeMethod(), RequestCodec::drain);
        reader(ClusterServiceGrpc.getResumeNodeMethod(), RequestCodec::resume);
        reader(ClusterServiceGrpc.getEvacuateNodeMethod(), RequestCodec::evacuate);
        reader(ClusterServiceGrpc.getBalanceMethod(), RequestCodec::balance);
        reader(ClusterServiceGrpc.getRemoveVmMethod(), RequestCodec::remove);
        reader(ClusterServiceGrpc.getStartVmMethod(), RequestCodec::start);
        reader(ClusterServiceGrpc.getStopVmMethod(), RequestCodec::stop);
        reader(
                ClusterServiceGrpc.getRestartVmMethod(),
                message -> new Request.RestartVm(context(message.getContext()), new VmId(message.getVm())));
        reader(ClusterServiceGrpc.getCancelVmMethod(), RequestCodec::cancel);
        reader(ClusterServiceGrpc.getCancelOperationMethod(), RequestCodec::cancel);
        reader(ClusterServiceGrpc.getFenceNodeMethod(), RequestCodec::fence);
        reader(ClusterServiceGrpc.getConfirmNodeDeadMethod(), RequestCodec::confirmDead);
        reader(ClusterServiceGrpc.getClearQuarantineMethod(), RequestCodec::clearQuarantine);
        reader(ClusterServiceGrpc.getClearFaultsMethod(), RequestCodec::clearFaults);
        reader(ClusterServiceGrpc.getRemoveNodeMethod(), RequestCodec::removeNode);
        reader(ClusterServiceGrpc.getAddVoterMethod(), RequestCodec::addVoter);
        reader(ClusterServiceGrpc.getRemoveVoterMethod(), RequestCodec::removeVoter);
        reader(ClusterServiceGrpc.getForceQuorumMethod(), RequestCodec::forceQuorum);
        reader(ClusterServiceGrpc.getStopClusterMethod(), RequestCodec::stopCluster);
        reader(ClusterServiceGrpc.getArmMethod(), RequestCodec::arm);
        reader(ClusterServiceGrpc.getDisarmMethod(), RequestCodec::disarm);
        reader(ClusterServiceGrpc.getCommitUpgradeMethod(), RequestCodec::commitUpgrade);
        reader(ClusterServiceGrpc.getSetConfigMethod(), RequestCodec::setConfig);
        reader(ClusterServiceGrpc.getAddRuleMethod(), RequestCodec::addRule);
        reader(ClusterServiceGrpc.getRemoveRuleMethod(), RequestCodec::removeRule);
        reader(ClusterServiceGrpc.getSetRackMethod(), RequestCodec::setRack);
        reader(ClusterServiceGrpc.getRemoveRackMethod(), RequestCodec::removeRack);
        reader(ClusterServiceGrpc.getSetMaintenanceMethod(), RequestCodec::setMaintenance);
        reader(ClusterServiceGrpc.getStartMaintenanceMethod(), RequestCodec::startMaintenance);
        reader(
                ClusterServiceGrpc.getResumeMaintenanceMethod(),
                message -> new Request.ResumeRollingUpdate(context(message.getContext()), message.getForce()));
        reader(
                ClusterServiceGrpc.getDismissMissedUpdatesMethod(),
                message -> new Request.DismissMissedUpdates(
                        context(message.getContext()),
                        message.getNodesList().stream().map(NodeId::typed).toList()));
        reader(ClusterServiceGrpc.getMigrateVmMethod(), RequestCodec::migrate);
        reader(
                ClusterServiceGrpc.getKeepVmMethod(),
                message -> new Request.KeepVm(
                        context(message.getContext()), new VmId(message.getVm()), NodeId.typed(message.getNode())));
        reader(
                ClusterServiceGrpc.getFailOverReplicasMethod(),
                message -> replicas(message.getContext(), message.getVmsList(), message.getNode(), false));
        reader(
                ClusterServiceGrpc.getTestReplicasMethod(),
                message -> replicas(message.getContext(), message.getVmsList(), message.getNode(), true));
        reader(ClusterServiceGrpc.getAddVmMethod(), RequestCodec::add);
        reader(ClusterServiceGrpc.getSetVmMethod(), RequestCodec::setVm);
    }

    private RequestCodec() {}

    @SuppressWarnings("unchecked") // read takes only the method's own kind of message
    private static <Q> void reader(MethodDescriptor<Q, ? extends Message> method, Function<Q, Request> read) {
        READERS.put(method, message -> read.apply((Q) message));
    }

    /** Returns the calls that ask the coordinator for a change. */
    public static List<MethodDescriptor<?, ? extends Message>> methods() {
        return List.copyOf(READERS.keySet());
    }

    /**
     * Reads the message of one of the {@link #methods}.
     *
     * @throws RequestException if it is invalid
     */
    public static <Q> Request read(MethodDescriptor<Q, ?> method, Q message) {
        return checked(() -> Objects.requireNonNull(READERS.get(method)).apply(message));
    }

    private static Request drain(DrainNodeRequest message) {
        return new Request.Drain(
                context(message.getContext()),
                NodeId.typed(message.getNode()),
                optionalNode(message.getTarget()),
                message.hasDeadline() ? deadline("drain", message.getDeadline()) : Optional.empty(),
                DrainPolicyCodec.fromRequest(message),
                message.getForUpdate() ? Request.Drain.Asker.UPDATE : Request.Drain.Asker.ADMINISTRATOR);
    }

    private static Request stopCluster(StopClusterRequest message) {
        return new Request.StopCluster(
                context(message.getContext()),
                message.hasDeadline() ? deadline("stop", message.getDeadline()) : Optional.empty());
    }

    private static Optional<Duration> deadline(String of, com.google.protobuf.Duration message) {
        Duration length = Times.fromProto(message);
        if (length.isNegative() || length.isZero()) {
            throw new IllegalArgumentException(of + " deadline: it is not after now (expected: more than 0s)");
        }
        return Optional.of(length);
    }

    private static Request resume(ResumeNodeRequest message) {
        return new Request.Resume(
                context(message.getContext()),
                NodeId.typed(message.getNode()),
                message.getFailback() == io.drover.proto.v1.FailbackMode.FAILBACK_MODE_UNSPECIFIED
                        ? FailbackMode.POLICY
                        : Enums.FAILBACK_MODE.fromProto(message.getFailback()));
    }

    private static Request evacuate(EvacuateNodeRequest message) {
        return new Request.Evacuate(context(message.getContext()), NodeId.typed(message.getNode()));
    }

    private static Request balance(BalanceRequest message) {
        return new Request.Balance(context(message.getContext()));
    }

    private static Request add(AddVmRequest message) {
        return new Request.AddVm(
                context(message.getContext()),
                VmCodec.fromProto(withTypedOwners(message.getSpec())),
                optionalNode(message.getNode()),
                message.getDesired() == io.drover.proto.v1.DesiredState.DESIRED_STATE_UNSPECIFIED
                        ? DesiredState.RUNNING
                        : Enums.DESIRED_STATE.fromProto(message.getDesired()),
                message.getConfirmedOff());
    }

    private static VmSpec withTypedOwners(VmSpec spec) {
        UnaryOperator<List<String>> typed =
                names -> names.stream().map(name -> NodeId.typed(name).value()).toList();
        return spec.toBuilder()
                .clearPreferredOwners()
                .addAllPreferredOwners(typed.apply(spec.getPreferredOwnersList()))
                .clearPossibleOwners()
                .addAllPossibleOwners(typed.apply(spec.getPossibleOwnersList()))
                .build();
    }

    private static Request remove(RemoveVmRequest message) {
        return new Request.RemoveVm(context(message.getContext()), new VmId(message.getVm()));
    }

    private static Request start(StartVmRequest message) {
        return new Request.StartVm(context(message.getContext()), new VmId(message.getVm()));
    }

    private static Request stop(StopVmRequest message) {
        return new Request.StopVm(context(message.getContext()), new VmId(message.getVm()), message.getTurnOff());
    }

    private static Request migrate(MigrateVmRequest message) {
        return new Request.MigrateVm(
                context(message.getContext()),
                new VmId(message.getVm()),
                optionalNode(message.getTarget()),
                message.getKind() == io.drover.proto.v1.MoveKind.MOVE_KIND_UNSPECIFIED
                        ? MoveKind.LIVE
                        : Enums.MOVE_KIND.fromProto(message.getKind()),
                message.getKind() != io.drover.proto.v1.MoveKind.MOVE_KIND_UNSPECIFIED,
                StorageCodec.fromProto(message.getStorage()));
    }

    private static Request replicas(RequestContext context, List<String> vms, String node, boolean isTest) {
        return new Request.FailOverReplicas(
                context(context), vms.stream().map(VmId::new).toList(), optionalNode(node), isTest);
    }

    private static Request fence(FenceNodeRequest message) {
        return new Request.Fence(context(message.getContext()), NodeId.typed(message.getNode()));
    }

    private static Request confirmDead(ConfirmNodeDeadRequest message) {
        return new Request.ConfirmDead(
                context(message.getContext()), NodeId.typed(message.getNode()), message.getForce());
    }

    private static Request forceQuorum(ForceQuorumRequest message) {
        return new Request.ForceQuorum(context(message.getContext()), NodeId.setOf(message.getFormerServersList()));
    }

    private static Request clearFaults(ClearFaultsRequest message) {
        return new Request.ClearFaults(context(message.getContext()), NodeId.typed(message.getNode()));
    }

    private static Request clearQuarantine(ClearQuarantineRequest message) {
        return new Request.ClearQuarantine(context(message.getContext()), NodeId.typed(message.getNode()));
    }

    private static Request removeNode(RemoveNodeRequest message) {
        return new Request.RemoveNode(
                context(message.getContext()), NodeId.typed(message.getNode()), message.getForce());
    }

    private static Request addVoter(AddVoterRequest message) {
        return new Request.AddVoter(context(message.getContext()), NodeId.typed(message.getNode()));
    }

    private static Request removeVoter(RemoveVoterRequest message) {
        return new Request.RemoveVoter(
                context(message.getContext()), NodeId.typed(message.getNode()), message.getForce());
    }

    private static Request arm(ArmRequest message) {
        return new Request.ResumeFailover(context(message.getContext()));
    }

    private static Request commitUpgrade(CommitUpgradeRequest message) {
        return new Request.CommitUpgrade(context(message.getContext()));
    }

    private static Request disarm(DisarmRequest message) {
        return new Request.SuspendFailover(
                context(message.getContext()),
                message.hasLength() ? Optional.of(Times.fromProto(message.getLength())) : Optional.empty(),
                message.hasToleratedInterruption()
                        ? Optional.of(Times.fromProto(message.getToleratedInterruption()))
                        : Optional.empty());
    }

    private static Request setVm(SetVmRequest message) {
        return new Request.SetVm(
                context(message.getContext()), new VmId(message.getVm()), new TreeMap<>(message.getValuesMap()));
    }

    private static Request setConfig(SetConfigRequest message) {

        if (message.getValuesCount() == 0) {
            throw new IllegalArgumentException("settings: none (expected: at least one KEY=VALUE)");
        }
        Map<String, String> values = new TreeMap<>(message.getValuesMap());
        String what = values.entrySet().stream()
                .map(value -> value.getValue().isBlank()
                        ? value.getKey() + " reset to its default"
                        : value.getKey() + "=" + value.getValue()
                                + SizeText.warning(value.getValue(), SizeText.Gb.DECIMAL)
                                        .map(text -> " (" + text + ")")
                                        .orElse(""))
                .collect(Collectors.joining(", "));
        return new Request.Configure(context(message.getContext()), settings -> settings.choosing(values), what);
    }

    private static Request addRule(AddRuleRequest message) {

        AffinityRule rule = PolicyCodec.fromProto(message.getRule());
        if (!rule.name().matches("[A-Za-z0-9][A-Za-z0-9._-]{0,62}")) {
            throw new IllegalArgumentException(
                    "rule: '" + rule.name() + "' (expected: 1 to 63 letters, digits, '.', '_' or '-')");
        }
        return new Request.Configure(
                context(message.getContext()),
                settings -> settings.withRules(replaced(settings.rules(), rule)),
                "rule " + rule.name() + ": " + rule.text(),
                Remedy.of(ActionKind.LIST_RULES));
    }

    private static List<AffinityRule> replaced(List<AffinityRule> rules, AffinityRule rule) {
        List<AffinityRule> next = new ArrayList<>(rules);
        next.removeIf(known -> known.name().equals(rule.name()));
        next.add(rule);
        return next;
    }

    private static Request removeRule(RemoveRuleRequest message) {
        String name = message.getName();
        return new Request.Configure(
                context(message.getContext()),
                settings -> {
                    String found = existing(
                            "rule",
                            name,
                            settings.rules().stream().map(AffinityRule::name).toList());
                    return settings.withRules(settings.rules().stream()
                            .filter(rule -> !rule.name().equals(found))
                            .toList());
                },
                "rule " + name + " is removed",
                Remedy.of(ActionKind.LIST_RULES));
    }

    private static Request setRack(SetRackRequest message) {

        Rack rack = PlacementCodec.fromProto(message.getRack());
        return racks(
                message.getContext(),
                racks -> racks.with(rack),
                "rack " + rack.name() + ": " + Summaries.all(rack.nodes()));
    }

    private static Request removeRack(RemoveRackRequest message) {
        String name = message.getName();
        return racks(
                message.getContext(),
                racks -> racks.without(existing(
                        "rack", name, racks.list().stream().map(Rack::name).toList())),
                "rack " + name + " is removed");
    }

    private static Request racks(RequestContext context, UnaryOperator<Racks> change, String what) {
        return new Request.Configure(
                context(context),
                settings -> settings.withPlacement(settings.placement()
                        .withRacks(change.apply(settings.placement().racks()))),
                what,
                Remedy.of(ActionKind.LIST_RACKS));
    }

    private static String existing(String kind, String name, List<String> known) {
        return NameMatch.of(name, known)
                .orElseThrow(() -> new IllegalArgumentException(kind + " '" + name + "': there is none"
                        + NearMiss.hint(name, known) + " (expected: one of " + Summaries.all(known) + ")"));
    }

    private static Request setMaintenance(SetMaintenanceRequest message) {
        Request.Context context = context(message.getContext());
        if (context.dryRun() && !message.getSignOfLife() && message.hasTerminal()) {
            return new Request.TryTerminalRun(
                    context,
                    RollingUpdateCodec.fromProto(message.getMaintenance()),
                    TerminalRunCodec.fromProto(message.getTerminal()).terms().policy());
        }
        return message.getSignOfLife()
                ? new Request.RunnerLives(
                        context,
                        message.getMaintenance().getRunner(),
                        message.hasTerminal()
                                ? Optional.of(TerminalRunCodec.fromProto(message.getTerminal()))
                                : Optional.empty())
                : new Request.SetRollingUpdate(context, RollingUpdateCodec.fromProto(message.getMaintenance()));
    }

    private static Request startMaintenance(StartMaintenanceRequest message) {
        return new Request.StartRollingUpdate(
                context(message.getContext()),
                message.getNodesList().stream().map(NodeId::typed).distinct().toList(),
                message.hasAt() ? Optional.of(moment("at", message.getAt())) : Optional.empty(),
                message.hasUntil() ? Optional.of(moment("until", message.getUntil())) : Optional.empty(),
                message.getImmovableValue() == 0
                        ? Optional.empty()
                        : Optional.of(DrainPolicyCodec.IMMOVABLE.fromProto(message.getImmovable())),
                message.hasLeaveOthers() ? Optional.of(message.getLeaveOthers()) : Optional.empty(),
                (int) Math.min(Integer.toUnsignedLong(message.getMaxFailures()), Limits.NODES),
                message.hasLimit() ? deadline("maintenance", message.getLimit()) : Optional.empty(),
                message.hasPreferPlannedFailover()
                        ? Optional.of(message.getPreferPlannedFailover())
                        : Optional.empty());
    }

    static Instant moment(String what, Timestamp time) {
        if (!Times.isValid(time)) {
            throw new IllegalArgumentException(what + ": it is not a valid time (expected: one before the year 10000)");
        }
        return Times.fromProto(time);
    }

    private static Request cancel(CancelVmRequest message) {
        return new Request.CancelVm(context(message.getContext()), new VmId(message.getVm()));
    }

    private static Request cancel(CancelOperationRequest message) {
        return new Request.CancelOperation(context(message.getContext()), new OperationId(message.getId()));
    }

    /** Parses an operation ID from a message that is not a request. */
    static OperationId operation(String name) {
        return checked(() -> new OperationId(name));
    }

    private static <T> T checked(Supplier<T> read) {
        try {
            return read.get();
        } catch (IllegalArgumentException e) {
            throw new RequestException(
                    RequestError.of(ErrorKind.USAGE, "the request is not accepted", String.valueOf(e.getMessage())));
        }
    }

    static Request.Context context(RequestContext message) {
        return new Request.Context(
                actor(Printable.line(limited("actor", message.getActor()))),
                Printable.line(limited("reason", message.getReason())),
                message.getDryRun(),
                limited("request ID", message.getRequestId()));
    }

    private static String limited(String what, String text) {
        if (text.length() > Limits.TEXT) {
            throw new RequestException(RequestError.of(
                    ErrorKind.USAGE,
                    "the request is not accepted",
                    what + ": " + text.length() + " characters (expected: at most " + Limits.TEXT + ")",
                    "shorten it"));
        }
        return text;
    }

    /** Events know the cluster's own acts by its name. No caller may have it. */
    private static String actor(String name) {
        if (name.isEmpty()) {
            return "unknown";
        }
        return name.equals(Operation.SELF) ? name + " (user)" : name;
    }

    private static Optional<NodeId> optionalNode(String name) {
        return name.isEmpty() ? Optional.empty() : Optional.of(NodeId.typed(name));
    }

    static io.drover.proto.v1.Plan toProto(Plan plan) {
        io.drover.proto.v1.Plan.Builder message = io.drover.proto.v1.Plan.newBuilder();
        plan.moves()
                .forEach(move -> message.addMoves(PlannedMove.newBuilder()
                        .setVm(move.vm().value())
                        .setKind(Enums.MOVE_KIND.toProto(move.kind()))
                        .setSource(move.source().value())
                        .setTarget(move.target().value())
                        .setMemory(move.memory())
                        .setCopiedBytes(move.copiedBytes())
                        .setReason(move.why())));
        plan.roles()
                .forEach(move -> message.addMoves(PlannedMove.newBuilder()
                        .setVm(move.step().step().vm().value())
                        .setRole(move.step().group())
                        .setKind(move.kind()
                                .map(Enums.MOVE_KIND::toProto)
                                .orElse(io.drover.proto.v1.MoveKind.MOVE_KIND_UNSPECIFIED))
                        .setSource(move.step().source().value())
                        .setTarget(move.target().map(NodeId::value).orElse(""))
                        .setMemory(move.memory())
                        .setReason(move.why())));
        plan.blocked()
                .forEach(blocked -> message.addBlocked(BlockedMove.newBuilder()
                        .setVm(blocked.vm().orElseThrow().value())
                        .setReason(blocked.why())
                        .setObstacle(ObstacleCodec.toProto(blocked))
                        .setRemedy(RemedyText.of(blocked.remedy()))));
        return message.build();
    }
}
