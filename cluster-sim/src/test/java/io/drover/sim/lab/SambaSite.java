package io.drover.sim.lab;

import static io.drover.sim.lab.HypervCluster.NODES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.hyperv.wsman.Kdc;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.storage.GuestTicks;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * Three emulated Hyper-V hosts in a domain: Kerberos, WinRM over HTTPS, cluster TLS, the default lease and a Samba share.
 * The share grants no SMB leases, so only Drover ends the handles of a dead host. The hosts speak Japanese, which shows if
 * Drover depends on their texts. Agents log in with a keytab, so Windows' own ticket cache is not covered. Not thread-safe.
 */
final class SambaSite {
    /** The only node with a fencing device. */
    static final String SWITCHED = "node3";

    /** The only node with commands for updates. Each update needs a reboot. */
    static final String UPDATED = "node1";

    /** Longer than the default, for a busy machine. */
    static final Duration KILL_TIME = Duration.ofSeconds(4);

    /** Outlasts a failover, during which a renewal falls due. */
    private static final Duration TICKETS = Duration.ofSeconds(200);

    /** Nine Java processes start at once. */
    static final Duration START_LIMIT = Duration.ofMinutes(4);

    private static final long SHARE_MIB = 256;

    /** While it says "on", it refuses to power off. */
    private static final String DEVICE = """
            #!/bin/sh
            cd "$(dirname "$0")" || exit 1
            case $(sed -n 's/^action=//p')-$(cat power) in
                status-on) echo 'Status: ON' ;;
                status-off) echo 'Status: OFF'; exit 2 ;;
                off-on) echo off >>orders; exit 1 ;;
                off-off) ;;
                *) exit 1 ;;
            esac
            """;

    private final Clusters clusters;
    private final LabDomain domain;
    private final HypervCluster cluster;
    private final Deque<AutoCloseable> repairs = new ArrayDeque<>();
    private List<String> earlierLosses = List.of();

    /** Starts the cluster, without VMs. */
    SambaSite(Clusters clusters) throws IOException, InterruptedException {
        this.clusters = clusters;
        domain = LabDomain.start(clusters, TICKETS);
        Map<String, String> variables = new HashMap<>(domain.environment());
        // Guests then write to their disks only twice a second.
        variables.put("DROVER_SIM_EXPECTED_VMS", "400");
        cluster = clusters.configureOnSamba(false, SHARE_MIB, variables);
        cluster.configure("--tls", "--locale", "ja-JP");
        Files.setPosixFilePermissions(
                Files.writeString(file("device"), DEVICE), PosixFilePermissions.fromString("rwx------"));
        setDevice("on");
        for (String node : NODES) {
            adjustConfig(node);
            cluster.startAgent(node);
        }
        cluster.until(START_LIMIT, () -> assertThat(cluster.status()).contains("3 of 3 answer"));
    }

    private void adjustConfig(String node) throws IOException {
        YAMLMapper yaml = new YAMLMapper();
        ObjectNode config = (ObjectNode) yaml.readTree(cluster.configOf(node).toFile());
        assertThat(config.toString()).contains("kerberos", "https://", "require", "smbServers");
        // Without a local login, the agents are like those on hosts whose policy forbids it.
        config.withObjectProperty("hypervisor").remove(List.of("keyStore", "passwordFile"));
        config.withObjectProperty("initialSettings")
                .put("failover.suspectAfter", "8s")
                .put("failover.quarantineAfter", "0")
                .put("lease.killTime", KILL_TIME.toSeconds() + "s");
        config.withObject("/fencing/nodes")
                .putArray(SWITCHED)
                .addObject()
                .put("type", "fenceagent")
                .put("program", file("device").toString());
        // Both must outlast the pauses of a busy machine. A check's interval is also its time limit.
        config.withObjectProperty("zookeeper").put("sessionTimeout", "10s");
        ArrayNode probes = config.putArray("probes");
        for (String probe : List.of("settings", "hardware")) {
            probes.addObject().put("name", probe).put("interval", "10s");
        }
        if (node.equals(UPDATED)) {
            ObjectNode commands = config.putObject("maintenance");
            commands.putArray("update").add("sh").add("-c").add("exit 194");
            commands.putArray("reboot").add("touch").add(file("reboot").toString());
        }
        yaml.writeValue(cluster.configOf(node).toFile(), config);
    }

    HypervCluster cluster() {
        return cluster;
    }

    LabDomain domain() {
        return domain;
    }

    Kdc kdc() {
        return domain.kdc();
    }

    /** Returns a file beside the cluster, such as the device's {@code orders} or the request for a {@code reboot}. */
    Path file(String name) {
        return clusters.folder().resolve(name);
    }

    /** Has the fencing device report {@code on} or {@code off}. */
    void setDevice(String state) throws IOException {
        Files.writeString(file("power"), state);
    }

