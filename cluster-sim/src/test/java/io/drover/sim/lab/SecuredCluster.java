package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.config.AgentConfig;
import io.drover.config.ConfigFile;
import io.drover.fencing.redfish.FakeRedfish;
import io.drover.tls.TestPki;
import io.drover.tls.TlsFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * The cluster of {@link SecuredClusterIT}, and the servers around it. In its sound state it has no rules and no
 * integrations, all nodes are up, and {@link #VMS} run on node1.
 */
final class SecuredCluster {
    /** The names are ordinary ones, because they appear in the manual's screenshots. */
    static final List<String> VMS = List.of("dc01", "files");

    static final Duration LEASE = Duration.ofSeconds(30);

    private static final Duration START_LIMIT = Duration.ofMinutes(4);
    private static final String ALL_UP = "(?s)3 of 3 answer.*nodes +3: 3 Up";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Clusters clusters;
    private final HypervCluster cluster;
    private final Webhook webhook;
    private final SyslogServer syslog;
    private final MailServer mail;
    private final Map<String, Bmc> bmcs = new TreeMap<>();
    /** The configuration files as {@code drover local up} wrote them, by node. They end with the list of health checks. */
    private final Map<String, String> originals = new TreeMap<>();

    SecuredCluster(Clusters clusters) throws Exception {
        this.clusters = clusters;
        cluster = clusters.closeLater(new HypervCluster(folder()));
        // Only the configuration files can name a syslog server, or shorten the wait before a notification.
        cluster.configure("--tls", "--set", "failover.suspectAfter=15s", "--set", "failover.quarantineAfter=0");
        TestPki pki = new TestPki(Files.createDirectory(file("services")));
        webhook = clusters.closeLater(new Webhook());
        syslog = clusters.closeLater(new SyslogServer());
        mail = clusters.closeLater(new MailServer(pki));
        privateFile("hidden", "HIDDEN-token", "rw-------");
        for (String node : HypervCluster.NODES) {
            bmcs.put(node, clusters.closeLater(new Bmc(pki, cluster, node)));
            originals.put(node, Files.readString(cluster.configOf(node)));
            configure(node, "");
        }
        synchronized (Clusters.STARTING) {
            for (String node : HypervCluster.NODES) {
                restartAgent(node);
            }
            cluster.until(START_LIMIT, () -> assertThat(cluster.status()).containsPattern(ALL_UP));
            cluster.setLease(LEASE);
        }
        for (String vm : VMS) {
            add(vm, "node1");
        }
        for (String role : List.of("viewer", "operator")) {
            issue(role, role);
        }
    }

    HypervCluster cluster() {
        return cluster;
    }

    /** Returns the target {@code hook} of each founder's configuration. Its URL and its token have HIDDEN in them. */
    Webhook webhook() {
        return webhook;
    }

    SyslogServer syslog() {
        return syslog;
    }

    MailServer mail() {
        return mail;
    }

    Bmc bmc(String node) {
        return bmcs.get(node);
    }

    Path folder() {
        return clusters.folder();
    }

    Path file(String name) {
        return folder().resolve(name);
    }

    @CanIgnoreReturnValue
    Path privateFile(String name, String text, String permissions) throws IOException {
        return Files.setPosixFilePermissions(
                Files.writeString(file(name), text), PosixFilePermissions.fromString(permissions));
    }

    /** Writes a founder's configuration anew, with this text after its list of health checks. */
    void configure(String node, String more) throws IOException {
        Files.writeString(
                cluster.configOf(node),
                originals.get(node) + more + """
                notifications:
                  after: 2s
                  targets: [{name: hook, type: webhook, url: '%sHIDDEN-path', tokenFile: '%s'}]
                  syslog: %s
                """.formatted(webhook.url(), file("hidden"), syslog.address()));
    }

    /** Kills a node's agent, and starts its successor. */
    void restartAgent(String node) throws IOException {
        if (isRunning(node)) {
            ProcessHandle agent = cluster.agent(node);
            cluster.killAgent(node);
            cluster.until(() -> assertThat(LabNode.hasExited(agent)).isTrue());
        }
        cluster.startAgent(node);
    }

    private boolean isRunning(String node) throws IOException {
        try {
            return !LabNode.hasExited(cluster.agent(node));
        } catch (IllegalStateException _) {
            // An agent that drover local up has started is unknown once it has ended.
            return false;
        }
    }

    /** Waits until each of these nodes has renewed its lease at least this long from now. */
    void awaitRenewals(List<String> nodes, Duration after) {
        Instant end = Instant.now().plus(after).plus(LEASE);
        cluster.until(
                () -> assertThat(nodes).allMatch(node -> cluster.leaseEnd(node).isAfter(end)));
    }

    /** Kills all processes of a node. Its host stays on. */
    void kill(String node) throws IOException {
        List<ProcessHandle> processes = cluster.processes(node);
        processes.forEach(ProcessHandle::destroyForcibly);
        cluster.until(() -> assertThat(processes).allMatch(LabNode::hasExited));
    }

    /** Makes sure that a host is off, and that the cluster knows it. */
    void takeDown(String node) throws IOException, InterruptedException {
        if (isRunning(node)) {
            cluster.crash(node);
            cluster.until(() -> cluster.run("node confirm-dead " + node + " --reason test --force --yes"));
        }
        cluster.awaitStatus(node + " +Down");
    }

    /** Makes a highly available VM of 1 GiB on a node's host. */
    void add(String vm, String node) throws IOException, InterruptedException {
        cluster.create(vm, node, "&mib=1024");
        cluster.awaitUnclustered(vm, node);
        cluster.until(() -> cluster.run("vm add " + vm + " --protection highly-available"));
        cluster.awaitRunning(vm, node);
    }

    /** Waits until the cluster has all that it needs to restart a VM on another host. */
    void awaitFailoverPossible(String vm) {
        cluster.until(() -> assertThat(cluster.vms())
                .filteredOn(each -> each.path("name").asString().equals(vm))
                .anyMatch(each -> each.at("/failover/possible").asBoolean()));
    }

    /** Writes the credentials that {@link #as} uses. */
    void issue(String holder, String role, String... options) {
        Stream<String> command = Stream.of(
                "certs",
                "issue",
                holder,
                "--role",
                role,
                "--out",
                file(holder + ".pem").toString());
        cluster.succeeds(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
    }

    /** Runs a command with the credentials of this holder. */
    Command.Result as(String holder, String line) {
        return Command.run(
                folder(),
                Map.of(
                        "DROVER_AGENTS",
                        address("node1"),
                        "DROVER_CREDENTIALS",
                        file(holder + ".pem").toString()),
                List.of(line.split(" ", -1)));
    }

    /** Runs a command, checks its exit code, and returns all that it printed. */
    @CanIgnoreReturnValue
    String exitsWith(int code, String line) {
        Command.Result result = cluster.tryRun(line);
        assertThat(result.code()).as(result.all()).isEqualTo(code);
        return result.out() + result.err();
    }

    JsonNode json(String line) throws IOException {
        Command.Result result = cluster.tryRun(line + " -o json");
        assertThat(result.out()).as(result.all()).isNotBlank();
        return JSON.readTree(result.out());
    }

    String coordinator() throws IOException {
        return json("status").path("coordinator").asString();
    }

    AgentConfig config(String node) {
        return ConfigFile.read(cluster.configOf(node));
    }

    String address(String node) {
        return config(node).advertisedGrpc().toString();
    }

    /** Returns the host:port of each founder's web UI. */
    List<String> pages() {
        return HypervCluster.NODES.stream()
                .map(node -> config(node).advertisedHttp().toString())
                .toList();
    }

    TlsFolder keysOf(String node) {
        return new TlsFolder(cluster.dataFolder(node).resolve("tls"));
    }

    /** Returns the credentials with which {@link #cluster()} runs its commands. */
    Path administrator() {
        return file(HypervCluster.FOLDER).resolve("admin.pem");
    }

    /** Adds a node's BMC by the command, and returns what that printed. */
    @CanIgnoreReturnValue
    String addBmc(String node) throws IOException {
        Bmc bmc = bmc(node);
        return setWithPassword("bmc " + node + " url=" + bmc.url() + " user=drover fingerprint=" + bmc.fingerprint());
    }

    /** Adds the email target {@code ops} by the command, and returns what that printed. */
    @CanIgnoreReturnValue
    String addEmail() throws IOException {
        Path authority = Files.writeString(file("mail-ca.pem"), mail.authority());
        return setWithPassword("email ops server=" + mail.address() + " encryption=tls caFile=" + authority
                + " from=drover@corp.example to=ops@corp.example user=drover");
    }

    private String setWithPassword(String integration) throws IOException {
        Path password = privateFile("password", FakeRedfish.PASSWORD, "rw-------");
        return cluster.run("integration set " + integration + " passwordFile=" + password + " --yes");
    }

    void removeIntegrations() throws IOException {
        for (JsonNode each : json("integration list")) {
            cluster.run("integration remove " + each.path("type").asString() + " "
                    + each.path("name").asString() + " --yes");
        }
    }

    /** Brings the sound state back. No step before the last ones ends a process. */
    void restore() throws IOException {
        removeIntegrations();
        JsonNode status = json("status");
        if (status.at("/settings/failover/disarmed").asBoolean()) {
            cluster.run("failover resume --yes");
        }
        for (JsonNode rule : status.at("/settings/rules")) {
            cluster.run("rules remove " + rule.path("name").asString() + " --yes");
        }
        List<JsonNode> absent = status.path("nodes")
                .valueStream()
                .filter(node -> !node.path("state").asString().equals("Up"))
                .toList();
        for (JsonNode node : absent) {
            if (node.path("state").asString().equals("Paused")) {
                cluster.run("node resume " + node.path("name").asString() + " --failback none");
            }
        }
        if (!absent.isEmpty()) {
            cluster.awaitAllUp();
        }
        for (JsonNode vm : status.path("vms")) {
            restore(vm);
        }
    }

    private void restore(JsonNode vm) throws IOException {
        String name = vm.path("name").asString();
        JsonNode spec = vm.path("spec");
        if (!spec.path("possibleOwners").isEmpty()
                || !spec.path("liveMigratable").asBoolean()
                || spec.path("prepareReplica").asBoolean()) {
            cluster.run("vm set " + name + " possibleOwners= liveMigratable= prepareReplica= --yes");
        }
        if (vm.path("state").asString().equals("Off")) {
            cluster.run("vm start " + name + " --wait");
        }
        if (!vm.path("state").asString().equals("Running")
                || !vm.path("node").asString().equals("node1")) {
            move(name, "node1");
        }
    }

    /** Makes sure that a VM runs on this node. */
    void move(String vm, String node) throws IOException {
        cluster.awaitField(vm, "state", "Running");
        if (!cluster.field(vm, "node").equals(node)) {
            cluster.run("vm migrate " + vm + " --to " + node + " --wait");
        }
    }
}
