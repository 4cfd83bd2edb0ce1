package io.drover.cli.setup;

import io.drover.client.AgentAddress;
import io.drover.model.text.Summaries;
import io.drover.platform.files.PrivateFiles;
import io.drover.platform.files.SharedFiles;
import io.drover.platform.files.SmallFiles;
import io.drover.proto.v1.JoinResponse;
import io.drover.proto.v1.ZooKeeperServer;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import io.drover.tls.TlsFolder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A host that is about to become a node.
 *
 * @param address where other hosts reach it
 * @param ports for gRPC, HTTP, and ZooKeeper's clients, quorum and election
 * @param hypervisor empty for a witness
 * @param config absolute path of its configuration file
 * @param data absolute path of its data folder
 */
public record NewHost(String address, List<Integer> ports, Optional<String> hypervisor, Path config, Path data) {
    private static final int PORTS = 5;
    private static final int PORT_MAX = 65_535;

    public NewHost {
        ports = List.copyOf(ports);
        if (ports.size() != PORTS
                || ports.stream()
                                .filter(port -> port > 0 && port <= PORT_MAX)
                                .distinct()
                                .count()
                        != PORTS) {
            throw refused(
                    ExitCode.USAGE,
                    "the ports are " + Summaries.all(ports),
                    "specify five different numbers from 1 to 65535 with --ports");
        }
    }

    AgentAddress grpc() {
        return new AgentAddress(address, ports.get(0));
    }

    AgentAddress http() {
        return new AgentAddress(address, ports.get(1));
    }

    /** Returns the ZooKeeper server that it would run, without an ID. */
    public ZooKeeperServer server() {
        return ZooKeeperServer.newBuilder()
                .setHost(address)
                .setClientPort(ports.get(2))
                .setQuorumPort(ports.get(3))
                .setElectionPort(ports.get(4))
                .build();
    }

    public TlsFolder tls() {
        return new TlsFolder(data.resolve("tls"));
    }

    /**
     * Checks that the host is no node yet, and can write its files and listen on its ports.
     *
     * @throws CommandException if not
     */
    public void check() {
        for (Path sign : List.of(config, data.resolve("identity"), data.resolve("zookeeper"))) {
            if (Files.exists(sign)) {
                throw refused(
                        ExitCode.REFUSED,
                        "this host is already a node: " + sign + " exists",
                        "to start over, drain and evict the node, then delete " + config + " and empty " + data,
                        "if it has only missed a replacement of the CA: drover certs rejoin TOKEN --config " + config);
            }
            Path folder = Stream.iterate(sign, Objects::nonNull, Path::getParent)
                    .filter(Files::exists)
                    .findFirst()
                    .orElse(sign);
            if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
                throw refused(
                        ExitCode.USAGE,
                        "this account cannot write into " + folder,
                        "run this as an administrator, or add --config and --data");
            }
        }
        for (int port : ports) {
            AgentAddress listening = new AgentAddress(address, port);
            try (ServerSocket socket = new ServerSocket()) {
                socket.bind(new InetSocketAddress(listening.host(), port));
            } catch (IOException e) {
                throw refused(
                        ExitCode.USAGE,
                        "the agent cannot listen on " + listening + ": " + e.getMessage(),
                        "correct --address, or choose other --ports");
            }
        }
    }

    /** Writes the keys, and the configuration last, so that an interrupted setup can be repeated. */
    public void install(JoinResponse place) throws IOException {
        PrivateFiles.createFolder(data);
        PrivateFiles.createFolder(tls().path());
        LeaveMarks marks = new LeaveMarks(data);
        for (Path stale :
                List.of(tls().trusted(), tls().identity(), tls().nextAuthority(), marks.leaving(), marks.left())) {
            Files.deleteIfExists(stale);
        }
        PrivateFiles.write(tls().authority(), place.getAuthority());
        PrivateFiles.write(tls().ledger(), place.getLedger());
        PrivateFiles.handOver(tls().path(), data);
        Path members = data.resolve("zookeeper.members");
        PrivateFiles.write(members, place.getMembers());
        PrivateFiles.handOver(members, data);
        Files.createDirectories(config.resolveSibling(""));
        SharedFiles.keep(config, ConfigText.of(this, place).getBytes(StandardCharsets.UTF_8));
        // The file holds no secret, and the service must read it whatever this account's umask is.
        config.toFile().setReadable(true, false);
    }

    /** Points this account's commands at the node, unless its client file is for another one. Returns what to tell the user. */
    public String pointClient(Path clientFile) throws IOException {
        String text = "agents: [" + ConfigText.quoted(grpc()) + "]\ncredentials: "
                + ConfigText.quoted(tls().administrator()) + "\n";
        if (Files.exists(clientFile) && !usesOwnCredentials(clientFile)) {
            return clientFile + " was not changed; to use this cluster, it must contain:\n" + text.strip();
        }
        Files.createDirectories(clientFile.resolveSibling(""));
        Files.writeString(clientFile, text);
        return "wrote " + clientFile + ", which lets this account administer the cluster";
    }

    /** Such a file is from an earlier installation on this host, which may have had another name. */
    private boolean usesOwnCredentials(Path clientFile) throws IOException {
        return SmallFiles.text(clientFile, StandardCharsets.ISO_8859_1)
                .lines()
                .anyMatch(("credentials: " + ConfigText.quoted(tls().administrator()))::equals);
    }

    private static CommandException refused(ExitCode code, String why, String... remedies) {
        return CommandException.of(code, "this host is not set up", why, remedies);
    }
}
