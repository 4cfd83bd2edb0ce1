package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** VMs, their settings and their components, as objects. */
final class VmObjects {
    static final long HEARTBEAT_OK = 2;
    static final long HEARTBEAT_NO_CONTACT = 12;
    static final long HEARTBEAT_LOST = 13;
    static final long HEARTBEAT_PAUSED = 15;
    static final Instant NEVER = Instant.parse("1601-01-01T00:00:00Z");
    private static final long OK = 5;
    private static final long IN_SERVICE = 11;
    private static final long CRITICAL = 25;
    private static final long MAJOR_FAILURE = 20;
    private static final long CRITICAL_IO = 32795;

    private final EmulatedHost host;

    VmObjects(EmulatedHost host) {
        this.host = host;
    }

    static boolean isStorageGone(EmulatedHost host, Vm vm) {
        return vm.isBroken || isCutOff(host, vm);
    }

    /** Returns whether the host cannot reach any of a VM's files. */
    static boolean isCutOff(EmulatedHost host, Vm vm) {
        return vm.stalledSince.isPresent() || host.has(Misbehaviour.STORAGE_GONE);
    }

    /** Returns whether a VM lacks its definition, and its host shows that in this form. */
    static boolean showsAs(EmulatedHost host, Vm vm, Misbehaviour form) {
        return vm.isBroken && !vm.state.isInMemory() && host.has(form);
    }

    private static boolean isOther(EmulatedHost host) {
        return host.misbehaviours().has(Misbehaviour.OTHER_STATE);
    }

    static long enabledState(EmulatedHost host, Vm vm) {
        EnabledState shown = showsAs(host, vm, Misbehaviour.MISSING_DEFINITION_SAVED) ? EnabledState.SAVED : vm.state;
        return isOther(host) ? 1 : shown.enabledState();
    }

    static String otherState(EmulatedHost host, Vm vm) {
        return isOther(host) ? "RunningCritical" : vm.state.otherName();
    }

    static long healthState(EmulatedHost host, Vm vm) {
        if (isStorageGone(host, vm)) {
            return CRITICAL;
        }
        return host.misbehaviours().has(Misbehaviour.CRITICAL_IO) ? MAJOR_FAILURE : OK;
    }

    /** The first value is the VM's condition, and the second the operation in progress. */
    static List<Object> operationalStatus(EmulatedHost host, Vm vm) {
        List<Object> status = new ArrayList<>();
        long condition = Backups.isInterruptible(host, vm) || !Backups.isAtWork(vm) ? 2 : IN_SERVICE;
        status.add(isStorageGone(host, vm) ? 3L : condition);
        if (host.misbehaviours().has(Misbehaviour.CRITICAL_IO) || vm.stalledSince.isPresent()) {
            status.add(CRITICAL_IO);
        } else if (vm.operation != 0) {
            status.add((long) vm.operation);
        }
        return status;
    }

    static String statusText(EmulatedHost host, Vm vm) {
        return host.site().texts().text(isStorageGone(host, vm) ? "critical" : "ok");
    }

    static long heartbeat(EmulatedHost host, Vm vm) {
        if (vm.state == EnabledState.PAUSED) {
            return HEARTBEAT_PAUSED;
        }
        if (vm.state != EnabledState.RUNNING || vm.guest.isEmpty()) {
            return HEARTBEAT_NO_CONTACT;
        }
        if (host.misbehaviours().has(Misbehaviour.HEARTBEAT_LOST)
                || host.misbehaviours().has(Misbehaviour.GUESTS_HANG)) {
            return HEARTBEAT_LOST;
        }
        Duration up = Duration.between(vm.guest.get().bootedAt, host.now());
        return up.compareTo(PowerMethods.HEARTBEAT_AFTER) < 0 ? HEARTBEAT_NO_CONTACT : HEARTBEAT_OK;
    }

    List<CimObject> systems(SchemaClass type, boolean isPlanned) {
        List<CimObject> all = new ArrayList<>();
        if (!isPlanned) {
            all.add(hostSystem(type));
        }
        host.listed().stream().filter(each -> each.isPlanned == isPlanned).forEach(each -> all.add(system(type, each)));
        return all;
    }

    Optional<CimObject> realisedSystem(SchemaClass type, String id) {
        return host.listed().stream()
                .filter(each -> !each.isPlanned && each.id().equalsIgnoreCase(id))
                .findFirst()
                .map(each -> system(type, each));
    }

    CimObject hostSystem(SchemaClass type) {
        Texts texts = host.site().texts();
        return new CimObject(type)
                .with("Caption", texts.text("host"))
                .with("CreationClassName", type.name())
                .with("Dedicated", List.of(0L))
                .with("Description", texts.text("host-description"))
                .with("ElementName", host.hostName())
                .with("EnabledDefault", 2L)
                .with("EnabledState", 2L)
                .with("HealthState", OK)
                .with("Name", host.hostName())
                .with("NumberOfNumaNodes", (long) host.shape().numaNodes())
                .with("OperationalStatus", List.of(2L))
                .with("RequestedState", 12L)
                .with("ResetCapability", 1L)
                .with("StatusDescriptions", List.of(texts.text("ok")))
                .with("TimeOfLastStateChange", host.bootedAt());
    }

