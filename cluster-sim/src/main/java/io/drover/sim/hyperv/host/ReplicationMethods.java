package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.repository.CimObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/** Fails over to replicas, and makes test copies of them. Only the latest recovery point exists. */
record ReplicationMethods(EmulatedHost host) {
    static final String SERVICE = "Msvm_ReplicationService";

    private static final int JOB_FAILOVER = 97;
    private static final int JOB_TEST = 102;
    static final Duration LENGTH = Duration.ofSeconds(2);

    void addTo(HostMethods methods) {
        methods.add(SERVICE, "InitiateFailover", (target, inputs) -> onStandby(inputs, this::failOver));
        methods.add(SERVICE, "TestReplicaSystem", (target, inputs) -> onStandby(inputs, this::test));
    }

    /** A replica has one test copy at most. It is not known to fail over while it has one. */
    private Map<String, Object> onStandby(Map<String, Object> inputs, Function<Vm, Job> begin) {
        Optional<Vm> found = HostMethods.vmOf(host, inputs.get("ComputerSystem"));
        if (found.isEmpty() || inputs.containsKey("SnapshotSettingData")) {
            return MethodResult.of(ReturnCode.INVALID_PARAMETER);
        }
        Vm vm = found.get();
        Relationship own = vm.replication;
        if (own.mode != Relationship.REPLICA
                || own.state != Relationship.REPLICATING
                || own.isChanging()
                || host.vms().stream().anyMatch(other -> other.replication.testOf.equals(vm.id()))) {
            return MethodResult.of(ReturnCode.INVALID_STATE);
        }
        Job job = begin.apply(vm);
        own.job = Optional.of(job);
        return MethodResult.started(job);
    }

    /** The state changes at once. The primary is not asked, as in a partition, so that a caller's mistake shows as a split brain. */
    private Job failOver(Vm vm) {
        new EmulatedReplication(host, vm).perform(EmulatedReplication.Action.FAILOVER);
        Job job = run(host, JOB_FAILOVER, vm, _ -> {});
        job.undo = () -> {
            vm.replication.state = Relationship.REPLICATING;
            vm.replication.failedOverType = 0;
        };
        return job;
    }

    private Job test(Vm vm) {
        return run(host, JOB_TEST, vm, job -> {
            String folder = vm.settings.text("ConfigurationDataRoot") + "\\" + job.id;
            job.created.add(
                    HostMethods.ref(host, new OtherHands(host, vm).copyTo(host, OtherHands.Copy.TEST_REPLICA, folder)));
        });
    }

    /** Adds a method of the service that names a VM, and begins a job unless the VM's state forbids it. */
    static void add(
            EmulatedHost host,
            HostMethods methods,
            String name,
            BiFunction<Vm, Map<String, Object>, Optional<Job>> begin) {
        methods.add(
                SERVICE,
                name,
                (target, inputs) -> HostMethods.vmOf(host, inputs.get("ComputerSystem"))
                        .map(found -> whenIdle(found, vm -> begin.apply(vm, inputs)))
                        .orElse(MethodResult.of(ReturnCode.INVALID_PARAMETER)));
    }

    /** A relationship has one job at a time. */
    static Map<String, Object> whenIdle(Vm vm, Function<Vm, Optional<Job>> begin) {
        Relationship own = vm.replication;
        Optional<Job> job = own.isChanging() ? Optional.empty() : begin.apply(vm);
        job.ifPresent(begun -> own.job = job);
        return job.map(MethodResult::started).orElse(MethodResult.of(ReturnCode.INVALID_STATE));
    }

    static CimObject settings(EmulatedHost host, Map<String, Object> inputs) {
        return HostMethods.read(
                host, "Msvm_ReplicationSettingData", HostMethods.text(inputs, "ReplicationSettingData"));
    }

    /** Rejects a call that names another relationship than the VM's first. */
    static void requireFirstRelationship(EmulatedHost host, Vm vm, Map<String, Object> inputs) {
        Object named = inputs.get("ReplicationRelationship");
        if (named != null
                && !HostMethods.read(host, "Msvm_ReplicationRelationship", named)
                        .text("InstanceID")
                        .equalsIgnoreCase("Microsoft:" + vm.id() + "\\HVR\\0")) {
            throw new IllegalArgumentException("not the first relationship of " + vm.name());
        }
    }

    static Job run(EmulatedHost host, int type, Vm vm, Consumer<Job> work) {
        return host.jobs.run("Msvm_ConcreteJob", type, LENGTH, List.of(HostMethods.ref(host, vm)), work);
    }
}
