package io.drover.hypervisor;

import io.drover.model.Finding;
import java.util.List;

/** The target's hypervisor, reached through the agents when the source's cannot reach it directly. Thread-safe. */
@FunctionalInterface
public interface Counterpart {
    /** The maximum size of a guest description sent between them, in bytes. */
    int BYTES_MAX = 64 << 10;

    /** A counterpart that is always unreachable. */
    Counterpart NONE = guest -> {
        throw new HypervisorException(
                HypervisorException.Kind.UNREACHABLE,
                "the target's hypervisor cannot be asked",
                "look at the target's agent");
    };

    /**
     * Returns the target hypervisor's objections to a guest, if any. Read-only.
     *
     * @param guest the source hypervisor's description of the guest, from 1 byte to {@link #BYTES_MAX}
     * @throws HypervisorException if the target is unreachable or cannot parse the description
     */
    List<Finding<String>> compare(byte[] guest);
}
