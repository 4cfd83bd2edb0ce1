package io.drover.sim.world;

import io.drover.model.NodeId;
import io.drover.model.settings.PlacementPolicy;
import io.drover.model.vm.GuestState;
import io.drover.sim.kernel.Clock;
import io.drover.sim.kernel.Dice;
import io.drover.sim.kernel.Journal;
import io.drover.sim.kernel.Kernel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** The simulated environment of a cluster. */
public final class World {
    private static final long SECOND = 1_000_000_000L;

    private final Kernel kernel;
    private final Journal journal;

    private final Network network;
    private final Network secondNetwork;
    private final Storage storage = new Storage();
    private final HypervFiles files = new HypervFiles(this);
    private final GuestFaults faults = new GuestFaults();
    private final Map<NodeId, Machine> machines = new LinkedHashMap<>();
    private final List<Machine> inOrder = new ArrayList<>();
    private final Ensemble ensemble;
    private final Eras eras;
    private final Truth truth;
    private final Outsider outsider;
    private final SimReplication replication;
    private final SimWindowsCluster windows;
    private final BadPatches patches = new BadPatches(this);
    private SharedLinks links;
    private boolean isFair = true;
    private boolean hasRegistrations;
    private boolean isAtomic;
    private int folderTags;
    private BiConsumer<NodeId, GuestState> watcher = (host, state) -> {};

    /** Limits on clock drift and offset. */
    public record Clocks(int driftPpm, long wallOffsetNanos) {}

    /**
     * Creates a world.
     *
     * @param seed the seed for all randomness
     * @param sizes the hosts, ordered by number; all start running
     * @param servers how many hosts, from the first, run a ZooKeeper server
     * @param clocks how far their clocks may be off
     * @param journalKept lines that the journal keeps
     */
    public World(long seed, Map<NodeId, Machine.Size> sizes, int servers, Clocks clocks, int journalKept, Truth truth) {
        this.kernel = new Kernel();
        this.journal = new Journal(kernel, journalKept);
        Dice dice = new Dice(seed);
        this.network = new Network(kernel, dice.of("network"), sizes.size());
        this.secondNetwork = new Network(kernel, dice.of("second network"), sizes.size());
        this.links = new SharedLinks(kernel, PlacementPolicy.DEFAULTS);
        this.truth = truth;
        this.outsider = new Outsider(this, dice.of("outsider"));
        this.replication = new SimReplication(this, dice.of("replication"));
        this.windows = new SimWindowsCluster(this, dice.of("windows"));
        Dice clockDice = dice.of("clocks");
        sizes.forEach((id, size) -> {
            int ppm = (int) clockDice.between(-clocks.driftPpm(), clocks.driftPpm());
            long offset = clockDice.between(10 * SECOND, 1_000_000 * SECOND);
            long wall = clockDice.between(-clocks.wallOffsetNanos(), clocks.wallOffsetNanos());
            Clock clock = new Clock(kernel, offset, wall, ppm);
            Machine machine = new Machine(kernel, this, id, inOrder.size(), size, dice.of("machine " + id), clock);
            machines.put(id, machine);
            inOrder.add(machine);
        });
        this.ensemble = new Ensemble(kernel, dice.of("zookeeper"), network, inOrder.subList(0, servers), journal);
        this.eras = new Eras(this);
    }

    /** Virtual time. */
    public Kernel kernel() {
        return kernel;
    }

    public Journal journal() {
        return journal;
    }

    public Network network() {
        return network;
    }

    /** Returns the network that only renewals use, in clusters that have it. */
    public Network secondNetwork() {
        return secondNetwork;
    }

    /** Lays out the migration networks. Without rates, each migration has a link of its own. */
    public void wire(PlacementPolicy policy) {
        links = new SharedLinks(kernel, policy);
    }

    SharedLinks links() {
        return links;
    }

    /** Returns the shared storage. */
    public Storage storage() {
        return storage;
    }

    /**
     * Enables Hyper-V-style registrations: a host with a VM registered, even if it is off, blocks other hosts from
     * starting it.
     */
    public void registers() {
        hasRegistrations = true;
    }

    /** Makes migrations end as Hyper-V's do: the guest runs on its target at once, and the source keeps nothing. */
    public void switchesAtomically() {
        isAtomic = true;
    }

    public boolean isAtomic() {
        return isAtomic;
    }

    /** Returns whether registrations are enabled. */
    public boolean hasRegistrations() {
        return hasRegistrations;
    }

    public SimReplication replication() {
        return replication;
    }

    public SimWindowsCluster windows() {
        return windows;
    }

    public BadPatches patches() {
        return patches;
    }

    public Outsider outsider() {
        return outsider;
    }

    /** Returns the failures injected for specific VMs. */
    public GuestFaults faults() {
        return faults;
    }

    public Eras eras() {
        return eras;
    }

    /** The coordination service. After a forced quorum, it is that of the latest {@linkplain #eras era}. */
    public Ensemble ensemble() {
        return ensemble;
    }

    /** Returns the hosts, ordered by number. */
    public List<Machine> machines() {
        return Collections.unmodifiableList(inOrder);
    }

    /**
     * Returns a host.
     *
     * @throws IllegalArgumentException if there is no such host
     */
    public Machine machine(NodeId id) {
        Machine machine = machines.get(id);
        if (machine == null) {
            throw new IllegalArgumentException("node '" + id + "' (expected: one of " + machines.keySet() + ")");
        }
        return machine;
    }

    /** Returns whether background faults are off. */
    public boolean isFair() {
        return isFair;
    }

    /** Sets the fault rates of all components. */
    public void faultRates(FaultRates faultRates) {
        isFair = faultRates.isFair();
        network.faultRates(faultRates);
        secondNetwork.faultRates(faultRates);
        ensemble.writes().faultRates(faultRates);
        inOrder.forEach(machine -> machine.faultRates(faultRates));
    }

    /** Sets the listener for guest state changes. */
    public void watchGuests(BiConsumer<NodeId, GuestState> next) {
        watcher = next;
    }

    void guestIs(NodeId host, GuestState state) {
        watcher.accept(host, state);
    }

    HypervFiles files() {
        return files;
    }

    /** Stands in for the random part of a folder's name. */
    String nextFolderTag() {
        return "t" + folderTags++;
    }

    Truth truth() {
        return truth;
    }
}
