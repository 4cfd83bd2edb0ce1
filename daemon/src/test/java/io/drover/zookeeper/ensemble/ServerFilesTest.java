package io.drover.zookeeper.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.config.ZooKeeperConfig.EmbeddedServer;
import io.drover.config.ZooKeeperConfig.ServerAddress;
import io.drover.zookeeper.ServerList;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServerFilesTest {
    private static final EmbeddedServer SERVER = server(2, 100);

    @TempDir
    private Path directory;

    @Test
    void onlyTheConfiguredAddressesAreBound() throws IOException {
        Properties properties = load(new ServerFiles(directory).write(SERVER));

        assertThat(properties.getProperty("server.2")).isEqualTo("10.0.0.2:102:202;10.0.0.2:302");
        assertThat(properties.getProperty("quorumListenOnAllIPs")).isEqualTo("false");
        assertThat(properties.getProperty("clientPort")).isNull();
        assertThat(properties.getProperty("admin.enableServer")).isEqualTo("false");
        assertThat(directory.resolve("myid")).hasContent("2");
    }

    @Test
    void anAddressOfSixIsWrittenInBrackets() throws IOException {
        EmbeddedServer server = new EmbeddedServer(1, Map.of(1, new ServerAddress("fd00::1", 1, 2, 3)));

        assertThat(load(new ServerFiles(directory).write(server)).getProperty("server.1"))
                .isEqualTo("[fd00::1]:1:2;[fd00::1]:3");
    }

    @Test
    void whatTheEnsembleWasReconfiguredToIsKept() throws IOException {
        Path configuration = new ServerFiles(directory).write(SERVER);
        Path reconfigured = Files.writeString(directory.resolve("zoo.cfg.dynamic.7"), "server.2=other\n");
        Files.writeString(configuration, "dynamicConfigFile=" + reconfigured + "\n", StandardOpenOption.APPEND);

        Properties properties = load(new ServerFiles(directory).write(SERVER));

        assertThat(properties.getProperty("dynamicConfigFile")).isEqualTo(reconfigured.toString());
        assertThat(properties.getProperty("server.2")).isNull();
        assertThat(properties.getProperty("tickTime")).isEqualTo("1000");
    }

    @Test
    void otherServersThanAtTheLastStartCount() throws IOException {
        Path configuration = new ServerFiles(directory).write(SERVER);
        Path reconfigured = Files.writeString(directory.resolve("zoo.cfg.dynamic.7"), "server.2=other\n");
        Files.writeString(configuration, "dynamicConfigFile=" + reconfigured + "\n", StandardOpenOption.APPEND);

        Properties properties = load(new ServerFiles(directory).write(server(2, 500)));

        assertThat(properties.getProperty("dynamicConfigFile")).isNull();
        assertThat(properties.getProperty("server.1")).startsWith("10.0.0.1:501:");
    }

    @Test
    void aServerThatIsNotOfTheEnsembleIsRefused() {
        assertThatThrownBy(() -> new ServerFiles(directory).write(server(4, 100)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("ZooKeeper server id: 4 (expected: one of [1, 2, 3])");
    }

    private static EmbeddedServer server(int id, int ports) {
        return new EmbeddedServer(id, Map.of(1, address(1, ports), 2, address(2, ports), 3, address(3, ports)));
    }

    private static ServerAddress address(int id, int ports) {
        return new ServerAddress("10.0.0." + id, ports + id, ports + 100 + id, ports + 200 + id);
    }

    private static Properties load(Path file) throws IOException {
        Properties properties = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            properties.load(in);
        }
        return properties;
    }

    @Test
    void managedServerWithoutDataStartsFromTheKnownMembers() throws IOException {
        EmbeddedServer founder = new EmbeddedServer(1, Map.of(1, address(1, 100)), Optional.of(Duration.ofMinutes(15)));
        ServerFiles files = new ServerFiles(directory.resolve("zookeeper"));
        ServerList known = new ServerList(
                0x300000009L, new TreeMap<>(Map.of(7, address(7, 100), 8, new ServerAddress("fd00::8", 1, 2, 3))));
        files.known(founder).write(known);

        Path servers = Path.of(load(files.write(founder)).getProperty("dynamicConfigFile"));

        assertThat(files.known(founder).read()).contains(known);
        assertThat(servers).hasFileName("zoo.cfg.dynamic.300000008");
        assertThat(load(servers)).containsOnlyKeys("server.1", "server.7", "server.8");
        assertThat(directory.resolve("zookeeper/version-2/acceptedEpoch")).hasContent("3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"zoo.cfg", "servers.given", "zoo.cfg.dynamic.300000009"})
    void damagedConfigurationIsRestoredWithTheCurrentMembers(String name) throws IOException {
        for (String damage : List.of("", "\0\0\0\0", "\\u12", "server.1=10.0.")) {
            Path folder = Files.createTempDirectory(directory, "server");
            ServerFiles files = reconfigured(folder);
            Files.writeString(folder.resolve(name), damage);
            DataLoss loss = new DataLoss(folder, () -> {});

            files.repair(SERVER, loss);

            assertThat(loss.isPending()).isFalse();
            assertThat(load(Path.of(load(files.write(SERVER)).getProperty("dynamicConfigFile"))))
                    .containsOnlyKeys("server.2", "server.7");
        }
    }

    @Test
    void membershipWithoutAnIntactCopyIsALossOfUnknownExtent() throws IOException {
        Path folder = directory.resolve("zookeeper");
        ServerFiles files = reconfigured(folder);
        Files.writeString(folder.resolve("zoo.cfg.dynamic.300000009"), "");
        Files.writeString(directory.resolve("zookeeper.members"), "");
        DataLoss loss = new DataLoss(folder, () -> {});

        files.repair(SERVER, loss);

        assertThat(loss.isPending()).isTrue();
        assertThat(loss.isExtentKnown()).isFalse();
        assertThat(load(files.write(SERVER))).containsKeys("server.1", "server.2", "server.3");
    }

    @Test
    void theOnlyMemberStillKnowsTheServersThatHaveLeft() throws IOException {
        ServerFiles files = new ServerFiles(directory.resolve("zookeeper"));

        files.force(new ServerList(0x300000009L, new TreeMap<>(Map.of(2, address(2, 100)))), SERVER);

        assertThat(files.peers(SERVER)).containsOnlyKeys(1, 2, 3);
    }

    @Test
    void thePeersThatTheAgentHasNotedReplaceThoseOfTheConfiguration() throws IOException {
        Path folder = directory.resolve("zookeeper");

        reconfigured(folder).noteOffered(new TreeMap<>(Map.of(2, address(2, 100), 9, address(9, 100))));

        assertThat(new ServerFiles(folder).peers(SERVER)).containsOnlyKeys(2, 9);
    }

    private static ServerFiles reconfigured(Path folder) throws IOException {
        ServerFiles files = new ServerFiles(folder);
        files.force(
                new ServerList(0x300000009L, new TreeMap<>(Map.of(2, address(2, 100), 7, address(7, 100)))), SERVER);
        return files;
    }
}
