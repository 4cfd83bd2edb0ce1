package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.api.notify.Notification;
import io.drover.model.event.Severity;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an administrator is told when a host of a simulated cluster dies. */
class FailoverMessageTest {
    @TempDir
    private Path folder;

    /** One of the three hosts is the coordinator. */
    @ParameterizedTest
    @CsvSource({"node1, node2, node3", "node2, node3, node1", "node3, node1, node2"})
    void oneMessageSaysWhichVmsRestartedWhereAndWhichAreDown(String lost, String second, String third) {
        Onlooker onlooker = play("""
                name: a host dies
                nodes: {count: 3, memory: 64GiB, cpus: 16, fencing: none}
                vms:
                  - {name: db, memory: 4GiB, owner: %1$s, state: running, possibleOwners: [%1$s, %2$s]}
                  - {name: web, memory: 4GiB, owner: %1$s, state: running, possibleOwners: [%1$s, %3$s]}
                  - {name: cad, memory: 4GiB, owner: %1$s, state: running, possibleOwners: [%1$s]}
                timeline:
                  - {at: 30s, power: {node: %1$s, on: false}}
                until: 240s
                """.formatted(lost, second, third));

        String title = lost + " is down: 2 VMs restarted, 1 still down";
        assertThat(onlooker.sent()).map(Notification::title).containsExactly("[test] CRITICAL: " + title);
        assertThat(onlooker.sent().get(0).text().lines())
                .contains(
                        "  still down: cad",
                        "  now running on " + second + ": db",
                        "  now running on " + third + ": web");
        assertThat(onlooker.loggedProblems()).singleElement().satisfies(event -> {
            assertThat(event.severity()).isEqualTo(Severity.ERROR);
            assertThat(event.text()).startsWith(title);
        });
    }

    private Onlooker play(String scenario) {
        Onlooker onlooker = new Onlooker(folder);
        assertThat(onlooker.apply(scenario).get("decisions")).anyMatch(line -> line.contains("NODE_FENCED ERROR"));
        return onlooker;
    }
}
