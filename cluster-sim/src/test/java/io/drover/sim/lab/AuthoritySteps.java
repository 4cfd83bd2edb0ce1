package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.tls.TlsFolder;
import io.drover.tls.TlsKeys;
import io.grpc.Status;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The CA is replaced while one host is down, and the coordinator is killed halfway. */
interface AuthoritySteps extends SecuredSteps {
    String ABSENT = "node3";
    List<String> PRESENT = List.of("node1", "node2");

    @Test
    @Tag("long")
    @Order(CA_IS_REPLACED)
    default void vmsOutlastTheReplacementOfTheCaAndTheOldKeysOpenNothing() throws Exception {
        secured().takeDown(ABSENT);
        secured().issue("ups", "operator", "--for", "2d");
        cluster().awaitStatus("credentials of ups");
        cluster()
                .until(() -> assertThat(cluster().run("certs replace-ca --dry-run"))
                        .contains("ups (operator)", "stop working", ABSENT + " is down"));
        List<String> stateChanges = stateChanges();

        replaceAndTryTheOldKeys();
        assertThat(secured().as("ups", "status").err()).contains("if the cluster's CA was replaced");
        assertZooKeeperRests(PRESENT);
        bringBackTheAbsentHost();
        assertZooKeeperRests(HypervCluster.NODES);

        assertThat(stateChanges()).as(cluster()::story).isEqualTo(stateChanges);
        cluster().run("vm migrate dc01 --to " + ABSENT + " --wait");
        cluster().until(() -> assertThat(cluster().truth("dc01")).endsWith("HV1>HV3"));
    }

    private void replaceAndTryTheOldKeys() throws Exception {
        String coordinator = secured().coordinator();
        // This node is never restarted, so that its connections, links and tokens last.
        String steady = coordinator.equals("node1") ? "node2" : "node1";
        cluster().run("certs replace-ca --trust-only --yes");
        try (OldKeys old = new OldKeys(secured(), ABSENT, steady)) {
            Map<String, Callable<Boolean>> open = old.connect();
            open.put("login", old.logIn(link(steady)).orElseThrow());
            open.forEach((name, works) ->
                    cluster().until(() -> assertThat(works.call()).as(name).isTrue()));
            String link = link(steady);
            String token = token(steady);

            replaceAndKill(coordinator);

            assertAllFail(open);
            assertAllFail(old.connect());
            assertThat(old.answerOfElectionPort()).startsWith("refused");
            assertThat(old.logIn(link)).isEmpty();
            assertThat(old.join(token)).isEqualTo(Status.Code.FAILED_PRECONDITION);
            assertThat(old.logIn(link(steady)).orElseThrow().call()).isTrue();
        }
    }

    /** The command is killed too, once the coordinator shows its new certificate. */
    private void replaceAndKill(String coordinator) throws IOException {
        TlsFolder folder = secured().keysOf(coordinator);
        String before = Files.readString(folder.identity());
        try (Command command = cluster().start("certs", "replace-ca", "--yes")) {
            cluster()
                    .until(() -> assertThat(Files.readString(folder.identity()).equals(before))
                            .as(command.errSoFar())
                            .isFalse());
            cluster().killAgent(coordinator);
        }
        assertThat(folder.nextAuthority()).exists();
        cluster().agent(coordinator).onExit().join();
        cluster().startAgent(coordinator);
        assertThat(cluster().run("certs replace-ca --yes --timeout 1m"))
                .contains("done (3 of 3)", "certs issue \"ups\" --role operator", "drover node token " + ABSENT);
        secured().awaitRenewals(PRESENT, Duration.ZERO);
    }

    private static void assertAllFail(Map<String, Callable<Boolean>> tests) throws Exception {
        for (Map.Entry<String, Callable<Boolean>> test : tests.entrySet()) {
            assertThat(test.getValue().call()).as(test.getKey()).isFalse();
        }
    }

    /** The servers check each other's certificates whenever they reload their keys. Leases measure out two such checks. */
    private void assertZooKeeperRests(List<String> nodes) throws IOException {
        cluster().until(() -> assertThat(secured().coordinator()).isIn(nodes));
        JsonNode epoch = secured().json("status").required("epoch");
        List<String> disconnections = disconnections(nodes);
        secured().awaitRenewals(nodes, TlsKeys.RELOAD_EVERY.multipliedBy(2));
        assertThat(disconnections(nodes)).isEqualTo(disconnections);
        assertThat(secured().json("status").required("epoch"))
                .as(cluster()::story)
                .isEqualTo(epoch);
    }

    private List<String> disconnections(List<String> nodes) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String node : nodes) {
            lines.addAll(Files.readAllLines(
                    cluster().dataFolder(node).resolve("zookeeper/server.log"), StandardCharsets.ISO_8859_1));
        }
        return lines.stream().filter(line -> line.contains("is disconnected")).toList();
    }

    private void bringBackTheAbsentHost() throws IOException, InterruptedException {
        assertThat(secured().json("status").required("toDo").toString())
                .contains("drover node token " + ABSENT, "drover certs rejoin TOKEN")
                .doesNotContain("by itself");
        cluster().revive(ABSENT);
        String status = "status --agents " + secured().address(ABSENT);
        cluster().until(() -> assertThat(cluster().tryRun(status).err()).contains("cannot verify its certificate"));
        cluster()
                .run("certs rejoin " + token("node1") + " --config " + cluster().configOf(ABSENT));
        cluster().awaitAllUp();
        cluster().awaitStatus("Healthy");
        assertThat(secured().keysOf(ABSENT).trusted())
                .hasSameTextualContentAs(secured().keysOf("node1").trusted());
    }

    private String link(String node) throws IOException {
        return secured()
                .json("web-ui --as anna --agents " + secured().address(node))
                .required("url")
                .asString();
    }

    private String token(String node) throws IOException {
        return secured()
                .json("node token " + ABSENT + " --agents " + secured().address(node))
                .required("token")
                .asString();
    }

    private List<String> stateChanges() throws IOException, InterruptedException {
        return cluster().report("touches").stream()
                .filter(line -> line.contains("RequestStateChange"))
                .toList();
    }
}
