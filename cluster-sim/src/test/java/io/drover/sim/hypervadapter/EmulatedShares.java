package io.drover.sim.hypervadapter;

import io.drover.hyperv.failover.FailoverParts;
import io.drover.hyperv.files.MountedShares;
import io.drover.hyperv.files.ShareFiles;
import io.drover.hypervisor.Mounts;
import io.drover.sim.hyperv.EmulatedHosts;
import java.util.Optional;

/** The shares as an agent sees them that runs in the same process as its emulated host. */
final class EmulatedShares {
    private EmulatedShares() {}

    static ShareFiles of(EmulatedHosts hosts, String host) {
        if (hosts.samba().isPresent()) {
            return FailoverParts.of(new Mounts(hosts.mounts(host)), Optional.empty())
                    .files();
        }
        return new MountedShares(new Mounts(hosts.mounts(host)), (file, tolerance) -> switch (hosts.sharingOf(file)) {
            case FREE -> true;
            case READABLE -> tolerance == ShareFiles.Tolerance.READERS;
            case EXCLUSIVE -> false;
        });
    }
}
