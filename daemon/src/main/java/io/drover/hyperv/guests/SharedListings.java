package io.drover.hyperv.guests;

import io.drover.hyperv.calls.ReadAhead;
import io.drover.hypervisor.HypervisorException;
import io.drover.platform.polling.MonotonicClock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets all threads that wait for the state of a VM share one listing at a time. One hung VM can block a listing, so each
 * reads its own VM if the listing fails or is late. Blocks; thread-safe.
 */
final class SharedListings {
    private static final Logger LOG = LoggerFactory.getLogger(SharedListings.class);

    /** The rest between two listings. It grows with their size, to leave the host time for its work. */
    private static final Duration REST = Duration.ofMillis(40);

    private static final Duration REST_PER_FOLLOWER = Duration.ofMillis(2);

    /** A listing is late once reading the VMs one by one would have been quicker. */
    private static final Duration LATE = Duration.ofMillis(200);

    private static final Duration LATE_PER_FOLLOWER = Duration.ofMillis(15);

    private final Supplier<Map<String, SystemFacts>> list;
    private final Function<String, Optional<SystemFacts>> read;

    private int followers;

    /** Listings are numbered from 1. One is under way if these two differ. */
    private long begun;

    private long ended;

    /** The result of the last listing that has ended; empty if it failed. */
    private Optional<Map<String, SystemFacts>> result = Optional.empty();

    private long restEndsNanos = MonotonicClock.SYSTEM.nanos();

    /**
     * When the last listing or follower began. A follower begins when the host has answered a request, so until then a listing
     * may simply have been queued behind those.
     */
    private long progressNanos;

    SharedListings(Supplier<Map<String, SystemFacts>> list, Function<String, Optional<SystemFacts>> read) {
        this.list = list;
        this.read = read;
    }

    synchronized Follower follow(String guid) {
        followers++;
        progressNanos = MonotonicClock.SYSTEM.nanos();
        return new Follower(guid, begun);
    }

    /** One thread's wait for one VM. */
    final class Follower implements AutoCloseable {
        private final String guid;

        /** The last listing that is too old for this follower. */
        private long outdated;

        private long ownReadNanos = MonotonicClock.SYSTEM.nanos();

        private Follower(String guid, long outdated) {
            this.guid = guid;
            this.outdated = outdated;
        }

        /**
         * Returns the VM as it was at some time after the follower began, and no earlier than in the previous answer.
         *
         * @return empty if the host does not have the VM
         * @throws HypervisorException if the host does not tell
         */
        Optional<SystemFacts> next() {
            Optional<Map<String, SystemFacts>> listed = awaitListing();
            if (listed.isPresent()) {
                return Optional.ofNullable(listed.get().get(guid));
            }
            Optional<SystemFacts> now = read.apply(guid);
            ownReadNanos = MonotonicClock.SYSTEM.nanos() + restNanos();
            return now;
        }

        /** Returns empty if the listing has failed or is late. */
        private Optional<Map<String, SystemFacts>> awaitListing() {
            synchronized (SharedListings.this) {
                while (ended <= outdated) {
                    long now = MonotonicClock.SYSTEM.nanos();
                    if (begun == ended && now - restEndsNanos >= 0) {
                        begin(now);
                    }
                    long left = begun == ended
                            ? restEndsNanos - now
                            : Math.max(progressNanos + lateNanos() - now, ownReadNanos - now);
                    if (left <= 0) {
                        outdated = begun;
                        return Optional.empty();
                    }
                    await(left);
                }
                outdated = ended;
                return result;
            }
        }

        @Override
        public void close() {
            synchronized (SharedListings.this) {
                followers--;
            }
        }
    }

    private synchronized void begin(long nowNanos) {
        begun++;
        progressNanos = nowNanos;
        var _ = ReadAhead.of(() -> {
            Optional<Map<String, SystemFacts>> listed = Optional.empty();
            try {
                listed = Optional.of(list.get());
            } catch (HypervisorException e) {
                LOG.debug("{}", e.getMessage());
            } finally {
                end(listed);
            }
            return listed;
        });
    }

    private synchronized void end(Optional<Map<String, SystemFacts>> listed) {
        ended = begun;
        result = listed;
        restEndsNanos = MonotonicClock.SYSTEM.nanos() + restNanos();
        notifyAll();
    }

    private synchronized long restNanos() {
        return REST.plus(REST_PER_FOLLOWER.multipliedBy(followers)).toNanos();
    }

    private synchronized long lateNanos() {
        return LATE.plus(LATE_PER_FOLLOWER.multipliedBy(followers)).toNanos();
    }

    private synchronized void await(long nanos) {
        try {
            TimeUnit.NANOSECONDS.timedWait(this, nanos);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HypervisorException(
                    HypervisorException.Kind.FAILED, "waiting for the state of a VM: interrupted", "try again");
        }
    }
}
