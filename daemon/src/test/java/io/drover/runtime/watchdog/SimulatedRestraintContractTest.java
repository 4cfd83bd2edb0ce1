package io.drover.runtime.watchdog;

import io.drover.config.HypervisorConfig;
import io.drover.hypervisor.Hypervisor;
import io.drover.hypervisor.Restraint;
import io.drover.hypervisor.RestraintContract;
import io.drover.local.simulated.SimulatedHypervisor;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.VmSpec;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.io.TempDir;

class SimulatedRestraintContractTest extends RestraintContract {
    @TempDir
    private Path folder;

    private Hypervisor open() {
        return new SimulatedHypervisor(
                new HypervisorConfig.Simulated(folder, 1L << 30, 4), new NodeId("node1"), InstantSource.system());
    }

    @Override
    protected Guest start(VmId name) {
        Hypervisor host = open();
        host.start(VmSpec.of(name, 1L << 20));
        return new Guest(
                "",
                () -> host.guests().stream()
                        .filter(guest -> guest.vm().equals(name))
                        .map(GuestStatus::state)
                        .findFirst());
    }

    @Override
    protected Restraint restraint() {
        return new PortRestraint(open(), identifier -> false);
    }
}
