package io.drover.api;

import io.drover.codec.FoundVmCodec;
import io.drover.engine.coordinator.requests.Discovery;
import io.drover.model.NodeId;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import io.drover.proto.v1.DiscoveredVm;
import io.drover.proto.v1.InventoryServiceGrpc;
import io.drover.proto.v1.ListHostVmsRequest;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** Asks all agents for the VMs of their hosts. Runs on the coordinator. Thread-safe. */
final class VmDiscovery {
    /** Shorter than the time for which callers and forwarding agents wait. */
    private static final Duration LIMIT = Duration.ofSeconds(20);

    /** Adding many VMs in a row asks the hosts once. The coordinator checks again where each runs. */
    private static final Duration REUSED = Duration.ofSeconds(10);

    private final ClusterAccess cluster;
    private volatile @Nullable Recent last;
    private CompletableFuture<Discovery> survey =
            CompletableFuture.completedFuture(new Discovery(List.of(), Map.of(), Map.of()));

    /** An answer of all hosts, and until when it is reused. */
    private record Recent(Discovery found, Deadline reused) {}

    VmDiscovery(ClusterAccess cluster) {
        this.cluster = cluster;
    }

    /** Lists the VMs of one node, or of all if the name is empty. */
    CompletionStage<Discovery> discover(String node) {
        return cluster.hosts(node).thenCompose(this::ask).thenApply(found -> {
            last = node.isEmpty() ? new Recent(found, MonotonicClock.SYSTEM.in(REUSED)) : last;
            return found;
        });
    }

    /**
     * Lists the VMs of all nodes. A recent list will do if it has a VM of this name. Concurrent callers share one
     * survey, because one for each would keep the hosts from answering their agents' polls.
     */
    synchronized CompletionStage<Discovery> lookFor(String vm) {
        // The running survey may be older than the VM. The next starts on another thread, so no caller can cancel it.
        return recentWith(vm)
                .orElseGet(() -> survey.handle((found, failure) -> recentWith(vm))
                        .thenComposeAsync(recent -> recent.orElseGet(this::sharedSurvey), AnswerThreads::start));
    }

    private Optional<CompletionStage<Discovery>> recentWith(String vm) {
        return Optional.ofNullable(last)
                .filter(recent -> !recent.reused().isOver() && recent.found().suffices(vm))
                .map(recent -> CompletableFuture.completedStage(recent.found()));
    }

    private synchronized CompletionStage<Discovery> sharedSurvey() {
        if (survey.isDone()) {
            survey = discover("").toCompletableFuture();
        }
        return survey;
    }

    private CompletionStage<Discovery> ask(List<NodeId> nodes) {
        Queue<DiscoveredVm> vms = new ConcurrentLinkedQueue<>();
        Map<NodeId, String> silent = new ConcurrentHashMap<>();
        Map<String, NodeId> computers = new ConcurrentHashMap<>();
        CompletableFuture<?>[] answers = nodes.stream()
                .map(node -> call(
                                node,
                                InventoryServiceGrpc.getListHostVmsMethod(),
                                ListHostVmsRequest.getDefaultInstance())
                        .handle((answer, failure) -> {
                            if (failure != null) {
                                silent.put(node, why(failure));
                            } else {
                                vms.addAll(answer.getVmsList());
                                if (answer.hasAbilities()) {
                                    computers.put(
                                            answer.getAbilities().getComputer().toUpperCase(Locale.ROOT), node);
                                }
                            }
                            return null;
                        }))
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(answers)
                .thenCompose(all ->
                        cluster.judge(vms.stream().map(FoundVmCodec::fromProto).toList()))
                .thenApply(judged -> new Discovery(judged, silent, computers));
    }

    /** Calls a node's agent. */
    <Q, R> CompletableFuture<R> call(NodeId node, MethodDescriptor<Q, R> method, Q request) {
        return Observers.call(cluster.agent(node), method, request, LIMIT);
    }

    /** Says why a call failed. */
    static String why(Throwable failure) {
        Status status = Status.fromThrowable(failure);
        return status.getCode() == Status.Code.FAILED_PRECONDITION
                ? String.valueOf(status.getDescription())
                : "its agent does not answer";
    }
}
