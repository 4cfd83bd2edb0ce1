package io.drover.sim.world;

import static io.drover.sim.world.SimHypervisor.failure;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.VmId;
import io.drover.model.report.AutomaticSettings;
import io.drover.model.vm.BootChange;
import io.drover.model.vm.BootValues;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationRole;
import io.drover.sim.kernel.Program;
import io.drover.sim.world.SimHypervisor.Done;
import io.drover.sim.world.SimReplication.Event;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A host's calls for Hyper-V Replica, with the promises of {@link io.drover.hypervisor.HostReplicas}. Times are in nanoseconds. */
public final class SimReplicaService {
    private static final long GUEST_BOOT = 3_000_000_000L;

    /** A test copy. It sends a heartbeat from the given time, while it runs. */
    private record TestCopy(GuestStatus status, long bootedAt) {}

    private final SimHypervisor host;
    private final HypervisorCalls calls;
    private final Map<ReplicaSide, TestCopy> testCopies = new LinkedHashMap<>();
    private long testCallsEndAt = -1;

    SimReplicaService(SimHypervisor host, HypervisorCalls calls) {
        this.host = host;
        this.calls = calls;
    }

    public void disableAutomaticStart(Program caller, String guid, Done done) {
        calls.call(caller, calls.quickTime(), unreliable(done), () -> {
            side(guid).clearStartAction();
            return Optional.empty();
        });
    }

    public void delayAutomaticStart(Program caller, String guid, Done done) {
        calls.call(caller, calls.quickTime(), unreliable(done), () -> {
            side(guid).isDelayed = true;
            return Optional.empty();
        });
    }

    public void undo(Program caller, VmId vm, BootChange change, Done done) {
        calls.call(caller, calls.quickTime(), unreliable(done), () -> {
            host.world.replication().side(vm, host.self).ifPresent(side -> {
                if (change == BootChange.DELAY) {
                    side.isDelayed = false;
                } else {
                    side.startAction = side.formerAction.orElse(side.startAction);
                    side.formerAction = Optional.empty();
                }
            });
            return Optional.empty();
        });
    }

    public void noteAgain(Program caller, VmId vm, BootValues former, Done done) {
        calls.call(caller, calls.quickTime(), unreliable(done), () -> {
            host.world.replication().side(vm, host.self).ifPresent(side -> side.noteAgain(former));
            return Optional.empty();
        });
    }

    Map<String, AutomaticSettings> automatic() {
        return sides().stream()
                .collect(Collectors.toMap(side -> SimDefinitions.identifierOf(side.spec.id()), ReplicaSide::automatic));
    }

    public void saveOldCopy(Program caller, String guid, Done done) {
        calls.call(caller, calls.startTime(), unreliable(done), () -> {
            ReplicaSide side = side(guid);
            if (side.isRunning()) {
                host.world.journal().note("the old copy of " + side.spec.id() + " is saved on " + host.self);
                host.world.truth().savesOldCopy(side.spec.id(), host.self);
                host.definitions().saveCopy(side.spec.id());
            }
            side.clearStartAction();
            return Optional.empty();
        });
    }

    /** The job goes on without its caller. A backup or a test copy of the replica keeps it from beginning. */
    public void failOver(Program caller, String guid, Done done) {
        ReplicaSide side = side(guid);
        calls.begin(caller, calls.quickTime(), unreliable(done), told -> {
            if (side.role == ReplicationRole.PROMOTED) {
                told.accept(Optional.empty());
            } else if (side.role != ReplicationRole.STANDBY) {
                told.accept(failure(Kind.REFUSED, "it is not a replica"));
            } else if (side.isFailingOver || testCopies.containsKey(side) || host.kernel.now() < side.backupEndsAt) {
                told.accept(failure(Kind.FAILED, "the replica is busy"));
            } else {
                promote(side, told);
            }
        });
    }

    private void promote(ReplicaSide side, Done done) {
        host.world.truth().promotesReplica(side.spec.id(), host.self);
        side.isFailingOver = true;
        host.world.replication().announce(side, Event.FAILING_OVER);
        calls.after(calls.startTime(), () -> {
            if (side.isFailingOver) {
                side.isFailingOver = false;
                side.role = ReplicationRole.PROMOTED;
                side.becomeGuest();
                host.world.replication().announce(side, Event.FAILED_OVER);
                done.accept(Optional.empty());
            }
        });
    }

