package io.drover.api;

import io.drover.proto.v1.EnsembleServiceGrpc;
import io.drover.proto.v1.ForceEnsembleRequest;
import io.drover.proto.v1.ForceEnsembleResponse;
import io.drover.proto.v1.RequestContext;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Serves the calls on the embedded ensemble, which need no coordinator. Thread-safe. */
public final class EnsembleServiceServer extends EnsembleServiceGrpc.EnsembleServiceImplBase {
    private final Function<RequestContext, CompletionStage<ForceEnsembleResponse>> force;

    public EnsembleServiceServer(Function<RequestContext, CompletionStage<ForceEnsembleResponse>> force) {
        this.force = force;
    }

    @Override
    public void forceEnsemble(ForceEnsembleRequest request, StreamObserver<ForceEnsembleResponse> out) {
        Observers.answer(force.apply(request.getContext()), out);
    }
}
