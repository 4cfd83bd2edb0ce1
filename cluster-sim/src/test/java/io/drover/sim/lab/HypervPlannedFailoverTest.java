package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two hosts with local disks that replicate ten VMs to each other are updated and evacuated by planned failovers. */
@WithClusters
@Timeout(900)
class HypervPlannedFailoverTest {
    private static final List<String> HOSTS = List.of("node1", "node2");

    /** Each tier starts after the first VM of the one before it. That is the reverse of the order of their names. */
    private static final List<List<String>> TIERS = List.of(
            List.of("dc1", "dc2"), List.of("db1", "db2", "db3"), List.of("app1", "app2", "app3", "app4", "app5"));

    private static final List<String> VMS = TIERS.stream().flatMap(List::stream).toList();
    private static final Duration TURN = Duration.ofMinutes(4);

    private HypervCluster cluster;
    private Path folder;

    @Test
    void twoHostsWithoutAWitnessAreUpdatedAndEvacuated(Clusters clusters) throws Exception {
        start(clusters, "--nodes", "2");
        updateAndEvacuate(clusters);
    }

    @Test
    @Tag("release")
    void withAWitnessReplicationThatStopsInARebootIsResumed(Clusters clusters) throws Exception {
        start(clusters, "--witness");
        for (String variant : List.of("cancel-needs-revert", "backlog-ends-in-error")) {
            cluster.control("misbehave?name=" + variant);
        }
        updateAndEvacuate(clusters);
    }

    private void updateAndEvacuate(Clusters clusters) throws Exception {
        replicate();
        Inbox inbox = clusters.closeLater(new Inbox(cluster));
        inbox.subscribe(folder);
        rehearse();

        update();
        assertThat(inbox.onlyMessage()).contains("2 hosts updated").doesNotContain("CRITICAL", "WARNING");
        evacuate();
    }

    private void start(Clusters clusters, String... size) throws IOException {
        folder = clusters.folder();
        String log = " $DROVER_NODE >>'" + folder.resolve("commands") + "'";
        Stream<String> options = Stream.of(
                "--tls",
                "--update-command",
                "echo update" + log + "; exit 194",
                "--reboot-command",
                "echo reboot" + log);
        cluster = clusters.hyperv(
                0,
                Duration.ofSeconds(30),
                Stream.concat(Stream.of(size), options).toArray(String[]::new));
        addHealthCheck();
    }

    /** The check is critical once the file {@code broken} exists. The agent reads it after its host's reboot. */
    private void addHealthCheck() throws IOException {
        File file = cluster.configOf("node1").toFile();
        YAMLMapper yaml = new YAMLMapper();
        JsonNode config = yaml.readTree(file);
        ObjectNode check = config.withArrayProperty("probes").addObject();
        check.put("name", "raid").put("type", "command").put("interval", "2s").put("timeout", "2s");
        check.putArray("command")
                .add("sh")
                .add("-c")
                .add("test ! -e '" + folder.resolve("broken") + "' || { echo the controller fails; exit 2; }");
        yaml.writeValue(file, config);
    }

    /** The VMs with even numbers run on the second host, so the start order crosses hosts. */
    private static String homeOf(String vm) {
        return vm.matches(".*[24]") ? "node2" : "node1";
    }

    private static String otherThan(String node) {
        return node.equals("node1") ? "node2" : "node1";
    }

    private void replicate() throws Exception {
        for (String node : HOSTS) {
            cluster.control("host?replica-server=kerberos&host=" + HypervCluster.hostOf(node));
        }
        for (String vm : VMS) {
            String other = HypervCluster.hostOf(otherThan(homeOf(vm)));
            cluster.create(vm, homeOf(vm), "&folder=D:\\vms\\" + vm);
            cluster.control("vm/copy?as=replica&seconds=10&to=" + other + "&vm=" + vm);
            cluster.control("vm/replication?do=connect&host=" + other + "&vm=" + vm);
        }
        VMS.forEach(vm -> cluster.awaitUnclustered(vm, homeOf(vm)));
        cluster.run("vm add --all");
        // PowerShell writes $true with a capital.
        VMS.forEach(vm -> cluster.run("vm set " + vm + " plannedFailover=True"));
        for (int tier = 1; tier < TIERS.size(); tier++) {
            for (String vm : TIERS.get(tier)) {
                cluster.run(
                        "vm set " + vm + " startAfter=" + TIERS.get(tier - 1).get(0));
            }
        }
        cluster.awaitStatus("10 Running");
    }

