package io.drover.sim.world;

import io.drover.coordination.RecordKind;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.report.LocalFolder;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.Optional;
import java.util.stream.Stream;

/** The disks that only one simulated host reaches. Their paths name that host. */
public final class SimLocalDisks {
    private static final String ROOT = "/local/";

    private final SimHypervisor host;

    SimLocalDisks(SimHypervisor host) {
        this.host = host;
    }

    /** Returns the path of a host's local folder. */
    public static String folderOf(NodeId node) {
        return ROOT + node;
    }

    /** Returns the folder as the host's configuration names it; empty if it has none. */
    public Optional<LocalFolder> folder() {
        return host.machine.localBytes() == 0 ? Optional.empty() : Optional.of(new LocalFolder(folderOf(host.self), 0));
    }

    /** Returns the bytes that the host's VMs leave free. It is negative if they were given too much. */
    public long free() {
        if (host.machine.localBytes() == 0) {
            return 0;
        }
        // The disk of a VM that is off stays, also where the hypervisor forgets its guest.
        Stream<VmSpec> off = host.world.ensemble().truth(RecordKind.VMS).stream()
                .map(VmRecord::spec)
                .filter(vm -> host.guest(vm.id()) == null);
        return host.machine.localBytes()
                - Stream.concat(host.guests.values().stream().map(guest -> guest.spec), off)
                        .flatMap(vm -> vm.disks().stream())
                        .filter(this::isHere)
                        .mapToLong(DiskSpec::size)
                        .sum();
    }

    /** Returns whether this host has a guest with a disk of the host's own. */
    public boolean hasDiskOf(VmId vm) {
        Guest guest = host.guest(vm);
        return guest != null
                && (host.world.replication().covers(vm)
                        || guest.spec.disks().stream().anyMatch(this::isHere));
    }

    boolean reachesAll(VmSpec vm) {
        return vm.disks().stream().allMatch(disk -> !disk.path().startsWith(ROOT) || isHere(disk));
    }

    private boolean isHere(DiskSpec disk) {
        return disk.path().startsWith(folderOf(host.self) + "/");
    }
}
