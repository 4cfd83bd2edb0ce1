package io.drover.client;

import com.google.common.collect.Lists;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.AddVmsRequest;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.VmResult;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/** Adds several VMs in one request, or in a few if one would be too large. */
public final class AddedVms {
    /** Keeps a request below the agents' limit for its size. */
    private static final int BYTES_MAX = 800_000;

    private AddedVms() {}

    /**
     * Returns one result for each VM, in their order.
     *
     * @param contexts gives a context with a new request ID
     * @param progress told how many VMs are done, while some are not
     */
    public static List<VmResult> add(
            ClusterClient client, List<AddVmRequest> vms, Supplier<RequestContext> contexts, IntConsumer progress) {
        int largest = vms.stream().mapToInt(AddVmRequest::getSerializedSize).reduce(1, Math::max);
        List<VmResult> results = new ArrayList<>();
        for (List<AddVmRequest> some : Lists.partition(vms, Math.max(1, BYTES_MAX / largest))) {
            results.addAll(client.writeForVms(
                            contexts.get(),
                            (stub, context, skip) -> stub.addVms(AddVmsRequest.newBuilder()
                                    .setContext(context)
                                    .addAllVms(some)
                                    .setSkip(skip)
                                    .build()),
                            done -> progress.accept(results.size() + done))
                    .getResultsList());
        }
        return results;
    }
}
