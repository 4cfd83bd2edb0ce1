package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.storage.SharedStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

/** Agents, hosts and the share stop answering. */
interface SilentHostSteps {
    /** Its sparse memory files are far larger than the share. */
    long LARGE_MEMORY = 16L << 30;

    SambaSite site();

    HypervCluster cluster();

    @Test
    @Tag("long")
    default void theWatchdogProcessKeepsTheLeaseOfAHungCoordinatorAndEndsIt() throws Exception {
        String node = coordinator();
        site().add("kept", node, "");
        ProcessHandle agent = cluster().agent(node);
        Instant leaseEnd = cluster().leaseEnd(node);

        site().repairBy(() -> Signals.send("CONT", List.of(agent)));
        Signals.send("STOP", List.of(agent));
        cluster().until(() -> assertThat(LabNode.hasExited(agent)).isTrue());
        assertThat(Instant.now()).as("the end of the agent").isAfter(leaseEnd);
        cluster().startAgent(node);

        cluster().awaitAllUp();
        assertThat(coordinator()).isNotEqualTo(node);
        assertThat(site().history("kept")).isEqualTo("restarts 0 hosts " + HypervCluster.hostOf(node));
        assertThat(cluster().touches("kept"))
                .as(cluster()::story)
                .noneMatch(touch -> touch.contains("RequestStateChange"));
    }

    /** The server keeps the handles of the host, so no other host can start the VM. */
    @Test
    @Tag("long")
    default void aHangingShareRestartsNothing() throws Exception {
        site().set("health.storageWait", "3s");
        site().add("stalled", "node1", "");

        site().repairBy(() -> cluster().control("share/hang?on=false&host=hv1"));
        cluster().control("share/hang?host=hv1");
        cluster().awaitStatus(Pattern.quote(EmulatedHosts.SHARE));
        site().assertStays("stalled", "HV1 PAUSED", Duration.ofSeconds(8));
        cluster().control("share/hang?on=false&host=hv1");

        assertThat(site().history("stalled")).isEqualTo("restarts 0 hosts HV1");
    }

    /** The share is so slow that a copy of the VM's memory would never end. The failover also has to do without the KDC. */
    @Test
    default void aSilentHostKeepsItsVmUntilItsDeviceReportsItOff() throws Exception {
        String node = SambaSite.SWITCHED;
        site().add("large", node, "&mib=" + (LARGE_MEMORY >> 20));
        cluster().control("vm/checkpoint?standard=true&vm=large");
        site().repairBy(() -> cluster().control("share/rate?bytes=0"));
        cluster().control("share/rate?bytes=" + (128 << 10));
        site().silenceKdc();
        List<Path> memoryFiles = memoryFiles();
        Path orders = Files.writeString(site().file("orders"), "");

        site().repairBy(() -> cluster().crash(node));
        Signals.send("STOP", cluster().processes(node));
        site().awaitProblem("confirm-dead " + node);
        cluster().awaitField("large", "state", "Unmonitored");
        // An emulated guest would pause if its handles were closed.
        site().assertStays("large", "HV3 RUNNING", Duration.ofSeconds(8));

        cluster().crash(node);
        cluster().until(() -> assertThat(Files.readAllLines(orders)).hasSizeGreaterThan(1));
        site().assertStays("large", "HV3", Duration.ofSeconds(4));

        long traffic = traffic();
        site().repairBy(() -> site().setDevice("on"));
        site().setDevice("off");
        assertThat(site().history("large")).matches("restarts 1 hosts HV3>HV[12]");
        assertThat(traffic() - traffic)
                .as("bytes that the failover read and wrote")
                .isBetween(1L, 1L << 20);
        assertThat(memoryFiles()).hasSize(2).doesNotContainAnyElementsOf(memoryFiles);
        site().awaitProblem("node[12] .*the Kerberos ticket cannot be renewed");
    }

    private String coordinator() throws IOException {
        return new ObjectMapper()
                .readTree(cluster().tryRun("status -o json").out())
                .required("coordinator")
                .asString();
    }

    private long traffic() throws IOException, InterruptedException {
        return cluster().report("share").stream()
                .map(line -> line.split(" ", -1))
                .mapToLong(words -> Long.parseLong(words[2]) + Long.parseLong(words[4]))
                .sum();
    }

    private List<Path> memoryFiles() throws IOException {
        return SharedStorage.filesUnder(
                        Path.of(cluster().addresses().path("storage").asString()))
                .stream()
                .filter(file -> file.toFile().length() == LARGE_MEMORY)
                .toList();
    }
}
