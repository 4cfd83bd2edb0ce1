package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.host.ReplicaServer.Connection;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.repository.CimObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Prepares and cancels planned failovers, resumes replication, and reverses it. A call that loses data is carried out and
 * noted in the {@link LossLedger}, even where Windows may refuse it, so that a caller's mistake shows.
 */
record PlannedFailoverMethods(EmulatedHost host) {
    private static final int JOB_STATE_CHANGE = 96;
    private static final int JOB_REVERT = 98;
    private static final int JOB_PREPARE = 100;
    static final int JOB_CANCEL = 101;
    private static final int JOB_REVERSE = 104;
    private static final int JOB_TEST_CONNECTION = 115;

    /** A preparation takes a second more for each copy that could not be sent, up to this many. */
    private static final int BACKLOG_MAX = 20;

    void addTo(HostMethods methods) {
        methods.add("Msvm_ComputerSystem", "RequestReplicationStateChangeEx", this::requestState);
        methods.add(ReplicationMethods.SERVICE, "TestReplicationConnection", (target, inputs) -> test(inputs));
        ReplicationMethods.add(host, methods, "RevertFailover", (vm, inputs) -> revert(vm));
        ReplicationMethods.add(host, methods, "ReverseReplicationRelationship", this::reverse);
    }

    private Map<String, Object> test(Map<String, Object> inputs) {
        Connection connection = new Connection(
                number(inputs, "AuthenticationType"),
                number(inputs, "RecoveryServerPortNumber"),
                HostMethods.text(inputs, "CertificateThumbPrint"));
        String server = HostMethods.text(inputs, "RecoveryConnectionPoint");
        return MethodResult.started(host.jobs.run(
                "Msvm_ConcreteJob",
                JOB_TEST_CONNECTION,
                PowerMethods.CHANGE,
                List.of(),
                job -> ReplicaServer.refusal(host, server, connection).ifPresent(why -> fail(job, why))));
    }

    private static long number(Map<String, Object> inputs, String name) {
        if (inputs.get(name) instanceof Long number) {
            return number;
        }
        throw new IllegalArgumentException(name + " is missing");
    }

    private Map<String, Object> requestState(CimObject target, Map<String, Object> inputs) {
        Optional<Vm> found = host.vm(target.text("Name"));
        if (found.isEmpty()) {
            return MethodResult.of(ReturnCode.NOT_SUPPORTED);
        }
        ReplicationMethods.requireFirstRelationship(host, found.get(), inputs);
        long requested = number(inputs, "RequestedState");
        if (requested != Relationship.PREPARED && requested != Relationship.REPLICATING) {
            return MethodResult.of(ReturnCode.INVALID_PARAMETER);
        }
        return ReplicationMethods.whenIdle(
                found.get(), vm -> requested == Relationship.PREPARED ? prepare(vm) : cancelOrResume(vm));
    }

    /** The state changes at once, and the last writes arrive only when the job ends. */
    private Optional<Job> prepare(Vm vm) {
        Relationship own = vm.replication;
        if (own.mode != Relationship.PRIMARY || own.state != Relationship.REPLICATING || vm.state != EnabledState.OFF) {
            return Optional.empty();
        }
        own.state = Relationship.PREPARED;
        Duration length = ReplicationMethods.LENGTH.plusSeconds(Math.min(own.backlog, BACKLOG_MAX));
        Job job = host.jobs.begin("Msvm_ConcreteJob", JOB_PREPARE, length, Map.of());
        job.affected.add(HostMethods.ref(host, vm));
        job.isCancellable = true;
        job.isStuck = own.isStalled;
        job.undo = () -> own.state = Relationship.REPLICATING;
        host.timeline().after(length, () -> {
            if (!job.isOver() && !job.isStuck) {
                new EmulatedReplication(host, vm)
                        .sendLastChanges()
                        .ifPresentOrElse(why -> fail(job, why), () -> host.jobs.succeed(job));
            }
        });
        return Optional.of(job);
    }

    private Optional<Job> cancelOrResume(Vm vm) {
        Relationship own = vm.replication;
        if (own.isPrepared()) {
            return host.has(Misbehaviour.CANCEL_NEEDS_REVERT)
                    ? Optional.empty()
                    : Optional.of(becomeReplicating(JOB_CANCEL, vm, () -> Optional.empty()));
        }
        return own.isInterrupted()
                ? Optional.of(becomeReplicating(JOB_STATE_CHANGE, vm, new EmulatedReplication(host, vm)::resume))
                : Optional.empty();
    }

    private Job becomeReplicating(int type, Vm vm, Supplier<Optional<MsvmError>> work) {
        Relationship own = vm.replication;
        long before = own.state;
        own.state = Relationship.REPLICATING;
        Job job = ReplicationMethods.run(host, type, vm, running -> work.get().ifPresent(why -> fail(running, why)));
        job.undo = () -> own.state = before;
        return job;
    }

    private Optional<Job> revert(Vm vm) {
        Relationship own = vm.replication;
        if (own.isPrepared() && host.has(Misbehaviour.CANCEL_NEEDS_REVERT)) {
            return Optional.of(becomeReplicating(JOB_CANCEL, vm, () -> Optional.empty()));
        } else if (own.mode != Relationship.REPLICA || own.state != Relationship.RECOVERED || vm.state.isInMemory()) {
            return Optional.empty();
        }
        return Optional.of(
                ReplicationMethods.run(host, JOB_REVERT, vm, job -> new EmulatedReplication(host, vm).revert()));
    }

    private Optional<Job> reverse(Vm vm, Map<String, Object> inputs) {
        CimObject settings = ReplicationMethods.settings(host, inputs);
        if (!vm.replication.isFailedOver()) {
            return Optional.empty();
        }
        return Optional.of(ReplicationMethods.run(
                host,
                JOB_REVERSE,
                vm,
                job -> new EmulatedReplication(host, vm)
                        .reverseTo(settings.text("RecoveryConnectionPoint"), Connection.of(settings))
                        .ifPresent(why -> fail(job, why))));
    }

    private void fail(Job job, MsvmError why) {
        job.undo.run();
        host.jobs.fail(job, List.of(why));
    }
}
