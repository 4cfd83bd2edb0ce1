package io.drover.zookeeper.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real servers that end one after the other, and return. */
@Tag("integration")
@Tag("extended")
class ServerMembershipTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    private Path directory;

    private TestEnsemble ensemble;

    @BeforeEach
    void start() {
        ensemble = TestEnsemble.start(directory, 3);
    }

    @AfterEach
    void end() {
        ensemble.close();
    }

    private void leave(int id) throws IOException {
        EnsembleServer.leavesAtItsEnd(directory.resolve("server" + id));
        ensemble.stop(id);
    }

    private Optional<String> mode(int id) {
        return TestEnsemble.mode(ensemble.servers().get(id));
    }

    private interface Question<T> {
        T ask(ZooKeeper client) throws KeeperException, InterruptedException;
    }

    private <T> T ask(int id, Question<T> question) throws Exception {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper(
                ServerProperties.client(ensemble.servers().get(id)), 5000, event -> connected.countDown());
        try {
            assertThat(connected.await(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
            return question.ask(client);
        } finally {
            client.close();
        }
    }

    private boolean isThere(int id) throws Exception {
        return ask(id, client -> client.exists("/alone", false) != null);
    }

    private List<String> members(int id) throws Exception {
        String config = ask(id, client -> new String(client.getConfig(false, new Stat()), StandardCharsets.UTF_8));
        return config.lines()
                .filter(line -> line.startsWith("server."))
                .map(line -> line.substring(0, line.indexOf('=')))
                .sorted()
                .toList();
    }

    @Test
    void theLastServerGoesOnByItself() throws Exception {
        leave(1);
        assertThat(members(3)).as("two of three are enough").hasSize(3);
        leave(2);

        await().atMost(LIMIT).until(() -> mode(3).equals(Optional.of("leader")));
        ask(3, client -> client.create("/alone", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        assertThat(members(3)).containsExactly("server.3");

        ensemble.restart(1);
        ensemble.restart(2);
        ensemble.awaitServing();
        await().atMost(LIMIT).until(() -> members(1).size() == 3);
        assertThat(isThere(2)).isTrue();
        ensemble.stop(3);
        await().atMost(LIMIT).until(() -> ensemble.leader().isPresent());
    }

    @Test
    void thoseThatLeftAreNoEnsembleWithoutTheLast() throws Exception {
        leave(1);
        leave(2);
        await().atMost(LIMIT).until(() -> mode(3).equals(Optional.of("leader")));
        ask(3, client -> client.create("/alone", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        ensemble.stop(3);

        ensemble.restart(1);
        ensemble.restart(2);
        await().during(Duration.ofSeconds(6)).atMost(LIMIT).until(() -> mode(1).isEmpty() && mode(2).isEmpty());

        ensemble.restart(3);
        ensemble.awaitServing();
        assertThat(isThere(1)).isTrue();
    }
}
