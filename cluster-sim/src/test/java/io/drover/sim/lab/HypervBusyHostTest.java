package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.drover.sim.hyperv.host.EnabledState;
import io.drover.sim.hyperv.storage.GuestTicks;
import io.drover.sim.os.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A full host with the default settings, beside busy loops. The emulator has normal priority, like Hyper-V's services.
 * {@code -Ddrover.busy.seconds} sets for how long the host must keep its lease, and {@code -Ddrover.busy.loops} the load.
 */
@WithClusters
@Tag("campaign")
@Isolated("it keeps all processors busy")
class HypervBusyHostTest {
    private static final int VMS = 100;
    private static final Path OUTPUT = Path.of("target", "busy-host.txt");
    private static final int LOOPS = Integer.getInteger("drover.busy.loops", 8);
    private static final Duration BUSY = Duration.ofSeconds(Long.getLong("drover.busy.seconds", 30));

    private HypervCluster cluster;

    @Test
    @Timeout(3600)
    void keepsItsLeaseAndLosesNoGuestToAnIsolation(Clusters clusters) throws Exception {
        assumeTrue(Shell.output("nice", "-n", "-1", "nice").strip().equals("-1"), "raising a priority needs root");
        cluster = clusters.closeLater(
                new HypervCluster(clusters.folder(), Map.of("DROVER_SIM_EXPECTED_VMS", Integer.toString(VMS))));
        startAgentsLikeSystemd(clusters.folder().resolve("bin"));
        cluster.up(0);
        for (int i = 0; i < VMS; i++) {
            cluster.create("vm" + i, "node1", "&recovers=false");
        }
        cluster.run("vm add --all --protection highly-available --yes --timeout 3m");
        awaitAllRunning();

        for (int i = 0; i < LOOPS; i++) {
            Process loop = new ProcessBuilder("sh", "-c", "while kill -0 $PPID; do :; done").start();
            clusters.closeLater(loop::destroyForcibly);
        }
        Waits.pass(BUSY);
        List<String> changes = stateChanges();
        assertThat(changes).as(cluster::story).isEmpty();

        isolateUntilNoGuestRuns();

        awaitAllRunning();
        GuestTicks truth = cluster.truth();
        assertThat(truth.doubles()).isEmpty();
        assertThat(truth.vms()).hasSize(VMS).allMatch(vm -> truth.restarts(vm) == 0, "was not restarted");
        Files.writeString(
                OUTPUT,
                String.format(
                        Locale.ROOT,
                        """
        $ deploy/test HypervBusyHostTest -Ddrover.busy.seconds=%d -Ddrover.busy.loops=%d
        VMs on the host                  %d
        state changes under load         %d
        restarts after the isolation     %d
        """,
                        BUSY.toSeconds(),
                        LOOPS,
                        truth.vms().size(),
                        changes.size(),
                        truth.vms().stream().mapToLong(truth::restarts).sum()));
    }

    /** Replaces {@code setsid}. Linux may give each session an equal share, which would shield the agents from the loops. */
    private static void startAgentsLikeSystemd(Path programs) throws IOException {
        String nice = Files.readAllLines(Path.of("../deploy/systemd/drover-agent.service")).stream()
                .filter(line -> line.startsWith("Nice="))
                .findFirst()
                .orElseThrow()
                .substring("Nice=".length());
        Path starter = Files.writeString(programs.resolve("setsid"), "#!/bin/sh\nexec nice -n " + nice + " \"$@\"\n");
        assertThat(starter.toFile().setExecutable(true)).isTrue();
    }

    /** Freezes the other nodes until well after the lease has ended, when a guest that was not paused is turned off. */
    private void isolateUntilNoGuestRuns() throws Exception {
        List<ProcessHandle> others = new ArrayList<>(cluster.processes("node2"));
        others.addAll(cluster.processes("node3"));
        Signals.send("STOP", others);
        await("the end of the lease")
                .atMost(Lab.LIMIT)
                .ignoreException(NoSuchElementException.class)
                .until(() -> cluster.leaseEnd("node1").plusSeconds(3).isBefore(Instant.now()));
        assertThat(cluster.report("states"))
                .hasSize(VMS)
                .extracting(line -> EnabledState.valueOf(line.split(" ", -1)[1]))
                .isSubsetOf(EnabledState.PAUSED, EnabledState.SAVING, EnabledState.SAVED);
        Signals.send("CONT", others);
    }

    private void awaitAllRunning() {
        cluster.until(() -> {
            assertThat(cluster.report("states"))
                    .filteredOn(line -> line.contains(" " + EnabledState.RUNNING + " "))
                    .hasSize(VMS);
            assertThat(cluster.vms())
                    .hasSize(VMS)
                    .allMatch(vm -> vm.path("state").asString().equals("Running"));
        });
    }

    private List<String> stateChanges() throws Exception {
        return cluster.report("touches").stream()
                .filter(line -> line.contains("CALLER RequestStateChange"))
                .toList();
    }
}
