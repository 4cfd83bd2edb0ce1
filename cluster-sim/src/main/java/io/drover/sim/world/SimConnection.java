package io.drover.sim.world;

import io.drover.sim.kernel.Kernel;
import io.drover.sim.kernel.Program;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * A connection between two processes. Messages arrive in order, or the connection breaks. It survives a cut shorter
 * than {@link #SILENCE_LIMIT_NANOS}. The last messages before a break may or may not have arrived.
 */
public final class SimConnection {
    /** An end that receives nothing for this long treats the connection as broken. */
    public static final long SILENCE_LIMIT_NANOS = 10_000_000_000L;

    private static final long RESEND = 200_000_000L;

    private final Kernel kernel;
    private final Network network;
    private final End client;
    private final End server;

    /** Connects two processes; the ends' listeners are set before anything is sent. */
    public SimConnection(
            Kernel kernel, Network network, int clientHost, Program client, int serverHost, Program server) {
        this.kernel = kernel;
        this.network = network;
        this.client = new End(clientHost, client);
        this.server = new End(serverHost, server);
    }

    public End client() {
        return client;
    }

    public End server() {
        return server;
    }

    private End peer(End end) {
        return end == client ? server : client;
    }

    /** One end. */
    public final class End {
        private final int host;
        private final Program program;
        private final int life;
        private final Deque<Runnable> unsent = new ArrayDeque<>();
        private Consumer<String> broken = why -> {};
        private boolean isOpen = true;
        private boolean isEnding;
        private boolean isResending;
        private long busyUntil;
        private long stuckSince = -1;

        private End(int host, Program program) {
            this.host = host;
            this.program = program;
            this.life = program.life();
        }

        /** Sets the listener called once when the peer closes the connection or it breaks. */
        public void onBroken(Consumer<String> listener) {
            broken = listener;
        }

        /** Returns whether this end still sees the connection as open. */
        public boolean isOpen() {
            return isOpen;
        }

        /** Sends a message to the peer. */
        public void send(Runnable arrival) {
            if (isOpen && !isEnding) {
                unsent.add(() -> peer(this).program.run(peer(this).life, () -> {
                    if (peer(this).isOpen) {
                        arrival.run();
                    }
                }));
                flush();
            }
        }

        /** Closes the connection. Earlier messages arrive first, then the peer is notified. */
        public void end(String why) {
            if (isOpen && !isEnding) {
                isEnding = true;
                unsent.add(() -> peer(this).breakOff(why));
                flush();
                isOpen = false;
            }
        }

        private void flush() {
            if (isResending) {
                return;
            }
            End peer = peer(this);
            if (!peer.program.isRunning() || peer.program.life() != peer.life) {
                // The peer's host replies that the process is gone.
                if (network.links(host, peer.host)) {
                    unsent.clear();
                    kernel.after(network.latency(peer.host, host), () -> breakOff("the other end is gone"));
                    return;
                }
            }
            if (network.links(host, peer.host)) {
                stuckSince = -1;
                while (!unsent.isEmpty()) {
                    long at = Math.max(busyUntil, kernel.now() + network.latencyOnConnection(host, peer.host));
                    busyUntil = at;
                    kernel.after(at - kernel.now(), unsent.removeFirst());
                }
                return;
            }
            stuckSince = stuckSince < 0 ? kernel.now() : stuckSince;
            if (kernel.now() - stuckSince >= SILENCE_LIMIT_NANOS) {
                unsent.clear();
                breakOff("nothing gets through");
                return;
            }
            isResending = true;
            kernel.after(RESEND, () -> {
                isResending = false;
                if (!unsent.isEmpty()) {
                    flush();
                }
            });
        }

        /** Checks that the peer is still there. The waiting side calls this periodically. */
        public void probe() {
            if (!isOpen || !unsent.isEmpty()) {
                return;
            }
            End peer = peer(this);
            boolean isGone = !peer.program.isRunning() || peer.program.life() != peer.life;
            if (network.links(host, peer.host)) {
                stuckSince = -1;
                if (isGone) {
                    breakOff("the other end is gone");
                }
            } else if (stuckSince < 0) {
                stuckSince = kernel.now();
            } else if (kernel.now() - stuckSince >= SILENCE_LIMIT_NANOS) {
                breakOff("the other end does not answer");
            }
        }

        private void breakOff(String why) {
            if (isOpen) {
                isOpen = false;
                unsent.clear();
                program.run(life, () -> broken.accept(why));
            }
        }
    }
}
