package io.drover.cli.setup;

import io.drover.proto.v1.JoinResponse;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.util.stream.Collectors;

/** Writes a new node's configuration, with comments. */
public final class ConfigText {
    private ConfigText() {}

    public static String of(NewHost host, JoinResponse place) {
        return """
                # This node's configuration. agent.example.yaml explains all keys, such as fencing devices and health checks.
                # After a change, run 'drover config check' on this file and restart the agent. VMs keep running.
                cluster: %s
                node: %s
                dataDirectory: %s

                # Where operators and the other agents connect.
                grpc: %s
                # The web UI, the HTTP API and /metrics.
                http: %s

                # Every connection needs a certificate of this cluster. The keys are in the data folder, under tls.
                tls:
                  mode: require

                zookeeper:
                %s
                %s""".formatted(
                quoted(place.getCluster()),
                quoted(place.getNode()),
                quoted(host.data()),
                quoted(host.grpc()),
                quoted(host.http()),
                zookeeper(place).indent(2),
                host.hypervisor()
                        .map(kind -> "hypervisor:\n" + hypervisor(kind, host).indent(2))
                        .orElse("role: witness\n"));
    }

    private static String zookeeper(JoinResponse place) {
        if (place.getServerId() == 0) {
            return "connect: " + quoted(place.getConnect());
        }
        String servers = place.getServersList().stream()
                .map(server -> server.getId() + ": {host: " + quoted(server.getHost()) + ", quorumPort: "
                        + server.getQuorumPort() + ", electionPort: " + server.getElectionPort() + ", clientPort: "
                        + server.getClientPort() + "}")
                .collect(Collectors.joining("\n"));
        long seconds = place.getReplaceAfter().getSeconds();
        String managed = place.hasReplaceAfter()
                ? "  # Up to five nodes run a ZooKeeper server."
                        + " Another node replaces this server after it has been down this long." + "\n  replaceAfter: "
                        + (seconds % 60 == 0 ? seconds / 60 + "m" : seconds + "s")
                : "";
        return """
                embedded:
                  id: %s
                  # The servers at the time this node was set up. Later changes are tracked automatically.
                  servers:
                %s""".formatted(place.getServerId(), servers.indent(4) + managed);
    }

    private static String hypervisor(String kind, NewHost host) {
        String guests = quoted(host.data().resolve("guests"));
        return switch (kind) {
            case "hyperv" -> """
                    type: hyperv
                    # The folders to search for the VMs of a failed host.
                    # folders: ['\\\\fs\\vms']""";
            case "qemu" -> """
                    type: qemu
                    directory: %s
                    # auto selects kvm if available, or else the much slower tcg. Live migration needs the same on both hosts.
                    accelerator: auto""".formatted(guests);
            case "sim" -> """
                    type: simulated
                    # Guests move only between hosts that share this folder.
                    directory: %s
                    memory: 16GiB""".formatted(guests);
            default ->
                throw CommandException.of(
                        ExitCode.USAGE, "hypervisor '" + kind + "' is unknown", "", "choose hyperv, qemu or sim");
        };
    }

    static String quoted(Object value) {
        return "'" + value.toString().replace("'", "''") + "'";
    }
}
