package io.drover.sim.lab;

import static io.drover.sim.lab.HypervCluster.WITNESS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.hyperv.wsman.Kdc;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.samba.SambaAssumptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Two emulated Hyper-V hosts and a witness with Kerberos against a real KDC, WinRM over HTTPS, cluster TLS and a Samba
 * share. The phases share one cluster, and each leaves it healthy. Agents log in with a keytab, so Windows' own ticket
 * cache is not covered.
 */
@WithClusters
@Tag("samba")
@Tag("slow")
@Isolated("it measures time")
class HypervInDomainTest {
    private static final List<String> HOSTS = List.of("node1", "node2");
    private static final String VM = "domain-member";
    private static final String GUID = EmulatedHosts.spec(VM).id();
    private static final String NO_KDC = "no domain controller answers";
    private static final Duration LEASE = Duration.ofSeconds(20);

    /** Another host may start the VM this long after the lease has ended. Like the lease, it allows for a busy machine. */
    private static final Duration KILL_TIME = Duration.ofSeconds(2);

    /** Outlasts a failover, during which a renewal falls due. */
    private static final Duration LONG_TICKETS = Duration.ofSeconds(200);

    private static final Duration SHORT_TICKETS = Duration.ofSeconds(15);

    private Clusters clusters;
    private HypervCluster cluster;
    private LabDomain domain;
    private Kdc kdc;
    private int restarts;

    @Test
    @Timeout(1200)
    void aVmSurvivesRollingUpdateAndFailuresOfHostsAndTheKdc(Clusters given) throws Exception {
        clusters = given;
        start();
        drain();
        coldStartWithALateKdc();
        isolateAHostWhoseTicketsHaveExpired();
        updateAllHosts();
        failOverWhileTheKdcRefuses();
        failOverWhileTheKdcIsSilent();
        isolateAHostWithTickets();
    }

    private void start() throws Exception {
        SambaAssumptions.assumeSamba();
        domain = LabDomain.start(clusters, LONG_TICKETS);
        kdc = domain.kdc();
        cluster = clusters.hypervOnSamba(false, LEASE, domain.environment(), "--tls");
        cluster.run("config set failover.quarantineAfter=0 lease.killTime=" + KILL_TIME.toSeconds() + "s --yes");
        for (String node : HOSTS) {
            assertThat(cluster.configOf(node)).content().contains("kerberos", "https://", "require", "smbServers");
            // The agents read these changes when they restart, which both do in the cold start. Without a local
            // login, they are like hosts whose policy forbids it.
            Files.writeString(
                    cluster.configOf(node),
                    Files.readString(cluster.configOf(node))
                            .replaceAll("(?m)^ *(keyStore:|passwordFile:.*hyperv-password).*\\R", ""));
            Files.writeString(cluster.configOf(node), """

            maintenance:
              update: [sh, -c, 'exit 194']
              reboot: [touch, '%s']
            """.formatted(rebootRequest(node)), StandardOpenOption.APPEND);
        }
        cluster.create(VM, "node1", "");
        cluster.awaitUnclustered(VM, "node1");
        cluster.run("vm add " + VM);
        cluster.run("vm set " + VM + " protection=highly-available --yes");
        awaitHealthy("the start");
    }

    private void drain() throws Exception {
        cluster.run("node drain node1 --wait --yes");
        cluster.awaitRunning(VM, "node2");
        cluster.run("node resume node1 --yes");
        awaitHealthy("the drain");
    }

    private void coldStartWithALateKdc() throws Exception {
        kdc.stop();
        List<String> nodes = List.of("node1", "node2", WITNESS);
        for (String node : nodes) {
            cluster.crash(node);
        }
        for (String node : nodes) {
            cluster.revive(node);
        }
        cluster.awaitStatus("cannot join until its hypervisor answers.*" + NO_KDC);
        assertThat(cluster.status()).doesNotContain("quorum force", "drover config set");
        assertThat(cluster.report("states")).noneMatch(line -> line.contains("RUNNING"));

        domain.issueTicketsFor(SHORT_TICKETS);
        kdc.run();
        restarts++;
        awaitHealthy("the cold start");
    }

    /** Without a ticket the watchdog process can only end the worker process, and a new watchdog process has never seen the guest. */
    private void isolateAHostWhoseTicketsHaveExpired() throws Exception {
        String owner = owner();
        String other = otherThan(owner);
        CompletableFuture<Instant> workerEnd = startWorker().onExit().thenApply(_ -> Instant.now());
        kdc.setSilent(true);
        restartWatchdogWithoutATicket(owner);
        HOSTS.forEach(node -> awaitProblem(node + ".*" + NO_KDC));
        awaitTick();
        assertThat(workerEnd).as("expired tickets alone stop no VM").isNotDone();

        List<ProcessHandle> voters = cluster.silence(other, WITNESS);
        try {
            await("the end of the worker process").atMost(Lab.LIMIT).until(workerEnd::isDone);
            Instant ended = workerEnd.join();
            Instant leaseEnd = cluster.leaseEnd(owner);
            System.out.printf(
                    "the worker ended %d ms after the lease%n",
                    Duration.between(leaseEnd, ended).toMillis());
            assertThat(ended).isBetween(leaseEnd, leaseEnd.plus(KILL_TIME));
            cluster.crash(owner);
        } finally {
            Signals.send("CONT", voters);
        }
        cluster.until(() -> assertThat(cluster.tryRun("node list").out()).containsPattern(owner + " +Down"));
        awaitProblem(other + ".*" + NO_KDC);

        domain.issueTicketsFor(LONG_TICKETS);
        kdc.setSilent(false);
        awaitRestartOn(other);
        cluster.revive(owner);
        awaitHealthy("the isolation without tickets");
    }

