package io.drover.api.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.model.NodeId;
import io.drover.model.problem.FailedHost;
import io.drover.model.problem.FailoverOutcome;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.FaultRemedy;
import io.drover.model.problem.NodeFaults;
import io.drover.platform.messages.FaultMessages;
import io.drover.proto.v1.AccessServiceGrpc;
import io.drover.proto.v1.AdvanceAuthorityRequest;
import io.drover.proto.v1.AdvanceAuthorityResponse;
import io.drover.proto.v1.AuthorityStage;
import io.drover.proto.v1.CertificateStatus;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.ReplaceAuthorityRequest;
import io.drover.proto.v1.ReplaceAuthorityResponse;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.VmState;
import io.drover.tls.AccessRole;
import io.drover.tls.AuthorityChange;
import io.drover.tls.AuthorityNames;
import io.drover.tls.CertificateAuthority;
import io.drover.tls.CertificateSubject;
import io.drover.tls.CertifiedKey;
import io.drover.tls.NodeCertificates;
import io.drover.tls.TestPki;
import io.drover.tls.TlsFolder;
import io.drover.tls.TlsKeys;
import io.drover.transport.Channels;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes with real files. */
class AuthorityReplacementTest {

    private final Map<String, Host> hosts = new TreeMap<>();
    private final Channels channels = new Channels();
    private final GetStatusResponse.Builder status = GetStatusResponse.newBuilder();
    private final ReplaceAuthorityRequest.Builder request = ReplaceAuthorityRequest.newBuilder();
    private volatile Instant now = Instant.now();
    private volatile boolean embedsZooKeeper = true;
    private TestPki pki;
    private X509Certificate caller;

    private final class Host extends AccessServiceGrpc.AccessServiceImplBase {
        final TlsFolder folder;
        final CertificateSubject subject;
        final Server server;
        volatile NodeCertificates certificates;
        volatile AuthorityChange change;
        volatile Predicate<AdvanceAuthorityRequest> misses = call -> false;
        volatile Status failure = Status.UNAVAILABLE;

        Host(String name) throws IOException {
            folder = pki.issue(name, AccessRole.AGENT);
            subject = new CertificateSubject(name, AccessRole.AGENT, TestPki.CLUSTER);
            restart();
            server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .addService(this)
                    .build()
                    .start();
        }

        void restart() throws IOException {
            certificates = new NodeCertificates(folder, subject, List.of("localhost"), () -> now);
            change = new AuthorityChange(certificates, () -> now);
        }

        AuthorityReplacement replacement() {
            return new AuthorityReplacement(
                    certificates,
                    change,
                    status::build,
                    node -> Optional.of(channels.to(
                            "127.0.0.1:" + hosts.get(node.value()).server.getPort())),
                    embedsZooKeeper,
                    () -> now);
        }

        boolean accepts(X509Certificate certificate) {
            return certificates.keys().isStillValid(certificate);
        }

        X509Certificate shown() {
            return certificates.keys().identity().certificate();
        }

        @Override
        public void advanceAuthority(AdvanceAuthorityRequest call, StreamObserver<AdvanceAuthorityResponse> out) {
            if (misses.test(call)) {
                out.onError(failure.asException());
                return;
            }
            try {
                out.onNext(replacement().advance(call, what -> {}));
                out.onCompleted();
            } catch (IOException e) {
                out.onError(e);
            }
        }
    }

    @BeforeEach
    void start(@TempDir Path root) throws IOException {
        pki = new TestPki(root);
        for (String name : List.of("hv1", "hv2", "hv3")) {
            hosts.put(name, new Host(name));
            status.addNodesBuilder().setName(name).setState(NodeState.NODE_STATE_UP);
        }
        caller = issue("anna");
        request.setReplaces(pki.authority().serial());
    }

    @AfterEach
    void stop() {
        channels.close();
        hosts.values().forEach(host -> host.server.shutdownNow());
    }

    private Host host(int number) {
        return hosts.get("hv" + number);
    }

    private X509Certificate issue(String name) throws IOException {
        return host(1).certificates
                .issue(new CertificateSubject(name, AccessRole.ADMINISTRATOR, TestPki.CLUSTER), Duration.ofDays(50))
                .certificate();
    }

