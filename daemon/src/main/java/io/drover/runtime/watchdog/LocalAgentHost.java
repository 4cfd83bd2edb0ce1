package io.drover.runtime.watchdog;

import io.drover.config.AgentConfig;
import io.drover.disk.BootMark;
import io.drover.disk.ClusteredFile;
import io.drover.disk.LeaseFile;
import io.drover.disk.WatchdogMemory;
import io.drover.hyperv.guests.WorkerProcess;
import io.drover.hypervisor.Restraint;
import io.drover.node.port.AgentHost;
import io.drover.node.port.Disk;
import io.drover.platform.supervision.ProcessMark;
import io.drover.runtime.host.HostNetworks;
import io.drover.tls.NodeTls;
import io.drover.transport.AgentCredentials;
import io.drover.transport.Channels;
import io.drover.transport.lease.LeaseClient;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives the watchdog process its agent's process, files and keys. */
final class LocalAgentHost implements AgentHost {
    private static final Logger LOG = LoggerFactory.getLogger(LocalAgentHost.class);

    private final Supplier<AgentConfig> config;
    private final WatchdogMemory memory;
    private final BootMark boot;
    private final Restraint restraint;

    LocalAgentHost(Supplier<AgentConfig> config, WatchdogMemory memory, BootMark boot, Restraint restraint) {
        this.restraint = restraint;
        this.config = config;
        this.memory = memory;
        this.boot = boot;
    }

    @Override
    public boolean hasAgentEnded() {
        try {
            return agent().isEmpty();
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void endAgent() {
        try {
            agent().filter(process -> !process.destroyForcibly())
                    .ifPresent(process -> LOG.error("may not end the agent, process {}", process.pid()));
        } catch (IOException e) {
            LOG.error("cannot find the agent's process: {}", e.toString());
        }
    }

    private Optional<ProcessHandle> agent() throws IOException {
        return new ProcessMark(memory.agentProcess()).findInSameBoot();
    }

    @Override
    public int protectedGuests() {
        if (restraint instanceof PortRestraint port && port.isDownWithoutGuests(WorkerProcess.survey())) {
            // Renewals would only delay the failover.
            return 0;
        }
        return new ClusteredFile(memory.folder())
                .read()
                .map(list -> list.entries().size())
                .orElse(0);
    }

    @Override
    public Optional<VoterContact> contactVoters() {
        try {
            AgentConfig now = config.get();
            Disk.LeaseRecord kept = new LeaseFile(now.dataDirectory(), boot).read();
            LeaseClient client = new LeaseClient(channels(now), now.cluster(), HostNetworks.find()::isNeighbour);
            return Optional.of(new VoterContact(kept, client, client::close));
        } catch (IOException | LinkageError e) {
            LOG.error("cannot renew the lease in place of the agent: {}", e.toString());
            return Optional.empty();
        }
    }

    /**
     * Takes the way of a renewal as far as this host's agent, so that none of its code is loaded while a lease runs out.
     *
     * @return whether the agent has answered
     */
    boolean testRenewal() throws InterruptedException {
        try {
            AgentConfig now = config.get();
            try (LeaseClient client = new LeaseClient(channels(now), now.cluster(), HostNetworks.find()::isNeighbour)) {
                return client.rehearse(now.localGrpc().toString(), now.node())
                        .toCompletableFuture()
                        .get();
            }
        } catch (IOException | ExecutionException e) {
            // A new agent may not have written its keys yet.
            return false;
        }
    }

    private static Supplier<Channels> channels(AgentConfig config) throws IOException {
        if (config.tls().isEmpty()) {
            return Channels::new;
        }
        NodeTls tls = config.tls().get().load(InstantSource.system());
        return () -> new Channels(AgentCredentials.ofLeases(tls));
    }
}
