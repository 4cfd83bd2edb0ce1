package io.drover.hyperv.replica;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.failover.FailoverParts;
import io.drover.hyperv.guests.AutomaticAction;
import io.drover.hyperv.guests.BootSettings;
import io.drover.hyperv.guests.Connections;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.guests.VmPower;
import io.drover.hyperv.wsman.CimException;
import io.drover.hypervisor.Announcer;
import io.drover.hypervisor.HostReplicas;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hyper-V Replica on one host. Blocks; thread-safe. */
public final class HypervReplicas implements HostReplicas {
    private static final Logger LOG = LoggerFactory.getLogger(HypervReplicas.class);
    private static final String WHAT = "cannot fail over to the replica";

    private final HostCalls calls;
    private final ReplicationService service;
    private final ReplicaTestCopies tests;
    private final VmPower power;

    /** The replicas whose failover this process was asked for, and has not seen end. */
    private final Set<String> ordered = ConcurrentHashMap.newKeySet();

    /** The promoted replicas whose failover has ended, so that polls need not look for its job. */
    private final Set<String> completed = ConcurrentHashMap.newKeySet();

    public HypervReplicas(HostCalls calls, Inventory inventory, Connections connections, FailoverParts parts) {
        this.calls = calls;
        this.power = new VmPower(calls, inventory);
        this.service = new ReplicationService(calls, inventory);
        this.tests = new ReplicaTestCopies(calls, inventory, connections, service, parts);
    }

    @Override
    public void disableAutomaticStart(String guid) {
        AutomaticAction.START.disable(calls, service.find("cannot change the automatic start action", guid));
    }

    @Override
    public void delayAutomaticStart(String guid, Optional<Duration> ownDelay) {
        BootSettings.delayStart(calls, service.find("cannot delay the automatic start", guid), ownDelay);
    }

    @Override
    public void saveOldCopy(String guid) {
        SystemFacts copy = service.find("cannot save the old copy", guid);
        try {
            if (copy.state() == GuestState.RUNNING) {
                power.change(copy.vm(), guid, VmPower.SAVE, GuestState.SAVED);
            }
        } finally {
            disableAutomaticStart(guid);
        }
    }

    @Override
    public void failOver(String guid) {
        ordered.add(guid);
        ReplicationState state = service.stateOf(WHAT, guid);
        if (state == ReplicationState.REPLICATING || state.isInterrupted()) {
            requireNoTest(guid);
            initiate(guid, state);
            state = service.stateOf(WHAT, guid);
        }
        if (state == ReplicationState.REPLICATING || state.isInterrupted() || state == ReplicationState.IN_TRANSITION) {
            throw new HypervisorException(
                    Kind.FAILED, WHAT + " yet: Hyper-V has not finished changing its state", "Drover tries again");
        } else if (state != ReplicationState.FAILED_OVER) {
            throw ReplicationService.notReady(WHAT, state);
        }
    }

    private void initiate(String guid, ReplicationState state) {
        completed.remove(guid);
        try {
            if (state.isInterrupted()) {
                service.resume(WHAT, guid);
            }
            service.initiateFailover(WHAT, guid);
        } catch (HypervisorException e) {
            // The replica may only be busy with its last changes. The next attempt decides by its state.
            throw e.kind() == Kind.REFUSED || e.kind() == Kind.NO_SUCH_GUEST
                    ? new HypervisorException(Kind.FAILED, String.valueOf(e.getMessage()), e.remedy(), e)
                    : e;
        }
    }

    /** Hyper-V may refuse to fail over during a test failover, and its answer does not say why. */
    private void requireNoTest(String guid) {
        boolean isOwn = isTesting(guid);
        if (service.testCopyOf(guid).isEmpty()) {
            return;
        } else if (isOwn) {
            throw new HypervisorException(
                    Kind.FAILED, WHAT + " yet: Drover's test copy is being removed", "Drover tries again");
        }
        throw new HypervisorException(
                Kind.REFUSED,
                WHAT + ": it has a test failover that was not stopped",
                "run on its host: Get-VM -Id " + guid + " | Stop-VMFailover; the failover then continues");
    }

    /** Returns whether a replica's test copy, if it has one, is Drover's. Does not call the host. */
    public boolean isTesting(String guid) {
        return tests.isTesting(guid);
    }

    @Override
    public void confirmOff(String guid) {
        String what = "cannot confirm that the VM is off";
        SystemFacts copy = service.find(what, guid);
        if (copy.hasMemory() || copy.isPassing() || !copy.busyWith().isEmpty()) {
            throw new HypervisorException(
                    Kind.FAILED,
                    what + ": it is running, or Hyper-V is busy with it",
                    "check it on its host with Get-VM");
        }
    }

    /**
     * Returns the role that a poll is to report. A replica looks promoted as soon as its failover begins, but remains a standby
     * until that job has succeeded. Calls the host only for a replica that is newly promoted and off.
     */
    public ReplicationRole roleOf(SystemFacts system) {
        String guid = system.guid();
        if (system.replicationRole() != ReplicationRole.PROMOTED) {
            completed.remove(guid);
            return system.replicationRole();
        }
        try {
            if (!system.hasMemory() && !completed.contains(guid) && !hasFailedOver(guid)) {
                return ReplicationRole.STANDBY;
            }
            completed.add(guid);
            ordered.remove(guid);
            return ReplicationRole.PROMOTED;
        } catch (HypervisorException | CimException e) {
            LOG.debug("cannot tell whether the failover of {} has ended: {}", system.vm(), e.getMessage());
            // A person's failover must not stay hidden, or Drover could start the old primary.
            return ordered.contains(guid) ? ReplicationRole.STANDBY : ReplicationRole.PROMOTED;
        }
    }

    /** Reads the role again, because the job may have failed since the poll. */
    private boolean hasFailedOver(String guid) {
        return !service.runningJobs(guid).contains(ReplicationService.FAILOVER_JOB)
                && service.find(WHAT, guid).replicationRole() == ReplicationRole.PROMOTED;
    }

    @Override
    public boolean runTestCopy(String guid) {
        return tests.run(guid);
    }

    @Override
    public void removeTestCopies(Announcer acts) {
        tests.remove(acts);
    }
}
