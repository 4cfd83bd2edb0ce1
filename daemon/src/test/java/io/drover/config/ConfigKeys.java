package io.drover.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The keys of an agent's configuration, as its readers ask for them. */
public final class ConfigKeys {
    /** Opens every section and takes every choice. A value is given only where a reader looks for its presence. */
    private static final String OUTLINE = """
        tls: {}
        page: {directory: {}}
        maintenance: {}
        leaseAddresses: []
        watchdog: {}
        notifications: {targets: [{type: webhook}, {type: email, user: x, oauth: {}}]}
        zookeeper: {embedded: {servers: {1: {}}}}
        probes: [{type: command, failures: 1}, {type: disk}, {type: memory}]
        fencing: {nodes: {NODE: [{type: redfish}, {type: fenceagent, options: {NAME: x}}]}}
        """;

    private static final List<String> HYPERVISORS = List.of(
            "{type: qemu}",
            "{type: simulated}",
            "{type: hyperv, liveMigration: {}, switches: {NAME: x}, smbServers: {NAME: {}}}",
            "{type: hyperv, fileServers: {NAME: x}, mounts: {PATH: x}}",
            "{type: hyperv, authentication: certificate}",
            "{type: hyperv, authentication: basic}");

    private ConfigKeys() {}

    private static ConfigProblems read() {
        ConfigProblems problems = new ConfigProblems(Path.of("agent.yaml"));
        for (String hypervisor : HYPERVISORS) {
            Section root = Section.root(YamlReader.read(OUTLINE + "hypervisor: " + hypervisor, problems), problems);
            var _ = new AgentReader(root, Path.of("."), () -> Optional.of("hv1")).read();
        }
        return problems;
    }

    /** Returns the path of every key and section, without the indexes of lists. */
    public static List<String> all() {
        return read().accepted().stream()
                .map(key -> key.replaceAll("\\[\\d]", ""))
                .distinct()
                .sorted()
                .toList();
    }

    static SortedMap<String, String> withValues() {
        SortedMap<String, String> keys = new TreeMap<>();
        read().expected()
                .forEach((key, values) ->
                        keys.putIfAbsent(key.replaceAll("\\[\\d]", "[]").replace(".1.", ".ID."), values));
        // Its keys are the cluster's settings, which have their own reference.
        keys.put("initialSettings.NAME", "as for drover config set");
        return keys;
    }
}
