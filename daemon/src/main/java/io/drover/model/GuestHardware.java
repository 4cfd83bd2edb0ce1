package io.drover.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a QEMU guest runs with.
 *
 * @param disks with their sizes
 * @param movedDisks the new paths of disks that have moved on this host, by old path, until the record names them
 */
public record GuestHardware(
        Optional<MachineSpec> machine, List<String> networks, List<DiskSpec> disks, Map<String, String> movedDisks) {
    public GuestHardware {
        networks = List.copyOf(networks);
        disks = List.copyOf(disks);
        movedDisks = Map.copyOf(movedDisks);
    }

    /**
     * Returns a specification that fits the guest. Another machine means that the VM was added again while it ran, and
     * a migration would not fit it. Paths are otherwise followed only forwards, since these facts may be older than the
     * record.
     */
    public VmSpec applyTo(VmSpec recorded) {
        VmSpecBuilder next = VmSpecBuilder.builder(recorded);
        return machine.equals(recorded.machine())
                ? next.disks(recorded.disks().stream().map(this::current).toList())
                        .build()
                : next.machine(machine).networks(networks).disks(disks).build();
    }

    private DiskSpec current(DiskSpec recorded) {
        String newPath = movedDisks.get(recorded.path());
        DiskSpec placed = newPath == null ? recorded : recorded.at(newPath);
        return disks.stream()
                .filter(disk -> disk.path().equals(placed.path()) && disk.size() > 0)
                .findFirst()
                .map(disk -> placed.withSize(disk.size()))
                .orElse(placed);
    }
}
