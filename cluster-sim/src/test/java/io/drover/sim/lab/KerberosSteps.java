package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.sim.hyperv.EmulatedHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hosts are isolated or boot while no domain controller answers. */
interface KerberosSteps {
    String NO_KDC = "no domain controller answers";

    SambaSite site();

    HypervCluster cluster();

    /** The agent is frozen at first, so the watchdog process has to pause the guest with its own ticket. */
    @Test
    @Tag("long")
    default void anIsolatedHostPausesAndSavesItsGuestWhichThenContinues() throws Exception {
        site().add("isolated", "node1", "");
        // Otherwise another host might take the VM before its owner is heard again.
        site().repairBy(() -> cluster().until(() -> cluster().run("failover resume --yes")));
        cluster().run("failover suspend --reason test --yes");
        site().silenceKdc();

        List<ProcessHandle> owner = site().silence("node1");
        List<ProcessHandle> others = site().silence("node2", "node3");
        awaitRegistration("isolated", "HV1 PAUSED");
        assertThat(site().lastTick("isolated")).isBefore(cluster().leaseEnd("node1"));

        Signals.send("CONT", owner);
        awaitRegistration("isolated", "HV1 SAVED");

        Signals.send("CONT", others);
        assertThat(site().history("isolated")).isEqualTo("restarts 0 hosts HV1");
    }

    @Test
    @Tag("long")
    @Order(Journey.LAST)
    default void aColdStartWaitsForALateKdc() throws Exception {
        site().add("cold", "node1", "");
        // Until the agent has changed the VM's start action to 2, which means nothing, Hyper-V starts it at boot.
        cluster()
                .until(() -> assertThat(cluster().startActions("HV1", List.of("cold")))
                        .containsExactly("2"));
        site().kdc().stop();
        try {
            for (String node : HypervCluster.NODES) {
                cluster().crash(node);
            }
            for (String node : HypervCluster.NODES) {
                cluster().revive(node);
            }
            cluster()
                    .until(
                            SambaSite.START_LIMIT,
                            () -> assertThat(cluster().status())
                                    .containsPattern("cannot join until its hypervisor answers.*" + NO_KDC));
            assertThat(cluster().status()).doesNotContain("quorum force", "drover config set");
            assertThat(site().registrations("cold")).containsExactly("HV1 OFF");
        } finally {
            site().kdc().run();
        }
        assertThat(site().history("cold")).startsWith("restarts 1 ");
    }

    /** Without a ticket the watchdog process can only end the worker process, and a new one has never seen the guest. */
    @Test
    @Tag("long")
    @Order(Journey.LAST + 1)
    default void anIsolatedHostWithoutTicketsEndsTheWorkerProcess() throws Exception {
        site().domain().issueTicketsFor(Duration.ofSeconds(15));
        ProcessHandle agent = cluster().agent("node1");
        cluster().killAgent("node1");
        cluster().until(() -> assertThat(LabNode.hasExited(agent)).isTrue());
        cluster().startAgent("node1");
        site().add("unticketed", "node1", "");
        Process worker = startWorker("unticketed");
        site().repairBy(worker::destroyForcibly);
        CompletableFuture<Instant> workerEnd = worker.onExit().thenApply(_ -> Instant.now());

        site().silenceKdc();
        restartWatchdogWithoutATicket("node1");
        site().awaitProblem("node1.*" + NO_KDC);
        assertThat(site().history("unticketed")).isEqualTo("restarts 0 hosts HV1");
        assertThat(workerEnd).as("expired tickets alone stop no VM").isNotDone();

        site().silence("node2", "node3");
        assertThat(workerEnd).succeedsWithin(Lab.LIMIT);
        Instant leaseEnd = cluster().leaseEnd("node1");
        assertThat(workerEnd.join()).isBetween(leaseEnd, leaseEnd.plus(SambaSite.KILL_TIME));
    }

    /** Asks no agent, because they may be frozen. */
    private void awaitRegistration(String vm, String registration) {
        await().atMost(Lab.LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(site().registrations(vm)).containsExactly(registration));
    }

    /** Emulated guests have no process, so this one stands in for a VM's worker. It ends with its input. */
    private Process startWorker(String vm) throws IOException {
        String id = EmulatedHosts.spec(vm).id();
        Path program = Files.copy(Path.of("/bin/sh"), site().file("vmwp.exe"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(site().file(id), "read line");
        return new ProcessBuilder(program.toString(), id)
                .directory(program.getParent().toFile())
                .start();
    }

    private void restartWatchdogWithoutATicket(String node) throws IOException {
        Path log = cluster().dataFolder(node).resolve("guard").resolve("server.log");
        int logged = Files.readString(log).length();
        cluster().service(node, "guard").orElseThrow().destroyForcibly();
        cluster()
                .until(() -> assertThat(Files.readString(log).substring(logged)).contains(NO_KDC));
    }
}
