package io.drover.sim.shell;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.LeaseState;
import io.drover.model.node.ProbeStatus;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.LeaseTerms;
import io.drover.node.Identity;
import io.drover.node.LeaseParts;
import io.drover.node.Node;
import io.drover.node.NodePorts;
import io.drover.node.lease.LeaseKeeper;
import io.drover.node.lease.LocalVoter;
import io.drover.node.lease.VoterAccess;
import io.drover.node.port.AgentParts;
import io.drover.node.port.Disk;
import io.drover.node.port.LocalServer;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import io.drover.node.port.NodeObserver;
import io.drover.node.watchdog.WatchdogCheck;
import io.drover.sim.kernel.Program;
import io.drover.sim.world.JournalLog;
import io.drover.sim.world.Machine;
import io.drover.sim.world.SimDisk;
import io.drover.sim.world.StoreClient;
import io.drover.sim.world.VirtualLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** One life of an agent process: the production node, wired to simulated ports. */
public final class SimAgent {
    private static final NodeObserver NOBODY = new NodeObserver() {};

    private final Machine machine;
    private final AgentStore store;
    private final LeaseParts lease;
    private final VirtualLoop loop;
    private final Node node;
    private final Optional<AgentServer> server;
    private final AgentUpdates updates;
    private final boolean hasShares;
    private boolean isOpen;
    private long lastViewAt;
    private Optional<ClusterView> lastView = Optional.empty();

    SimAgent(SimCluster cluster, Machine machine) {
        this.machine = machine;
        this.hasShares = cluster.world().storage().hasShares();
        NodeId self = machine.id();
        Program program = machine.agent();
        Log log = new JournalLog(cluster.world().journal(), self.value(), reason -> cluster.record(self, reason));
        AgentGuests guests = new AgentGuests(cluster, machine);
        AgentCalls calls = new AgentCalls(cluster, self, program);
        this.store = new AgentStore(cluster, machine);
        this.loop = new VirtualLoop(program);
        this.lease = lease(cluster, calls, log);
        TreeSet<NodeId> fenceable = new TreeSet<>(cluster.fenceable());
        fenceable.remove(self);
        Optional<WatchdogCheck> watchdog = cluster.isWitness(self)
                ? Optional.empty()
                : Optional.of(new WatchdogCheck(machine.page(), "sim", loop::nanos));
        watchdog.ifPresent(check -> new WatchdogProtectionLevel(machine, check).begin(program));
        this.server = cluster.plan()
                .replaceAfter()
                .map(after -> new AgentServer(cluster.world(), machine, store.client(), after));
        this.updates = new AgentUpdates(cluster, machine, loop, log);
        this.node = new Node(
                new Identity(
                        self,
                        cluster.isWitness(self),
                        cluster.votes(self),
                        AgentCalls.addressOf(self),
                        self + ":7480",
                        "sim",
                        0,
                        cluster.folder(self).with(lease.keeper()),
                        machine.hypervisor().localDisks().folder(),
                        "boot-" + machine.powerCycles()),
                new NodePorts(
                        loop,
                        store,
                        guests,
                        guests,
                        new AgentStreams(cluster, machine),
                        calls,
                        new AgentPower(cluster, program, fenceable),
                        new AgentHostProbes(cluster, machine),
                        new Parts(watchdog, new SimLocalServer(cluster.world().eras(), machine)),
                        log,
                        new NodeObserver() {
                            @Override
                            public void skipped(ClusterView view) {
                                cluster.skipped(view);
                            }

                            @Override
                            public void decided(ClusterView view, Duration took) {
                                lastView = Optional.of(view);
                                lastViewAt = cluster.world().kernel().now();
                            }
                        }),
                lease,
                updates.parts(),
                cluster::decide,
                this::probes,
                why -> cluster.failed(self, why));
        node.start();
    }

    private record Parts(Optional<WatchdogCheck> watchdog, LocalServer server) implements AgentParts {
        @Override
        public Optional<String> whyClosed() {
            return watchdog.flatMap(WatchdogCheck::trouble);
        }
    }

