package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.storage.GuestTicks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A secured cluster on two emulated nodes of a Windows failover cluster. Windows has a witness, and Drover none.
 */
final class TwoWindowsNodes {
    static final List<String> NAMES = List.of("node1", "node2");

    /** Each role's own node. Drover's name for Dev/Test differs from that in Hyper-V. */
    private static final Map<String, String> ROLES =
            new TreeMap<>(Map.of("DC01", "node1", "SQL01", "node1", "ERP", "node2", "Dev/Test", "node2"));

    private final HypervCluster cluster;
    private final Inbox inbox;
    private final MockWindowsUpdate updates;
    private final Path folder;

    TwoWindowsNodes(Clusters clusters) throws IOException, InterruptedException {
        folder = clusters.folder();
        updates = new MockWindowsUpdate(Files.createDirectory(folder.resolve("updates")));
        cluster = clusters.hyperv(
                0,
                Duration.ofSeconds(30),
                updates.withCommands("--tls", "--nodes", "2", "--windows-cluster", "--start-timeout", "210s"));
        for (Map.Entry<String, String> role : ROLES.entrySet()) {
            addRole(role.getKey(), role.getValue(), "");
        }
        inbox = clusters.closeLater(new Inbox(cluster));
        inbox.subscribe(folder);
    }

    HypervCluster cluster() {
        return cluster;
    }

    Inbox inbox() {
        return inbox;
    }

    MockWindowsUpdate updates() {
        return updates;
    }

    Path folder() {
        return folder;
    }

    Browser browser() {
        return Browser.of(cluster, "windows-cluster.test.js");
    }

    /** Takes further parameters of the emulator's request, such as {@code &priority=3000}. */
    void addRole(String vm, String node, String policy) throws IOException, InterruptedException {
        cluster.create(vm, node, "&mib=1024&folder=C:\\ClusterStorage\\Volume1\\" + vm.replace('/', '-'));
        cluster.control("cluster/role?vm=" + vm + "&name=" + vm + policy);
    }

    /** Returns the roles that run on a node, by the account of Windows. */
    List<String> rolesOn(String node) throws IOException, InterruptedException {
        return cluster.report("cluster/state").stream()
                .filter(line -> line.startsWith("role ") && line.endsWith(HypervCluster.hostOf(node) + " ONLINE"))
                .map(line -> line.split(" ", -1)[1])
                .toList();
    }

    /** Returns how often each role was restarted, by its guest's own account. */
    Map<String, Long> restarts() {
        GuestTicks truth = cluster.truth();
        assertThat(truth.doubles()).isEmpty();
        return ROLES.keySet().stream()
                .collect(Collectors.toMap(
                        role -> role,
                        role -> truth.restarts(EmulatedHosts.spec(role).id())));
    }

    /** Ends what an update has left behind, and waits until the status is healthy with each role on its own node. */
    void makeSound() throws IOException {
        updates.clear();
        cluster.until(() -> {
            Command.Result status = cluster.tryRun("status");
            if (status.code() != 0) {
                // Each is refused if there is nothing to do.
                var _ = cluster.tryRun("rolling-update cancel --yes");
                var _ = cluster.tryRun("rolling-update dismiss node1 --yes");
                var _ = cluster.tryRun("rolling-update dismiss --yes");
            }
            if (status.out().matches("(?s).*\\nnode1 +Paused.*")) {
                var _ = cluster.tryRun("node resume node1 --failback immediate --wait");
            }
            for (Map.Entry<String, String> role : ROLES.entrySet()) {
                if (!rolesOn(role.getValue()).contains(role.getKey())) {
                    var _ = cluster.tryRun("vm migrate " + role.getKey() + " --to " + role.getValue() + " --wait");
                }
            }
            assertThat(status.code()).as("the exit code of the status").isZero();
            ROLES.forEach((role, node) ->
                    assertThat(status.out()).containsPattern(role.replace('/', '_') + "\\S* +Running +" + node));
            assertThat(rolesOn("node1")).contains("DC01", "SQL01");
            // A role that has just arrived is not checked until its new host has read it.
            assertThat(cluster.tryRun("validate").out()).doesNotContain("not been read");
        });
        inbox.clear();
    }
}
