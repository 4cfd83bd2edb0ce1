package io.drover.api;

import static io.drover.api.AnswerThreads.await;

import io.drover.proto.v1.EnsembleServiceGrpc;
import io.drover.proto.v1.ForceEnsembleRequest;
import io.drover.proto.v1.ForceEnsembleResponse;
import io.drover.proto.v1.RequestContext;
import io.grpc.Channel;
import io.grpc.stub.StreamObserver;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Serves the calls on the embedded ensemble, which need no coordinator. If this node's copy of the data is damaged or
 * missing, the node with the best copy is forced instead. Thread-safe.
 */
public final class EnsembleServiceServer extends EnsembleServiceGrpc.EnsembleServiceImplBase {
    /** An agent probes all servers twice before it answers, possibly after a round that does the same. */
    private static final long PREVIEW_SECONDS = 10;

    private static final long FORCE_SECONDS = 30;

    /** A damaged server goes on only if no member is intact, and takes the intact former members along. */
    private static final Comparator<ForceEnsembleResponse> BETTER = Comparator.comparing(
                    ForceEnsembleResponse::getAcceptsDamage)
            .thenComparingLong(ForceEnsembleResponse::getLastTransaction);

    /** Forces the ensemble on one node, or previews that. */
    public interface Forcing extends Function<RequestContext, CompletionStage<ForceEnsembleResponse>> {}

    private record Candidate(Forcing node, ForceEnsembleResponse preview) {}

    private final Forcing own;
    private final Supplier<List<Channel>> others;

    /** @param others the other agents, at addresses that are known without ZooKeeper */
    public EnsembleServiceServer(Forcing own, Supplier<List<Channel>> others) {
        this.own = own;
        this.others = others;
    }

    @Override
    public void forceEnsemble(ForceEnsembleRequest request, StreamObserver<ForceEnsembleResponse> out) {
        RequestContext context = request.getContext();
        Observers.answer(
                request.getOnThisNode() ? own.apply(context) : AnswerThreads.build(() -> onBestNode(context)), out);
    }

    private ForceEnsembleResponse onBestNode(RequestContext context) {
        Optional<Candidate> best = best(context.toBuilder().setDryRun(true).build());
        if (context.getDryRun() && best.isPresent()) {
            return best.get().preview();
        }
        // Without a candidate, this node says why it cannot.
        return await(best.map(Candidate::node).orElse(own).apply(context));
    }

    /** Returns this node if its copy is intact, and otherwise the node with the best copy. This node wins a tie. */
    private Optional<Candidate> best(RequestContext dryRun) {
        Optional<Candidate> mine = await(preview(own, dryRun));
        if (mine.isPresent() && !mine.get().preview().getAcceptsDamage()) {
            return mine;
        }
        List<CompletableFuture<Optional<Candidate>>> asked = others.get().stream()
                .map(agent -> preview(remote(agent), dryRun))
                .toList();
        return Stream.concat(mine.stream(), asked.stream().flatMap(answer -> await(answer).stream()))
                .max(Comparator.comparing(Candidate::preview, BETTER));
    }

    private static CompletableFuture<Optional<Candidate>> preview(Forcing node, RequestContext dryRun) {
        return node.apply(dryRun)
                .handle((answer, failure) -> Optional.ofNullable(answer).map(found -> new Candidate(node, found)))
                .toCompletableFuture();
    }

    private static Forcing remote(Channel agent) {
        return context -> {
            CompletableFuture<ForceEnsembleResponse> answer = new CompletableFuture<>();
            EnsembleServiceGrpc.newStub(agent)
                    .withDeadlineAfter(context.getDryRun() ? PREVIEW_SECONDS : FORCE_SECONDS, TimeUnit.SECONDS)
                    .forceEnsemble(
                            ForceEnsembleRequest.newBuilder()
                                    .setContext(context)
                                    .setOnThisNode(true)
                                    .build(),
                            Observers.completing(answer));
            return answer;
        };
    }
}
