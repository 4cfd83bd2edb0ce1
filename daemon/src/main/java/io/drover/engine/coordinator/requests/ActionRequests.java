package io.drover.engine.coordinator.requests;

import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.ActionOption;
import io.drover.model.settings.FailbackMode;
import io.drover.model.update.DrainPolicy;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.StoragePlan;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Turns the action of a remedy into the request that an operator would send for it. Pure. */
public final class ActionRequests {
    private static final Request.Context CONTEXT = new Request.Context(Operation.SELF, "it is a remedy", false, "");

    private ActionRequests() {}

    /** Is empty if the action changes nothing, if no single request decides it, or if the operator has yet to choose. */
    public static Optional<Request> of(Action action) {
        if (action.settings().containsValue("")) {
            return Optional.empty();
        }
        return Optional.ofNullable(action.subject().isEmpty() ? ofCluster(action) : ofSubject(action));
    }

    private static @Nullable Request ofCluster(Action action) {
        return switch (action.kind()) {
            case RESUME_FAILOVER -> new Request.ResumeFailover(CONTEXT);
            case START_UPDATE -> RollingUpdateOrders.ofAllHosts(CONTEXT, Optional.empty());
            case RESUME_UPDATE -> new Request.ResumeRollingUpdate(CONTEXT, false);
            case STOP_CLUSTER -> new Request.StopCluster(CONTEXT, Optional.empty());
            case SET_SETTINGS ->
                new Request.Configure(CONTEXT, settings -> settings.with(action.settings()), "settings");
            default -> null;
        };
    }

    private static @Nullable Request ofSubject(Action action) {
        String name = action.subject();
        boolean isForced = action.option(ActionOption.FORCE).isPresent();
        return switch (action.kind()) {
            case DRAIN_NODE, PREVIEW_DRAIN ->
                new Request.Drain(CONTEXT, new NodeId(name), Optional.empty(), Optional.empty(), DrainPolicy.DEFAULT);
            case RESUME_NODE ->
                new Request.Resume(
                        CONTEXT, new NodeId(name), choice(action, ActionOption.FAILBACK, FailbackMode.POLICY));
            case FENCE_NODE -> new Request.Fence(CONTEXT, new NodeId(name));
            case CONFIRM_DEAD -> new Request.ConfirmDead(CONTEXT, new NodeId(name), isForced);
            case CLEAR_QUARANTINE -> new Request.ClearQuarantine(CONTEXT, new NodeId(name));
            case CLEAR_FAULTS -> new Request.ClearFaults(CONTEXT, new NodeId(name));
            case REMOVE_NODE -> new Request.RemoveNode(CONTEXT, new NodeId(name), isForced);
            case ADD_VOTER -> new Request.AddVoter(CONTEXT, new NodeId(name));
            case REMOVE_VOTER -> new Request.RemoveVoter(CONTEXT, new NodeId(name), isForced);
            case DISMISS_UPDATE -> new Request.DismissMissedUpdates(CONTEXT, List.of(new NodeId(name)));
            case FAIL_OVER_NODE ->
                new Request.FailOverReplicas(CONTEXT, List.of(), Optional.of(new NodeId(name)), false);
            case FAIL_OVER_VM, TEST_REPLICA ->
                new Request.FailOverReplicas(
                        CONTEXT, List.of(new VmId(name)), Optional.empty(), action.kind() == ActionKind.TEST_REPLICA);
            case REMOVE_VM -> new Request.RemoveVm(CONTEXT, new VmId(name));
            case SET_VM -> new Request.SetVm(CONTEXT, new VmId(name), action.settings());
            case START_VM -> new Request.StartVm(CONTEXT, new VmId(name));
            case STOP_VM ->
                new Request.StopVm(
                        CONTEXT, new VmId(name), action.option(ActionOption.OFF).isPresent());
            case CANCEL_MOVE -> new Request.CancelVm(CONTEXT, new VmId(name));
            case KEEP_VM ->
                new Request.KeepVm(
                        CONTEXT,
                        new VmId(name),
                        new NodeId(action.option(ActionOption.ON).orElseThrow()));
            case MIGRATE_VM -> migration(action);
            case CANCEL_OPERATION -> new Request.CancelOperation(CONTEXT, new OperationId(name));
            default -> null;
        };
    }

    private static @Nullable Request migration(Action action) {
        if (action.option(ActionOption.WITH_STORAGE).isPresent()) {
            // The operator chooses the folder.
            return null;
        }
        return new Request.MigrateVm(
                CONTEXT,
                new VmId(action.subject()),
                action.option(ActionOption.TO).map(NodeId::new),
                choice(action, ActionOption.TYPE, MoveKind.LIVE),
                action.option(ActionOption.TYPE).isPresent(),
                StoragePlan.NONE);
    }

    private static <E extends Enum<E>> E choice(Action action, ActionOption option, E usual) {
        return action.option(option)
                .map(word -> Enum.valueOf(usual.getDeclaringClass(), word.toUpperCase(Locale.ROOT)))
                .orElse(usual);
    }
}
