package io.drover.engine.coordinator;

import io.drover.engine.coordinator.requests.Request;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.settings.FailbackMode;
import io.drover.model.update.DrainPolicy;
import io.drover.model.update.Immovable;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Requests as an operator makes them. */
public final class Requests {
    public static final Request.Context ADMIN = new Request.Context("admin", "maintenance", false, "");
    public static final Request.Context DRY_RUN = new Request.Context("admin", "maintenance", true, "");

    private Requests() {}

    public static Request.Context repeatable(String requestId) {
        return new Request.Context("admin", "maintenance", false, requestId);
    }

    public static Request.Drain drain(String node) {
        return new Request.Drain(ADMIN, new NodeId(node), Optional.empty(), Optional.empty(), DrainPolicy.DEFAULT);
    }

    public static Request.Drain drain(String node, Immovable immovable) {
        return new Request.Drain(
                ADMIN,
                new NodeId(node),
                Optional.empty(),
                Optional.empty(),
                DrainPolicy.DEFAULT.withImmovable(immovable));
    }

    public static Request.Drain drainTo(String node, String target) {
        return new Request.Drain(
                ADMIN, new NodeId(node), Optional.of(new NodeId(target)), Optional.empty(), DrainPolicy.DEFAULT);
    }

    public static Request.Drain drainWithin(String node, Duration deadline) {
        return new Request.Drain(ADMIN, new NodeId(node), Optional.empty(), Optional.of(deadline), DrainPolicy.DEFAULT);
    }

    public static Request.Drain forcedDrain(String node) {
        return new Request.Drain(
                ADMIN, new NodeId(node), Optional.empty(), Optional.empty(), DrainPolicy.DEFAULT.withForce(true));
    }

    public static Request.Drain forced(Request.Drain drain) {
        return new Request.Drain(
                drain.context(), drain.node(), drain.target(), drain.deadline(), DrainPolicy.DEFAULT.withForce(true));
    }

    public static Request.Drain as(Request.Context context, Request.Drain drain) {
        return new Request.Drain(context, drain.node(), drain.target(), drain.deadline(), drain.policy());
    }

    public static Request.Resume resume(String node, FailbackMode mode) {
        return new Request.Resume(ADMIN, new NodeId(node), mode);
    }

    public static Request.Evacuate evacuate(String node) {
        return new Request.Evacuate(ADMIN, new NodeId(node));
    }

    public static Request.AddVm add(VmSpec spec, DesiredState desired) {
        return new Request.AddVm(ADMIN, spec, Optional.empty(), desired);
    }

    public static Request.AddVm addTo(VmSpec spec, String node) {
        return new Request.AddVm(ADMIN, spec, Optional.of(new NodeId(node)), DesiredState.RUNNING);
    }

    public static Request.RemoveVm remove(String vm) {
        return new Request.RemoveVm(ADMIN, new VmId(vm));
    }

    public static Request.StartVm start(String vm) {
        return new Request.StartVm(ADMIN, new VmId(vm));
    }

    public static Request.StopVm stop(String vm) {
        return new Request.StopVm(ADMIN, new VmId(vm), false);
    }

    public static Request.StopVm turnOff(String vm) {
        return new Request.StopVm(ADMIN, new VmId(vm), true);
    }

    public static Request.MigrateVm migrate(String vm) {
        return new Request.MigrateVm(ADMIN, new VmId(vm), Optional.empty());
    }

    public static Request.MigrateVm migrateTo(String vm, String node) {
        return new Request.MigrateVm(ADMIN, new VmId(vm), Optional.of(new NodeId(node)));
    }

    public static Request.MigrateVm migrateTo(String vm, String node, MoveKind kind) {
        return new Request.MigrateVm(ADMIN, new VmId(vm), Optional.of(new NodeId(node)), kind);
    }

    public static Request.SetVm set(String vm, String name, String value) {
        return new Request.SetVm(ADMIN, new VmId(vm), new TreeMap<>(Map.of(name, value)));
    }

    public static Request.Fence fence(String node) {
        return new Request.Fence(ADMIN, new NodeId(node));
    }

    public static Request.ConfirmDead confirmDead(String node, boolean force) {
        return new Request.ConfirmDead(ADMIN, new NodeId(node), force);
    }

    public static Request.ClearQuarantine clearQuarantine(String node) {
        return new Request.ClearQuarantine(ADMIN, new NodeId(node));
    }

    public static Request.RemoveNode removeNode(String node) {
        return new Request.RemoveNode(ADMIN, new NodeId(node), false);
    }

    public static Request.AddVoter addVoter(String node) {
        return new Request.AddVoter(ADMIN, new NodeId(node));
    }

    public static Request.RemoveVoter removeVoter(String node, boolean force) {
        return new Request.RemoveVoter(ADMIN, new NodeId(node), force);
    }

    public static Request.CancelVm cancel(String vm) {
        return new Request.CancelVm(ADMIN, new VmId(vm));
    }

    public static Request.CancelOperation cancel(OperationId operation) {
        return new Request.CancelOperation(ADMIN, operation);
    }
}
