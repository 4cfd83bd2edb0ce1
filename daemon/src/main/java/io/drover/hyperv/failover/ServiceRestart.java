package io.drover.hyperv.failover;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.host.VmmsService;
import io.drover.hypervisor.RemovalUrgency;
import io.drover.model.BackOff;
import io.drover.model.vm.DefinitionPath;
import io.drover.platform.polling.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renames the earlier definitions that this host itself keeps open, by restarting its management service. A rehearsed host
 * removes a registration with checkpoints only once its files are gone. Thread-safe.
 */
public final class ServiceRestart {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceRestart.class);
    private static final Duration CHANGE = Duration.ofMinutes(1);

    /** A restart that has not helped will not help soon. */
    private static final BackOff REST = new BackOff(Duration.ofMinutes(2), Duration.ofHours(1));

    private final HostCalls calls;
    private final VmmsService service;
    private final Inventory inventory;
    private final FailoverParts parts;
    private final ReentrantLock restarting = new ReentrantLock();
    private Instant nextAt = Instant.MIN;
    private int triesInVain;

    public ServiceRestart(HostCalls calls, Inventory inventory, FailoverParts parts) {
        this.calls = calls;
        this.service = new VmmsService(calls);
        this.inventory = inventory;
        this.parts = parts;
    }

    /**
     * Returns whether the service may be restarted. A job would be lost. Guests keep running, but could only be turned
     * off if the lease expired meanwhile, so only a VM that is down is worth that risk.
     */
    public static boolean isAllowed(RemovalUrgency urgency, boolean hasJobs, boolean hasGuestsInMemory) {
        return !hasJobs && (!hasGuestsInMemory || urgency == RemovalUrgency.VM_DOWN);
    }

    /** The same for a host with these VMs. */
    public static boolean isAllowed(RemovalUrgency urgency, List<SystemFacts> vms) {
        boolean hasJobs =
                vms.stream().anyMatch(vm -> vm.isPassing() || !vm.busyWith().isEmpty());
        return isAllowed(urgency, hasJobs, vms.stream().anyMatch(SystemFacts::hasMemory));
    }

    /** Renames this definition and all other replaced ones, if a restart {@linkplain #isAllowed is allowed}. */
    void renameHeldDefinitions(RemovalUrgency urgency, DefinitionPath held) throws IOException {
        restarting.lock();
        try {
            List<SystemFacts> all = inventory.systems();
            // The restart for another VM may have renamed it while this call waited for the lock.
            if (isAllowed(urgency, all)
                    && !parts.clock().instant().isBefore(nextAt)
                    && parts.failoverFiles().exists(held)) {
                nextAt = parts.clock().instant().plus(REST.after(++triesInVain));
                renameWithoutService(all);
                if (!parts.failoverFiles().exists(held)) {
                    triesInVain = 0;
                    nextAt = Instant.MIN;
                }
            }
        } finally {
            restarting.unlock();
        }
    }

    private void renameWithoutService(List<SystemFacts> all) throws IOException {
        LOG.info("the service vmms is restarted, so that it releases the configuration files of stale"
                + " registrations");
        parts.known().serviceMayBeStopped(true);
        try {
            if (service.askToStop() == HostCalls.DONE) {
                await("stopping the service vmms", service::isStopped);
                for (SystemFacts vm : all) {
                    DefinitionPath.of(parts.known().definitionOf(vm.guid()))
                            .ifPresent(parts.failoverFiles()::renameIfReplaced);
                }
            }
        } finally {
            await("starting the service vmms", service::start);
            parts.known().serviceMayBeStopped(false);
        }
    }

    private void await(String what, BooleanSupplier condition) {
        Deadline end = calls.timer().in(CHANGE);
        while (!condition.getAsBoolean()) {
            calls.pause(what, end);
        }
    }

    /** Starts the service if a restart has been cut short, also by an earlier process. Otherwise it makes no call. */
    public void finish() {
        if (parts.known().mayServiceBeStopped() && restarting.tryLock()) {
            try {
                parts.known().serviceMayBeStopped(!service.start());
            } catch (IOException e) {
                LOG.warn("the restart of the service vmms cannot be recorded: {}", e.toString());
            } finally {
                restarting.unlock();
            }
        }
    }
}