    public void confirmOff(Program caller, String guid, Done done) {
        calls.call(caller, calls.quickTime(), unreliable(done), () -> {
            ReplicaSide side = side(guid);
            side.wasConfirmedOff = host.state(side.spec.id())
                    .filter(state -> !state.isInMemory())
                    .isPresent();
            return side.wasConfirmedOff ? Optional.empty() : failure(Kind.FAILED, "it is not off");
        });
    }

    /** Each call takes one step, so that an agent can die between them. */
    public void runTestCopy(Program caller, String guid, Done done) {
        calls.call(caller, calls.startTime(), unreliable(done), () -> advanceTest(side(guid)));
        testCallsEndAt = calls.lastEnd();
    }

    private Optional<HypervisorException> advanceTest(ReplicaSide side) {
        VmId vm = side.spec.id();
        TestCopy copy = testCopies.get(side);
        if (side.role != ReplicationRole.STANDBY || side.isFailingOver) {
            return failure(Kind.REFUSED, "it is not a standby replica");
        } else if (copy == null) {
            VmId name = new VmId(vm + " - Test");
            GuestStatus status =
                    new GuestStatus(name, GuestState.OFF, 0, false, "", SimDefinitions.identifierOf(name), "", false);
            testCopies.put(side, new TestCopy(status.withReplicationRole(ReplicationRole.TEST), Long.MAX_VALUE));
            host.world.replication().announce(side, Event.TEST_CREATED);
        } else if (copy.status.state() == GuestState.OFF) {
            if (host.world.faults().isDue(vm, GuestFaults.Act.START, host.self)) {
                return failure(Kind.FAILED, "the test copy does not start");
            }
            testCopies.put(
                    side, new TestCopy(copy.status.withState(GuestState.RUNNING), host.kernel.now() + GUEST_BOOT));
            host.world.replication().announce(side, Event.TEST_STARTED);
        }
        return Optional.empty();
    }

    /** Returns whether a replica's test copy has booted. It has no heartbeat if the VM has none. */
    public boolean hasTestHeartbeat(String guid) {
        ReplicaSide side = side(guid);
        TestCopy copy = testCopies.get(side);
        return copy != null
                && copy.bootedAt <= host.kernel.now()
                && host.world.machines().stream()
                        .noneMatch(each -> each.hypervisor().lacksHeartbeat(side.spec.id()));
    }

    public void removeTestCopies(Program caller, Done done) {
        if (host.kernel.now() <= testCallsEndAt || !testCopies.isEmpty()) {
            calls.call(caller, calls.startTime(), unreliable(done), () -> {
                testCopies.keySet().forEach(side -> host.world.replication().announce(side, Event.TEST_REMOVED));
                testCopies.clear();
                return host.kernel.now() <= testCallsEndAt
                        ? failure(Kind.FAILED, "a test copy may still appear")
                        : Optional.empty();
            });
        } else {
            done.accept(Optional.empty());
        }
    }

    public List<GuestStatus> testCopies() {
        return testCopies.isEmpty()
                ? List.of()
                : testCopies.values().stream().map(TestCopy::status).toList();
    }

    /** Reports an ordinary call that an agent aims at a standby replica, an old copy or a test copy. */
    public void noteCall(VmId vm, String call) {
        if ((host.world.replication().covers(vm) && host.definitions().hasCopy(vm))
                || testCopies().stream()
                        .anyMatch(copy -> vm.equals(copy.vm()) || vm.isQualifiedBy(copy.hypervisorId()))) {
            host.world.truth().touchesCopy(vm, host.self, call);
        }
    }

    Map<String, Replication> describe() {
        return sides().stream().collect(Collectors.toMap(ReplicaSide::guid, ReplicaSide::describe));
    }

    void powerLost() {
        sides().forEach(ReplicaSide::powerLost);
        testCopies.replaceAll((side, copy) -> new TestCopy(copy.status.withState(GuestState.OFF), Long.MAX_VALUE));
    }

    private List<ReplicaSide> sides() {
        return host.world.replication().on(host.self);
    }

    ReplicaSide side(String guid) {
        return sides().stream()
                .filter(side -> side.guid().equals(guid))
                .findFirst()
                .orElseThrow();
    }

    /** Loses the answers of calls that have taken effect, as often as calls fail. */
    Done unreliable(Done done) {
        return outcome -> done.accept(
                host.dice.chance(host.machine.faultRates().callFailure())
                        ? failure(Kind.UNREACHABLE, "the answer of " + host.self + " is lost")
                        : outcome);
    }
}
