package io.drover.zookeeper.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.config.ZooKeeperConfig.EmbeddedServer;
import io.drover.engine.ensemble.ServerCondition;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/** Real servers that start with less than they had acknowledged. */
@Tag("integration")
@Tag("extended")
class DamagedServerTest {
    private static final ServerProbe PROBE = new ServerProbe(Optional.empty(), Duration.ofSeconds(2));

    @TempDir
    private Path directory;

    private TestEnsemble ensemble;

    @AfterEach
    void stop() {
        ensemble.close();
    }

    @Test
    void damagedServerRejectsAnOutdatedLeaderAndFollowsAnUpToDateOne() throws IOException {
        ensemble = TestEnsemble.start(directory, 3);
        create(1, "early");
        create(1, "middle");
        ensemble.stop(1);
        create(2, "late");
        List.of(2, 3).forEach(ensemble::stop);
        zeroLogFrom(2, "middle");

        List.of(1, 2).forEach(ensemble::restart);
        awaitCondition(1, ServerCondition.INTACT);
        awaitCondition(2, ServerCondition.DAMAGED);
        assertNobodyServes();
        assertThat(forcing(2).plan().orElseThrow().after().servers()).containsOnlyKeys(1);

        ensemble.stop(1);
        ensemble.restart(3);
        awaitRecords(2, "early", "middle", "late");
        awaitCondition(2, ServerCondition.INTACT);

        ensemble.stop(3);
        ensemble.restart(1);
        awaitRecords(1, "early", "middle", "late");
    }

    @Test
    void serverThatCannotTellWhatItLostWaitsForAMajorityOfOthers() throws IOException {
        ensemble = TestEnsemble.start(directory, 3);
        create(3, "early");
        List.of(3, 2).forEach(ensemble::stop);
        try (Stream<Path> files = Files.walk(folder(3))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.writeString(file, "not what the server has written here");
            }
        }

        ensemble.restart(3);
        awaitCondition(3, ServerCondition.DAMAGED);
        assertNobodyServes();

        ensemble.restart(2);
        awaitRecords(3, "early");
        ensemble.stop(3);
        ensemble.stop(2);
        ensemble.restart(3);
        awaitRecords(3, "early");
    }

    @Test
    void singleServerLosesChangesOnlyWhenForced() throws IOException {
        ensemble = TestEnsemble.start(directory, 1);
        create(1, "early");
        create(1, "late");
        ensemble.stop(1);
        zeroLogFrom(1, "late");

        ensemble.restart(1);
        awaitCondition(1, ServerCondition.DAMAGED);
        assertNobodyServes();

        force(1);
        awaitRecords(1, "early");
    }

    @Test
    void forcingTheDamagedLastServerKeepsWhatThoseThatLeftHave() throws IOException {
        ensemble = TestEnsemble.start(directory, 2);
        create(1, "early");
        EnsembleServer.leavesAtItsEnd(folder(1));
        ensemble.stop(1);
        create(2, "late");
        ensemble.stop(2);
        zeroLogFrom(2, "early");
        List.of(1, 2).forEach(ensemble::restart);
        awaitCondition(1, ServerCondition.INTACT);
        awaitCondition(2, ServerCondition.DAMAGED);

        force(2);
        awaitRecords(2, "early");
    }

    @Test
    void damagedServersTellWhichHasMoreLeft() throws IOException {
        ensemble = TestEnsemble.start(directory, 2);
        List.of("early", "late", "last").forEach(name -> create(1, name));
        List.of(1, 2).forEach(ensemble::stop);
        zeroLogFrom(1, "late");
        zeroLogFrom(2, "last");
        List.of(1, 2).forEach(ensemble::restart);
        List.of(1, 2).forEach(id -> awaitCondition(id, ServerCondition.DAMAGED));

        assertThat(forcing(2).lastTransaction()).isGreaterThan(forcing(1).lastTransaction());
        force(2);
        awaitRecords(2, "early", "late");
    }

    private void force(int id) throws IOException {
        EnsembleForcing.Shrinking plan = forcing(id).plan().orElseThrow();
        ensemble.stop(id);
        forcing(id).carryOut(plan);
        ensemble.restart(id);
    }

    private Path folder(int id) {
        return directory.resolve("server" + id);
    }

    private EnsembleForcing forcing(int id) {
        return new EnsembleForcing(new EmbeddedServer(id, ensemble.servers()), folder(id), Optional.empty());
    }

    /** ZooKeeper by itself would take this for the end of the log. */
    private void zeroLogFrom(int id, String name) throws IOException {
        try (Stream<Path> files = Files.list(folder(id).resolve("version-2"))) {
            for (Path log : files.filter(file -> file.getFileName().toString().startsWith("log."))
                    .toList()) {
                try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
                    byte[] start = new byte[1 << 16];
                    int at = new String(start, 0, file.read(start), StandardCharsets.ISO_8859_1).indexOf("/" + name);
                    if (at >= 0) {
                        file.seek(at);
                        file.write(new byte[start.length]);
                    }
                }
            }
        }
    }

    private void assertNobodyServes() {
        retrying().during(Duration.ofSeconds(8)).until(() -> ensemble.leader().isEmpty());
    }

    private void awaitCondition(int id, ServerCondition condition) {
        retrying().until(() -> PROBE.conditions(ensemble.servers()).get(id) == condition);
    }

    private void create(int id, String name) {
        ask(id, client -> {
            if (client.exists("/" + name, false) == null) {
                client.create("/" + name, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
        });
    }

    private void awaitRecords(int id, String... names) {
        ask(
                id,
                client -> assertThat(client.getChildren("/", false))
                        .filteredOn(name -> !name.equals("zookeeper"))
                        .containsExactlyInAnyOrder(names));
    }

    private void ask(int id, ThrowingConsumer<ZooKeeper> question) {
        retrying().untilAsserted(() -> {
            ZooKeeper client =
                    new ZooKeeper(ServerProperties.client(ensemble.servers().get(id)), 20_000, event -> {});
            try {
                question.accept(client);
            } finally {
                client.close();
            }
        });
    }

    private static ConditionFactory retrying() {
        return await().atMost(Duration.ofSeconds(90))
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions();
    }
}
