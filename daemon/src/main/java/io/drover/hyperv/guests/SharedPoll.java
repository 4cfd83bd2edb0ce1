package io.drover.hyperv.guests;

import io.drover.hypervisor.HypervisorException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Shares one poll of a host's VMs among all waiting callers. Only one poll runs at a time, which matters when a lease
 * expires and all VMs are awaited at once. Thread-safe.
 */
final class SharedPoll {
    private final Supplier<Map<String, SystemFacts>> poll;
    private long begun;
    private long ended;
    private boolean isLooking;
    private Map<String, SystemFacts> found = Map.of();
    private Optional<RuntimeException> failure = Optional.empty();

    /**
     * Creates the poller.
     *
     * @param poll reads all the host's VMs by identifier
     */
    SharedPoll(Supplier<Map<String, SystemFacts>> poll) {
        this.poll = poll;
    }

    /**
     * Returns all the host's VMs by identifier, as read after this call began.
     *
     * @throws HypervisorException if the poll failed or this thread was interrupted
     */
    Map<String, SystemFacts> now() {
        if (isMine()) {
            poll();
        }
        synchronized (this) {
            if (failure.isPresent()) {
                throw failure.get();
            }
            return found;
        }
    }

    /** Returns true if the caller must poll, or false once another thread has completed a fresh poll. */
    private synchronized boolean isMine() {
        long needed = begun + 1;
        while (ended < needed) {
            if (!isLooking) {
                isLooking = true;
                begun++;
                return true;
            }
            try {
                wait();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new HypervisorException(
                        HypervisorException.Kind.FAILED, "waiting for the state of a VM: interrupted", "try again");
            }
        }
        return false;
    }

    private void poll() {
        try {
            saw(poll.get(), Optional.empty());
        } catch (RuntimeException e) {
            saw(Map.of(), Optional.of(e));
        } finally {
            synchronized (this) {
                isLooking = false;
                notifyAll();
            }
        }
    }

    private synchronized void saw(Map<String, SystemFacts> all, Optional<RuntimeException> why) {
        found = all;
        failure = why;
        ended = begun;
    }
}
