package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The coordinator's host loses its power, once, and the operator asks what has happened. */
interface QemuHostLossSteps extends QemuSteps {

    /** It is the first of these steps, because the browser must be connected to the host before the loss. */
    @Test
    @Order(Journey.LAST)
    default void theWebUiOutlivesItsHostAndShowsTheFailover() throws Exception {
        browser(cluster().coordinator())
                .on("crash", _ -> cluster().loss())
                .passes(
                        "it goes on with another agent when its own dies",
                        "a failover is the first thing on the page, until it is dismissed");
    }

    @Test
    @Order(Journey.LAST + 1)
    default void theGuestOfALostHostRestartsOnceAndTheOthersDoNotNotice() {
        QemuHostLoss loss = cluster().loss();

        assertThat(loss.doubles()).isEmpty();
        cluster().assertUnharmedBut(loss.vm());
    }

    @Test
    @Order(Journey.LAST + 1)
    default void theLocksOfALostHostDoNotLookLikeAnOutageOfTheShare() {
        // After an outage of its share, a VM would wait for a minute.
        assertThat(cluster().loss().release()).isLessThan(Duration.ofSeconds(40));
    }

    @Test
    @Order(Journey.LAST + 1)
    default void validateHasForetoldTheFailoverAndWarnsOfTheNext() {
        QemuHostLoss loss = cluster().loss();

        assertThat(loss.validation().code()).as(loss.validation().all()).isZero();
        assertThat(loss.validation().out()).contains("4 of 4 VMs would fail over");
        assertThat(Statuses.on(lab().status(), loss.target())).contains(loss.vm());
        assertThat(exits(1, "validate").out()).contains("no quorum would be left without " + loss.target());
    }

    @Test
    @Order(Journey.LAST + 1)
    default void theIncidentTheStatusAndTheEventsTellOfTheLoss() {
        QemuHostLoss loss = cluster().loss();
        LabNode host = loss.host();
        String title = host + " is down: 2 VMs restarted";

        await().atMost(Lab.LIMIT).untilAsserted(() -> {
            assertThat(done("incident"))
                    .containsPattern(lost(host))
                    .containsPattern("proof .* " + host + ": is fenced")
                    .containsPattern(loss.vm() + " .* " + host + " .* " + loss.target());
            assertThat(exits(1, "status").out()).contains("critical: " + host + " is down", title, "now running on ");
            assertThat(done("events")).containsPattern("Error .* " + title);
        });
    }

    @Test
    @Order(Journey.LAST + 1)
    default void aSupportBundleHasTheIncidentAndNoCommandLine() throws IOException {
        QemuHostLoss loss = cluster().loss();
        Path zip = lab().root().resolve("bundle.zip");

        done(
                "support-bundle",
                zip.toString(),
                "--config",
                lab().node(loss.target()).config().toString());

        try (FileSystem bundle = FileSystems.newFileSystem(zip)) {
            assertThat(bundle.getPath("incident.txt")).content().containsPattern(lost(loss.host()));
            assertThat(bundle.getPath("agent.json"))
                    .content()
                    .contains("\"probes\"")
                    .doesNotContain("/bin/sh");
            assertThat(bundle.getPath("logs/guard/server.log")).exists();
            assertThat(bundle.getPath("missing.txt")).doesNotExist();
        }
    }

    @Test
    @Tag("long")
    @Order(Journey.LAST + 2)
    default void theHostReturnsAndTheOutageIsStillKnownAfterAllAgentsHaveRestarted() {
        QemuHostLoss loss = cluster().loss();

        lab().nodesBut(loss.host().name()).forEach(LabNode::killAgent);
        lab().nodes().forEach(LabNode::startAgent);
        cluster().awaitRestartedAgents();
        lab().awaitAllUp();

        await().atMost(Lab.LIMIT).untilAsserted(() -> {
            JsonNode uptime = new ObjectMapper()
                    .readTree(done("uptime", loss.vm(), "-o", "json"))
                    .at("/vms/0");
            assertThat(uptime.at("/all/unknown").asDouble()).as("%s", uptime).isPositive();
            assertThat(uptime.get("outages")).as("%s", uptime).anySatisfy(outage -> {
                assertThat(outage.get("cause").asString()).isEqualTo("host_lost");
                assertThat(outage.get("length").asDouble())
                        .isCloseTo(loss.outage().toMillis() / 1e3, within(8.0));
            });
        });
        assertThat(done("uptime", loss.vm(), "--csv", "outages")).contains(",unplanned,host_lost," + loss.host());
        assertThat(done("incident", "--list")).containsPattern(lost(loss.host()));
        cluster().assertUnharmedBut(loss.vm());
    }

    /** An incident may have lost other hosts too. */
    private static String lost(LabNode host) {
        return "the cluster lost [^;]*" + host;
    }
}
