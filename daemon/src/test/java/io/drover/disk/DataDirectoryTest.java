package io.drover.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.config.AgentConfig;
import io.drover.config.ConfigFile;
import io.drover.model.NodeId;
import io.drover.model.problem.RequestException;
import io.drover.node.Folder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {
    @TempDir
    private Path folder;

    private AgentConfig config(String cluster, String node, Path data) throws IOException {
        Path file = folder.resolve("agent.yaml");
        Files.write(
                file,
                List.of(
                        "cluster: " + cluster,
                        "node: " + node,
                        "dataDirectory: '" + data + "'",
                        "zookeeper: {connect: 'localhost:2181'}",
                        "hypervisor: {type: simulated, directory: guests, memory: 1GiB, cpus: 1}"));
        return ConfigFile.read(file);
    }

    private AgentConfig config(String node, Path data) throws IOException {
        return config("prod", node, data);
    }

    private static Folder use(AgentConfig config) throws IOException {
        try (DataDirectory data = DataDirectory.open(config)) {
            return data.folder(config);
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    @Test
    void everyFolderHasAnIdentityThatStays() throws IOException {
        AgentConfig first = config("hv1", folder.resolve("one"));
        String id = use(first).id();

        assertThat(id).isNotEmpty().isEqualTo(use(first).id());
        assertThat(use(config("hv1", folder.resolve("two"))).id()).isNotEmpty().isNotEqualTo(id);
    }

    @Test
    void theFolderSaysWhichNodeAndClusterItIsOf() throws IOException {
        Path data = folder.resolve("one");
        use(config("hv1", data));
        AgentConfig renamed = config("test", "server1", data);

        try (DataDirectory found = DataDirectory.open(renamed)) {
            assertThat(found.named(renamed).node()).isEqualTo(new NodeId("hv1"));
            assertThat(found.named(renamed).cluster()).isEqualTo("prod");
            assertThat(found.folder(renamed).configured()).contains("server1 of cluster test");
        }
        assertThat(DataDirectory.namedByFolder(renamed).node())
                .as("the guard's name for it")
                .isEqualTo(new NodeId("hv1"));
    }

    @Test
    void aCopyOfAFolderIsRefusedWhileTheFirstIsHeld() throws IOException {
        Path first = folder.resolve("one").toAbsolutePath();
        Path second = folder.resolve("two");
        AgentConfig copied = config("hv1", second);
        try (DataDirectory held = DataDirectory.open(config("hv1", first))) {
            copy(held.path(), second);

            assertThatThrownBy(() -> DataDirectory.open(copied))
                    .isInstanceOf(RequestException.class)
                    .hasMessageContaining("is a copy of " + first.toRealPath());
        }
    }

    @Test
    void aFolderMayBeMovedAndTheOldOneIsNoNodeAnyMore() throws IOException {
        Path first = folder.resolve("one");
        Path second = folder.resolve("two");
        String id = use(config("hv1", first)).id();
        copy(first, second);

        assertThat(use(config("hv1", second)).id()).isEqualTo(id);
        assertThat(use(config("hv1", first)).id()).isNotEqualTo(id);
    }

    @Test
    void aFolderThatIsOlderThanIdentitiesTakesThePlaceOfANodeWithoutOne() throws IOException {
        Path used = Files.createDirectories(folder.resolve("old"));
        Files.createFile(used.resolve("lease"));

        assertThat(use(config("hv1", used)).replaces()).contains("");
        assertThat(use(config("hv1", used)).replaces())
                .as("until it has joined")
                .contains("");
        assertThat(use(config("hv1", folder.resolve("new"))).replaces()).isEqualTo(Optional.empty());
    }
}
