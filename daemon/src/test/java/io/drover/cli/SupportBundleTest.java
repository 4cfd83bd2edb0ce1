package io.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.cli.command.AgentFile;
import io.drover.cli.status.SupportBundle;
import io.drover.proto.v1.GetStatusResponse;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every secret in these files has the word SECRET in it. */
class SupportBundleTest {
    private static final String NODE = """
            cluster: prod
            node: node1
            dataDirectory: data
            zookeeper: {connect: "localhost:2181"}
            """;
    private static final String SIMULATED = "hypervisor: {type: simulated, directory: guests, memory: 1GiB}\n";
    private static final String WITH_SECRETS = NODE + SIMULATED + """
            probes: [{name: raid, type: command, %s: [/bin/true, --password, SECRET-1, --key=SECRET-2, status]}]
            notifications:
              targets: [{name: chat, type: webhook, %s: "https://chat.example/hooks/SECRET-3?key=SECRET-4"}]
            fencing:
              nodes:
                node2: [{type: fenceagent, program: /bin/true, %s: {ip: pdu1.example, community: SECRET-5}}]
            """;

    @TempDir
    private Path folder;

    private SupportBundle bundleOf(String config, Charset encoding) throws IOException {
        SupportBundle bundle = new SupportBundle();
        bundle.addAgent(AgentFile.read(Files.writeString(folder.resolve("agent.yaml"), config, encoding)));
        return bundle;
    }

    private String contentOf(SupportBundle bundle) throws IOException {
        bundle.write(folder.resolve("bundle.zip"));
        StringBuilder all = new StringBuilder();
        try (ZipFile zip = new ZipFile(folder.resolve("bundle.zip").toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                all.append(new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return all.toString();
    }

    private void log(String text) throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("logs")).resolve("agent.log"), text);
    }

    @ParameterizedTest
    @CsvSource({
        "command, url, options, UTF-8",
        "Command, URL, OPTIONS, UTF-8",
        "com-mand, u_r_l, Op tions, UTF-8",
        "command\u00a0, _url, options-, UTF-8",
        "Command, Url, Options, UTF-16"
    })
    void aKeyHidesItsValueHoweverItIsSpelled(String command, String url, String options, Charset encoding)
            throws IOException {
        assertThat(contentOf(bundleOf(WITH_SECRETS.formatted(command, url, options), encoding)))
                .contains("\"raid\"")
                .doesNotContain("SECRET");
    }

    @Test
    void aPasswordInAnAddressOrInPlaceOfAFileIsLeftOut() throws IOException {
        String config = NODE + """
                hypervisor:
                  type: hyperv
                  address: https://admin:SECRET-1@hv1.example:5986
                  fileServers: {fs: "admin:SECRET-2@fs.example"}
                notifications:
                  targets: [{name: chat, type: webhook, urlFile: "https://chat.example/SECRET-3", Token_File: SECRET-4}]
                """;

        assertThat(contentOf(bundleOf(config, StandardCharsets.UTF_8)))
                .contains("hv1.example:5986", "fs.example")
                .doesNotContain("SECRET");
    }

    @Test
    void whatLogsAndTheStatusRepeatIsLeftOut() throws IOException {
        log("""
                usage: SECRET-1 --key=SECRET-2 status
                POST /hooks/SECRET-3?key=SECRET-4
                pdu1.example refuses SECRET-5
                'https://admin:SECRET-6@bmc.example' has no plain host
                https://hv1.example:7480/login#SECRET-7
                -----BEGIN PRIVATE KEY-----
                SECRET+8
                -----END PRIVATE KEY-----
                """);
        SupportBundle bundle = bundleOf(WITH_SECRETS.formatted("command", "url", "options"), StandardCharsets.UTF_8);
        bundle.addJson(
                "status.json",
                GetStatusResponse.newBuilder().setCluster("wrong: SECRET-1").build());

        assertThat(contentOf(bundle))
                .contains("status\n", "pdu1.example refuses", "bmc.example", "wrong: (left out)")
                .doesNotContain("SECRET");
    }

    @Test
    void theContentOfASecretFileIsLeftOutAndItsNameIsKept() throws IOException {
        Files.writeString(folder.resolve("chat.token"), "\"SECRET\" \u00fc\n");
        log("the token \"SECRET\" \u00fc is refused");
        String config = NODE + SIMULATED + """
                notifications:
                  targets: [{name: chat, type: webhook, url: "https://chat.example", tokenFile: chat.token}]
                """;
        SupportBundle bundle = bundleOf(config, StandardCharsets.UTF_8);
        bundle.addJson(
                "status.json",
                GetStatusResponse.newBuilder().setCluster("\"SECRET\" \u00fc").build());

        assertThat(contentOf(bundle)).contains("chat.token", "is refused").doesNotContain("SECRET");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8", "UTF-16LE"})
    void thePasswordsOfUpdateCommandsAreLeftOutOfTheirLogs(Charset encoding) throws IOException {
        Files.writeString(
                Files.createDirectories(folder.resolve("data/maintenance")).resolve("update.log"),
                "tried SECRET and 04711",
                encoding);
        String config = NODE + SIMULATED + "maintenance: {update: [up, SECRET], reboot: [down, -Password, 04711]}";

        assertThat(contentOf(bundleOf(config, StandardCharsets.UTF_8)).replace("\0", ""))
                .contains("tried (left out) and")
                .doesNotContain("SECRET", "4711");
    }
}