    private CimObject system(SchemaClass type, Vm vm) {
        CimObject system = new CimObject(type)
                .with("AvailableRequestedStates", List.of(2L, 3L, 6L, 9L, 11L))
                .with("Caption", host.site().texts().text("vm"))
                .with("CreationClassName", type.name())
                .with("Description", "Microsoft Virtual Machine")
                .with("ElementName", vm.name())
                .with("EnabledDefault", 2L)
                .with("EnabledState", enabledState(host, vm))
                .with("EnhancedSessionModeState", 3L)
                .with("FailedOverReplicationType", vm.replication.failedOverType)
                .with("HealthState", healthState(host, vm))
                .with("HwThreadsPerCoreRealized", 1L)
                .with("InstallDate", vm.settings.value("CreationTime").orElse(vm.configuredAt))
                .with("LastApplicationConsistentReplicationTime", NEVER)
                .with("LastReplicationTime", vm.replication.lastArrival)
                .with("LastReplicationType", vm.replication.lastType)
                .with("LastSuccessfulBackupTime", NEVER)
                .with("Name", vm.id())
                .with("NumberOfNumaNodes", 1L)
                .with("OnTimeInMilliseconds", onTime(vm))
                .with("OperationalStatus", operationalStatus(host, vm))
                .with("ReplicationHealth", vm.replication.health())
                .with("ReplicationMode", vm.replication.mode)
                .with("ReplicationState", vm.replication.state)
                .with("RequestedState", 12L)
                .with("ResetCapability", 1L)
                .with("StatusDescriptions", List.of(statusText(host, vm)))
                .with("TimeOfLastConfigurationChange", vm.configuredAt)
                .with("TimeOfLastStateChange", vm.stateSince);
        if (!otherState(host, vm).isEmpty()) {
            system.with("OtherEnabledState", otherState(host, vm));
        }
        if (vm.state.isInMemory() && !vm.isPlanned) {
            system.with("ProcessID", vm.processId);
        }
        return system;
    }

    private long onTime(Vm vm) {
        return vm.state.isInMemory()
                ? vm.guest
                        .map(guest ->
                                Duration.between(guest.bootedAt, host.now()).toMillis())
                        .orElse(0L)
                : 0;
    }

    List<CimObject> settings() {
        return settings(_ -> true);
    }

    List<CimObject> settings(Predicate<CimObject> isWanted) {
        List<CimObject> all = new ArrayList<>();
        for (Vm vm : host.listed()) {
            vm.checkpoints.stream()
                    .filter(each -> isWanted.test(each.settings()))
                    .forEach(each -> all.add(shown(vm, each.settings())));
            if (isWanted.test(vm.settings)) {
                String kind = vm.isPlanned ? "Planned" : "Realized";
                all.add(shown(vm, vm.settings).with("VirtualSystemType", "Microsoft:Hyper-V:System:" + kind));
            }
        }
        return all;
    }

    private CimObject shown(Vm vm, CimObject settings) {
        CimObject copy = settings.copy();
        if (showsAs(host, vm, Misbehaviour.MISSING_DEFINITION_PATHLESS)) {
            settings.values().keySet().stream()
                    .filter(name -> name.endsWith("DataRoot") || name.endsWith("File"))
                    .forEach(copy::without);
        }
        return copy;
    }

    /** Returns the resources of VMs and checkpoints, and the host's definitions for each kind. */
    List<CimObject> resources(SchemaClass type) {
        return resources(type, _ -> true);
    }

    List<CimObject> resources(SchemaClass type, Predicate<CimObject> isWanted) {
        List<CimObject> all = new ArrayList<>();
        host.listed()
                .forEach(vm ->
                        vm.resources(type.name()).stream().filter(isWanted).forEach(each -> all.add(each.copy())));
        host.listed().stream()
                .flatMap(vm -> vm.checkpoints.stream())
                .flatMap(checkpoint -> checkpoint.resources().stream())
                .filter(each -> each.type().equals(type))
                .forEach(each -> all.add(each.copy()));
        all.addAll(ResourceDefinitions.of(type));
        return all;
    }

    /** Returns the integration service components, which exist while a VM runs. */
    List<CimObject> components(SchemaClass type, String subType) {
        return host.listed().stream()
                .filter(each -> !each.isPlanned && each.state.isInMemory())
                .map(each -> new CimObject(type)
                        .with("CreationClassName", type.name())
                        .with("DeviceID", "Microsoft:" + each.id() + "\\" + subType)
                        .with("ElementName", type.name().replace("Msvm_", ""))
                        .with("EnabledDefault", 2L)
                        .with("EnabledState", 2L)
                        .with("HealthState", OK)
                        .with("OperationalStatus", List.of(status(type, each), 2L))
                        .with("RequestedState", 12L)
                        .with("StatusDescriptions", List.of(host.site().texts().text("ok")))
                        .with("SystemCreationClassName", "Msvm_ComputerSystem")
                        .with("SystemName", each.id()))
                .toList();
    }

    private long status(SchemaClass type, Vm vm) {
        return type.name().equals("Msvm_HeartbeatComponent") ? heartbeat(host, vm) : 2;
    }
}
