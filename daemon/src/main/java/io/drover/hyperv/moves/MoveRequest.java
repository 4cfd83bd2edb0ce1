package io.drover.hyperv.moves;

import io.drover.config.MigrationSettings.Performance;
import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.calls.MoveSettings;
import io.drover.hyperv.guests.Registration;
import io.drover.hyperv.host.MigrationServiceSettings;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.InstanceText;
import io.drover.model.VmId;
import io.drover.model.vm.StoragePlan;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A request to the source host. The check and the move share it, because the check is valid only with the move's exact
 * arguments.
 *
 * @param guid the VM's identifier
 * @param target empty if only the files move
 * @param performance how the source host is set to transfer memory
 * @param system the new VM settings; empty if unchanged
 * @param disks the new disk settings; empty if unchanged
 * @param stage whether the target first gets a planned VM, which can be changed before the move
 */
record MoveRequest(
        String guid,
        Optional<Endpoint> target,
        Performance performance,
        Optional<InstanceText> system,
        List<InstanceText> disks,
        Stage stage) {
    /** How the planned VM on the target is handled. */
    enum Stage {
        /** The host creates and uses one automatically. */
        NONE,
        /** One is created, but nothing moves yet. */
        MADE,
        /** The one created earlier is used. */
        USED
    }

    /** Creates a move request that includes the files if the plan says so. */
    static MoveRequest of(
            HostCalls calls, Registration settings, VmId vm, String guid, Optional<Endpoint> target, StoragePlan plan) {
        MoveRequest plain = plain(calls, guid, target);
        if (plan.isEmpty()) {
            return plain;
        }
        Optional<InstanceText> system = settings.systemSettings(guid).flatMap(each -> MoveSettings.folders(each, plan));
        List<InstanceText> disks = MoveSettings.placed(vm, settings.disks(guid), plan);
        return new MoveRequest(guid, target, plain.performance, system, disks, Stage.NONE);
    }

    /** Creates a request to move all files but the disks within their host. */
    static MoveRequest ofDefinition(HostCalls calls, Registration settings, String guid, String folder) {
        StoragePlan plan = new StoragePlan(folder, new TreeMap<>());
        InstanceText system = settings.systemSettings(guid)
                .flatMap(each -> MoveSettings.folders(each, plan))
                .orElseThrow(
                        () -> ErrorCodes.exception("cannot read the settings of a VM", HypervProblem.NOT_FOUND, ""));
        Performance performance = new MigrationServiceSettings(calls).performance();
        return new MoveRequest(guid, Optional.empty(), performance, Optional.of(system), List.of(), Stage.NONE);
    }

    /** Creates a move request that leaves the files in place. */
    static MoveRequest plain(HostCalls calls, String guid, Optional<Endpoint> target) {
        return new MoveRequest(
                guid,
                target,
                new MigrationServiceSettings(calls).performance(),
                Optional.empty(),
                List.of(),
                Stage.NONE);
    }

    MoveRequest at(Stage wanted) {
        return new MoveRequest(guid, target, performance, system, disks, wanted);
    }

    private int type() {
        if (target.isEmpty()) {
            return MoveSettings.STORAGE_ONLY;
        }
        if (stage == Stage.MADE) {
            return MoveSettings.STAGED;
        }
        return system.isEmpty() && disks.isEmpty() ? MoveSettings.SHARED_STORAGE : MoveSettings.SHARED_NOTHING;
    }

    /** Builds a call to a method that takes a move's arguments. */
    CimInvocation call(String method) {
        CimInvocation.Builder call =
                CimInvocation.of(HostCalls.migrations(), method).reference("ComputerSystem", HostCalls.vm(guid));
        target.ifPresent(each -> call.text("DestinationHost", each.host()));
        call.instance(
                "MigrationSettingData",
                MoveSettings.move(
                        type(),
                        performance,
                        target.map(Endpoint::addresses).orElse(List.of()),
                        stage == Stage.USED ? guid : ""));
        system.ifPresent(each -> call.instance("NewSystemSettingData", each));
        if (!disks.isEmpty()) {
            call.instances("NewResourceSettingData", disks);
        }
        return call.build();
    }

    /** Describes the destination for messages. */
    String where() {
        return target.map(each -> "to " + each.host()).orElse("within its host");
    }

    /** Returns whether all disks are already where this request puts them. */
    boolean isDone(List<CimInstance> now) {
        return now.stream()
                .allMatch(each -> disks.stream()
                        .filter(wanted -> text(wanted, "InstanceID").equalsIgnoreCase(each.requiredText("InstanceID")))
                        .allMatch(wanted -> text(wanted, "HostResource")
                                .toLowerCase(Locale.ROOT)
                                .equals(MoveSettings.file(each).toLowerCase(Locale.ROOT))));
    }

    private static String text(InstanceText instance, String name) {
        return Optional.ofNullable(instance.properties().get(name))
                .flatMap(property -> property.values().stream().findFirst())
                .orElse("");
    }
}