    private void updateAllHosts() throws Exception {
        cluster.until(() -> cluster.run("maintenance start --nodes node1,node2 --yes"));
        for (String node : HOSTS) {
            cluster.until(() -> assertThat(rebootRequest(node)).exists());
            cluster.crash(node);
            WorkedHosts.forgetBoot(cluster.configOf(node).resolveSibling(node));
            cluster.revive(node);
            cluster.until(
                    () -> assertThat(cluster.tryRun("maintenance status").out()).containsPattern(node + " +Done"));
        }
        awaitHealthy("the rolling update");
    }

    private void failOverWhileTheKdcRefuses() throws Exception {
        String owner = owner();
        kdc.stop();
        cluster.crash(owner);
        awaitRestartOn(otherThan(owner));

        kdc.run();
        cluster.revive(owner);
        awaitHealthy("the failover with a refusing KDC");
    }

    private void failOverWhileTheKdcIsSilent() throws Exception {
        String owner = owner();
        kdc.setSilent(true);
        cluster.crash(owner);
        awaitRestartOn(otherThan(owner));
        awaitProblem(otherThan(owner) + " .*the Kerberos ticket cannot be renewed");

        kdc.setSilent(false);
        cluster.revive(owner);
        awaitHealthy("the failover with a silent KDC");
    }

    /** The agent is frozen too, so the watchdog process has to pause the guest with its own ticket. */
    private void isolateAHostWithTickets() throws Exception {
        String owner = owner();
        // Otherwise the other host might take the VM before its owner is heard again.
        cluster.run("disarm --reason test --yes");
        kdc.setSilent(true);
        List<ProcessHandle> agents = cluster.silence(owner, otherThan(owner), WITNESS);
        try {
            await().atMost(Lab.LIMIT)
                    .pollInterval(Duration.ofMillis(500))
                    .untilAsserted(() -> assertThat(cluster.report("states"))
                            .anyMatch(line -> line.startsWith(HypervCluster.hostOf(owner) + " PAUSED")));
            assertThat(lastTick()).isBefore(cluster.leaseEnd(owner));
        } finally {
            Signals.send("CONT", agents);
        }
        awaitTick();

        kdc.setSilent(false);
        cluster.until(() -> cluster.succeeds("arm", "--yes"));
        awaitHealthy("the isolation with tickets");
    }

    private String owner() throws IOException {
        cluster.awaitField(VM, "state", "Running");
        return cluster.field(VM, "node");
    }

    private static String otherThan(String node) {
        return HOSTS.get(1 - HOSTS.indexOf(node));
    }

    private Path rebootRequest(String node) {
        return clusters.folder().resolve("reboot-" + node);
    }

    /** Emulated guests have no process, so this one stands in for the VM's worker. */
    private Process startWorker() throws IOException {
        Path program = Files.copy(
                Path.of("/bin/sh"), clusters.folder().resolve("vmwp.exe"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(clusters.folder().resolve(GUID), "read line");
        Process worker = new ProcessBuilder(program.toString(), GUID)
                .directory(clusters.folder().toFile())
                .start();
        clusters.closeLater(worker::destroyForcibly);
        return worker;
    }

    private void restartWatchdogWithoutATicket(String node) throws IOException {
        Path folder = cluster.configOf(node).resolveSibling(node).resolve("guard");
        Path log = folder.resolve("server.log");
        int logged = Files.readString(log).length();
        long pid =
                Long.parseLong(Files.readAllLines(folder.resolve("server.pid")).get(0));
        ProcessHandle.of(pid).orElseThrow().destroyForcibly();
        cluster.until(() -> assertThat(Files.readString(log).substring(logged)).contains(NO_KDC));
    }

    /** Of many problems, the short status tells only the most severe, and a host's warning may not be among them. */
    private void awaitProblem(String pattern) {
        cluster.until(() -> assertThat(cluster.tryRun("status --all").out()).containsPattern(pattern));
    }

    private Instant lastTick() {
        return cluster.truth().lastAt(GUID).orElseThrow();
    }

    private void awaitTick() {
        Instant now = Instant.now();
        cluster.until(() -> assertThat(lastTick()).isAfter(now));
    }

    private void awaitRestartOn(String node) {
        restarts++;
        cluster.until(() -> assertThat(cluster.truth(VM)).endsWith(HypervCluster.hostOf(node)));
        cluster.awaitRunning(VM, node);
    }

    private void awaitHealthy(String phase) throws Exception {
        awaitTick();
        cluster.until(
                () -> assertThat(cluster.report("states")).as("registrations").hasSize(1));
        cluster.until(() -> cluster.succeeds("validate"));
        cluster.until(() -> cluster.succeeds("status"));
        assertThat(cluster.truth(VM)).as(cluster::story).startsWith("restarts " + restarts + " ");
        assertThat(cluster.report("truth")).noneMatch(line -> line.startsWith("LOST"));
        System.out.printf("%s: healthy after %s%n", Instant.now(), phase);
    }
}
