package io.drover.sim;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.PrimitiveIterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/**
 * Plays seeds on several threads, and returns their outcomes in the order of the seeds. So a search finds the same with
 * any number of threads. One thread reads the outcomes.
 */
final class ParallelSeeds<T> implements Iterator<T>, AutoCloseable {
    /** How many seeds each thread may be ahead, so that one long history does not keep the other threads waiting. */
    private static final int AHEAD = 8;

    private final LongFunction<T> play;
    private final PrimitiveIterator.OfLong seeds;
    private final ExecutorService pool;
    private final Deque<CompletableFuture<T>> outcomes = new ArrayDeque<>();

    /** Begins to play the seeds from {@code first} to {@code last}, both included, on at least one thread. */
    ParallelSeeds(LongFunction<T> play, long first, long last, int threads) {
        this.play = play;
        this.seeds = LongStream.rangeClosed(first, last).iterator();
        this.pool = Executors.newFixedThreadPool(threads);
        for (int i = 0; i < threads * AHEAD; i++) {
            queueNext();
        }
    }

    private void queueNext() {
        if (seeds.hasNext()) {
            long seed = seeds.nextLong();
            outcomes.add(CompletableFuture.supplyAsync(() -> play.apply(seed), pool));
        }
    }

    @Override
    public boolean hasNext() {
        return !outcomes.isEmpty();
    }

    /** Waits for the next seed's outcome. */
    @Override
    public T next() {
        T outcome = outcomes.remove().join();
        queueNext();
        return outcome;
    }

    /** Drops the seeds that have not begun. The others are played to their end. */
    @Override
    public void close() {
        pool.shutdownNow();
    }
}
