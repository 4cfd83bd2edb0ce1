package io.drover.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.config.AgentConfig;
import io.drover.config.ConfigFile;
import io.drover.runtime.process.Reasons;
import io.drover.tls.AuthorityNames;
import io.drover.tls.LocalKeys;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentTlsTest {
    /** Otherwise the source's QEMU refuses to pass on the frames of the blackout. */
    @Test
    void certificateHasTheAddressOfTheMigrationNetwork(@TempDir Path folder) throws Exception {
        AuthorityNames names = new AuthorityNames(List.of("10.0.0.0/16"));
        LocalKeys.write("prod", names, List.of(folder.resolve("data")), folder.resolve("admin.pem"), Instant.now());
        AgentConfig config = ConfigFile.read(Files.writeString(folder.resolve("agent.yaml"), """
            {cluster: prod, node: node1, dataDirectory: data, advertisedGrpc: "10.0.1.1:7443", tls: {mode: require},
             zookeeper: {connect: "zk1:2181"}, hypervisor: {type: qemu, directory: guests, migrationHost: 10.0.2.1}}
            """));

        try (AgentTls agent =
                new AgentTls(config, config.tls().orElseThrow(), InstantSource.system(), new Reasons(reason -> {}))) {
            assertThat(agent.tls().keys().identity().certificate().getSubjectAlternativeNames())
                    .extracting(name -> (Object) name.get(1))
                    .contains("10.0.1.1", "10.0.2.1");
        }
    }
}
