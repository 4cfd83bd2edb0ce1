package io.drover.sim.world;

import static io.drover.sim.world.SimHypervisor.failure;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.report.ReplicaResult;
import io.drover.model.vm.ReplicatedCopy;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import io.drover.sim.kernel.Program;
import io.drover.sim.world.SimHypervisor.Done;
import io.drover.sim.world.SimReplication.Event;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;

/**
 * A host's calls for a planned failover, with the promises of {@link io.drover.hypervisor.HostPlannedFailovers}. Where
 * Microsoft's documentation is silent, it does what is worst for the data. Times are in nanoseconds.
 */
public final class SimPlannedFailovers {
    private static final long SECOND = 1_000_000_000L;
    private static final long TYPE_DELAY = 8 * SECOND;
    private static final long STALL_CHECK = 10 * SECOND;
    private static final int HALF_DONE = 50;

    private final SimHypervisor host;
    private final HypervisorCalls calls;
    /** The last preparation of each primary. */
    private final Map<ReplicaSide, Job> jobs = new HashMap<>();

    private enum Progress {
        RUNNING,
        SUCCEEDED,
        FAILED
    }

    /** Only the process that has begun a job knows what it proves. */
    private static final class Job {
        final int life;
        final long attempt;
        Progress progress = Progress.RUNNING;

        Job(int life, long attempt) {
            this.life = life;
            this.attempt = attempt;
        }
    }

    SimPlannedFailovers(SimHypervisor host, HypervisorCalls calls) {
        this.host = host;
        this.calls = calls;
    }

    public void read(Program caller, String guid, Consumer<ReplicatedCopy> found, Done done) {
        call(caller, guid, done, side -> {
            found.accept(copy(side));
            return Optional.empty();
        });
    }

    private ReplicatedCopy copy(ReplicaSide side) {
        return new ReplicatedCopy(
                side.role,
                isSending(side) ? ReplicationState.IN_TRANSITION : side.state(),
                side.isOff(),
                side.showsPlannedType());
    }

    private boolean isSending(ReplicaSide side) {
        Job job = jobs.get(side);
        return job != null && job.progress == Progress.RUNNING;
    }

    public void testReverseConnection(Program caller, String guid, Done done) {
        call(
                caller,
                guid,
                done,
                side -> side.role == ReplicationRole.STANDBY
                        ? refusalOfPeer(side)
                        : failure(Kind.REFUSED, "it is not a replica"));
    }

    private Optional<HypervisorException> refusalOfPeer(ReplicaSide side) {
        return side.reaches(side.peer()) && !side.has(ReplicationFault.REVERSAL_REFUSED)
                ? Optional.empty()
                : failure(Kind.FAILED, side.peer().node() + " accepts no replication from " + host.self);
    }

    public void resumeReplication(Program caller, String guid, Done done) {
        call(caller, guid, done, side -> {
            if (side.reaches(side.peer())) {
                replication().fault(side.spec.id(), ReplicationFault.ERROR, false);
            }
            return side.state() == ReplicationState.ERROR
                    ? failure(Kind.FAILED, "replication does not resume")
                    : Optional.empty();
        });
    }

    public void prepareFailover(Program caller, String guid, long attempt, IntConsumer percent, Done done) {
        int life = caller.life();
        call(caller, guid, done, side -> {
            Job job = jobs.get(side);
            if (job == null || job.life != life || job.attempt != attempt) {
                percent.accept(0);
                return refusalToPrepare(side).or(() -> prepare(side, new Job(life, attempt)));
            } else if (job.progress == Progress.FAILED || !side.isPrepared) {
                return failure(Kind.REFUSED, "the last changes were not sent");
            }
            percent.accept(job.progress == Progress.SUCCEEDED ? ReplicaResult.COMPLETE : HALF_DONE);
            return Optional.empty();
        });
    }

    private Optional<HypervisorException> refusalToPrepare(ReplicaSide side) {
        ReplicatedCopy copy = copy(side);
        if (copy.state() == ReplicationState.IN_TRANSITION) {
            return failure(Kind.FAILED, "a replication job is running");
        }
        return copy.role() == ReplicationRole.PRIMARY && copy.state() == ReplicationState.REPLICATING && copy.isOff()
                ? Optional.empty()
                : failure(Kind.REFUSED, "it cannot be prepared: " + copy);
    }

    /** The state changes at once, and the last changes arrive only at the job's end. */
    private Optional<HypervisorException> prepare(ReplicaSide side, Job job) {
        jobs.put(side, job);
        side.isPrepared = true;
        replication().announce(side, Event.PREPARING);
        send(side, job);
        return Optional.empty();
    }

