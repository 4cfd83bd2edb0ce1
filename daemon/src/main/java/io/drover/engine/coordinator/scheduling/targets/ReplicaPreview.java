package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.OldCopies;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.engine.placement.Affinity;
import io.drover.engine.placement.Host;
import io.drover.engine.placement.Placement;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.ReplicaObstacles;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Previews failovers to Hyper-V replicas, and tests of them. Pure. */
public final class ReplicaPreview {
    private final Round round;
    private final ClusterView view;

    /** The hosts, with the VMs that have been found to fit so far. */
    private final Map<NodeId, Host> hosts = new TreeMap<>();

    private final Set<VmId> recovered = new HashSet<>();

    private ReplicaPreview(Round round) {
        this.round = round;
        this.view = round.view();
        for (Host host : round.hosts()) {
            // A replica has no choice of host, so one that is only avoided will do.
            boolean isAvoided = host.closed().isPresent() && Destinations.canBeLastResort(round, host.id());
            hosts.put(host.id(), (isAvoided ? host.opened() : host).forReplicas());
        }
    }

    /** Previews a failover of these VMs now, in start order. */
    public static List<ReplicaRecovery> ofFailover(Round round, List<VmRecord> vms) {
        return together(round, vms, vm -> ReplicaRules.ofPrimary(round.view(), vm));
    }

    /** Previews a failover of these VMs once their host is off, in start order. */
    public static List<ReplicaRecovery> ofHostLoss(Round round, List<VmRecord> vms) {
        return together(round, vms, vm -> Optional.empty());
    }

    private static List<ReplicaRecovery> together(
            Round round, List<VmRecord> vms, Function<VmRecord, Optional<Obstacle>> ofPrimary) {
        ReplicaPreview preview = new ReplicaPreview(round);
        List<ReplicaRecovery> result = new ArrayList<>();
        for (VmRecord vm : StartOrder.sorted(vms)) {
            result.add(preview.failover(vm, ofPrimary.apply(vm)));
        }
        return result;
    }

    /** Previews a test. A test copy runs alone and without networks, and no rule applies to it. */
    public static ReplicaRecovery ofTest(Round round, VmRecord vm) {
        Optional<Replicas.Standby> replica =
                Replicas.of(round.view(), vm).stream().findFirst();
        Optional<Obstacle> obstacle = ReplicaRules.ofReplica(round.view(), vm).or(() -> {
            VmSpec copy = CopyChoices.specOn(replica.orElseThrow(), vm.spec()).withNetworks(List.of());
            return new ReplicaPreview(round)
                    .refusal(replica.orElseThrow().host().id(), copy, Affinity.NONE);
        });
        return new ReplicaRecovery(
                vm,
                replica,
                Replicas.hostOf(round.view(), vm),
                obstacle.stream().toList(),
                OldCopies.atBoot(round.view(), vm),
                List.of());
    }

    private ReplicaRecovery failover(VmRecord vm, Optional<Obstacle> ofPrimary) {
        Optional<Replicas.Standby> replica = Replicas.of(view, vm).stream().findFirst();
        Optional<Obstacle> ofVm = ReplicaRules.ofVm(view, vm);
        if (ofVm.isPresent()) {
            return new ReplicaRecovery(
                    vm, replica, Replicas.hostOf(view, vm), List.of(ofVm.get()), OldCopies.atBoot(view, vm), List.of());
        }
        Optional<Obstacle> ofTarget =
                vm.desired() == DesiredState.RUNNING ? place(vm, replica.orElseThrow()) : Optional.empty();
        return new ReplicaRecovery(
                vm,
                replica,
                Replicas.hostOf(view, vm),
                Stream.concat(ofPrimary.stream(), ofTarget.stream()).toList(),
                OldCopies.atBoot(view, vm),
                ReplicaWarnings.of(view, vm, replica.orElseThrow(), recovered));
    }

    /** Counts the VM on its replica's host, or returns why it does not fit there. */
    private Optional<Obstacle> place(VmRecord vm, Replicas.Standby replica) {
        VmSpec spec = CopyChoices.specOn(replica, vm.spec());
        Optional<Obstacle> refusal = refusal(replica.host().id(), spec, round.affinity());
        if (refusal.isEmpty()) {
            hosts.computeIfPresent(replica.host().id(), (id, host) -> host.with(spec));
            recovered.add(vm.id());
        }
        return refusal;
    }

    private Optional<Obstacle> refusal(NodeId target, VmSpec vm, Affinity affinity) {
        return Placement.objections(vm, hosts.values(), affinity)
                .apply(Objects.requireNonNull(hosts.get(target)))
                .map(refusal -> ReplicaObstacles.ofTarget(target, refusal));
    }
}
