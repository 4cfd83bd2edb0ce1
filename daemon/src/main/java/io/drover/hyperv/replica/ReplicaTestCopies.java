package io.drover.hyperv.replica;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.failover.FailoverParts;
import io.drover.hyperv.guests.AutomaticAction;
import io.drover.hyperv.guests.Connections;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.guests.VmPower;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hypervisor.Announcer;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.event.Grounds;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import io.drover.model.vm.Vitals;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs and removes the test copies of replicas, one at a time. Hyper-V chooses a copy's GUID, so the request is noted first.
 * If its answer is lost, only a copy that has appeared soon after it counts as Drover's. Blocks; thread-safe.
 */
final class ReplicaTestCopies {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaTestCopies.class);
    private static final String WHAT = "cannot test the replica";

    /** How long an unanswered request may still take effect. */
    private static final Duration LATE = Duration.ofMinutes(2);

    private static final Duration REMOVAL_LIMIT = Duration.ofMinutes(1);

    private final HostCalls calls;
    private final Inventory inventory;
    private final Connections connections;
    private final ReplicationService service;
    private final VmPower power;
    private final TestCopyNote note;
    private final InstantSource clock;

    ReplicaTestCopies(
            HostCalls calls,
            Inventory inventory,
            Connections connections,
            ReplicationService service,
            FailoverParts parts) {
        this.calls = calls;
        this.inventory = inventory;
        this.connections = connections;
        this.service = service;
        this.power = new VmPower(calls, inventory);
        this.note = new TestCopyNote(parts.dataFolder());
        this.clock = parts.clock();
    }

    /** Returns whether Drover has asked for a test copy of the replica, and not removed it yet. Does not wait for a test. */
    boolean isTesting(String replica) {
        return note.read().filter(request -> request.replica().equals(replica)).isPresent();
    }

    /** See {@link io.drover.hypervisor.HostReplicas#runTestCopy}. */
    synchronized boolean run(String replica) {
        Optional<TestCopyNote.Entry> earlier = resolved();
        if (earlier.isEmpty()) {
            create(replica);
        } else if (!earlier.get().replica().equals(replica)) {
            throw new HypervisorException(
                    Kind.FAILED, WHAT + ": the copy of an earlier test has not been removed yet", "try again later");
        }
        return note.read().flatMap(TestCopyNote.Entry::copy).map(this::boot).orElse(false);
    }

    private void create(String replica) {
        ReplicationState state = service.stateOf(WHAT, replica);
        if (service.testCopyOf(replica).isPresent()) {
            throw new HypervisorException(
                    Kind.REFUSED,
                    WHAT + ": it has a test copy that is not known to be Drover's",
                    "end that test with Stop-VMFailover on the replica's host");
        } else if (state == ReplicationState.IN_TRANSITION) {
            throw new HypervisorException(
                    Kind.TIMEOUT, WHAT + ": Hyper-V has not finished changing its state", "try again later");
        } else if (state != ReplicationState.REPLICATING) {
            throw ReplicationService.notReady(WHAT, state);
        }
        TestCopyNote.Entry request = new TestCopyNote.Entry(replica, clock.instant(), Optional.empty());
        note.write(request);
        try {
            service.createTestCopy(WHAT, replica);
        } catch (HypervisorException e) {
            if (!ErrorCodes.isUndecided(e)
                    && !Thread.currentThread().isInterrupted()
                    && service.runningJobs(replica).isEmpty()) {
                note.clear();
            }
            throw e;
        }
        // A method that starts a job need not return its ResultingSystem.
        service.testCopyOf(replica).ifPresent(copy -> note.write(request.withCopy(copy.requiredText("Name"))));
    }

    /** Finds out what has become of an unanswered request, and returns the note. If that names no copy, one may still appear. */
    private Optional<TestCopyNote.Entry> resolved() {
        note.read().filter(request -> request.copy().isEmpty()).ifPresent(this::resolve);
        return note.read();
    }

    private void resolve(TestCopyNote.Entry request) {
        boolean isRecent = isAround(request, clock.instant());
        if (inventory.one(request.replica()).isEmpty()) {
            note.clear();
        } else if (service.runningJobs(request.replica()).isEmpty()) {
            Optional<CimInstance> copy = service.testCopyOf(request.replica());
            boolean wasMadeThen = copy.flatMap(found -> found.instant("InstallDate"))
                    .filter(at -> isAround(request, at))
                    .isPresent();
            if (copy.isPresent() && (isRecent || wasMadeThen)) {
                note.write(request.withCopy(copy.get().requiredText("Name")));
            } else if (!isRecent) {
                copy.ifPresent(found -> LOG.warn(
                        "the test copy {} is left alone, because it is not known to be Drover's",
                        found.requiredText("Name")));
                note.clear();
            }
        }
    }

    private static boolean isAround(TestCopyNote.Entry request, Instant time) {
        return Duration.between(request.requestedAt(), time).abs().compareTo(LATE) < 0;
    }

    /** Starts the copy unless it runs, and returns whether it has a heartbeat. */
    private boolean boot(String guid) {
        SystemFacts copy = inventory.systems().stream()
                .filter(system -> system.guid().equals(guid) && isTestCopy(system))
                .findFirst()
                .orElseThrow(() -> new HypervisorException(
                        Kind.FAILED, WHAT + ": its test copy has disappeared", "repeat the test"));
        if (!copy.hasMemory()) {
            AutomaticAction.START.disable(calls, copy);
            if (!calls.listIfKnown(
                            "the devices of a VM", HostCalls.settingsQuery("Msvm_SyntheticFcPortSettingData", guid))
                    .isEmpty()) {
                throw new HypervisorException(
                        Kind.REFUSED,
                        WHAT + ": its test copy could reach the VM's storage over Fibre Channel",
                        "test it by hand with Start-VMFailover -AsTest");
            }
            connections.disconnectAll(copy.vm(), guid);
            power.start(copy.vm(), copy);
        }
        return copy.vitals() == Vitals.BEATING;
    }

    private static boolean isTestCopy(SystemFacts system) {
        return system.replicationRole() == ReplicationRole.TEST;
    }

    /** See {@link io.drover.hypervisor.HostReplicas#removeTestCopies}. */
    synchronized void remove(Announcer acts) {
        resolved().ifPresent(request -> {
            String guid = request.copy()
                    .orElseThrow(() -> new HypervisorException(
                            Kind.TIMEOUT, "Hyper-V may still be creating it", "Drover tries again"));
            inventory.one(guid).filter(ReplicaTestCopies::isTestCopy).ifPresent(copy -> destroy(copy, acts));
            note.clear();
        });
    }

    private void destroy(SystemFacts copy, Announcer acts) {
        String what = "cannot remove the test copy '" + copy.vm() + "'";
        acts.aboutTo("removes the test copy '" + copy.vm() + "'", Grounds.MADE_BY_REHEARSAL);
        if (copy.state() != GuestState.OFF) {
            power.change(copy.vm(), copy.guid(), VmPower.TURN_OFF, GuestState.OFF);
        }
        // If only the answer is lost, the next attempt finds the copy gone.
        calls.run(
                what,
                CimInvocation.of(HostCalls.management(), "DestroySystem")
                        .reference("AffectedSystem", HostCalls.vm(copy.guid()))
                        .build(),
                REMOVAL_LIMIT);
        if (inventory.one(copy.guid()).isPresent()) {
            throw new HypervisorException(Kind.FAILED, what + ": Hyper-V still lists it", "Drover tries again");
        }
    }
}
