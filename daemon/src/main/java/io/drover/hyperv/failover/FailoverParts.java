package io.drover.hyperv.failover;

import io.drover.hyperv.files.MountedShares;
import io.drover.hyperv.files.ShareFiles;
import io.drover.hyperv.guests.KnownRegistrations;
import io.drover.hypervisor.Mounts;
import io.drover.hypervisor.RemovalUrgency;
import io.drover.model.vm.VmSpec;
import io.drover.platform.polling.MonotonicClock;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * What failovers need besides the host.
 *
 * @param tested what is known of this host with a VM's share
 * @param timer the clock for all waits for the host
 * @param dataFolder the agent's own folder; empty to remember nothing
 * @param testRequests takes the VMs whose stale registrations wait for a test of this host; must not block
 */
public record FailoverParts(
        Mounts mounts,
        ShareFiles files,
        KnownRegistrations known,
        Function<VmSpec, TestedAbility> tested,
        InstantSource clock,
        MonotonicClock timer,
        Optional<Path> dataFolder,
        BiConsumer<VmSpec, RemovalUrgency> testRequests) {
    private static final int TAG_LENGTH = 6;

    /** Creates the parts of a host that tests nothing by itself. */
    public FailoverParts(
            Mounts mounts,
            ShareFiles files,
            KnownRegistrations known,
            Function<VmSpec, TestedAbility> tested,
            InstantSource clock,
            MonotonicClock timer,
            Optional<Path> dataFolder) {
        this(mounts, files, known, tested, clock, timer, dataFolder, (vm, urgency) -> {});
    }

    /**
     * Returns the parts of an agent.
     *
     * @param dataFolder empty to remember nothing
     */
    public static FailoverParts of(Mounts mounts, Optional<Path> dataFolder) {
        return of(mounts, dataFolder, MonotonicClock.SYSTEM);
    }

    /** The same, with another clock for the waits. */
    public static FailoverParts of(Mounts mounts, Optional<Path> dataFolder, MonotonicClock timer) {
        InstantSource clock = InstantSource.system();
        KnownRegistrations known =
                new KnownRegistrations(dataFolder.map(folder -> folder.resolve("registrations")), clock);
        return new FailoverParts(
                mounts, new MountedShares(mounts), known, vm -> TestedAbility.UNTESTED, clock, timer, dataFolder);
    }

    /** Returns the file operations on these shares, with random folder names. */
    public FailoverFiles failoverFiles() {
        return new FailoverFiles(
                files, clock, () -> UUID.randomUUID().toString().substring(0, TAG_LENGTH));
    }

    public FailoverParts with(Function<VmSpec, TestedAbility> results, BiConsumer<VmSpec, RemovalUrgency> requests) {
        return new FailoverParts(mounts, files, known, results, clock, timer, dataFolder, requests);
    }
}
