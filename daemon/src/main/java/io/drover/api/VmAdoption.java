package io.drover.api;

import static io.drover.api.AnswerThreads.await;

import io.drover.engine.coordinator.requests.Adoption;
import io.drover.engine.coordinator.requests.AskedVm;
import io.drover.engine.coordinator.requests.Discovery;
import io.drover.model.problem.RequestException;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.AddVmResponse;
import java.util.concurrent.CompletionStage;

/** Makes the calls that add a VM, on the coordinator. {@link Adoption} decides. Thread-safe. */
final class VmAdoption {
    private final ClusterAccess cluster;
    private final VmDiscovery discovery;

    VmAdoption(ClusterAccess cluster, VmDiscovery discovery) {
        this.cluster = cluster;
        this.discovery = discovery;
    }

    CompletionStage<AddVmResponse> add(AddVmRequest request) {
        AskedVm asked = AdoptionCodec.fromProto(request);
        return AnswerThreads.build(() -> {
            if (!asked.needsDiscovery()) {
                return submit(Adoption.asAsked(asked));
            }
            Discovery found = await(discovery.lookFor(asked.name()));
            Adoption.Outcome outcome = Adoption.of(asked, found);
            return outcome instanceof Adoption.AdoptRole role
                    ? new RoleAdoptionRunner(cluster, discovery, role, found).run(request.getContext(), this::submit)
                    : submit(outcome);
        });
    }

    private AddVmResponse submit(Adoption.Outcome outcome) {
        if (outcome instanceof Adoption.Refused refused) {
            throw new RequestException(refused.error());
        }
        Adoption.Add add = (Adoption.Add) outcome;
        await(cluster.submit(add.request()));
        AddVmResponse.Builder response = AddVmResponse.newBuilder().addAllNotes(add.notes());
        await(cluster.vm(add.request().spec().id().value())).ifPresent(response::setVm);
        return response.build();
    }
}