    /** A job that has stalled goes on when the fault ends. */
    private void send(ReplicaSide side, Job job) {
        if (!side.has(ReplicationFault.STALL)) {
            calls.after(host.dice.between(SECOND / 2, 6 * SECOND), () -> finish(side, job));
        } else if (job.progress == Progress.RUNNING) {
            calls.after(STALL_CHECK, () -> send(side, job));
        }
    }

    private void finish(ReplicaSide side, Job job) {
        ReplicaSide replica = side.peer();
        if (job.progress != Progress.RUNNING) {
            return;
        } else if (!side.reaches(replica)
                || replica.role != ReplicationRole.STANDBY
                || side.has(ReplicationFault.PREPARATION_FAILS)) {
            job.progress = Progress.FAILED;
            side.isPrepared = false;
            return;
        }
        job.progress = Progress.SUCCEEDED;
        side.hasUnsentWrites = false;
        replica.receivedLastChanges(side.has(ReplicationFault.TYPE_LATE) ? TYPE_DELAY : 0);
        replication().announce(side, Event.PREPARED);
    }

    public void cancelPreparation(Program caller, String guid, Done done) {
        host.world.truth().cancelsPreparation(host.replicas().side(guid).spec.id(), host.self);
        call(caller, guid, done, side -> {
            if (side.role != ReplicationRole.PRIMARY) {
                return failure(Kind.REFUSED, "it is not a primary");
            } else if (side.isPrepared) {
                cancel(side);
                replication().announce(side, Event.PREPARATION_CANCELLED);
            }
            return Optional.empty();
        });
    }

    void cancel(ReplicaSide side) {
        Job job = jobs.get(side);
        if (job != null && job.progress == Progress.RUNNING) {
            job.progress = Progress.FAILED;
        }
        side.isPrepared = false;
        side.peer().awaitRegularCopy();
    }

    /** The job goes on without its caller. It changes the old copy first. */
    public void reverse(Program caller, String guid, Done done) {
        ReplicaSide side = host.replicas().side(guid);
        calls.begin(caller, calls.quickTime(), host.replicas().unreliable(done), told -> {
            Optional<HypervisorException> refusal = refusalToReverse(side);
            if (side.role == ReplicationRole.PRIMARY) {
                told.accept(Optional.empty());
            } else if (refusal.isPresent()) {
                told.accept(refusal);
            } else {
                host.world.truth().reversesReplication(side.spec.id(), host.self);
                side.peer().becomeStandby();
                side.isFailingOver = true;
                replication().announce(side, Event.REVERSING);
                calls.after(calls.startTime(), () -> told.accept(finishReversal(side)));
            }
        });
    }

    private Optional<HypervisorException> refusalToReverse(ReplicaSide side) {
        if (side.isFailingOver) {
            return failure(Kind.FAILED, "a replication job is running");
        } else if (side.role != ReplicationRole.PROMOTED) {
            return failure(Kind.REFUSED, "it has not been failed over");
        } else if (!side.showsPlannedType()) {
            return failure(Kind.FAILED, "Hyper-V does not say that the failover was planned");
        }
        return side.peer().isOff() ? refusalOfPeer(side) : failure(Kind.FAILED, "the old copy is not off");
    }

    private Optional<HypervisorException> finishReversal(ReplicaSide side) {
        boolean succeeds =
                side.isFailingOver && side.reaches(side.peer()) && !side.has(ReplicationFault.REVERSAL_FAILS_HALFWAY);
        side.isFailingOver = false;
        if (!succeeds) {
            replication().fault(side.spec.id(), ReplicationFault.REVERSAL_FAILS_HALFWAY, false);
            return failure(Kind.FAILED, "the reversal has failed");
        }
        side.role = ReplicationRole.PRIMARY;
        replication().announce(side, Event.REVERSED);
        return Optional.empty();
    }

    /** A primary stays prepared, whether or not its last changes were sent. */
    void powerLost() {
        jobs.values().forEach(job -> job.progress = Progress.FAILED);
        jobs.clear();
    }

    private void call(
            Program caller, String guid, Done done, Function<ReplicaSide, Optional<HypervisorException>> effect) {
        ReplicaSide side = host.replicas().side(guid);
        calls.call(caller, calls.quickTime(), host.replicas().unreliable(done), () -> effect.apply(side));
    }

    private SimReplication replication() {
        return host.world.replication();
    }
}
