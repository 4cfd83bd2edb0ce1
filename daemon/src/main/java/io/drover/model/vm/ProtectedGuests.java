package io.drover.model.vm;

import io.drover.model.VmId;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The guests of one host that its lease covers. Agent and watchdog process pause or turn off no others. A guest is known by its
 * hypervisor's identifier wherever there is one, because people rename VMs and give two of them one name. Immutable.
 */
public final class ProtectedGuests {
    public static final ProtectedGuests NONE = new ProtectedGuests(Map.of());

    private final SortedMap<VmId, Entry> entries;
    private final Map<String, VmId> byIdentifier = new HashMap<>();

    /** QEMU's processes bear only plain names. */
    private final Map<VmId, VmId> byPlainName = new HashMap<>();

    /**
     * What a host has to know of a protected VM without its record.
     *
     * @param identifier the hypervisor's; empty if that goes by names, or has never had the VM
     * @param disk the path of a disk that every owner opens; empty if there is none
     */
    public record Entry(String identifier, String disk) {
        public static final Entry BY_NAME = new Entry("", "");

        /** An identifier counts once a host has described the VM. Until then, a person may have mistyped it. */
        public static Entry of(VmSpec vm) {
            return new Entry(
                    vm.definition().isEmpty() ? "" : vm.hypervisorId(),
                    vm.disks().stream().map(DiskSpec::path).findFirst().orElse(""));
        }

        /** Returns a copy with this identifier, unless it has one. */
        public Entry orKnownAs(String other) {
            return identifier.isEmpty() ? new Entry(other, disk) : this;
        }

        /** Returns whether a guest of the VM's name, with this identifier or an empty one, may be the VM. */
        public boolean mayBe(String other) {
            return identifier.isEmpty() || other.isEmpty() || identifier.equalsIgnoreCase(other);
        }
    }

    public ProtectedGuests(Map<VmId, Entry> entries) {
        this.entries = Collections.unmodifiableSortedMap(new TreeMap<>(entries));
        entries.forEach((vm, entry) -> {
            byPlainName.put(vm.plain(), vm);
            if (!entry.identifier.isEmpty()) {
                byIdentifier.put(entry.identifier.toUpperCase(Locale.ROOT), vm);
            }
        });
    }

    /** Returns a list of VMs whose identifiers are unknown. */
    public static ProtectedGuests named(VmId... vms) {
        Map<VmId, Entry> entries = new HashMap<>();
        List.of(vms).forEach(vm -> entries.put(vm, Entry.BY_NAME));
        return new ProtectedGuests(entries);
    }

    /**
     * Returns the protected VM that a guest is, or empty if the lease does not cover it.
     *
     * @param name the guest's name on its host
     * @param identifier empty if the hypervisor goes by names
     */
    public Optional<VmId> vmOf(VmId name, String identifier) {
        return Optional.ofNullable(byIdentifier.get(identifier.toUpperCase(Locale.ROOT)))
                .or(() -> Optional.ofNullable(byPlainName.get(name.plain()))
                        .filter(vm -> entry(vm).orElseThrow().mayBe(identifier)));
    }

    /** Returns the protected VM that a guest is. A replica has its VM's identifier, and is not that VM. */
    public Optional<VmId> vmOf(GuestStatus guest) {
        return guest.isReplica() ? Optional.empty() : vmOf(guest.vm(), guest.hypervisorId());
    }

    public SortedMap<VmId, Entry> entries() {
        return entries;
    }

    public Optional<Entry> entry(VmId vm) {
        return Optional.ofNullable(entries.get(vm));
    }

    public boolean contains(VmId vm) {
        return entries.containsKey(vm);
    }

    public ProtectedGuests with(VmId vm, Entry entry) {
        Map<VmId, Entry> next = new TreeMap<>(entries);
        next.put(vm, entry);
        return new ProtectedGuests(next);
    }

    public ProtectedGuests without(VmId vm) {
        Map<VmId, Entry> next = new TreeMap<>(entries);
        next.remove(vm);
        return new ProtectedGuests(next);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ProtectedGuests list && entries.equals(list.entries);
    }

    @Override
    public int hashCode() {
        return entries.hashCode();
    }

    @Override
    public String toString() {
        return entries.toString();
    }
}
