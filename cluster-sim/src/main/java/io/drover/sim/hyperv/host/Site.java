package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.schema.Schema;
import io.drover.sim.hyperv.storage.SharedStorage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * All emulated hosts and what they share. Everything runs under the site lock, which host methods take themselves where
 * documented.
 */
public final class Site {
    private final Object lock;
    private final Timeline timeline;
    private final SharedStorage storage;
    private final Schema schema;
    private final Texts texts;
    private final Duration tickEvery;
    private final List<EmulatedHost> hosts = new ArrayList<>();
    private final FileServer fileServer = new FileServer(this);
    private final EmulatedCluster cluster = new EmulatedCluster(this);
    private final Touches touches = new Touches(this);
    private final LossLedger ledger = new LossLedger(this);
    private MigrationLink network = new MigrationLink(1000, 100);
    private boolean isClosed;

    /**
     * Creates a site with no hosts.
     *
     * @param lock shared with the timeline
     * @param language the language of host messages, such as {@code en-US}
     * @param tickEvery how often guests write to their disks
     */
    public Site(
            Object lock, Timeline timeline, SharedStorage storage, Schema schema, String language, Duration tickEvery) {
        this.lock = lock;
        this.timeline = timeline;
        this.storage = storage;
        this.schema = schema;
        this.texts = new Texts(language);
        this.tickEvery = tickEvery;
        timeline.after(tickEvery, this::tick);
    }

    private void tick() {
        if (!isClosed) {
            hosts.forEach(EmulatedHost::tick);
            fileServer.tick();
            storage.handles().refresh();
            cluster.tick();
            timeline.after(tickEvery, this::tick);
        }
    }

    public EmulatedHost add(HostShape shape) {
        synchronized (lock) {
            EmulatedHost host = new EmulatedHost(this, shape);
            hosts.add(host);
            return host;
        }
    }

    /** Stops guests from writing, and closes all files. */
    public void close() {
        synchronized (lock) {
            isClosed = true;
            storage.handles().end();
        }
    }

    /** Returns the lock that must be held to read or change the site. */
    public Object lock() {
        return lock;
    }

    public Timeline timeline() {
        return timeline;
    }

    public SharedStorage storage() {
        return storage;
    }

    public FileServer fileServer() {
        return fileServer;
    }

    /** Returns the Windows failover cluster, which has no nodes until it is formed. */
    public EmulatedCluster cluster() {
        return cluster;
    }

    public Touches touches() {
        return touches;
    }

    public LossLedger ledger() {
        return ledger;
    }

    public Schema schema() {
        return schema;
    }

    /** Returns the language of host messages. */
    public String language() {
        return texts.language();
    }

    Texts texts() {
        return texts;
    }

    /** Changes the network for migrations that start from now on. */
    public void network(MigrationLink changed) {
        synchronized (lock) {
            network = changed;
        }
    }

    MigrationLink network() {
        return network;
    }

    /** Returns all hosts, sorted by name. */
    public List<EmulatedHost> hosts() {
        return hosts.stream()
                .sorted(Comparator.comparing(each -> each.shape().name()))
                .toList();
    }

    /** Finds a host by its name, with or without the domain, or by its migration address. */
    public Optional<EmulatedHost> find(String text) {
        return hosts.stream().filter(each -> each.shape().isMeantBy(text)).findFirst();
    }
}
