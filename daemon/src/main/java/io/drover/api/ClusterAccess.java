package io.drover.api;

import io.drover.engine.coordinator.requests.Discoveries;
import io.drover.engine.coordinator.requests.Discovery;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.problem.RequestError;
import io.drover.model.report.FoundVm;
import io.drover.proto.v1.ExplainVmResponse;
import io.drover.proto.v1.GetCapacityResponse;
import io.drover.proto.v1.GetConfigResponse;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.VmStatus;
import io.drover.proto.v1.WatchOperationResponse;
import io.grpc.Channel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The API's view of the agent. Thread-safe. Stages fail with {@link io.drover.model.problem.RequestException}; calls that only
 * the coordinator can answer fail with {@code NO_COORDINATOR} on other nodes.
 */
public interface ClusterAccess {

    NodeId self();

    /** Whether this node is the coordinator and is ready to answer. */
    boolean coordinates();

    /** The channel to the coordinator, if there is one and it is another node. */
    Optional<Channel> coordinator();

    /** Returns the cluster status as the coordinator sees it. */
    CompletionStage<GetStatusResponse> status();

    /** Returns the status with only some of its VMs. */
    CompletionStage<GetStatusResponse> status(Predicate<VmId> isListed);

    /** Returns the status that this node can give without a coordinator. */
    CompletionStage<GetStatusResponse> lastKnown();

    /** Returns the coordinator's view on that node, and the last known one on any other. */
    CompletionStage<ClusterView> lastKnownView();

    /** Returns the refusal of a call for which this node reaches no coordinator. */
    RequestError noCoordinator();

    /** Carries out a request, as the coordinator. */
    CompletionStage<Submitted> submit(Request request);

    /** Submits requests about one VM each. Completes once all are answered, each as {@link #submit} would. */
    CompletionStage<List<CompletableFuture<Submitted>>> submitTogether(List<Request> parts);

    /** A VM as the coordinator sees it. */
    CompletionStage<Optional<VmStatus>> vm(String name);

    /** Explains a VM's placement. */
    CompletionStage<ExplainVmResponse> explain(String vm);

    /** Returns the cluster's settings, its rules and the status of each rule. */
    CompletionStage<GetConfigResponse> config();

    /** Returns how many hosts may fail, and the worst failures. */
    CompletionStage<GetCapacityResponse> capacity();

    /** Returns the nodes that may have VMs: the one that is named, or all if the name is empty. */
    CompletionStage<List<NodeId>> hosts(String name);

    /** See {@link Discoveries#judged}. */
    CompletionStage<List<Discovery.Copy>> judge(List<FoundVm> found);

    /** Answers a question from the coordinator's view, off its loop. */
    <T> CompletionStage<T> withView(Function<ClusterView, T> question);

    /** Returns all retained operations, newest first. */
    CompletionStage<List<OperationRecord>> operations();

    CompletionStage<Optional<OperationRecord>> operation(OperationId id);

    /**
     * Reports an operation's state immediately and after each change, until it ends or the subscription is closed.
     *
     * @param listener called on the event loop for each change; must not block
     * @param end called once when the updates end, with the failure if the coordinator lost its role
     */
    Subscription watch(OperationId id, Consumer<WatchOperationResponse> listener, Consumer<Optional<Throwable>> end);

    /** Returns the channel to any node's agent, including this one; empty if another has no session, or is lost. */
    Optional<Channel> agent(NodeId node);

    /** Channels to the other live agents, by name. */
    Map<NodeId, Channel> peers();

    /**
     * The result of a request.
     *
     * @param operation the operation it started, if any
     * @param plan the work it is about to do
     * @param effects descriptions of the changes made
     */
    record Submitted(Optional<OperationRecord> operation, Plan plan, List<String> effects) {
        public Submitted {
            effects = List.copyOf(effects);
        }
    }

    /** A handle that ends a watch. */
    interface Subscription extends AutoCloseable {
        @Override
        void close();
    }
}
