package io.drover.health;

/** Reports the host's free memory. */
@FunctionalInterface
public interface MemorySource {
    /**
     * Reads the current memory figures. Runs on a probe thread.
     *
     * @throws RuntimeException if they are unavailable; its message is the probe's evidence
     */
    Memory read();

    /**
     * A host's memory.
     *
     * @param free bytes available to programs without paging others out
     * @param total bytes; greater than 0
     */
    record Memory(long free, long total) {}
}
