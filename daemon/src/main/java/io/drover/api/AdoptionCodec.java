package io.drover.api;

import io.drover.codec.Enums;
import io.drover.codec.FoundVmCodec;
import io.drover.engine.coordinator.requests.AskedVm;
import io.drover.engine.coordinator.requests.Discovery;
import io.drover.engine.coordinator.requests.Request;
import io.drover.model.text.Printable;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.DiscoverVmsResponse;
import io.drover.proto.v1.DiscoveredVm;
import io.drover.proto.v1.Manager;
import java.util.Optional;

/** Converts the messages of {@code vm add} and {@code vm discover}. */
public final class AdoptionCodec {
    private AdoptionCodec() {}

    /**
     * Reads a request that may leave the VM's description to its host.
     *
     * @throws io.drover.model.problem.RequestException if what it does say is invalid
     */
    public static AskedVm fromProto(AddVmRequest message) {
        io.drover.proto.v1.VmSpec spec = message.getSpec();
        // A host may yet supply these three, so valid values stand in for them while the rest is checked.
        AddVmRequest filled = message.toBuilder()
                .setSpec(spec.toBuilder().setName("unnamed").setMemory(1L << 30).setCpus(1))
                .build();
        Request.AddVm rest = (Request.AddVm) RequestCodec.read(ClusterServiceGrpc.getAddVmMethod(), filled);
        return new AskedVm(
                rest.context(),
                spec.getName(),
                rest.spec().withMemory(spec.getMemory()).withCpus(spec.getCpus()),
                rest.node(),
                message.getDesiredValue() == 0 ? Optional.empty() : Optional.of(rest.desired()),
                spec.hasCare(),
                rest.isConfirmedOff(),
                message.getTakeOver());
    }

    static DiscoverVmsResponse toProto(Discovery found) {
        DiscoverVmsResponse.Builder response = DiscoverVmsResponse.newBuilder();
        found.copies().forEach(copy -> response.addVms(toProto(copy)));
        found.silent().forEach((node, why) -> response.putSilentNodes(node.value(), why));
        return response.build();
    }

    private static DiscoveredVm toProto(Discovery.Copy copy) {
        DiscoveredVm.Builder vm = FoundVmCodec.toProto(copy.found()).toBuilder()
                .setName(Printable.line(copy.name()))
                .setNameInCluster(copy.canBeAdded() ? copy.id().value() : "")
                .setClustered(copy.isClustered())
                .setObstacle(copy.obstacle());
        copy.bestProtectionLevel().map(Enums.CARE::toProto).ifPresent(vm::setBestCare);
        if (copy.isClustered() && vm.getManager() == Manager.MANAGER_HOST) {
            vm.setManager(Manager.MANAGER_DROVER);
        }
        return vm.build();
    }
}