    /** Notes how {@link #repair} undoes a fault. The last one noted runs first. */
    void repairBy(AutoCloseable repair) {
        repairs.push(repair);
    }

    /** Changes a setting of the cluster until the next repair. */
    void set(String name, String value) {
        repairBy(() -> cluster.until(() -> cluster.run("config set " + name + "= --yes")));
        cluster.run("config set " + name + "=" + value + " --yes");
    }

    /** Has the KDC neither answer nor refuse until the next repair. */
    void silenceKdc() throws IOException, InterruptedException {
        repairBy(() -> kdc().setSilent(false));
        kdc().setSilent(true);
    }

    /** Like {@link HypervCluster#silence}, until the next repair at the latest. */
    @CanIgnoreReturnValue
    List<ProcessHandle> silence(String... nodes) throws IOException {
        List<ProcessHandle> agents = cluster.silence(nodes);
        repairBy(() -> Signals.send("CONT", agents));
        return agents;
    }

    /** Undoes the faults of the last step, and brings back the nodes that have ended. */
    void repair() throws Exception {
        while (!repairs.isEmpty()) {
            repairs.pop().close();
        }
        for (String node : NODES) {
            if (LabNode.hasExited(cluster.agent(node))) {
                cluster.crash(node);
                cluster.revive(node);
            }
        }
        cluster.awaitAllUp();
    }

    /** Removes all VMs from the cluster and from the hosts. Their disks stay, so a name cannot be used again. */
    void removeVms() throws IOException, InterruptedException {
        cluster.until(() -> {
            if (!cluster.vms().isEmpty()) {
                cluster.run("vm remove * --yes");
            }
        });
        // An agent may remove a stale registration meanwhile, and the request for that one then fails.
        await().atMost(Lab.LIMIT).pollDelay(Duration.ZERO).ignoreExceptions().untilAsserted(this::deleteRegistrations);
        earlierLosses = losses();
    }

    private void deleteRegistrations() throws IOException, InterruptedException {
        for (String line : cluster.report("states")) {
            String[] words = line.split(" ", 4);
            // A restore begins with the deletion, and this one never ends.
            cluster.control("vm/restore?seconds=86400&host=" + words[0] + "&vm="
                    + URLEncoder.encode(words[3], StandardCharsets.UTF_8));
        }
    }

    void awaitHealthy() {
        cluster.until(() -> cluster.succeeds("status"));
    }

    /** Of many problems, the short status tells only the most severe, and a host's warning may not be among them. */
    void awaitProblem(String pattern) {
        cluster.until(() -> assertThat(cluster.tryRun("status --all").out()).containsPattern(pattern));
    }

    /** Makes a running VM, with further parameters such as {@code &mib=64}, and waits until it could fail over. */
    void add(String vm, String node, String more) throws IOException, InterruptedException {
        cluster.create(vm, node, more);
        cluster.awaitUnclustered(vm, node);
        cluster.until(() -> cluster.run("vm add " + vm + " --protection highly-available --yes"));
        cluster.awaitRunning(vm, node);
        cluster.until(() -> assertThat(cluster.vms())
                .allMatch(each -> each.at("/failover/possible").asBoolean(), "could fail over"));
    }

    /** Returns the host and state of each registration of a VM, such as {@code HV1 PAUSED}. */
    List<String> registrations(String vm) throws IOException, InterruptedException {
        return cluster.report("states").stream()
                .map(line -> line.split(" ", 4))
                .filter(words -> words[3].equals(vm))
                .map(words -> words[0] + " " + words[1])
                .toList();
    }

    /** Asserts that a VM's only registration stays the same for some time. */
    void assertStays(String vm, String registration, Duration time) {
        await().during(time)
                .atMost(Lab.LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() ->
                        assertThat(registrations(vm)).singleElement().asString().startsWith(registration));
    }

    Instant lastTick(String vm) {
        return cluster.truth().lastAt(EmulatedHosts.spec(vm).id()).orElse(Instant.MIN);
    }

    /**
     * Waits until a guest writes to its disk, and returns what it has done by its own account, such as {@code restarts 0
     * hosts HV1>HV2}. Asserts that it never ran twice, and that nothing was lost.
     */
    String history(String vm) throws IOException, InterruptedException {
        Instant now = Instant.now();
        cluster.until(
                () -> assertThat(lastTick(vm)).as("the last write of " + vm).isAfter(now));
        String id = EmulatedHosts.spec(vm).id();
        GuestTicks truth = cluster.truth();
        assertThat(truth.doubles()).noneMatch(text -> text.contains(id));
        assertThat(losses()).isSubsetOf(earlierLosses);
        return "restarts " + truth.restarts(id) + " hosts " + String.join(">", truth.hosts(id));
    }

    private List<String> losses() throws IOException, InterruptedException {
        return cluster.report("truth").stream()
                .filter(line -> line.startsWith("LOST"))
                .toList();
    }
}
