package io.drover.local;

import io.drover.model.settings.ClusterSettings;
import io.drover.model.text.DurationText;
import io.drover.tls.AuthorityNames;
import io.drover.tls.LocalKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;

/**
 * Describes a local cluster and writes its configuration files.
 *
 * @param directory its folder, as an absolute path
 * @param hosts the emulated Hyper-V hosts by name, one per node; empty for other hypervisors
 * @param tls whether the cluster requires mutual TLS
 * @param settings the cluster settings that it starts with, by name
 * @param isWindowsCluster whether the emulated hosts form a Windows failover cluster
 * @param updates empty if the hosts take no rolling updates
 */
record LocalPlan(
        Path directory,
        List<LocalNode> nodes,
        LocalHypervisor hypervisor,
        Map<String, HypervHosts.Host> hosts,
        boolean tls,
        Map<String, String> settings,
        boolean isWindowsCluster,
        Optional<LocalUpdates> updates) {
    private static final String CLUSTER = "local";
    private static final String MEMORY_OF_NODE = "2GiB";
    private static final String MEMORY_RESERVE = "64MiB";
    private static final int CPUS_OF_SIMULATED_NODE = 4;
    private static final int GREATEST_ENSEMBLE = 5;

    LocalPlan {
        nodes = List.copyOf(nodes);
        hosts = new LinkedHashMap<>(hosts);
    }

    /** Returns a copy with the emulated hosts' addresses. */
    LocalPlan with(Map<String, HypervHosts.Host> addresses) {
        return new LocalPlan(directory, nodes, hypervisor, addresses, tls, settings, isWindowsCluster, updates);
    }

    boolean simulated() {
        return hypervisor == LocalHypervisor.SIMULATED;
    }

    boolean hyperv() {
        return hypervisor == LocalHypervisor.HYPERV;
    }

    /** Returns the nodes that run VMs. */
    List<LocalNode> withGuests() {
        return nodes.stream().filter(node -> !node.witness()).toList();
    }

    Path configOf(LocalNode node) {
        return directory.resolve(node.name() + ".yaml");
    }

    /** Returns the content of the client file, which is also the cluster folder's marker file. */
    String clientFile() throws IOException {
        ObjectNode file = object();
        ArrayNode agents = file.putArray("agents");
        nodes.forEach(node -> agents.add(node.grpcAddress()));
        file.put("directory", directory.toString());
        if (tls) {
            file.put("credentials", credentials().toString());
        }
        return yaml().writeValueAsString(file);
    }

    private Path credentials() {
        return directory.resolve("admin.pem");
    }

    String pageOf(LocalNode node) {
        return (tls ? "https://" : "http://") + node.httpAddress() + "/";
    }

    /** Writes the configuration and keys of each agent. */
    void writeConfigurations(Instant now) throws IOException {
        if (tls) {
            LocalKeys.write(
                    CLUSTER,
                    AuthorityNames.LOCAL,
                    nodes.stream().map(node -> directory.resolve(node.name())).toList(),
                    credentials(),
                    now);
        }
        for (LocalNode node : nodes) {
            Files.createDirectories(directory.resolve(node.name()));
            Files.writeString(configOf(node), yaml().writeValueAsString(configuration(node)));
        }
    }

    private ObjectNode configuration(LocalNode node) {
        Path data = directory.resolve(node.name());
        ObjectNode config = object();
        config.put("cluster", CLUSTER);
        config.put("node", node.name());
        // The witness knows no hypervisor, so every file has the terms that the hosts would choose.
        ClusterSettings initial = ClusterSettings.initial(hyperv(), settings);
        Map<String, String> texts = ClusterSettings.SETTINGS.differences(initial, ClusterSettings.DEFAULTS);
        if (hyperv()) {
            texts.put("lease.pauseBefore", DurationText.format(initial.lease().pauseBefore()));
        }
        texts.forEach(
                (name, value) -> config.withObjectProperty("initialSettings").put(name, value));
        if (node.witness()) {
            config.put("role", "witness");
        }
        config.put("dataDirectory", data.toString());
        config.put("grpc", node.grpcAddress());
        config.put("http", node.httpAddress());
        if (tls) {
            config.putObject("tls").put("mode", "require");
        }
        zookeeper(config.putObject("zookeeper"), node);
        if (!node.witness()) {
            host(config, data, node);
            updates.ifPresent(commands -> maintenance(config.putObject("maintenance"), commands, node));
        }
        ArrayNode probes = config.putArray("probes");
        if (hyperv() && !node.witness()) {
            // A user trying Drover out expects to see a host change right away.
            probes.addObject().put("name", "settings").put("type", "settings").put("interval", "5s");
            if (isWindowsCluster) {
                probes.addObject()
                        .put("name", "hardware")
                        .put("type", "hardware")
                        .put("interval", "5s");
            }
        }
        return config;
    }

    private static void maintenance(ObjectNode section, LocalUpdates commands, LocalNode node) {
        shell(section.putArray("update"), commands.update(), node);
        shell(section.putArray("reboot"), commands.reboot(), node);
        commands.check().ifPresent(check -> shell(section.putArray("check"), check, node));
    }

    private static void shell(ArrayNode arguments, String command, LocalNode node) {
        List.of("env", "DROVER_NODE=" + node.name(), "sh", "-c", command).forEach(arguments::add);
    }

    private void host(ObjectNode config, Path data, LocalNode node) {
        ObjectNode hypervisor = config.putObject("hypervisor");
        if (simulated()) {
            hypervisor.put("type", "simulated");
            hypervisor.put("directory", directory.resolve("simulated").toString());
            hypervisor.put("memory", MEMORY_OF_NODE);
            hypervisor.put("cpus", CPUS_OF_SIMULATED_NODE);
        } else if (hyperv()) {
            hyperv(hypervisor, node);
        } else {
            hypervisor.put("type", "qemu");
            hypervisor.put("directory", data.resolve("guests").toString());
            hypervisor.put("migrationHost", LocalNode.HOST);
            hypervisor.put("memory", MEMORY_OF_NODE);
        }
        config.put("memoryReserve", MEMORY_RESERVE);
    }

    /** Node N has the Nth host. */
    private void hyperv(ObjectNode hypervisor, LocalNode node) {
        String name = "hv" + node.id();
        hypervisor.put("type", "hyperv");
        HypervHosts.Host host = Objects.requireNonNull(hosts.get(name), name);
        hypervisor.put("address", host.address());
        if (host.mounts().isObject()) {
            hypervisor.set("mounts", host.mounts());
        }
        if (host.smbServers().isObject()) {
            hypervisor.set("smbServers", host.smbServers());
        }
        hypervisor.put("authentication", host.kerberos().isPresent() ? "kerberos" : "basic");
        hypervisor.put("user", HypervHosts.USER);
        if (host.kerberos().isPresent()) {
            hypervisor.put("keytab", host.kerberos().get().keytab().toString());
            hypervisor.put("trustedCertificates", host.kerberos().get().trustedCertificates());
            // Only Windows has a local login of its own.
            hypervisor.put("keyStore", host.kerberos().get().keyStore());
        }
        hypervisor.put("passwordFile", directory.resolve("hyperv-password").toString());
        hypervisor.put("migrationHost", name + ".drover.test");
        hypervisor.putArray("folders").add("\\\\fs\\vms");
        // Match the emulated hosts' defaults, so that any change there shows as drift.
        hypervisor.putObject("liveMigration").put("migrations", 2).put("storageMigrations", 2);
    }

    private void zookeeper(ObjectNode zookeeper, LocalNode node) {
        List<LocalNode> servers = servers();
        zookeeper.put("sessionTimeout", "5s");
        if (!servers.contains(node)) {
            zookeeper.put(
                    "connect",
                    servers.stream()
                            .map(server -> LocalNode.HOST + ":" + server.client())
                            .collect(Collectors.joining(",")));
            return;
        }
        ObjectNode embedded = zookeeper.putObject("embedded");
        embedded.put("id", node.id());
        ObjectNode list = embedded.putObject("servers");
        for (LocalNode server : servers) {
            ObjectNode address = list.putObject(Integer.toString(server.id()));
            address.put("host", LocalNode.HOST);
            address.put("quorumPort", server.quorum());
            address.put("electionPort", server.election());
            address.put("clientPort", server.client());
        }
    }

    /** Picks an odd number, because one more server would tolerate no more failures. Two nodes have one each, so that either can force quorum. */
    private List<LocalNode> servers() {
        int most = Math.min(nodes.size(), GREATEST_ENSEMBLE);
        return nodes.subList(0, most % 2 == 0 && most > 2 ? most - 1 : most);
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    private static YAMLMapper yaml() {
        return new YAMLMapper(YAMLFactory.builder()
                .disable(YAMLWriteFeature.WRITE_DOC_START_MARKER)
                .disable(YAMLWriteFeature.SPLIT_LINES)
                .build());
    }
}
