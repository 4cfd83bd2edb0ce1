package io.drover.engine.agent;

import io.drover.model.VmId;
import io.drover.model.vm.GuestStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Sorts a poll's guests by the names under which the cluster is to know them. A guest that is not the VM of its name
 * also gets a name of its own, because a reboot of the host would stop it like any other.
 */
final class GuestNaming {

    /** By then the VM's record has been read and the hypervisor goes by it, or there will be none. */
    private static final Duration TOLD_FOR = Duration.ofMinutes(1);

    /** A name of its own may be taken too, but not again and again. */
    private static final int TRIES = 3;

    /** What the coordinator has said of one name. */
    private record Told(String identifier, Instant until) {}

    private final CoreState core;
    private final ClusteredGuests clustered;
    private final Map<VmId, Told> told = new HashMap<>();

    GuestNaming(CoreState core, ClusteredGuests clustered) {
        this.core = core;
        this.clustered = clustered;
    }

    /** Notes which guest each name means, and returns whether any of that is new. */
    boolean tell(Map<VmId, String> identifiers) {
        boolean isNew = false;
        for (Map.Entry<VmId, String> each : identifiers.entrySet()) {
            isNew |= !identifierOf(each.getKey()).equals(each.getValue());
            told.values().removeIf(before -> before.identifier().equalsIgnoreCase(each.getValue()));
            told.put(each.getKey(), new Told(each.getValue(), core.in(TOLD_FOR)));
        }
        return isNew;
    }

    /** Returns the identifier that the coordinator has given for a name; empty if none. */
    String identifierOf(VmId vm) {
        Told found = told.get(vm);
        return found == null ? "" : found.identifier();
    }

    /** Returns the candidates for each name, and has all those names tracked. */
    Map<VmId, List<GuestStatus>> sorted(List<GuestStatus> guests) {
        told.values().removeIf(each -> !core.now().isBefore(each.until()));
        Map<VmId, List<GuestStatus>> found = new HashMap<>();
        List<GuestStatus> unsorted = renamed(guests);
        for (int i = 0; i < TRIES && !unsorted.isEmpty(); i++) {
            unsorted = sortInto(found, unsorted);
        }
        return found;
    }

    private List<GuestStatus> renamed(List<GuestStatus> guests) {
        if (told.isEmpty()) {
            return guests;
        }
        Map<String, VmId> names = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        told.forEach((vm, each) -> names.put(each.identifier(), vm));
        return guests.stream()
                .map(guest ->
                        isOnRecord(guest) ? guest : guest.withVm(names.getOrDefault(guest.hypervisorId(), guest.vm())))
                .toList();
    }

    /** An answer may come late, and must not take a guest from its record. */
    private boolean isOnRecord(GuestStatus guest) {
        TrackedVm vm = core.known(guest.vm());
        return vm != null
                && vm.record() != null
                && guest.isOf(vm.seenRecord().record().spec());
    }

    /** Returns the guests that are not the VMs of their names, under names of their own. */
    private List<GuestStatus> sortInto(Map<VmId, List<GuestStatus>> found, List<GuestStatus> guests) {
        List<GuestStatus> others = new ArrayList<>();
        for (GuestStatus guest : guests) {
            TrackedVm vm = core.tracked(guest.vm());
            vm.identity.expect(identifierOf(vm.id));
            if (vm.known.isUnknown() && identifierOf(vm.id).isEmpty() && clustered.isNamesake(guest)) {
                others.add(guest);
            } else {
                found.computeIfAbsent(vm.id, _ -> new ArrayList<>()).add(guest);
            }
        }
        guests.stream()
                .map(GuestStatus::vm)
                .distinct()
                .forEach(vm -> others.addAll(core.tracked(vm).identity.othersAmong(found.getOrDefault(vm, List.of()))));
        return others.stream()
                .filter(guest -> !guest.hypervisorId().isEmpty())
                .filter(guest -> !guest.isReplica() || guest.state().isInMemory())
                .map(guest -> guest.withVm(guest.vm().qualifiedBy(guest.hypervisorId())))
                .toList();
    }
}
