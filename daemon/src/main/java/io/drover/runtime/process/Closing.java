package io.drover.runtime.process;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes resources in reverse order of opening, continuing after a failure. */
public final class Closing implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Closing.class);

    private final Deque<Step> steps = new ArrayDeque<>();

    private record Step(String name, AutoCloseable what) {}

    /** Registers a resource for closing and returns it. */
    public synchronized <T extends AutoCloseable> T add(String name, T what) {
        steps.push(new Step(name, what));
        return what;
    }

    /** Returns the names of the resources, in the order in which they will be closed. */
    public synchronized List<String> names() {
        return steps.stream().map(Step::name).toList();
    }

    @Override
    public synchronized void close() {
        while (!steps.isEmpty()) {
            Step step = steps.pop();
            try {
                step.what.close();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (Exception e) {
                LOG.warn("{} did not close cleanly: {}", step.name, e.toString());
            }
        }
    }
}
