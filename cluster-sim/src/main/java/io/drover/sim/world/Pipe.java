package io.drover.sim.world;

import io.drover.sim.kernel.Kernel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;

/**
 * One direction of a connection between two hosts. Messages arrive in order, and late if the link is cut for a while.
 * The pipe does not detect a dead link; its user does, and closes it.
 */
final class Pipe {
    private static final long RESEND = 200_000_000L;

    private final Kernel kernel;
    private final Network network;
    private final int from;
    private final int to;
    private final BooleanSupplier isOpen;
    private final Deque<Runnable> unsent = new ArrayDeque<>();
    private long busyUntil;
    private boolean isBusy;
    private boolean isClosed;

    /**
     * Creates a pipe.
     *
     * @param isOpen whether a message sent now would arrive
     */
    Pipe(Kernel kernel, Network network, int from, int to, BooleanSupplier isOpen) {
        this.isOpen = isOpen;
        this.kernel = kernel;
        this.network = network;
        this.from = from;
        this.to = to;
    }

    /** Closes the pipe and drops undelivered messages. */
    void close() {
        isClosed = true;
        unsent.clear();
    }

    void send(Runnable arrival) {
        if (!isClosed) {
            unsent.add(arrival);
            next();
        }
    }

    private void next() {
        if (isBusy || isClosed || unsent.isEmpty()) {
            return;
        }
        isBusy = true;
        long wait;
        if (isOpen.getAsBoolean()) {
            busyUntil = Math.max(busyUntil, kernel.now() + network.latencyOnConnection(from, to));
            wait = busyUntil - kernel.now();
        } else {
            wait = RESEND;
        }
        kernel.after(wait, this::arrive);
    }

    private void arrive() {
        isBusy = false;
        if (!isClosed && isOpen.getAsBoolean() && !unsent.isEmpty()) {
            unsent.removeFirst().run();
        }
        next();
    }
}
