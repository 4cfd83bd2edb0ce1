package io.drover.hyperv.failover;

import io.drover.hyperv.files.CopyMonitor;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.VmId;
import io.drover.model.text.ByteCount;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmSpec;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the operations that copy memory-sized files on a thread of their own: one at a time, by the priority of their VMs.
 * The caller polls by repeating its request. A copy therefore needs no time limit, and is cancelled when the requests
 * stop, because the VM was stopped or reassigned or the lease was lost. Thread-safe.
 *
 * @param <T> the result of an operation
 */
public final class CopyQueue<T> {
    /** Twice the longest pause between an agent's retries. */
    static final Duration ABANDONED_AFTER = Duration.ofSeconds(30);

    private record Request(VmId vm, String definition, long generation) {}

    private final LongSupplier nanoTime;
    private final Map<Request, Job> jobs = new LinkedHashMap<>();
    private final Consumer<Runnable> worker;

    CopyQueue(LongSupplier nanoTime) {
        this(
                nanoTime,
                new ThreadPoolExecutor(
                        0,
                        1,
                        1,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(),
                        Thread.ofPlatform().name("drover-copies").daemon().factory())::execute);
    }

    /** @param worker runs tasks later, one at a time */
    public CopyQueue(LongSupplier nanoTime, Consumer<Runnable> worker) {
        this.nanoTime = nanoTime;
        this.worker = worker;
    }

    /**
     * Runs an operation on the calling thread, and queues it only if it turns out to need a long copy.
     *
     * @param generation that of the VM's record; a result is returned only to a request with the same
     * @throws HypervisorException with {@link Kind#COPYING} and the progress until the operation has ended
     */
    public T run(VmSpec vm, long generation, Function<CopyMonitor, T> operation) {
        Request request = new Request(vm.id(), vm.definition(), generation);
        Optional<T> finished = poll(request);
        if (finished.isPresent()) {
            return finished.get();
        }
        try {
            return operation.apply(CopyMonitor.FORBID);
        } catch (HypervisorException e) {
            if (e.kind() == Kind.COPYING) {
                add(request, new Job(vm.priority(), operation));
            }
            throw e;
        }
    }

    private synchronized Optional<T> poll(Request request) {
        jobs.values().removeIf(Job::isAbandoned);
        Job job = jobs.get(request);
        if (job == null) {
            return Optional.empty();
        } else if (job.outcome == null) {
            job.polledAt = nanoTime.getAsLong();
            throw new HypervisorException(Kind.COPYING, job.progress, "");
        }
        jobs.remove(request);
        return Optional.of(job.outcome.get());
    }

    private synchronized void add(Request request, Job job) {
        jobs.putIfAbsent(request, job);
        worker.accept(() -> next().ifPresent(Job::run));
    }

    private synchronized Optional<Job> next() {
        return jobs.values().stream()
                .filter(job -> job.outcome == null && !job.isAbandoned())
                .min(Comparator.comparing(job -> job.priority));
    }

    private final class Job implements CopyMonitor {
        private final Priority priority;
        private final Function<CopyMonitor, T> operation;
        private volatile long polledAt = nanoTime.getAsLong();
        private volatile String progress = "queued behind the copies of other VMs";

        /** Returns the result or throws the failure; null until the operation has ended. */
        private volatile @Nullable Supplier<T> outcome;

        Job(Priority priority, Function<CopyMonitor, T> operation) {
            this.priority = priority;
            this.operation = operation;
        }

        void run() {
            try {
                T result = operation.apply(this);
                outcome = () -> result;
            } catch (RuntimeException e) {
                outcome = () -> {
                    throw e;
                };
            }
        }

        boolean isAbandoned() {
            return nanoTime.getAsLong() - polledAt > ABANDONED_AFTER.toNanos();
        }

        @Override
        public void progress(long copiedBytes, long totalBytes) throws IOException {
            if (isAbandoned()) {
                throw new InterruptedIOException("the copy is no longer needed");
            }
            progress = ByteCount.text(copiedBytes) + " of " + ByteCount.text(totalBytes) + " copied";
        }
    }
}
