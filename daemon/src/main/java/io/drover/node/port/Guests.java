package io.drover.node.port;

import io.drover.hypervisor.HostFacts;
import io.drover.hypervisor.HostLoad;
import io.drover.model.DiskSpec;
import io.drover.model.GuestControl;
import io.drover.model.GuestStatus;
import io.drover.model.VmId;
import io.drover.model.VmSpec;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * This host's hypervisor, as a node uses it; the rules are those of {@code hypervisor.Hypervisor}. A stage ends once the
 * call has, and fails with {@link io.drover.hypervisor.HypervisorException} or {@link Permit.GoneException}.
 */
public interface Guests {
    /** Every guest of this host. */
    CompletionStage<List<GuestStatus>> look();

    /** What the host is. */
    CompletionStage<HostFacts> facts();

    /** How busy the host is. */
    CompletionStage<HostLoad> load();

    /** Those of the disks whose files this host does not reach. */
    CompletionStage<List<DiskSpec>> unreachable(List<DiskSpec> disks);

    /** Tells of each VM whose record has been read, so that calls by its name alone mean that one. */
    void learn(VmSpec vm);

    /** Starts a guest from its disks. */
    CompletionStage<Void> start(VmSpec vm, Permit permit);

    /** Does something to a guest's execution. A pause never waits behind other calls. */
    CompletionStage<Void> control(VmId vm, GuestControl action, Permit permit);

    /**
     * Asks a guest to shut down, and turns it off when it has not done so in time.
     *
     * @param grace zero: turn it off at once; that never waits behind other calls
     * @param permit once it holds no more, a guest that has not shut down is left as it is
     */
    CompletionStage<Void> stop(VmId vm, Duration grace, Permit permit);

    /** Destroys what is left here of a guest that does not execute here. */
    CompletionStage<Void> forget(VmId vm);
}
