package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.config.ZooKeeperConfig.ServerAddress;
import io.drover.model.VmId;
import io.drover.model.settings.FeatureLevel;
import io.drover.tls.AccessRole;
import io.drover.tls.CertificateLedger;
import io.drover.tls.CertifiedKey;
import io.drover.tls.TlsKeys;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Who gets in, and what each may do there. */
interface AccessSteps extends SecuredSteps {
    @Test
    default void onlyTheOwnerOfTheClusterGetsInWithoutBeingGivenCredentials() {
        assertThat(cluster().status()).contains("node1").doesNotContain("unauthenticated:");
        assertThat(cluster().run("upgrade status")).contains("cluster functional level " + FeatureLevel.NEWEST);

        Command.Result stranger = Command.run(
                secured().file("stranger"),
                Map.of(),
                List.of("status", "--agents", secured().address("node1")));
        assertThat(stranger.code()).as(stranger.all()).isEqualTo(UNREACHABLE);
    }

    @Test
    default void zooKeeperAdmitsOnlyAgents() throws IOException {
        SSLContext agent = TlsKeys.ofNode(secured().keysOf("node1"), InstantSource.system())
                .context(AccessRole.AGENT);
        SSLContext administrator = TlsKeys.ofClient(secured().administrator(), InstantSource.system())
                .context(AccessRole.AGENT);
        ServerAddress server =
                secured().config("node1").zookeeper().embedded().orElseThrow().address();

        assertThat(ZooKeeperPort.answer(agent.getSocketFactory(), server.clientPort()))
                .contains("Mode: ");
        assertThat(ZooKeeperPort.answer(SocketFactory.getDefault(), server.clientPort()))
                .doesNotContain("Mode: ");
        assertThat(ZooKeeperPort.answer(administrator.getSocketFactory(), server.clientPort()))
                .startsWith("refused");
        assertThat(ZooKeeperPort.answer(administrator.getSocketFactory(), server.electionPort()))
                .startsWith("refused");
    }

    @Test
    default void eachAgentMayWriteOnlyItsOwnRecords() throws Exception {
        cluster().run("vm migrate dc01 --to node2 --wait");

        for (String node : HypervCluster.NODES) {
            RecordRights.assertThatItWritesOnlyItsOwn(
                    secured().config(node), new VmId("dc01"), node.equals("node1") ? "node2" : "node1");
        }
    }

    @Test
    default void anOperatorActsUnderTheCertificatesNameUntilItIsRevoked() throws IOException {
        String coordinator = secured().coordinator();
        String forwarder = " --agents " + secured().address(coordinator.equals("node3") ? "node2" : "node3");
        secured().issue("night-shift", "operator");

        Command.Result drain = secured().as("night-shift", "node drain node2 --wait" + forwarder);
        assertThat(drain.code()).as(drain.all()).isZero();
        assertThat(cluster().run("node show node2 -o json")).contains("night-shift");
        assertThat(secured()
                        .as("night-shift", "vm remove dc01 --yes" + forwarder)
                        .code())
                .isEqualTo(REFUSED);

        // The certificate is on record at node1, and reaches the other agents a moment later.
        String elsewhere = " --agents " + secured().address("node2");
        cluster().until(() -> cluster().run("certs revoke night-shift --yes" + elsewhere));
        for (String node : HypervCluster.NODES) {
            String status = "status --agents " + secured().address(node);
            cluster()
                    .until(() -> assertThat(secured().as("night-shift", status).code())
                            .isEqualTo(REFUSED));
        }
    }

    @Test
    @Tag("long")
    default void aNodeIsRenewedWhileItsVmMigratesAndThenOutlastsTheRevocationOfItsOldCertificate() throws IOException {
        String node1 = " --agents " + secured().address("node1");
        String serial = CertificateLedger.serialOf(
                CertifiedKey.read(secured().keysOf("node1").identity()).certificate());
        List<String> restarts = restartsOfGuests();
        assertThat(secured().exitsWith(REFUSED, "certs revoke " + serial + node1))
                .contains("would lose its lease");

        CompletableFuture<Void> renewal =
                CompletableFuture.runAsync(() -> cluster().run("certs renew" + node1), Thread::startVirtualThread);
        cluster().run("vm migrate dc01 --to node2 --wait");
        renewal.join();
        // This closes the node's connections, which a migration of Hyper-V would not outlast.
        cluster().run("certs revoke " + serial + node1);
        // One period for the others to hear of it, and one to act.
        secured().awaitRenewals(HypervCluster.NODES, TlsKeys.RELOAD_EVERY.multipliedBy(2));
        cluster().awaitAllUp();
        cluster().run("vm migrate dc01 --to node1 --wait");

        assertThat(restartsOfGuests()).isEqualTo(restarts);
        for (String node : HypervCluster.NODES) {
            assertThat(cluster().dataFolder(node).resolve("guard/server.log"))
                    .content()
                    .containsOnlyOnce("watches the guests")
                    .doesNotContain("OutOfMemoryError");
        }
    }

    private List<String> restartsOfGuests() {
        return SecuredCluster.VMS.stream()
                .map(vm -> cluster().truth(vm).replaceFirst(" hosts .*", ""))
                .toList();
    }
}
