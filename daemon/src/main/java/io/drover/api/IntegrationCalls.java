package io.drover.api;

import io.drover.engine.coordinator.requests.Request;
import io.drover.proto.v1.RemoveIntegrationRequest;
import io.drover.proto.v1.RemoveIntegrationResponse;
import io.drover.proto.v1.SetIntegrationRequest;
import io.drover.proto.v1.SetIntegrationResponse;
import java.util.concurrent.CompletionStage;

/** Changes the integrations, on the coordinator. Thread-safe. Stages fail like those of {@link ClusterAccess}. */
public interface IntegrationCalls {
    CompletionStage<SetIntegrationResponse> set(Request.Context context, SetIntegrationRequest request);

    CompletionStage<RemoveIntegrationResponse> remove(Request.Context context, RemoveIntegrationRequest request);
}
