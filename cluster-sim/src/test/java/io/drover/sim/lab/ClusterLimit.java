package io.drover.sim.lab;

import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Makes a test class wait until fewer than {@code gate.clusters} others keep a cluster. Classes without a cluster run
 * beside them.
 */
public final class ClusterLimit implements BeforeAllCallback {
    private static final Semaphore FREE = new Semaphore(Integer.getInteger("gate.clusters", 1), true);

    @Override
    public void beforeAll(ExtensionContext context) throws InterruptedException {
        FREE.acquire();
        // JUnit closes the values of a store in reverse order, so the cluster has ended by then.
        AutoCloseable release = FREE::release;
        context.getStore(ExtensionContext.Namespace.create(ClusterLimit.class)).put(context.getUniqueId(), release);
    }
}
