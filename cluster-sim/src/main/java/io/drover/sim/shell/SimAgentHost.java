package io.drover.sim.shell;

import io.drover.node.port.AgentHost;
import io.drover.sim.kernel.Program;
import io.drover.sim.world.Machine;
import java.util.Optional;

/** A simulated watchdog process's access to its agent and to the voters. */
record SimAgentHost(SimCluster cluster, Machine machine, Program watchdog) implements AgentHost {
    @Override
    public boolean hasAgentEnded() {
        return !machine.agent().isRunning();
    }

    @Override
    public void endAgent() {
        cluster.failed(machine.id(), "it hangs");
    }

    @Override
    public int protectedGuests() {
        return machine.disk()
                .protectedGuests()
                .map(list -> list.entries().size())
                .orElse(0);
    }

    @Override
    public Optional<VoterContact> contactVoters() {
        return machine.disk().isWell()
                ? Optional.of(new VoterContact(
                        machine.disk().leaseAtStart(), new AgentCalls(cluster, machine.id(), watchdog), () -> {}))
                : Optional.empty();
    }
}
