package io.drover.api.access;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.api.ProblemTrailer;
import io.drover.model.NodeId;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RefusalCode;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.model.text.Summaries;
import io.drover.proto.v1.AccessServiceGrpc;
import io.drover.proto.v1.AdvanceAuthorityRequest;
import io.drover.proto.v1.AdvanceAuthorityResponse;
import io.drover.proto.v1.AuthorityStage;
import io.drover.proto.v1.CertificateStatus;
import io.drover.proto.v1.ClusterHealth;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.ReplaceAuthorityRequest;
import io.drover.proto.v1.ReplaceAuthorityResponse;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.VmState;
import io.drover.tls.AccessRole;
import io.drover.tls.AuthorityChange;
import io.drover.tls.CertificateAuthority;
import io.drover.tls.CertificateLedger;
import io.drover.tls.CertificateSubject;
import io.drover.tls.NodeCertificates;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Takes all nodes through the stages of an {@link AuthorityChange}, so that any two accept each other at all times. It
 * remembers nothing and asks the nodes before each stage, so any agent can continue. Methods block. Thread-safe.
 *
 * @param status supplies the cluster's status
 * @param agents yields the channel to a node's agent, including this one
 * @param embedsZooKeeper whether this node is configured with a ZooKeeper server
 */
public record AuthorityReplacement(
        NodeCertificates certificates,
        AuthorityChange change,
        Supplier<GetStatusResponse> status,
        Function<NodeId, Optional<Channel>> agents,
        boolean embedsZooKeeper,
        InstantSource clock) {

    private static final String NOT_REPLACED = "the CA is not replaced";
    private static final long CALL_SECONDS = 4;

    /** Answers for this node, and tells the audit of a change. */
    AdvanceAuthorityResponse advance(AdvanceAuthorityRequest request, Consumer<String> audit) throws IOException {
        if (request.getStage() != AuthorityStage.AUTHORITY_STAGE_UNSPECIFIED) {
            CertificateAuthority next = CertificateAuthority.parse(request.getNext());
            String done = switch (request.getStage()) {
                case AUTHORITY_STAGE_TRUSTED -> {
                    change.trust(next, request.getExpectedSerial());
                    yield "also trusts";
                }
                case AUTHORITY_STAGE_SWITCHED -> {
                    change.switchTo(next);
                    yield "uses a certificate of";
                }
                case AUTHORITY_STAGE_FINISHED -> {
                    change.finish(next);
                    yield "has ended all logins and old credentials, and trusts only";
                }
                default -> throw new IllegalArgumentException("the stage is unknown");
            };
            audit.accept(done + " the new CA " + next.serial());
        }
        AuthorityChange.State state = change.state();
        return AdvanceAuthorityResponse.newBuilder()
                .setSerial(state.serial())
                .setNextSerial(state.nextSerial())
                .setNext(state.next().map(next -> next.root().toPem()).orElse(""))
                .setSwitched(state.hasSwitched())
                .setReloading(state.isReloading())
                .setEmbedsZookeeper(embedsZooKeeper)
                .build();
    }

    /** Begins the next stage if it can. Throws {@link RequestException} if waiting would not help, or there is no coordinator. */
    ReplaceAuthorityResponse replace(ReplaceAuthorityRequest request, X509Certificate caller)
            throws IOException, CertificateException, InterruptedException {
        boolean isDry = request.getContext().getDryRun();
        if (!isDry && request.getReplaces().isEmpty()) {
            throw new IllegalArgumentException("replaces is empty (expected: the serial number from a dry run)");
        }
        GetStatusResponse cluster = clusterStatus();
        ReplaceAuthorityResponse.Builder answer = ReplaceAuthorityResponse.newBuilder();
        AuthorityProgress progress = AuthorityProgress.of(survey(request, cluster, answer), request.getReplaces());
        Optional<CertificateAuthority> next =
                progress.leading().map(node -> CertificateAuthority.parse(node.getNext()));
        boolean hasNewCredentials = next.filter(each -> each.hasIssued(caller)).isPresent();
        if (CertificateSubject.of(caller).role() == AccessRole.AGENT
                || !(hasNewCredentials || certificates.authority().hasIssued(caller))) {
            throw refused(
                    "your credentials are not an administrator's from the cluster's CA", "use tls/admin.pem on a host");
        } else if (!progress.isConsistent()) {
            throw refused("the nodes have different CAs", "compare tls/authority.pem on the hosts");
        }
        answer.setReplaces(progress.replaces());
        AuthorityStage stage = progress.stage();
        if (stage != AuthorityStage.AUTHORITY_STAGE_FINISHED) {
            answer.addAllEnding(ending(next, caller));
        }
        if (answer.getObstaclesCount() > 0) {
            return answer.build();
        }
        answer.setStage(progress.completed());
        if (stage == AuthorityStage.AUTHORITY_STAGE_UNSPECIFIED
                && !request.getTrustOnly()
                && progress.nodes().values().stream().noneMatch(AdvanceAuthorityResponse::getEmbedsZookeeper)) {
            throw refused(
                    "the external ZooKeeper ensemble would reject the new certificates",
                    "add --trust-only, give the ensemble tls/ca.pem, and then run this command again");
        } else if (stage == AuthorityStage.AUTHORITY_STAGE_SWITCHED) {
            // The stream of a migration may have been opened with an old certificate.
            cluster.getVmsList().stream()
                    .filter(vm -> vm.getState() == VmState.VM_STATE_MIGRATING)
                    .forEach(vm -> answer.addObstacles(vm.getName() + " is migrating"));
        }
        AuthorityStage last = request.getTrustOnly()
                ? AuthorityStage.AUTHORITY_STAGE_TRUSTED
                : AuthorityStage.AUTHORITY_STAGE_FINISHED;
        if (isDry || answer.getObstaclesCount() > 0 || progress.completed() != stage || stage.compareTo(last) >= 0) {
            return answer.build();
        } else if (stage != AuthorityStage.AUTHORITY_STAGE_UNSPECIFIED && !hasNewCredentials) {
            // The next stage locks the caller out, unless a call with these shows that they have arrived.
            return answer.setCredentials(change.reissue(caller, next.orElseThrow()))
                    .build();
        }
        enterNextStage(
                progress,
                next.isPresent()
                        ? next.get()
                        : certificates
                                .authority()
                                .successor(certificates.keys().subject().cluster(), clock.instant()),
                request.getContext(),
                answer);
        return answer.build();
    }

    private GetStatusResponse clusterStatus() {
        try {
            return status.get();
        } catch (StatusRuntimeException e) {
            // Passed on as it is, the error would tell the caller that this agent is unreachable.
            throw unavailable("the coordinator does not answer");
        }
    }

    /** Asks all nodes how far they are. Only one that is down is left out, because any other may have a lease to lose. */
    private SortedMap<String, AdvanceAuthorityResponse> survey(
            ReplaceAuthorityRequest request, GetStatusResponse cluster, ReplaceAuthorityResponse.Builder answer)
            throws InterruptedException {
        if (cluster.getHealth() == ClusterHealth.CLUSTER_HEALTH_NO_COORDINATOR) {
            throw unavailable("there is no coordinator");
        } else if (cluster.getOpenNodesCount() > 0) {
            throw refused(
                    "TLS is not required on " + Summaries.names(cluster.getOpenNodesList()),
                    "set tls.mode to require on all nodes");
        }
        Map<String, AdvanceAuthorityRequest> questions = new TreeMap<>();
        for (NodeStatus node : cluster.getNodesList()) {
            if (node.getState() != NodeState.NODE_STATE_DOWN
                    || !node.getGrpcAddress().isEmpty()) {
                questions.put(node.getName(), AdvanceAuthorityRequest.getDefaultInstance());
            } else if (request.getContext().getDryRun()
                    || request.getAbsentNodesList().contains(node.getName())) {
                answer.addAbsentNodes(node.getName());
            } else {
                answer.addObstacles(node.getName() + " has gone down; to continue without it, run this command again");
            }
        }
        SortedMap<String, AdvanceAuthorityResponse> states = callAll(questions, answer);
        if (states.isEmpty()) {
            throw unavailable("no node answers");
        }
        return states;
    }

    private void enterNextStage(
            AuthorityProgress progress,
            CertificateAuthority next,
            RequestContext context,
            ReplaceAuthorityResponse.Builder answer)
            throws InterruptedException {
        AuthorityStage stage = progress.stage();
        AdvanceAuthorityRequest.Builder order = AdvanceAuthorityRequest.newBuilder()
                .setContext(context)
                .setStageValue(stage.getNumber() + 1)
                .setNext(next.root().toPem());
        Map<String, AdvanceAuthorityRequest> orders = new TreeMap<>();
        progress.nodes().forEach((name, node) -> {
            if (progress.stageOf(node) == stage) {
                orders.put(name, order.setExpectedSerial(node.getNextSerial()).build());
            }
        });
        callAll(orders, answer);
    }

    /** Returns the answers, and adds an obstacle for each node that gives none. */
    @CanIgnoreReturnValue
    private SortedMap<String, AdvanceAuthorityResponse> callAll(
            Map<String, AdvanceAuthorityRequest> requests, ReplaceAuthorityResponse.Builder answer)
            throws InterruptedException {
        Map<String, Future<AdvanceAuthorityResponse>> calls = new TreeMap<>();
        requests.forEach((node, request) -> {
            Optional<Channel> channel = agents.apply(new NodeId(node));
            calls.put(
                    node,
                    channel.isPresent()
                            ? AccessServiceGrpc.newFutureStub(channel.get())
                                    .withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS)
                                    .advanceAuthority(request)
                            : CompletableFuture.failedFuture(Status.UNAVAILABLE.asException()));
        });
        SortedMap<String, AdvanceAuthorityResponse> states = new TreeMap<>();
        for (Map.Entry<String, Future<AdvanceAuthorityResponse>> call : calls.entrySet()) {
            try {
                states.put(call.getKey(), call.getValue().get());
            } catch (ExecutionException e) {
                answer.addObstacles(obstacle(call.getKey(), e));
            }
        }
        return states;
    }

    private static String obstacle(String node, ExecutionException failure) {
        return node
                + ProblemTrailer.of(failure)
                        .map(problem -> problem.getCode().equals(RefusalCode.EXTERNAL_PKI.label())
                                ? " has no tls/authority.pem"
                                : ": " + Status.fromThrowable(failure).getDescription())
                        .orElse(" does not answer");
    }

    /** The caller's old and new certificates have the same name and expiry. */
    private List<CertificateStatus> ending(Optional<CertificateAuthority> next, X509Certificate caller)
            throws CertificateException {
        CertificateLedger.Line own = CertificateLedger.Line.of(caller, CertificateSubject.of(caller));
        return certificates.keys().ledger().lines().values().stream()
                .filter(line -> line.isOfClient()
                        && !line.isOfHostsAdministrator()
                        && !line.isRevoked()
                        && line.expires().isAfter(clock.instant()))
                .filter(line -> next.filter(each -> each.hasIssued(line)).isEmpty())
                .filter(line ->
                        !line.name().equals(own.name()) || !line.expires().equals(own.expires()))
                .map(AccessServer::toProto)
                .toList();
    }

    private static RequestException refused(String why, String remedy) {
        return new RequestException(RequestError.of(ErrorKind.REFUSED, NOT_REPLACED, why, remedy));
    }

    private static RequestException unavailable(String why) {
        return new RequestException(RequestError.of(ErrorKind.NO_COORDINATOR, NOT_REPLACED, why, "drover status"));
    }
}
