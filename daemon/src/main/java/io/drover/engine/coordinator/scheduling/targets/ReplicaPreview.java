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
import io.drover.model.vm.StartAction;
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
import java.util.stream.Stream;

/** Previews failovers to Hyper-V replicas, and tests of them. Pure. */
public final class ReplicaPreview {
    private enum Occasion {
        NAMED,
        BY_HOST,
        HOST_LOSS
    }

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

    /**
     * Previews a failover of these VMs now, in start order.
     *
     * @param areNamed whether the request names each of them, and not only their host
     */
    public static List<ReplicaRecovery> ofFailover(Round round, List<VmRecord> vms, boolean areNamed) {
        return together(round, vms, areNamed ? Occasion.NAMED : Occasion.BY_HOST);
    }

    /** Previews a failover of these VMs once their host is off, in start order. */
    public static List<ReplicaRecovery> ofHostLoss(Round round, List<VmRecord> vms) {
        return together(round, vms, Occasion.HOST_LOSS);
    }

    private static List<ReplicaRecovery> together(Round round, List<VmRecord> vms, Occasion occasion) {
        ReplicaPreview preview = new ReplicaPreview(round);
        List<ReplicaRecovery> result = new ArrayList<>();
        for (VmRecord vm : StartOrder.sorted(vms)) {
            result.add(preview.failover(vm, occasion));
        }
        return result;
    }

    /** Previews a test. A test copy runs alone and without networks, and no rule applies to it. */
    public static ReplicaRecovery ofTest(Round round, VmRecord vm) {
        Optional<Replicas.Standby> replica =
                Replicas.of(round.view(), vm).stream().findFirst();
        Optional<Obstacle> obstacle = ReplicaRules.ofTest(round.view(), vm).or(() -> {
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
                Replicas.failedTest(round.view(), vm).isPresent(),
                List.of());
    }

    private ReplicaRecovery failover(VmRecord vm, Occasion occasion) {
        Optional<Replicas.Standby> replica = Replicas.of(view, vm).stream().findFirst();
        Optional<Obstacle> ofVm = ReplicaRules.ofVm(view, vm);
        boolean hasFailedTest = Replicas.failedTest(view, vm).isPresent();
        if (ofVm.isPresent()) {
            return new ReplicaRecovery(
                    vm,
                    replica,
                    Replicas.hostOf(view, vm),
                    List.of(ofVm.get()),
                    OldCopies.atBoot(view, vm),
                    hasFailedTest,
                    List.of());
        }
        Replicas.Standby standby = replica.orElseThrow();
        Optional<Obstacle> ofPrimary = occasion == Occasion.HOST_LOSS
                ? Optional.empty()
                : ReplicaRules.ofRequest(view, vm, standby.host().id(), occasion == Occasion.NAMED);
        boolean isHostUp = occasion != Occasion.HOST_LOSS
                && ReplicaRules.liveHost(view, vm).isPresent();
        if (isHostUp && ofPrimary.isPresent()) {
            // It stays where it is, so it takes no memory from the VMs that do fail over.
            return new ReplicaRecovery(
                    vm,
                    replica,
                    Replicas.hostOf(view, vm),
                    List.of(ofPrimary.get()),
                    OldCopies.atBoot(view, vm),
                    hasFailedTest,
                    List.of());
        }
        Optional<Obstacle> ofTarget = vm.desired() == DesiredState.RUNNING ? place(vm, standby) : Optional.empty();
        return new ReplicaRecovery(
                vm,
                replica,
                Replicas.hostOf(view, vm),
                Stream.concat(ofPrimary.stream(), ofTarget.stream()).toList(),
                isHostUp ? StartAction.NOTHING : OldCopies.atBoot(view, vm),
                hasFailedTest,
                ReplicaWarnings.of(view, vm, standby, recovered, isHostUp));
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
