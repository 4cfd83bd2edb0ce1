package io.drover.sim.shell;

import io.drover.node.port.LocalServer;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.Eras;
import io.drover.sim.world.Machine;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A host's server in the simulated ZooKeeper. */
record SimLocalServer(Eras eras, Machine machine) implements LocalServer {
    @Override
    public CompletionStage<Void> withdraw() {
        Ensemble ensemble = eras.of(machine);
        if (!ensemble.members().hosts().equals(List.of(machine.id()))) {
            ensemble.members().leave(machine);
            ensemble.run(machine, false);
        }
        return CompletableFuture.completedStage(null);
    }

    @Override
    public void restore() {
        eras.of(machine).run(machine, true);
    }
}
