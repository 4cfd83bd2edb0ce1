package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.hyperv.EmulatedHosts;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The agents report what goes wrong in their Windows cluster, even if one of the two has died. */
interface WindowsFaultSteps {
    TwoWindowsNodes nodes();

    HypervCluster cluster();

    /** One step has all faults, because a problem needs two readings. */
    @Test
    @Tag("long")
    @Order(Journey.LAST + 1)
    default void theAgentsInspectAndTheWebUiJudgeFaultsAlike() throws Exception {
        InspectVerdicts verdicts = new InspectVerdicts(cluster(), nodes().folder());
        assertThat(verdicts.awaitAgreement("a sound cluster"))
                .containsEntry("drain hv1", "yes")
                .containsEntry("reboot hv1", "yes")
                .containsEntry("loss hv1", "yes");

        change(
                "cluster?repair=0&repairs=hanging",
                "cluster/repair?host=hv2",
                "cluster/witness?state=failed",
                "cluster/role/fail?vm=SQL01");
        try {
            cluster().awaitStatus("witness of .* has failed");
            // The agents have seen the drains of earlier steps, and for five minutes take a repair for their
            // consequence.
            assertThat(verdicts.awaitAgreement("a cluster with faults", "problem no_redundancy"))
                    .containsEntry("drain hv1", "no")
                    .containsEntry("reboot hv1", "no")
                    .containsEntry("loss hv1", "no");
            nodes().browser()
                    .passes(
                            "a failed role is a problem, and stays on its host",
                            "a repair is shown with its progress, and no host can be emptied meanwhile",
                            "the failed witness of two nodes is critical, and no role is called protected");
        } finally {
            change("cluster?repair=1&repairs=usual", "cluster/witness?state=online", "vm/state?vm=SQL01&to=running");
        }
    }

    private void change(String... requests) throws Exception {
        // Agents read a signal at once when it is no longer ignored, and otherwise within a minute.
        cluster().run("config set health.ignoredSignals=storage,pool,witness");
        for (String request : requests) {
            cluster().control(request);
        }
        cluster().run("config set health.ignoredSignals=");
    }

    @Test
    @Order(Journey.LAST + 2)
    default void whenANodeDiesTheOtherShowsItAndSendsOneAlert() throws Exception {
        Map<String, Long> before = nodes().restarts();
        int roles = cluster().vms().size();

        nodes().browser()
                .passes(
                        "the survivor of two hosts has no coordinator, and still shows the dead node and the roles",
                        "the survivor tells the incident");

        Command.Result status = cluster().tryRun("status");
        assertThat(status.code()).isNotZero();
        assertThat(status.out()).containsPattern("(?i)node +hv2 +down").containsPattern("(?i)role +ERP +online +hv1");
        assertThat(cluster().tryRun("incident").all()).containsPattern("Windows restarted .*ERP.* on node1");
        assertThat(nodes().restarts())
                .containsEntry("ERP", before.get("ERP") + 1)
                .containsEntry("DC01", before.get("DC01"));
        cluster().until(this::bothReportsHaveTheOutageOfTheLostRoleAlone);
        nodes().inbox().awaitMessageWith("CRITICAL", "2 is down");
        // The end of an earlier step's problem may have been sent meanwhile.
        List<String> alerts = nodes().inbox().messages().stream()
                .filter(message -> message.contains("2 is down"))
                .toList();
        assertThat(alerts).hasSize(1);

        Instant witnessLost = Instant.now();
        nodes().browser().passes("without its witness too, the survivor says that all roles are off");
        cluster()
                .until(() -> assertThat(TruePast.of(cluster()).outages())
                        .filteredOn(outage -> outage.since().isAfter(witnessLost))
                        .hasSize(roles)
                        .allMatch(outage -> outage.cause().equals("windows_stopped")));
    }

    private void bothReportsHaveTheOutageOfTheLostRoleAlone() throws IOException {
        TruePast past = TruePast.of(cluster());
        List<TruePast.Told> told = past.outagesOf("");
        assertThat(told).map(TruePast.Told::vm).contains("ERP").doesNotContain("DC01");
        TruePast.Told erp = told.stream()
                .filter(outage -> outage.vm().equals("ERP"))
                .findFirst()
                .orElseThrow();
        Duration truth = TruePast.longestPause(
                cluster().truth().ticks(EmulatedHosts.spec("ERP").id()),
                erp.since().minusSeconds(30),
                Instant.now());

        assertThat(erp.length()).isCloseTo(truth, Duration.ofSeconds(8));
        assertThat(past.outages())
                .anyMatch(outage -> outage.vm().equals("ERP")
                        && outage.cause().equals("host_lost")
                        && outage.length().minus(erp.length()).abs().toSeconds() < 2);
    }
}
