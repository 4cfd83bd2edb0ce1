package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.fencing.redfish.FakeRedfish;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** BMCs and email are set up, keep their secrets, and serve when a host is lost. */
interface IntegrationSteps extends SecuredSteps {
    /** Part of every password, right or wrong. It has no character that a format would escape. */
    String MARKER = FakeRedfish.PASSWORD.substring(0, 9);

    @Test
    @Tag("long")
    default void bmcsAndEmailAreSetUpInTheWebUi() throws IOException, InterruptedException {
        MailServer mail = secured().mail();
        mail.clear();
        int requests = secured().bmc("node2").requests();
        Browser browser = Browser.of(cluster(), "integrations.test.js")
                .with("PASSWORD", FakeRedfish.PASSWORD)
                .with("MARKER", MARKER)
                .with("MAIL_SERVER", mail.address())
                .with("MAIL_CA", mail.authority())
                .on(
                        "assertNoRequest",
                        node -> assertThat(secured().bmc(node).requests()).isEqualTo(requests))
                .on(
                        "assertMailTo",
                        recipient -> assertThat(mail.mails()).anyMatch(text -> text.contains("To: " + recipient)));
        for (String node : HypervCluster.NODES) {
            Bmc bmc = secured().bmc(node);
            browser = browser.with("BMC_OF_" + node, bmc.url() + " " + bmc.fingerprint());
        }

        browser.passes(
                "the BMC of another host is refused, and gets no password before it is trusted",
                "three BMCs are added",
                "email is added only once its test message is accepted",
                "a new address needs the password again, and a new recipient does not");

        assertThat(filesOfNodesWith(MARKER)).isEmpty();
    }

    @Test
    default void theCommandTakesNoVisiblePasswordAndTrustsNoUnseenBmc() throws IOException {
        Bmc bmc = secured().bmc("node3");
        String set = "integration set bmc node3 url=" + bmc.url() + " user=drover --yes ";
        Path password = secured().privateFile("password", FakeRedfish.PASSWORD, "rw-------");

        assertThat(cluster().tryRun(set + "password=visible").err()).contains("others can read a command line");
        assertThat(cluster().tryRun(set + "passwordFile=" + password).err())
                .contains("add fingerprint=" + bmc.fingerprint());
        assertThat(secured().json("integration list")).isEmpty();
    }

    @Test
    @Tag("long")
    default void aBackupRestoresABmcToANodeThatHasLostItsKeys() throws IOException {
        Path backup = secured().file("bmc.backup");
        Path keys = secured().keysOf("node2").secretKeys();
        secured().addBmc("node3");
        cluster().until(() -> assertThat(keys).exists());
        cluster().run("backup " + backup);
        secured().removeIntegrations();
        Files.delete(keys);

        assertThat(secured().json("restore " + backup + " --yes").required("effects"))
                .extracting(JsonNode::asString)
                .containsExactly("add bmc node3");
        cluster().until(() -> assertThat(keys).exists());
    }

    @Test
    default void noStoredSecretIsInAnAnswerAMailABackupABundleOrAFile() throws IOException {
        Path backup = secured().file("secrets.backup");
        Path bundle = secured().file("secrets.zip");
        StringBuilder said =
                new StringBuilder(secured().addBmc("node1") + secured().addEmail());
        cluster().run("backup " + backup);
        cluster().run("support-bundle " + bundle + " --config " + cluster().configOf("node1"));
        for (String query : List.of("status", "events", "integration list")) {
            said.append(secured().json(query));
        }
        said.append(secured().mail().mails()).append(Files.readString(backup)).append(FileTexts.inZip(bundle));

        assertThat(said).contains("ops@corp.example").doesNotContain(MARKER);
        assertThat(filesOfNodesWith("ops@corp.example"))
                .as("the search reads the cluster database")
                .anyMatch(file -> file.toString().contains("zookeeper"));
        assertThat(filesOfNodesWith(MARKER)).isEmpty();
        String key = Files.readString(secured().keysOf("node1").secretKeys()).strip();
        List<Path> keyFiles = HypervCluster.NODES.stream()
                .map(node -> secured().keysOf(node).secretKeys())
                .toList();
        assertThat(said).doesNotContain(key);
        assertThat(filesOfNodesWith(key)).isNotEmpty().isSubsetOf(keyFiles);
    }

    @Test
    @Order(HOST_IS_LOST)
    default void aHostThatNobodyHearsIsPoweredOffAndOneMailSaysWhereItsVmRuns() throws Exception {
        secured().add("erp", "node3");
        for (String node : HypervCluster.NODES) {
            secured().addBmc(node);
        }
        secured().addEmail();
        secured().awaitFailoverPossible("erp");
        secured().mail().clear();
        secured().webhook().clear();

        // Its guest runs on and keeps its disks, so only the BMC can release the VM.
        Signals.send("STOP", cluster().processes("node3"));

        cluster().until(() -> assertThat(mailsOfTheFailover()).isNotEmpty());
        cluster().until(() -> assertThat(secured().webhook().told()).contains("+node_down/node3"));
        assertThat(HypervCluster.NODES)
                .filteredOn(node -> secured().bmc(node).hasCutPower())
                .containsExactly("node3");
        cluster().awaitField("erp", "state", "Running");
        String node = cluster().field("erp", "node");
        cluster().awaitTruth("erp", "restarts 1 hosts HV3>" + HypervCluster.hostOf(node));
        assertThat(mailsOfTheFailover()).singleElement().satisfies(mail -> {
            assertThat(mail).containsPattern("erp.*" + node + "|" + node + ".*erp");
            assertThat(MailServer.subjectOf(mail)).contains("node3");
        });
        assertThat(secured().webhook().told()).containsOnlyOnce("+node_down/node3");
        assertThat(secured().mail().mails().toString()).doesNotContain(MARKER);
        assertThat(filesOfNodesWith(MARKER)).isEmpty();
        secured().removeIntegrations();
    }

    private List<String> mailsOfTheFailover() {
        return secured().mail().mails().stream()
                .filter(mail -> mail.contains("erp") && mail.contains("restarted"))
                .toList();
    }

    private List<Path> filesOfNodesWith(String text) throws IOException {
        List<Path> found = new ArrayList<>();
        for (String node : HypervCluster.NODES) {
            Path data = cluster().dataFolder(node);
            found.addAll(FileTexts.filesWith(text, data, data.resolveSibling(node + ".log")));
        }
        return found;
    }
}
