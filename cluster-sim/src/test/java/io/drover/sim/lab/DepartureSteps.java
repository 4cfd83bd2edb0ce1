package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hosts go for good, until one is left. */
interface DepartureSteps extends OnJoinedHosts {
    @Test
    @Tag("long")
    @Order(Journey.LAST)
    default void aRevokedNodeLosesItsLeaseAndItsServer() throws Exception {
        HypervCluster cluster = cluster();
        hosts().place(DB, "node1");
        hosts().place(WEB, "node1");

        // Later keys of node1 would refuse to talk to the revoked server.
        SSLContext keys = hosts().server("node1").currentKeys();

        cluster.run("certs revoke node3 --force");

        cluster.until(() -> assertThat(hosts().server("node3").answer(keys)).contains("not currently serving"));

        cluster.awaitStatus("node3 +Down");
        hosts().cutPower("node3");
        procedure("hosts: Evict a failed host").with("hv5", "node3").follow();
        hosts().uninstall("node3");
    }

    @Test
    @Tag("long")
    @Order(Journey.LAST + 1)
    default void hostsLeaveForGoodAlthoughTheCommandIsInterrupted() throws Exception {
        HypervCluster cluster = cluster();
        hosts().place(DB, "node2");
        long restarts = restarts(DB);

        for (String node : hosts().nodesBut("node1").reversed()) {
            leave(node);
        }

        cluster.until(() -> assertThat(hosts().server("node1").knownMembers()).hasSize(1));
        cluster.awaitStatus("1 of 1 answer");
        cluster.awaitRunning(DB, "node1");
        assertThat(restarts(DB)).isEqualTo(restarts);
        assertThat(cluster.tryRun(leaving("node1") + " --yes").err()).contains("no other host");
    }

    private void leave(String node) throws Exception {
        HypervCluster cluster = cluster();
        assertThat(cluster.run(leaving(node) + " --dry-run")).contains("drain " + node, "nothing was changed");
        try (var _ = cluster.start(leaving(node).split(" ", -1))) {
            cluster.until(() -> assertThat(cluster.dataFolder(node)).isDirectoryContaining("regex:.*/(leaving|left)"));
        }
        hosts().awaitAgentExit(node);

        // The second run finishes the work, and a third finds none.
        assertThat(cluster.run(leaving(node) + " --limit=2m")).contains("was evicted; uninstall");
        assertThat(procedure("hosts: Evict a running host")
                        .with("C:\\ProgramData\\Drover\\agent.yaml", cluster.configOf(node))
                        .follow())
                .contains("was evicted; uninstall");

        cluster.until(() -> assertThat(cluster.run("certs list").lines())
                .filteredOn(line -> line.contains(node) && !line.contains(JoinedHosts.ADMINISTRATOR))
                .as("certificates of " + node + ", and whether they are revoked")
                .hasSizeGreaterThanOrEqualTo(2)
                .allSatisfy(line -> assertThat(line).endsWith("yes")));
        Command.Result agent = cluster.droverProcess("agent", "--config=" + cluster.configOf(node));
        assertThat(agent.code()).as(agent.all()).isEqualTo(3);
        hosts().uninstall(node);
    }

    private String leaving(String node) {
        return "node leave --for-good --config=" + cluster().configOf(node);
    }
}
