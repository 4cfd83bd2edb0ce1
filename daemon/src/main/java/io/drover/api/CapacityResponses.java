package io.drover.api;

import io.drover.engine.coordinator.scheduling.targets.SpareCapacity;
import io.drover.engine.coordinator.status.Protections;
import io.drover.engine.coordinator.status.QuorumView;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.OwnQuorum;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.problem.FailureImpact;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Protection;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.proto.v1.GetCapacityResponse;
import io.drover.proto.v1.HostLoss;
import io.drover.proto.v1.ManualRecovery;
import io.drover.proto.v1.PlaceLoss;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Builds the response that says how many hosts may fail. Pure. */
public final class CapacityResponses {

    private CapacityResponses() {}

    public static GetCapacityResponse of(ClusterView view) {
        List<FailureImpact> worst = SpareCapacity.worstLosses(view);
        int byRoom = (int)
                worst.stream().takeWhile(loss -> loss.homeless().isEmpty()).count();
        int byQuorum = Math.max(0, QuorumView.of(view).spare());
        WindowsClusters windows = new WindowsClusters(view);
        GetCapacityResponse.Builder answer = GetCapacityResponse.newBuilder()
                .setTolerated(Math.min(byRoom, byQuorum))
                .setToleratedByRoom(byRoom)
                .setToleratedByQuorum(byQuorum)
                .setQuorumUnneeded(OwnQuorum.isUnneeded(view))
                .setWindowsRoles(windows.all().stream()
                        .mapToInt(cluster -> cluster.roles().size())
                        .sum())
                .setSpareHosts(view.settings().placement().spareHosts());
        worst.forEach(loss -> answer.addWorst(toProto(loss)));
        SpareCapacity.lossesOfPlaces(view)
                .forEach((place, loss) -> answer.addPlaces(PlaceLoss.newBuilder()
                        .setPlace(place)
                        .setLoss(toProto(loss))
                        .setKeepsQuorum(QuorumView.survives(view, loss.nodes()))));
        windows.all().stream()
                .map(windows::picture)
                .flatMap(SignalResponses::losses)
                .forEach(answer::addWindowsLosses);
        addManualRecoveries(answer, view);
        return answer.build();
    }

    private static void addManualRecoveries(GetCapacityResponse.Builder answer, ClusterView view) {
        List<VmRecord> wanted = view.vms().values().stream()
                .filter(vm -> vm.desired() == DesiredState.RUNNING && !vm.spec().isRole())
                .toList();
        Protections protections = Protections.of(view);
        Map<NodeId, ManualRecovery.Builder> byHost = new TreeMap<>();
        for (VmRecord vm : wanted) {
            Protection protection = protections.of(vm);
            if (protection != Protection.HIGHLY_AVAILABLE && vm.phase().node().isPresent()) {
                ManualRecovery.Builder host = byHost.computeIfAbsent(
                        vm.phase().node().get(),
                        node -> ManualRecovery.newBuilder()
                                .setNode(node.value())
                                .setKeepsQuorum(QuorumView.survives(view, List.of(node))));
                if (protection == Protection.REPLICA) {
                    host.addRecoverable(vm.id().value());
                } else {
                    host.addUnrecoverable(vm.id().value());
                }
            }
        }
        byHost.values().forEach(answer::addManualRecoveries);
        answer.setNoAutomaticFailover(
                !wanted.isEmpty() && wanted.stream().noneMatch(vm -> vm.spec().isProtected()));
    }

    private static HostLoss toProto(FailureImpact loss) {
        return HostLoss.newBuilder()
                .addAllNodes(loss.nodes().stream().map(NodeId::value).toList())
                .addAllHomeless(names(loss.homeless()))
                .setHomelessMemory(loss.homelessMemory())
                .addAllBarred(names(loss.barred()))
                .setMemoryFree(loss.memoryFree())
                .setExhaustive(loss.isExhaustive())
                .build();
    }

    private static List<String> names(List<VmSpec> vms) {
        return vms.stream().map(vm -> vm.id().value()).sorted().toList();
    }
}
