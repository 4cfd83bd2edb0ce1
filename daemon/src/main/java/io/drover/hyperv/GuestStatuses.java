package io.drover.hyperv;

import io.drover.hyperv.failover.FailoverParts;
import io.drover.hyperv.guests.AutomaticRestarts;
import io.drover.hyperv.guests.Definitions;
import io.drover.hyperv.guests.Endings;
import io.drover.hyperv.guests.Endings.Ending;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.management.HypervManagement;
import io.drover.hyperv.moves.HypervMigration;
import io.drover.hyperv.replica.HypervReplicas;
import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Turns a listing of the host's VMs into the status of each guest. Several VMs may be reported under one name. Thread-safe. */
final class GuestStatuses {
    private final Inventory inventory;
    private final VmGuids names;
    private final Definitions definitions;
    private final Endings endings;
    private final AutomaticRestarts restarts;
    private final HypervMigration migration;
    private final HypervManagement management;
    private final HypervReplicas replicas;
    private final FailoverParts parts;
    private final Set<VmId> forgotten = ConcurrentHashMap.newKeySet();
    private volatile boolean readsDefinitions = true;

    GuestStatuses(
            Inventory inventory,
            VmGuids names,
            Definitions definitions,
            Endings endings,
            HypervMigration migration,
            HypervManagement management,
            HypervReplicas replicas,
            FailoverParts parts) {
        this.inventory = inventory;
        this.names = names;
        this.definitions = definitions;
        this.endings = endings;
        this.restarts = new AutomaticRestarts(endings, parts.timer());
        this.migration = migration;
        this.management = management;
        this.replicas = replicas;
        this.parts = parts;
    }

    void leaveOutDefinitions() {
        readsDefinitions = false;
    }

    /** Stops reporting a VM's registration. */
    void forget(VmId vm) {
        forgotten.add(vm);
    }

    void remember(VmId vm) {
        forgotten.remove(vm);
    }

    List<GuestStatus> of(List<SystemFacts> systems) {
        List<GuestStatus> guests = new ArrayList<>();
        Map<String, String> known = readsDefinitions ? definitions.of(settled(systems)) : Map.of();
        if (readsDefinitions) {
            Set<String> listed = systems.stream().map(SystemFacts::guid).collect(Collectors.toSet());
            parts.known().see(listed, known);
            guests.addAll(parts.known().lingering(listed));
        }
        for (SystemFacts each : systems) {
            if (names.isNamesake(each) || isTold(each)) {
                guests.add(status(each, known));
                if (names.of(each.vm()).equals(each.guid())) {
                    inventory.isKnownAs(each.guid(), each.vm());
                }
            }
        }
        migration.awaited().forEach(vm -> {
            if (systems.stream().noneMatch(each -> each.vm().equals(vm) && !names.isNamesake(each) && isTold(each))) {
                guests.add(new GuestStatus(vm, GuestState.INCOMING, 0, false, ""));
            }
        });
        guests.sort(Comparator.comparing(GuestStatus::vm));
        return List.copyOf(guests);
    }

    /** A forgotten VM is reported again once it is more than a registration. One without its files bars this host. */
    private boolean isTold(SystemFacts system) {
        if (system.hasMemory()) {
            forgotten.remove(system.vm());
        }
        return !forgotten.contains(system.vm()) || system.isStorageLost();
    }

    /** Returns the VMs whose files are not being moved. */
    private List<SystemFacts> settled(List<SystemFacts> systems) {
        return systems.stream()
                .filter(each -> !each.isMigrating() && !HypervMigration.isMovingFiles(each))
                .filter(each -> !migration.isUnderWay(each.vm()))
                .toList();
    }

    private GuestStatus status(SystemFacts system, Map<String, String> known) {
        VmId vm = system.vm();
        String definition = known.getOrDefault(system.guid(), "");
        Ending ending = readsDefinitions ? endings.of(system) : Ending.UNKNOWN;
        return new GuestStatus(
                vm,
                forgotten.contains(vm) && !names.isNamesake(system) ? GuestState.OFF : system.state(),
                system.hasMemory() ? system.memory() : 0,
                system.isMigrating() || migration.isSending(vm),
                switch (ending) {
                    case CRASHED -> "its worker process has quit unexpectedly";
                    case UNDECIDED ->
                        "it is off, and Hyper-V's event log cannot be read to tell whether it crashed; to run it now, stop and start it";
                    case UNKNOWN, NOT_YET, SHUT_DOWN ->
                        management.hasLostConfiguration(vm)
                                ? "its configuration file is missing: restore it from a backup"
                                : system.trouble();
                },
                system.guid(),
                definition.isEmpty() && system.isStorageLost() ? parts.known().definitionOf(system.guid()) : definition,
                ending == Ending.SHUT_DOWN,
                Optional.empty(),
                migration.isUnderWay(vm) ? "" : system.busyWith(),
                readsDefinitions ? replicas.roleOf(system) : system.replicationRole(),
                management.vitals(system),
                ending == Ending.UNDECIDED,
                readsDefinitions ? restarts.lastCrash(system, ending) : 0,
                system.name());
    }
}