    @CanIgnoreReturnValue
    private ReplaceAuthorityResponse call(Host through, int times) throws Exception {
        now = now.plusSeconds(10);
        ReplaceAuthorityResponse answer = through.replacement().replace(request.build(), caller);
        if (answer.hasCredentials()) {
            caller = CertifiedKey.parse(answer.getCredentials()).certificate();
        }
        return times == 1 ? answer : call(through, times - 1);
    }

    private void assertAllAcceptEachOther() {
        for (Host judge : hosts.values()) {
            assertThat(hosts.values()).allMatch(peer -> judge.accepts(peer.shown()));
            assertThat(judge.accepts(caller)).isTrue();
        }
    }

    private void assertFinishes() throws Exception {
        assertThat(call(host(1), 6).getStage()).isEqualTo(AuthorityStage.AUTHORITY_STAGE_FINISHED);
        assertAllAcceptEachOther();
        X509Certificate ofOldKey =
                pki.keys("other", AccessRole.AGENT).identity().certificate();
        for (Host host : hosts.values()) {
            assertThatThrownBy(() -> host.certificates.keys().identifyAtAnyDate(ofOldKey))
                    .hasMessageContaining("no longer trusts");
            assertThat(host.certificates.keys().trusted())
                    .hasSize(1)
                    .isEqualTo(TlsKeys.ofClient(host.folder.administrator(), () -> now)
                            .trusted());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void nodesAcceptEachOtherThroughLostCallsRestartsAndRenewals(int seed) throws Exception {
        Random random = new Random(seed);
        for (int round = 0; round < 8; round++) {
            Host unlucky = host(1 + random.nextInt(3));
            unlucky.misses = call -> call.getStageValue() > 0;
            call(host(1 + random.nextInt(3)), 1);
            assertAllAcceptEachOther();
            unlucky.misses = call -> false;
            unlucky.restart();
            unlucky.certificates.renew();
            unlucky.certificates.merge(host(1 + random.nextInt(3))
                    .certificates
                    .keys()
                    .ledger()
                    .lines()
                    .values());
            assertAllAcceptEachOther();
        }
        assertFinishes();
    }

    @Test
    void dryRunNamesTheCredentialsThatAreLaterRevoked() throws Exception {
        X509Certificate ups = issue("ups");
        request.setContext(RequestContext.newBuilder().setDryRun(true));
        assertThat(call(host(1), 1).getEndingList())
                .extracting(CertificateStatus::getName)
                .containsExactly("ups");
        assertThat(host(1).folder.nextAuthority()).doesNotExist();

        request.clearContext();
        assertFinishes();

        assertThat(host(1).certificates.keys().ledger().isRevoked(ups)).isTrue();
        assertThat(caller.getNotAfter().toInstant()).isEqualTo(ups.getNotAfter().toInstant());
        assertThat(AuthorityNames.covers(host(1).certificates.authority().root().certificate(), "example.org"))
                .isFalse();
    }

    @Test
    void nodeIsLeftOutOnlyIfItIsDownAndTheCallerKnows() throws Exception {
        host(3).misses = call -> true;
        request.addAbsentNodes("hv3");
        assertThat(call(host(1), 1).getObstaclesList()).containsExactly("hv3 does not answer");
        status.getNodesBuilder(2).setState(NodeState.NODE_STATE_DOWN);
        request.clearAbsentNodes();
        assertThat(call(host(1), 1).getObstaclesList()).hasSize(1);
        assertThat(host(1).folder.nextAuthority()).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void absentNodeCatchesUpHalfwayOrAfterwards(int calls) throws Exception {
        status.getNodesBuilder(2).setState(NodeState.NODE_STATE_DOWN);
        request.addAbsentNodes("hv3");
        call(host(1), calls);
        assertThat(host(3).accepts(host(1).shown())).isFalse();

        NodeCertificates inviting = host(1).certificates;
        host(3).folder
                .catchUp(
                        inviting.authority(),
                        inviting.nextAuthority(),
                        inviting.keys().ledger());
        host(3).certificates.refresh();

        assertAllAcceptEachOther();
        status.getNodesBuilder(2).setState(NodeState.NODE_STATE_UP);
        assertFinishes();
    }

    @Test
    void theStatusSaysHowANodeReturnsThatWasAbsent() throws Exception {
        for (Host host : hosts.values()) {
            host.certificates.renew();
            tellFirstHost(host);
        }
        status.getNodesBuilder(2).setState(NodeState.NODE_STATE_DOWN);
        request.addAbsentNodes("hv3");
        assertThat(remediesWhileDown("hv3")).containsOnly(FaultRemedy.START_HOST);

        assertThat(call(host(1), 6).getStage()).isEqualTo(AuthorityStage.AUTHORITY_STAGE_FINISHED);
        tellFirstHost(host(2));

        assertThat(remediesWhileDown("hv2")).containsOnly(FaultRemedy.START_HOST);
        assertThat(remediesWhileDown("hv3")).containsOnly(FaultRemedy.REJOIN_HOST);

        NodeCertificates inviting = host(1).certificates;
        host(3).folder
                .catchUp(inviting.authority(), Optional.empty(), inviting.keys().ledger());
        host(3).certificates.refresh();
        tellFirstHost(host(3));

        assertThat(remediesWhileDown("hv3")).containsOnly(FaultRemedy.START_HOST);
    }

    private void tellFirstHost(Host other) throws IOException {
        host(1).certificates.merge(other.certificates.keys().ledger().lines().values());
    }

    /** Returns the remedies of the node's problem and of the news of its failover, as the first host gives them. */
    private List<FaultRemedy> remediesWhileDown(String name) {
        NodeId node = new NodeId(name);
        GetStatusResponse.Builder shown = GetStatusResponse.newBuilder();
        FaultMessages.setProblems(
                shown,
                List.of(NodeFaults.ofNode(FaultKind.NODE_DOWN, node, io.drover.model.node.NodeState.DOWN, "")
                        .withRemedy(FaultRemedy.START_HOST)));
        FaultMessages.setNews(
                shown,
                List.of(NodeFaults.failover(node, FailedHost.DOWN, now, FailoverOutcome.NONE, FailoverOutcome.NONE)));
        TlsKeys keys = host(1).certificates.keys();
        MissedReplacements.correct(shown, each -> keys.ledger().hasMissedReplacement(each.value(), keys.trusted()));
        return FaultMessages.all(shown).stream().map(Fault::remedy).toList();
    }

    @Test
    void nodeThatMissedTheLastStageWarnsUntilItHearsOfIt() throws Exception {
        host(3).misses = call -> call.getStage() == AuthorityStage.AUTHORITY_STAGE_FINISHED;
        call(host(1), 5);
        now = now.plus(Duration.ofMinutes(10));
        assertThatThrownBy(host(3).change::refresh).hasMessageContaining("unfinished");

        host(3).certificates.merge(host(1).certificates.keys().ledger().lines().values());
        host(3).change.refresh();

        assertFinishes();
    }

    @Test
    void twoCommandsAgreeOnOneAuthority() throws Exception {
        host(1).change.trust(pki.authority().successor(TestPki.CLUSTER, now), "");
        CertificateAuthority second = pki.authority().successor(TestPki.CLUSTER, now);
        host(2).change.trust(second, "");

        assertThatThrownBy(() -> host(1).change.trust(second, "")).hasMessageContaining("another command");
        assertFinishes();
    }

    @Test
    void lastStageWaitsForMigrations() throws Exception {
        status.addVmsBuilder().setName("db").setState(VmState.VM_STATE_MIGRATING);
        assertThat(call(host(1), 6).getStage()).isEqualTo(AuthorityStage.AUTHORITY_STAGE_SWITCHED);

        status.clearVms();
        assertFinishes();
    }

    @Test
    void externalEnsembleGetsTimeToTrustTheNewAuthority() throws Exception {
        embedsZooKeeper = false;
        assertThatThrownBy(() -> call(host(1), 1)).hasMessageContaining("external ZooKeeper");
        request.setTrustOnly(true);
        assertThat(call(host(1), 6).getStage()).isEqualTo(AuthorityStage.AUTHORITY_STAGE_TRUSTED);

        request.setTrustOnly(false);
        assertFinishes();
    }
}
