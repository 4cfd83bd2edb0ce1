package io.drover.hyperv.calls;

import io.drover.hypervisor.HypervisorException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/**
 * A read that begins before its result is needed, so that several share one round trip. Changes are never made this
 * way, because a host may refuse two at once for one VM. Thread-safe.
 */
public final class ReadAhead<T> implements Supplier<T> {
    /** Each caller begins a few reads, and each of those ends with its call's time limit. */
    private static final ExecutorService THREADS = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("drover-read-ahead").daemon().factory());

    private final Future<T> result;

    private ReadAhead(Future<T> result) {
        this.result = result;
    }

    public static <T> Supplier<T> of(Supplier<T> read) {
        return new ReadAhead<>(THREADS.submit(read::get));
    }

    /** Waits for the result, or throws what the read has thrown. */
    @Override
    public T get() {
        try {
            return result.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HypervisorException(
                    HypervisorException.Kind.FAILED, "waiting for an answer of the host: interrupted", "try again");
        }
    }
}
