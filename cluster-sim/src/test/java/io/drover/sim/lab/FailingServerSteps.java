package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One ZooKeeper server fails on a node that is otherwise well. These steps pass the time of the long lease before. */
interface FailingServerSteps extends OnJoinedHosts {
    @Test
    @Tag("long")
    @Order(3)
    default void aServerWithADamagedLogCopiesWhatItLostAndVotesAgain() throws Exception {
        EmbeddedZooKeeper server = hosts().server("node3");
        // A snapshot could replace all that the log had until now.
        cluster().run("rack set written-last node3");
        awaitEntry(server, "written-last");
        ProcessHandle before = server.process().orElseThrow();

        Signals.send("STOP", List.of(before));
        try {
            server.damageLog();
        } finally {
            before.destroyForcibly();
        }

        cluster().until(() -> {
            assertThat(server.folder().resolve("damaged")).isNotEmptyDirectory();
            assertThat(server.folder().resolve("server.log"))
                    .content()
                    .containsSubsequence("data is damaged", "has resynchronized its data, and votes again");
        });
        awaitEntry(server, "written-last");
        cluster().until(() -> cluster().run("rack remove written-last"));
    }

    @Test
    @Order(4)
    default void aHungServerIsShownUntilItServesAgain() {
        List<ProcessHandle> server = List.of(hosts().server("node3").process().orElseThrow());

        Signals.send("STOP", server);
        try {
            cluster().awaitStatus("(?s)node3.*its ZooKeeper server is not serving requests");
        } finally {
            Signals.send("CONT", server);
        }

        cluster()
                .until(() -> assertThat(cluster().status()).contains("3 Up").doesNotContain("is not serving requests"));
    }

    private void awaitEntry(EmbeddedZooKeeper server, String text) {
        cluster().until(() -> assertThat(server.entries().values()).anyMatch(data -> data.contains(text)));
    }
}
