package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A good update needs no person, and a bad one stops at the first host. The steps that count messages come first,
 * because the end of an earlier step's problem is a message too.
 */
interface WindowsPatchSteps {
    /** A busy machine needs over a minute to start a host's processes, so the steps only print how soon a cause is named. */
    Duration LIMIT = Duration.ofMinutes(4);

    TwoWindowsNodes nodes();

    HypervCluster cluster();

    @Test
    @Order(10)
    default void theFirstPatchNightNeedsNoPersonAndSendsOneMessage() throws Exception {
        Map<String, Long> restarts = nodes().restarts();
        nodes().updates().offer("KB5000001");

        new Procedure(cluster(), "failover-clustering: The first patch night").follow();

        for (String node : TwoWindowsNodes.NAMES) {
            awaitRebootCommand(node);
            nodes().updates().keep(node);
            cluster().reboot(node);
        }

        nodes().inbox().awaitMessageWith("node1", "node2", "KB5000001");
        assertThat(cluster().run("rolling-update status"))
                .containsPattern("node1 +Done\\s.*\\s*node2 +Done")
                .containsPattern("node1 took .* still pending: none, test VM: started, migration back: worked")
                .containsPattern("node2 took .* still pending: none, test VM: started, migration back: worked");
        cluster().until(() -> cluster().run("status"));
        assertThat(nodes().updates().commands())
                .containsExactly("update node1", "reboot node1", "update node2", "reboot node2");
        assertThat(nodes().rolesOn("node1")).containsExactlyInAnyOrder("DC01", "SQL01");
        assertThat(nodes().restarts()).isEqualTo(restarts);
        assertThat(nodes().inbox().messages()).singleElement().asString().doesNotContain("WARNING", "CRITICAL");
        nodes().browser().passes("a good update leaves the cluster green, and its past without an outage");
    }

    @Test
    @Tag("long")
    @Order(11)
    default void aPatchThatBreaksMigrationsReachesOneHostAndSendsOneMessage() throws Exception {
        String cause = "no VM could migrate back";

        whileBroken(Misbehaviour.INCOMING_MIGRATION_FAILS, cause, () -> {
            nodes().inbox().awaitMessageWith("node1", cause);
            assertThat(nodes().inbox().messages()).hasSize(1);
        });
    }

    @Test
    @Tag("long")
    @Order(12)
    default void aPatchThatBreaksStartsReachesOneHost() throws Exception {
        whileBroken(
                Misbehaviour.WORKER_START_FAILS,
                "a test VM no longer starts",
                () -> assertThat(cluster().status()).contains("failed to start worker process"));
    }

    @Test
    @Tag("long")
    @Order(13)
    default void aPatchThatWindowsTakesBackReachesOneHost() throws Exception {
        Map<String, Long> restarts = patchFirstHost();

        rebootAndAwait("an update was taken back, and is pending again: KB5000002");

        assertThatTheOtherHostIsSpared(restarts);
    }

    @Test
    @Tag("long")
    @Order(14)
    default void anUpdateIsScheduledAndCancelledAndSoIsAWindow() throws Exception {
        // The manual's hours would begin the update if the test ran during them.
        LocalTime later = LocalTime.now(ZoneId.systemDefault()).plusHours(6).truncatedTo(ChronoUnit.MINUTES);

        String hours = later + "-" + later.plusHours(4) + " " + ZoneId.systemDefault();

        new Procedure(cluster(), "maintenance: Schedule rolling updates")
                .with("--at 02:00 --until 06:00", "--at " + later + " --until " + later.plusHours(4))
                .with("02:00-06:00 Europe/Berlin", hours)
                .after(
                        "--at",
                        _ -> assertThat(cluster().run("rolling-update status"))
                                .contains("scheduled for", later.toString()))
                .after(
                        "2nd tue",
                        _ -> assertThat(cluster().run("config get maintenance.window"))
                                .contains(later + "-"))
                .follow();

        assertThat(cluster().run("config get maintenance.window")).doesNotContain(later + "-");
        assertThat(nodes().updates().commands()).isEmpty();
    }

    /** Installs a patch with this effect, and makes further checks before the host is repaired. */
    private void whileBroken(Misbehaviour effect, String cause, Runnable checks) throws Exception {
        Map<String, Long> restarts = patchFirstHost();
        nodes().updates().keep("node1");
        String request = "misbehave?host=hv1&name=" + effect.commandName();
        cluster().control(request);
        try {
            rebootAndAwait(cause);
            assertThatTheOtherHostIsSpared(restarts);
            checks.run();
        } finally {
            cluster().control(request + "&on=false");
        }
    }

    /** Returns the roles' restarts before the update, once node1 is to reboot. */
    private Map<String, Long> patchFirstHost() throws Exception {
        Map<String, Long> restarts = nodes().restarts();
        nodes().updates().offer("KB5000002");
        new Procedure(cluster(), "maintenance: Run a rolling update")
                .with("--nodes hv2", "--nodes node1,node2")
                .follow();
        awaitRebootCommand("node1");
        return restarts;
    }

    private void awaitRebootCommand(String node) throws Exception {
        cluster().until(LIMIT, () -> assertThat(nodes().updates().commands()).contains("reboot " + node));
        assertThat(nodes().rolesOn(node)).as("the roles of a host that reboots").isEmpty();
    }

    private void rebootAndAwait(String cause) throws Exception {
        cluster().reboot("node1");
        Instant poweredOn = Instant.now();
        cluster().until(LIMIT, () -> assertThat(cluster().status()).contains(cause));
        System.out.printf(
                "%d s after the host was powered on, the status said: %s%n",
                Duration.between(poweredOn, Instant.now()).toSeconds(), cause);
    }

    private void assertThatTheOtherHostIsSpared(Map<String, Long> restarts) throws Exception {
        cluster()
                .until(() -> assertThat(
                                cluster().tryRun("rolling-update status").out())
                        .containsPattern("node1 +Failed")
                        .containsPattern("node2 +Waiting +stopped"));
        assertThat(nodes().updates().commands()).containsExactly("update node1", "reboot node1");
        assertThat(nodes().restarts()).isEqualTo(restarts);
    }
}
