package io.drover.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

class BundleSecretsTest {
    @TempDir
    private Path folder;

    @ParameterizedTest(name = "saved as {0}, and repeated as {1}")
    @CsvSource({
        "UTF-8, UTF-8",
        "UTF-8, windows-1252",
        "UTF-16, UTF-8",
        "UTF-16, UTF-16LE",
        "windows-1252, windows-1252",
        "windows-1252, UTF-8"
    })
    void theSecretOfAFileLeavesALog(Charset saved, Charset repeated) throws IOException {
        BundleSecrets secrets = knowing("gr\u00fcn-4711\r\n".getBytes(saved));
        String log = new String("login with gr\u00fcn-4711 failed".getBytes(repeated), StandardCharsets.ISO_8859_1);

        assertThat(secrets.hiddenIn(log).replace("\0", "")).isEqualTo("login with (left out) failed");
    }

    @Test
    void theLongestSecretThatAnAgentAcceptsLeavesWhole() throws IOException {
        String token = "a1".repeat(4000) + "end";

        assertThat(knowing(token.getBytes(StandardCharsets.UTF_8)).hiddenIn("sent " + token))
                .isEqualTo("sent (left out)");
    }

    private BundleSecrets knowing(byte[] secret) throws IOException {
        Files.write(folder.resolve("password"), secret);
        ObjectNode config = JsonNodeFactory.instance.objectNode();
        config.withObject("/fencing/nodes/hv2").put("passwordFile", "password");
        BundleSecrets secrets = new BundleSecrets();
        secrets.takeFrom(config, folder.resolve("agent.yaml"));
        return secrets;
    }
}
