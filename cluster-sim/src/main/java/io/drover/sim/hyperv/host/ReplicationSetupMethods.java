package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.host.ReplicaServer.Connection;
import io.drover.sim.hyperv.repository.CimObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Enables replication for a VM with one disk, sends its initial replication over the network, and removes replication. */
record ReplicationSetupMethods(EmulatedHost host) {
    private static final int JOB_CREATE = 91;
    private static final int JOB_REMOVE = 93;
    private static final int JOB_START = 94;
    private static final Long OVER_NETWORK = 1L;
    private static final Set<Long> INTERVALS = Set.of(30L, 300L, 900L);

    void addTo(HostMethods methods) {
        ReplicationMethods.add(host, methods, "CreateReplicationRelationship", this::create);
        ReplicationMethods.add(host, methods, "StartReplication", this::start);
        ReplicationMethods.add(host, methods, "RemoveReplicationRelationshipEx", this::remove);
    }

    private Optional<Job> create(Vm vm, Map<String, Object> inputs) {
        CimObject settings = ReplicationMethods.settings(host, inputs);
        if (!INTERVALS.contains(settings.number("ReplicationInterval"))
                || vm.disks().size() != 1) {
            throw new IllegalArgumentException("the interval or the disks are not supported");
        } else if (vm.replication.mode != 0) {
            return Optional.empty();
        }
        String server = settings.text("RecoveryConnectionPoint");
        return Optional.of(ReplicationMethods.run(host, JOB_CREATE, vm, job -> {
            Optional<MsvmError> refusal = ReplicaServer.refusal(host, server, Connection.of(settings));
            Optional<EmulatedHost> target =
                    host.site().find(server).filter(found -> found.vm(vm.id()).isEmpty());
            if (refusal.isPresent() || target.isEmpty() || host.vm(vm.id()).isEmpty()) {
                host.jobs.fail(job, List.of(refusal.orElse(MsvmError.of("", 0, "the replica cannot be created"))));
                return;
            }
            vm.replication.interval = Duration.ofSeconds(settings.number("ReplicationInterval"));
            Vm replica = register(target.get(), vm);
            new EmulatedReplication(host, vm).relate(target.get(), replica, Connection.of(settings));
            vm.replication.state = Relationship.READY;
            replica.replication.state = Relationship.AWAITING_INITIAL;
        }));
    }

    /** All replicas share one folder, in which each has a folder for its disks. */
    private static Vm register(EmulatedHost target, Vm vm) {
        VmTemplate template =
                new VmTemplate(vm.id(), vm.name(), vm.memory(), (int) vm.processors(), ReplicaServer.FOLDER, "", true);
        Vm replica = target.create(template);
        String disk = DiskChains.folderOf(template.disk()) + "\\" + vm.id() + "\\"
                + DiskChains.nameOf(vm.diskPaths().get(0));
        target.deleteFiles(replica, List.of(template.disk()));
        target.chains.create(disk, Optional.empty());
        replica.disks().forEach(each -> each.with("HostResource", List.of(disk)));
        replica.isDefinedByCaller = vm.isDefinedByCaller;
        target.save(replica);
        return replica;
    }

    private Optional<Job> start(Vm vm, Map<String, Object> inputs) {
        if (!OVER_NETWORK.equals(inputs.get("InitialReplicationType")) || inputs.containsKey("StartTime")) {
            throw new IllegalArgumentException("only an immediate transfer over the network is supported");
        } else if (vm.replication.mode != Relationship.PRIMARY || vm.replication.state != Relationship.READY) {
            return Optional.empty();
        }
        return Optional.of(ReplicationMethods.run(
                host,
                JOB_START,
                vm,
                job -> new EmulatedReplication(host, vm)
                        .sendInitial()
                        .ifPresent(why -> host.jobs.fail(job, List.of(why)))));
    }

    /** The other copy is not told. */
    private Optional<Job> remove(Vm vm, Map<String, Object> inputs) {
        if (!inputs.containsKey("ReplicationRelationship")) {
            throw new IllegalArgumentException("ReplicationRelationship is missing");
        }
        ReplicationMethods.requireFirstRelationship(host, vm, inputs);
        return vm.replication.mode == 0
                ? Optional.empty()
                : Optional.of(ReplicationMethods.run(host, JOB_REMOVE, vm, job -> vm.replication = new Relationship()));
    }
}