    private LeaseParts lease(SimCluster cluster, AgentCalls calls, Log log) {
        Loop loop = new VirtualLoop(machine.agent());
        SimDisk disk = machine.disk();
        Disk.LeaseRecord kept = disk.leaseAtStart();
        LocalVoter localVoter = new LocalVoter(machine.id(), kept.terms(), disk.voterAtStart(), disk, loop::nanos);
        var _ = localVoter.open().thenRun(() -> isOpen = true);
        VoterAccess access = new VoterAccess(machine.id(), localVoter, calls, kept.addresses());
        LeaseKeeper keeper = new LeaseKeeper(
                loop, localVoter, access, machine.page(), disk, kept, log, NOBODY, machine.dice()::share);
        keeper.start(cluster.folder(machine.id()).home(AgentCalls.addressOf(machine.id())));
        return new LeaseParts(localVoter, access, keeper, disk);
    }

    private List<ProbeStatus> probes() {
        List<ProbeStatus> found = new ArrayList<>();
        if (machine.health() != HealthLevel.HEALTHY) {
            found.add(new ProbeStatus(
                    "hardware",
                    machine.health(),
                    "a part is failing",
                    machine.clock().instant()));
        }
        // A real agent finds that out by its looks at the shares. VMs without disks name none.
        if (!machine.reachesStorage() && !hasShares) {
            found.add(critical("storage", "the shared storage is not reached"));
        }
        if (!machine.disk().isWell()) {
            found.add(critical("data", "the data folder cannot be written"));
        }
        return found;
    }

    private ProbeStatus critical(String probe, String evidence) {
        return new ProbeStatus(
                probe, HealthLevel.CRITICAL, evidence, machine.clock().instant());
    }

    public Machine machine() {
        return machine;
    }

    public Node node() {
        return node;
    }

    /** Returns the view of its last round as coordinator. Unlike making a new view, this cannot affect the run. */
    public Optional<ClusterView> lastView() {
        return lastView;
    }

    /** Returns the virtual time of {@link #lastView}, in nanoseconds. */
    public long lastViewAt() {
        return lastViewAt;
    }

    /** Returns the connection to the coordination service. */
    public StoreClient store() {
        return store.client();
    }

    /** Returns when a read last delivered a request to stop this VM, in the kernel's nanoseconds. */
    public Optional<Long> stopReadAt(VmId vm) {
        return store.stopReadAt(vm);
    }

    AgentUpdates updates() {
        return updates;
    }

    LeaseParts lease() {
        return lease;
    }

    /** Returns the incarnation that the agent joined as; 0 before it joins. */
    public long incarnation() {
        return node.incarnation();
    }

    public LeaseState leaseState() {
        return lease.keeper().state(node.incarnation());
    }

    /**
     * Returns whether its voter grants renewals at all. One that lost its disk, or could not write it at its start,
     * does not.
     */
    public boolean isVoting() {
        return lease.localVoter().votersOnDisk() > 0 && isOpen;
    }

    /** Returns whether its voter has been told of this set's era. Until then it lacks the revocations, and must not grant. */
    public boolean knowsEraOf(VoterSet voters) {
        return VoterSet.eraOf(lease.localVoter().votersOnDisk()) >= voters.era();
    }

    /** Returns the version of the voter set that its lease relies on; 0 if it has none of its own. */
    public long leaseVotersVersion() {
        return lease.keeper().votersVersion();
    }

    /** Returns the voters whose promises it counts. */
    public VoterSet voters() {
        return lease.keeper().voters();
    }

    /** Returns the terms that the node and its voter go by. */
    public LeaseTerms terms() {
        return lease.keeper().terms();
    }

    /** Returns whether the agent has no work in progress. */
    public boolean isAtRest() {
        return node.isAtRest()
                && lease.localVoter().isIdle()
                && server.map(AgentServer::isAtRest).orElse(true);
    }

    /** Renews the lease now. The node rechecks it once all answers are counted. */
    void renewNow() {
        loop.execute(lease.keeper()::renew);
    }

    /** Has the agents report to this one with no round in between, which would take the missing ones for an outage. */
    void hearAtOnce(List<SimAgent> agents) {
        loop.execute(() -> {
            node.report();
            agents.stream().filter(other -> other != this).forEach(other -> other.loop.execute(other.node::report));
        });
    }

    /** Called when the process exits, cleanly or not. */
    void end() {
        store.client().drop();
    }
}
