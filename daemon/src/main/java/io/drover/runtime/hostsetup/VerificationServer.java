package io.drover.runtime.hostsetup;

import io.drover.api.ProblemTrailer;
import io.drover.model.NodeId;
import io.drover.proto.v1.CheckHostRequest;
import io.drover.proto.v1.DescribeTargetRequest;
import io.drover.proto.v1.HostCheckServiceGrpc;
import io.drover.proto.v1.HostCheckServiceGrpc.HostCheckServiceBlockingStub;
import io.drover.proto.v1.HostFinding;
import io.drover.proto.v1.HostFindingState;
import io.drover.proto.v1.HostVerification;
import io.drover.proto.v1.TargetDescription;
import io.drover.proto.v1.VerificationServiceGrpc;
import io.drover.proto.v1.VerifyHostsRequest;
import io.drover.runtime.process.Workers;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Leads a verification. Each agent checks its own host, because only it is trusted there, and has the account that will
 * move the VMs. Thread-safe.
 */
public final class VerificationServer extends VerificationServiceGrpc.VerificationServiceImplBase {
    private static final Duration DESCRIPTION = Duration.ofMinutes(1);
    private static final Duration CHECK = Duration.ofMinutes(10);

    private final Supplier<List<NodeId>> hosts;
    private final Function<NodeId, Optional<Channel>> agents;
    private final Executor workers;

    /**
     * Creates the service.
     *
     * @param hosts lists the nodes that are no witnesses; may block
     * @param agents gives the way to a node's agent, unless that is away
     */
    public VerificationServer(
            Supplier<List<NodeId>> hosts, Function<NodeId, Optional<Channel>> agents, Executor workers) {
        this.hosts = hosts;
        this.agents = agents;
        this.workers = workers;
    }

    @Override
    public void verifyHosts(VerifyHostsRequest request, StreamObserver<HostVerification> out) {
        workers.execute(() -> {
            // A worker that waited for other workers could wait for ever.
            try (Workers askers = new Workers("drover-verification")) {
                out.onNext(verify(request, askers));
                out.onCompleted();
            } catch (RuntimeException e) {
                out.onError(ProblemTrailer.toStatus(e));
            }
        });
    }

    private HostVerification verify(VerifyHostsRequest request, Executor askers) {
        Map<NodeId, List<HostFinding>> findings = new ConcurrentSkipListMap<>();
        SortedMap<NodeId, TargetDescription> described = new ConcurrentSkipListMap<>();
        askEach(
                hosts.get(),
                findings,
                askers,
                node -> described.put(
                        node, stub(node, DESCRIPTION).describeTarget(DescribeTargetRequest.getDefaultInstance())));
        described.values().removeIf(host -> host.getFullName().isEmpty());
        askEach(
                List.copyOf(described.keySet()),
                findings,
                askers,
                node -> findings.put(
                        node,
                        stub(node, CHECK)
                                .checkHost(orders(node, described, request))
                                .getFindingsList()));
        HostVerification.Builder all = HostVerification.newBuilder();
        findings.forEach((node, found) -> found.stream()
                .filter(finding ->
                        isMeant(node, request) || !finding.getTarget().isEmpty())
                .forEach(all::addFindings));
        return all.build();
    }

    private static CheckHostRequest orders(
            NodeId source, SortedMap<NodeId, TargetDescription> described, VerifyHostsRequest request) {
        Map<NodeId, TargetDescription> targets = new TreeMap<>(described);
        targets.keySet().removeIf(node -> node.equals(source) || !(isMeant(source, request) || isMeant(node, request)));
        return CheckHostRequest.newBuilder()
                .addAllTargets(targets.values())
                .addAllShares(described.values().stream()
                        .flatMap(host -> host.getSharesList().stream())
                        .distinct()
                        .toList())
                .addAllVms(request.getVmsList())
                .build();
    }

    private static boolean isMeant(NodeId node, VerifyHostsRequest request) {
        return request.getNode().isEmpty() || request.getNode().equals(node.value());
    }

    private HostCheckServiceBlockingStub stub(NodeId node, Duration limit) {
        Channel channel = agents.apply(node)
                .orElseThrow(() ->
                        Status.UNAVAILABLE.withDescription("it is unreachable").asRuntimeException());
        return HostCheckServiceGrpc.newBlockingStub(channel).withDeadlineAfter(limit);
    }

    private static void askEach(
            List<NodeId> nodes, Map<NodeId, List<HostFinding>> findings, Executor askers, Consumer<NodeId> ask) {
        List<CompletableFuture<Void>> asked = nodes.stream()
                .map(node -> CompletableFuture.runAsync(
                        () -> {
                            try {
                                ask.accept(node);
                            } catch (StatusRuntimeException e) {
                                findings.put(node, List.of(unanswered(node, e.getStatus())));
                            }
                        },
                        askers))
                .toList();
        asked.forEach(CompletableFuture::join);
    }

    private static HostFinding unanswered(NodeId node, Status status) {
        return HostFinding.newBuilder()
                .setCheck("answer")
                .setHost(node.value())
                .setState(HostFindingState.HOST_FINDING_STATE_BLOCKED)
                .setText("its agent cannot check it: " + status.getDescription())
                .setRemedy("drover node show " + node)
                .build();
    }
}
