package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Two hosts with a witness fail in turn, in every way, and nobody gives a command. */
@WithClusters
@Tag("campaign")
@Isolated("it measures time")
class HypervFailoverAgainTest {
    private static final List<String> VMS = List.of("plain", "tpm", "backed-up");

    private enum Failure {
        DEAD,
        CUT_OFF,
        WITHOUT_AGENT,
        WITHOUT_SHARE,
        UNABLE_TO_START
    }

    private HypervCluster cluster;
    private List<ProcessHandle> frozen = List.of();

    @Test
    @Timeout(1140)
    void theTenthFailoverWorksLikeTheFirst(Clusters clusters) throws Exception {
        cluster = clusters.hyperv(0, Duration.ofSeconds(15), "--witness");
        cluster.run("config set failover.quarantineAfter=0 health.storageWait=5s --yes");
        cluster.control("host?host=hv2&keys-of=hv1");
        for (String vm : VMS) {
            cluster.add(vm, "node1", vm.equals("tpm") ? "&with=tpm" : "");
            cluster.run("vm set " + vm + " protection=highly-available maxRestarts=1 maxRelocates=10 --yes");
        }
        try {
            // Five kinds and two hosts, so each host fails once in each way.
            for (int round = 0; round < 10; round++) {
                failOver(Failure.values()[round % Failure.values().length], 1 + round % 2, 2 - round % 2);
            }
        } finally {
            thaw();
        }
    }

    private void thaw() {
        if (!frozen.isEmpty()) {
            Signals.send("CONT", frozen);
            frozen = List.of();
        }
    }

    private void failOver(Failure failure, int from, int to) throws IOException, InterruptedException {
        String node = "node" + from;
        String host = HypervCluster.hostOf(node);
        awaitHealthy();
        cluster.control("vm/backup?vm=backed-up&step=read&host=" + host);

        Instant failed = Instant.now();
        fail(failure, node, host);
        for (String vm : VMS) {
            cluster.until(() ->
                    assertThat(cluster.truth(vm)).as("%s after %s", vm, failure).endsWith("HV" + to));
        }
        Instant returned = Instant.now();
        repair(failure, node, host);
        awaitHealthy();

        Duration healing = Duration.between(returned, Instant.now());
        System.out.printf(
                "%s %s: all VMs ran after %d s, and the cluster was Healthy %d s after the return%n",
                host, failure, Duration.between(failed, returned).toSeconds(), healing.toSeconds());
        assertThat(healing).as(cluster::story).isLessThan(Duration.ofMinutes(1));
        assertThat(cluster.report("truth")).noneMatch(line -> line.startsWith("LOST"));
    }

    private void awaitHealthy() {
        cluster.until(() -> assertThat(cluster.tryRun("validate").code()).isZero());
        cluster.until(() -> assertThat(cluster.tryRun("status").code()).isZero());
    }

    private void fail(Failure failure, String node, String host) throws IOException, InterruptedException {
        switch (failure) {
            case DEAD -> cluster.crash(node);
            case CUT_OFF -> {
                // Nobody hears its agent or its server. Its watchdog process goes on.
                frozen = cluster.processes(node).stream()
                        .filter(process -> !isWatchdog(process))
                        .toList();
                Signals.send("STOP", frozen);
                cluster.forbidStandIn(node);
                setShare(host, false);
            }
            case WITHOUT_AGENT -> {
                cluster.killAgent(node);
                cluster.forbidStandIn(node);
            }
            case WITHOUT_SHARE -> setShare(host, false);
            case UNABLE_TO_START -> {
                cluster.control("misbehave?name=start-fails&host=" + host);
                onAll("vm/crash?host=" + host);
            }
        }
    }

    private static boolean isWatchdog(ProcessHandle process) {
        return process.info().arguments().map(List::of).orElse(List.of()).contains("guard");
    }

    private void repair(Failure failure, String node, String host) throws IOException, InterruptedException {
        switch (failure) {
            case DEAD -> cluster.revive(node);
            case CUT_OFF -> {
                setShare(host, true);
                endBackup(host);
                thaw();
            }
            case WITHOUT_AGENT -> {
                endBackup(host);
                cluster.startAgent(node);
            }
            case WITHOUT_SHARE -> {
                setShare(host, true);
                endBackup(host);
            }
            case UNABLE_TO_START -> {
                // Nothing else would show that it is mended, so it would be distrusted for ten minutes.
                cluster.control("misbehave?name=start-fails&on=false&host=" + host);
                cluster.crash(node);
                cluster.revive(node);
            }
        }
    }

    /** The backup program on a living host goes on to its end, and has that host merge its checkpoint. */
    private void endBackup(String host) throws IOException, InterruptedException {
        cluster.control("vm/backup?vm=backed-up&step=done&host=" + host);
    }

    private void setShare(String host, boolean isThere) throws IOException, InterruptedException {
        onAll("vm/stall?host=" + host + "&on=" + !isThere);
        cluster.control("misbehave?name=storage-gone&host=" + host + "&on=" + !isThere);
    }

    private void onAll(String request) throws IOException, InterruptedException {
        for (String vm : VMS) {
            cluster.control(request + "&vm=" + vm);
        }
    }
}
