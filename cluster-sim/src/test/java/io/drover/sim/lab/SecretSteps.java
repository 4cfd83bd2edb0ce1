package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.hyperv.EmulatedHosts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An agent's configuration has secrets, and programs that repeat them. Secrets have HIDDEN in them, other text MARKED. */
interface SecretSteps extends SecuredSteps {
    @Test
    @Tag("long")
    @Order(HEALTH_CHECK_FAILS)
    default void noOutputHasASecretOfTheConfigurationAndTheRecordingHasNoFreeText() throws Exception {
        secured().add("MARKED-vm", "node1");
        cluster()
                .control("vm/settings?host=hv1&id="
                        + EmulatedHosts.spec("MARKED-vm").id() + "&notes=MARKED+HIDDEN-a");
        secured().configure("node1", """
                - name: raid
                  type: command
                  interval: 1s
                  timeout: 1s
                  command: [sh, -c, 'echo refused $@; exit 1', raid, --password, HIDDEN-b, HIDDEN-42]
                maintenance: {update: [echo, tried, -ProxyPassword, HIDDEN-c], reboot: [echo, --token=HIDDEN-d]}
                fencing:
                  nodes:
                    node2: [{type: fenceagent, program: '%s', passwordFile: '%s', options: {community: HIDDEN-e}}]
                """.formatted(
                        secured().privateFile("fence", "#!/bin/sh\ncat; exit 1\n", "rwx------"),
                        secured().file("hidden")));
        secured().restartAgent("node1");
        cluster()
                .until(() -> assertThat(secured().webhook().notifications().toString())
                        .contains("refused --password (secret)"));

        cluster().awaitAllUp();

        Path recording = Files.createDirectory(secured().file("recording"));
        Path bundle = secured().file("bundle.zip");
        String config = " --config " + cluster().configOf("node1");
        cluster().run("host smoke-test --output-folder " + recording + config);
        cluster().run("support-bundle " + bundle + config);

        assertThat(FileTexts.in(recording))
                .contains("Notes>text-")
                .doesNotContainIgnoringCase("MARKED")
                .doesNotContain("HIDDEN");
        assertThat(FileTexts.inZip(bundle)).contains("MARKED-vm").doesNotContain("HIDDEN");
        for (String query : List.of("status", "events", "validate", "node show node1", "vm explain MARKED-vm")) {
            assertThat(cluster().tryRun(query + " -o json").all())
                    .contains("node1")
                    .doesNotContain("HIDDEN");
        }
        assertThat(secured().webhook().notifications().toString()
                        + secured().syslog().lines()
                        + cluster().log("node1"))
                .doesNotContain("HIDDEN");
        secured().configure("node1", "");
    }
}
