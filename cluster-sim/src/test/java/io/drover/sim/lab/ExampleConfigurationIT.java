package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.tls.CertificateLedger;
import io.drover.tls.CertifiedKey;
import io.drover.tls.TlsFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Three Debian hosts with the example configuration, in which only the names are changed. Each host has a network of its
 * own and its own name at 127.0.1.1, so every server has to listen where the others look for it. On loopback every
 * certificate matches its peer's address; these bear only names.
 */
@Journey
@Needs({Tool.ROOT, Tool.QEMU})
@ResourceLock("network namespaces")
class ExampleConfigurationIT {
    private static final int HOSTS = 3;
    private static final int GRPC = 7443;
    private static final int HTTP = 7480;

    private final List<LabNode> nodes = new ArrayList<>();
    private Path root;

    @BeforeAll
    void start(Clusters clusters) throws IOException {
        root = clusters.folder();
        LabNetwork network = clusters.closeLater(LabNetwork.of(HOSTS));
        Path authority = root.resolve("authority.pem");
        Command.Result init =
                Command.run(root, Map.of(), List.of("certs", "init", "prod-a", "--out", authority.toString()));
        assertThat(init.code()).as(init.all()).isZero();
        for (int id = 1; id <= HOSTS; id++) {
            LabNode node = clusters.node(withOwnData(network.site(id)), id, GRPC, HTTP);
            Files.copy(
                    authority,
                    Files.createDirectories(keysOf(node)).resolve("authority.pem"),
                    StandardCopyOption.COPY_ATTRIBUTES);
            Files.writeString(node.config(), example(id));
            nodes.add(node);
        }
        synchronized (Clusters.STARTING) {
            nodes.forEach(LabNode::startAgent);
            awaitAnswer(nodes.getFirst(), "status", "(?s)3 of 3 answer.*nodes +3: 3 Up");
        }
        awaitAnswer(nodes.getFirst(), "config set lease.duration=30s failover.suspectAfter=15s", "exit code 0");
        GuestFiles guests = new GuestFiles(root);
        String image = guests.make(Lab.guest("vm1", 32), 1 << 20).getBootImage();
        awaitAnswer(
                nodes.getFirst(),
                "vm add vm1 --memory 32MiB --node node1 --boot-image %s --disk %s:raw"
                        .formatted(image, guests.disk("vm1")),
                "exit code 0");
        awaitAnswer(nodes.getFirst(), "status", "vm1 +Running +node1");
    }

    @Test
    void eachHostServesTheAdministratorAndNoneIsOpen() {
        for (LabNode node : nodes) {
            awaitAnswer(node, "status", "(?s)3 of 3 answer.*node1 +Up.*node2 +Up.*node3 +Up");
            assertThat(drover(node, "status").all()).doesNotContain("unauthenticated:");
        }
    }

    @Test
    void aGuestMigratesOverTlsToTheNameOfItsNewHost() {
        migrateAndReturn();

        awaitAnswer(nodes.getFirst(), "status", "vm1 +Running +node1");
    }

    @Test
    @Order(Journey.LAST)
    void migrationsOutlastTheRenewalOfANodesCertificateAndGoOnOnceTheOldOneIsRevoked() throws IOException {
        Path identity = new TlsFolder(keysOf(nodes.getFirst())).identity();
        String serial = CertificateLedger.serialOf(CertifiedKey.read(identity).certificate());

        CompletableFuture<Void> renewal =
                CompletableFuture.runAsync(() -> succeeds("certs renew"), Thread::startVirtualThread);
        do {
            migrateAndReturn();
        } while (!renewal.isDone());
        renewal.join();

        // A revocation ends the connections that were made with that certificate, also those of a command that waits.
        drover(nodes.getFirst(), "certs revoke " + serial);
        awaitAnswer(nodes.getFirst(), "certs list", serial + ".* yes");
        awaitAnswer(nodes.getFirst(), "status", "(?s)nodes +3: 3 Up.*vm1 +Running +node1");
        migrateAndReturn();
    }

    private void migrateAndReturn() {
        succeeds("vm migrate vm1 --to node2 --type live --wait");
        succeeds("vm migrate vm1 --to node1 --type live --wait");
    }

    private void succeeds(String line) {
        Command.Result result = drover(nodes.getFirst(), line);
        assertThat(result.code()).as(result.all()).isZero();
    }

    private void awaitAnswer(LabNode asked, String line, String pattern) {
        await().atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(drover(asked, line).all()).containsPattern(pattern));
    }

    private Command.Result drover(LabNode asked, String line) {
        Map<String, String> administrator = Map.of(
                "DROVER_AGENTS",
                asked.address(),
                "DROVER_CREDENTIALS",
                keysOf(nodes.getFirst()).resolve("admin.pem").toString());
        return Command.run(root, administrator, List.of(line.split(" ", -1)));
    }

    private Path keysOf(LabNode node) {
        return root.resolve(node.site().host()).resolve("drover/tls");
    }

    private static String example(int id) throws IOException {
        return Files.readString(Path.of("../deploy/agent.example.yaml"))
                .replaceAll("(?m)^node: node1", "node: node" + id)
                .replaceAll("(?m)^    id: 1", "    id: " + id)
                .replaceAll("(advertisedGrpc|migrationHost): hv1", "$1: hv" + id)
                .replaceAll("hv(\\d)\\.example", "host$1.lab");
    }

    /**
     * Gives a host its own /var/lib and /dev/shm, where the same configuration leads to the same paths. The mounts are
     * private, because {@code ip netns exec} unshares all mounts.
     */
    private LabSite withOwnData(LabSite site) throws IOException {
        List<String> prefix = new ArrayList<>(site.prefix());
        Path data = Files.createDirectory(root.resolve(site.host()));
        String mounts = "mount --bind \"$0\" /var/lib && mount -t tmpfs tmpfs /dev/shm";
        prefix.addAll(List.of("sh", "-c", mounts + " && exec \"$@\"", data.toString()));
        return new LabSite(site.host(), site.address(), prefix, site.namespace());
    }
}
