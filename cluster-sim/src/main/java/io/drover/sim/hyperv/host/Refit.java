package io.drover.sim.hyperv.host;

import java.util.List;
import java.util.function.UnaryOperator;

/** Changes the {@link HostShape} of a host. Guests that run keep what they were given at their start. Thread-safe. */
public record Refit(EmulatedHost host) {
    /**
     * Sets the processor's features, as another generation, a firmware update or a changed mitigation does.
     *
     * @param features one bit each; a VM in compatibility mode uses only the lowest eight
     */
    public void setFeatures(long features) {
        change(shape -> shape.features(features));
    }

    public void setLogicalProcessors(int count) {
        int nodes = host.shape().numaNodes();
        if (count < nodes || count > 2048 || count % nodes != 0) {
            throw new IllegalArgumentException(
                    "logical processors: " + count + " (expected: a multiple of " + nodes + ", up to 2048)");
        }
        change(shape -> shape.logicalProcessors(count));
    }

    /** Sets the physical memory, of which the host keeps {@link HostShape#OWN_MEMORY_MIB}. */
    public void setMemory(long mib) {
        if (mib < HostShape.OWN_MEMORY_MIB) {
            throw new IllegalArgumentException("memory: " + mib + " (expected: >= " + HostShape.OWN_MEMORY_MIB + ")");
        }
        change(shape -> shape.memoryMib(mib));
    }

    /** Replaces the virtual switches. */
    public void setSwitches(List<String> names) {
        change(shape -> shape.switches(names));
    }

    private void change(UnaryOperator<HostShapeBuilder> how) {
        synchronized (host.site().lock()) {
            host.reshape(how.apply(HostShapeBuilder.builder(host.shape())).build());
        }
    }
}