    private void rehearse() throws Exception {
        String command = "host test-failover node1 node2 --planned-failover";
        cluster.until(() -> assertThat(drainPreview()).contains(command));
        assertThat(cluster.tryRun(command + " --restart-service --yes").code()).isEqualTo(2);
        assertThat(cluster.run(command + " --dry-run")).contains("test a planned failover between node1 and node2");

        cluster.run(command + " --yes");
        cluster.until(
                Duration.ofSeconds(15),
                () -> assertThat(drainPreview()).contains("restarts on node2 from its replica; no data is lost"));
        assertThat(counters().fieldNames()).toIterable().containsExactlyInAnyOrderElementsOf(VMS);
    }

    private String drainPreview() {
        return cluster.tryRun("node drain node1 --dry-run").all().replaceAll("\\s+", " ");
    }

    private void update() throws Exception {
        cluster.run("maintenance start --nodes node1,node2 --yes");
        for (String node : HOSTS) {
            cluster.until(TURN, () -> assertThat(commands()).contains("reboot " + node));
            awaitAllOn(vm -> otherThan(node));
            cluster.reboot(node);
        }
        cluster.until(
                TURN,
                () -> assertThat(cluster.tryRun("maintenance status").out()).containsPattern("node2 +Done"));
        awaitAllOn(HypervPlannedFailoverTest::homeOf);

        assertThat(commands()).containsExactly("update node1", "reboot node1", "update node2", "reboot node2");
        for (String vm : VMS) {
            cluster.awaitTruth(vm, "restarts 2 hosts " + (homeOf(vm).equals("node1") ? "HV1>HV2>HV1" : "HV2>HV1>HV2"));
        }
        cluster.until(() -> cluster.run("status"));
    }

    private void evacuate() throws Exception {
        cluster.run("config set health.restartAfter=5s --yes");
        Files.createFile(folder.resolve("broken"));
        awaitAllOn(vm -> "node2");

        for (String vm : VMS) {
            cluster.awaitTruth(
                    vm,
                    homeOf(vm).equals("node1") ? "restarts 3 hosts HV1>HV2>HV1>HV2" : "restarts 2 hosts HV2>HV1>HV2");
        }
        assertThatTheyStartedInOrder();
    }

    /** Checks the VMs that the evacuation has moved. */
    private void assertThatTheyStartedInOrder() throws Exception {
        Map<String, Instant> started = cluster.report("states").stream()
                .filter(line -> line.startsWith("HV2 RUNNING "))
                .map(line -> line.split(" ", -1))
                .collect(Collectors.toMap(words -> words[3], words -> Instant.parse(words[2])));
        for (int tier = 1; tier < TIERS.size(); tier++) {
            Instant needed = started.get(TIERS.get(tier - 1).get(0));
            TIERS.get(tier).stream()
                    .filter(vm -> homeOf(vm).equals("node1"))
                    .forEach(vm -> assertThat(started.get(vm)).as(vm).isAfter(needed));
        }
    }

    /** Waits until each VM runs on its node with all that its guest has ever written, and replicates to the other. */
    private void awaitAllOn(Function<String, String> node) throws Exception {
        cluster.until(TURN, () -> {
            JsonNode counters = counters();
            for (String vm : VMS) {
                String host = HypervCluster.hostOf(node.apply(vm));
                assertThat(counters.path(vm)).as(vm).hasSize(2).allSatisfy(copy -> {
                    boolean isPrimary = copy.path("host").asText().equals(host);
                    assertThat(copy.path("replication").asText()).isEqualTo(isPrimary ? "1/3" : "2/3");
                    assertThat(copy.path("state").asText()).isEqualTo(isPrimary ? "RUNNING" : "OFF");
                    assertThat(isPrimary ? copy.path("lacking").asLong(-1) : 0).isZero();
                });
            }
        });
        assertThat(cluster.report("truth")).noneMatch(line -> line.startsWith("LOST") || line.startsWith("DOUBLE"));
    }

    private JsonNode counters() throws Exception {
        return new ObjectMapper().readTree(cluster.report("counters").get(0));
    }

    private List<String> commands() throws IOException {
        Path file = folder.resolve("commands");
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }
}
