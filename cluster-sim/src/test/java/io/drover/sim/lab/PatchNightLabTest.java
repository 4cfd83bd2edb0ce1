package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.proto.v1.MaintenanceRecord;
import io.drover.proto.v1.StartMaintenanceRequest;
import io.drover.sim.client.DatabaseClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Maintenance runs with reboots, as the clients of two Linux guests see them. One guest's disk is local. */
@WithClusters
@Tag("campaign")
@Isolated("emulated Linux guests need the processors to themselves")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class PatchNightLabTest {
    private static final String LOCAL = "local";
    private static final int LOCAL_NUMBER = 11;

    private Path root;
    private DatabaseLab lab;
    private DatabaseClient ofShared;
    private DatabaseClient ofLocal;

    @BeforeAll
    void start(Clusters clusters) throws Exception {
        root = clusters.folder();
        lab = clusters.database(false, Map.of("lease.duration", "20s", "failover.quarantineAfter", "0"));
        lab.addGuest(LOCAL, lab.buildGuest(host("node2").localFolder(), LOCAL_NUMBER), "node2");
        ofShared = clusters.closeLater(DatabaseClient.start(lab.guest(DatabaseClient.PORT)));
        ofLocal = clusters.closeLater(DatabaseClient.start(lab.guest(LOCAL_NUMBER, DatabaseClient.PORT)));
        awaitAnswers();
    }

    /** A rolling update begins with the hosts that have VMs, so their places decide its order. */
    @BeforeEach
    void theSharedGuestIsOnTheFirstHost() {
        if (!homes().get(0).equals("node1")) {
            lab.move("node1", Optional.empty());
        }
    }

    @AfterEach
    void noWriteIsLost() throws Exception {
        awaitAnswers();
        assertThat(ofShared.tally().lost() + ofLocal.tally().lost()).isZero();
        assertThat(ofLocal.tally().connectionsBroken()).isZero();
    }

    @Test
    void aNightBegunInABrowserRebootsAllHostsAndNoConnectionBreaks() throws Exception {
        int broken = ofShared.tally().connectionsBroken();
        List<String> homes = homes();
        WorkedHosts hosts = startInBrowser();

        for (String node : lab.cluster().nodes()) {
            hosts.patch(host(node));
        }

        assertThat(awaitEnd().getDoneList()).containsExactly("node1", "node2", "node3");
        awaitAnswers();
        assertThat(ofShared.tally().connectionsBroken()).isEqualTo(broken);
        // A guest has migrated to the empty host to prove it, and may still be on its way back.
        await().atMost(Lab.LIMIT).untilAsserted(() -> assertThat(homes()).isEqualTo(homes));
        assertThat(host("node2").localFolder().resolve("local/disk.img")).exists();
        assertThat(lab.cluster().events()).anyMatch(event -> event.getText().endsWith("exited with 194: 3 upgraded"));
    }

    @Test
    void theRunWaitsForAHostThatDiesAndOnlyItsVmRestarts() throws Exception {
        int broken = ofShared.tally().connectionsBroken();
        WorkedHosts hosts = start("node3");

        hosts.awaitUpdate(host("node3"));
        lab.cluster().crash("node1");
        lab.cluster()
                .awaitStatus(
                        "the failover", status -> Statuses.on(status, "node2").size() == 2);
        hosts.finishUpdate(host("node3"));
        lab.cluster()
                .awaitStatus(
                        "the run says why it waits",
                        status -> status.getSettings()
                                .getMaintenanceLead()
                                .getNote()
                                .contains("node3: waiting, because 2 of 3 voters"));
        assertThat(hosts.isToReboot(host("node3"))).isFalse();
        lab.cluster().powerOn("node1");
        hosts.reboot(host("node3"));

        assertThat(awaitEnd().getDoneList()).containsExactly("node3");
        awaitAnswers();
        assertThat(ofShared.tally().connectionsBroken()).isGreaterThan(broken);
    }

    /** The browser runs on node1, because a page without TLS takes changes only from its own host. It is then closed. */
    private WorkedHosts startInBrowser() throws IOException, InterruptedException {
        WorkedHosts hosts = freshHosts();
        String page = "http://" + host("node1").pageAddress() + "/";
        Process browser = new ProcessBuilder("../deploy/check-page", "--night", lab.namespace("node1"), page)
                .redirectErrorStream(true)
                .start();
        String said = new String(browser.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(browser.waitFor()).as(said).isZero();
        return hosts;
    }

    private WorkedHosts freshHosts() throws IOException {
        WorkedHosts hosts = new WorkedHosts(root);
        hosts.forget();
        return hosts;
    }

    private WorkedHosts start(String node) throws IOException {
        WorkedHosts hosts = freshHosts();
        var _ = lab.cluster()
                .ask(stub -> stub.startMaintenance(StartMaintenanceRequest.newBuilder()
                        .setContext(LabCluster.context())
                        .addNodes(node)
                        .build()));
        return hosts;
    }

    private MaintenanceRecord awaitEnd() {
        return lab.cluster()
                .awaitStatus(
                        "the end of the run",
                        status -> status.getSettings().hasMaintenance()
                                && status.getSettings()
                                        .getMaintenance()
                                        .getRunner()
                                        .isEmpty())
                .getSettings()
                .getMaintenance();
    }

    /** Returns the node of the shared guest, and then that of the local one. */
    private List<String> homes() {
        return lab.cluster().awaitAllWell(Set.copyOf(lab.cluster().nodes())).getVmsList().stream()
                .map(vm -> vm.getNode())
                .toList();
    }

    private LabNode host(String node) {
        return lab.cluster().node(node);
    }

    private void awaitAnswers() throws Exception {
        for (DatabaseClient client : List.of(ofShared, ofLocal)) {
            client.awaitAnswerAfter(System.nanoTime(), Duration.ofMinutes(3));
        }
    }
}
