package io.drover.model.vm;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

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
     * Returns a specification that fits the guest. Another machine or other disks mean that the VM was added again while
     * it ran, as by a restore.
     *
     * @param mayBeOutdated whether the record knows of a move of disks on this host, which these facts may be older
     *     than. Paths are then followed only forwards
     */
    public VmSpec applyTo(VmSpec recorded, boolean mayBeOutdated) {
        VmSpecBuilder next = VmSpecBuilder.builder(recorded);
        if (!machine.equals(recorded.machine())) {
            return next.machine(machine).networks(networks).disks(disks).build();
        }
        List<DiskSpec> forwards = recorded.disks().stream().map(this::current).toList();
        return next.disks(mayBeOutdated || areOpen(forwards) ? forwards : disks).build();
    }

    private boolean areOpen(List<DiskSpec> recorded) {
        return recorded.size() == disks.size()
                && IntStream.range(0, disks.size()).allMatch(i -> disks.get(i).isSameCopy(recorded.get(i)));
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
