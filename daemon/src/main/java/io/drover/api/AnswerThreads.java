package io.drover.api;

/**
 * Runs the building of answers, which can take seconds. The JDK's common pool must stay free of that: it reports the end
 * of a process and the answer of a fencing device, and has only one thread on a host with two processors.
 */
public final class AnswerThreads {
    private AnswerThreads() {}

    /** Starts a task on a virtual thread. At most as many compute at once as the host has processors. */
    public static void start(Runnable task) {
        Thread.ofVirtual().name("drover-answer").start(task);
    }
}
