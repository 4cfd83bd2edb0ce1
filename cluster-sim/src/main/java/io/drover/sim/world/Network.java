package io.drover.sim.world;

import io.drover.sim.kernel.Dice;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.kernel.Program;
import java.util.function.BooleanSupplier;

/** The network between hosts, which are identified by number. Each direction of a link can be cut. */
public final class Network {
    private static final long FASTEST = 150_000;
    private static final long SLOWEST = 600_000;
    private static final long LOOPBACK = 20_000;

    private final Kernel kernel;
    private final Dice dice;
    private final int hosts;
    private final boolean[] attached;
    private final boolean[][] cut;
    private final boolean[] isCutFromStore;
    private final boolean[] isRefused;
    private final long[] delayedUntil;
    private FaultRates faultRates = FaultRates.FAIR;

    /** Creates a fully connected network. */
    public Network(Kernel kernel, Dice dice, int hosts) {
        this.kernel = kernel;
        this.dice = dice;
        this.hosts = hosts;
        this.attached = new boolean[hosts];
        this.cut = new boolean[hosts][hosts];
        this.isCutFromStore = new boolean[hosts];
        this.isRefused = new boolean[hosts];
        this.delayedUntil = new long[hosts];
        java.util.Arrays.fill(delayedUntil, Long.MIN_VALUE);
        java.util.Arrays.fill(attached, true);
    }

    public void faultRates(FaultRates faultRates) {
        this.faultRates = faultRates;
    }

    /** Plugs in or unplugs a host. */
    public void attach(int host, boolean isAttached) {
        attached[host] = isAttached;
    }

    public boolean isAttached(int host) {
        return attached[host];
    }

    /** Cuts or restores one direction. */
    public void cut(int from, int to, boolean isCut) {
        cut[from][to] = isCut;
    }

    /** Cuts or restores a host's link to the coordination service. Traffic between agents is unaffected. */
    public void cutFromStore(int host, boolean isCut) {
        isCutFromStore[host] = isCut;
    }

    /** Returns whether a host and a coordination server on another host can reach each other. */
    boolean linksToStore(int host, int server) {
        return !isCutFromStore[host] && links(host, server);
    }

    /** Restores all links. Unplugged hosts stay unplugged. */
    public void heal() {
        java.util.Arrays.fill(isCutFromStore, false);
        for (boolean[] row : cut) {
            java.util.Arrays.fill(row, false);
        }
    }

    /** Cuts all links between different groups. Hosts in no group reach all others. */
    public void partition(int[] groupOf) {
        for (int from = 0; from < hosts; from++) {
            for (int to = 0; to < hosts; to++) {
                cut[from][to] = groupOf[from] >= 0 && groupOf[to] >= 0 && groupOf[from] != groupOf[to];
            }
        }
    }

    /** Returns whether traffic from one host reaches the other. */
    public boolean reaches(int from, int to) {
        return carriesRenewals(from, to) && (from == to || !(isRefused[from] || isRefused[to]));
    }

    /** Returns whether a renewal or its answer gets from one host to the other. They need no valid certificate. */
    public boolean carriesRenewals(int from, int to) {
        return from == to || (attached[from] && attached[to] && !cut[from][to]);
    }

    /** Returns whether two hosts can open a connection that needs no certificate. */
    public boolean connects(int one, int other) {
        return carriesRenewals(one, other) && carriesRenewals(other, one);
    }

    /** Makes the other hosts refuse a host's certificate as expired, or accept it again. */
    public void refuseCertificate(int host, boolean refuses) {
        isRefused[host] = refuses;
    }

    /** Returns whether two hosts can reach each other. */
    public boolean links(int one, int other) {
        return reaches(one, other) && reaches(other, one);
    }

    /** Returns the latency of a message sent now. */
    public long latency(int from, int to) {
        if (from == to) {
            return LOOPBACK;
        }
        long usual = dice.between(FASTEST, SLOWEST);
        return dice.chance(faultRates.delay()) ? usual + dice.between(0, faultRates.delayNanos()) : usual;
    }

    /** Like {@link #latency}, for a connection, on which one delay holds up all later messages. */
    long latencyOnConnection(int from, int to) {
        long latency = latency(from, to);
        if (latency > SLOWEST) {
            delayedUntil[from] = Math.max(delayedUntil[from], kernel.now() + latency);
            delayedUntil[to] = Math.max(delayedUntil[to], kernel.now() + latency);
        }
        return latency;
    }

    /** Returns the virtual time until which chance has held up one of a host's connections. */
    long delayedUntil(int host) {
        return delayedUntil[host];
    }

    /** Sends a message, which may randomly be lost, delayed, duplicated or reordered. */
    public void send(int from, int to, Program receiver, Runnable arrival) {
        send(from, to, () -> reaches(from, to), receiver, arrival);
    }

    /** Sends a message, such as an answer, that only one life of the receiver accepts. */
    public void send(int from, int to, Program receiver, int life, Runnable arrival) {
        send(from, to, receiver, () -> receiver.run(life, arrival));
    }

    /**
     * Sends a message that gets through if the way is open both when it leaves and when it arrives.
     *
     * @return false if chance has lost or delayed it
     */
    public boolean send(int from, int to, BooleanSupplier isOpen, Program receiver, Runnable arrival) {
        if (!isOpen.getAsBoolean()) {
            return true;
        } else if (from != to && dice.chance(faultRates.loss())) {
            return false;
        }
        Runnable delivery = () -> {
            if (isOpen.getAsBoolean()) {
                receiver.run(arrival);
            }
        };
        long latency = latency(from, to);
        kernel.after(latency, delivery);
        if (from != to && dice.chance(faultRates.doubling())) {
            kernel.after(latency(from, to), delivery);
        }
        return latency <= SLOWEST;
    }

    /** Returns whether a host and every other one that is attached reach each other. */
    public boolean linksToAllAttached(int host) {
        for (int other = 0; other < attached.length; other++) {
            if (attached[other] && !links(host, other)) {
                return false;
            }
        }
        return true;
    }
}
