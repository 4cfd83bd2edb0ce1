package io.drover.sim.lab;

import io.drover.platform.remote.LostCalls;
import io.drover.proto.v1.ClusterServiceGrpc.ClusterServiceBlockingStub;
import io.drover.proto.v1.GetStatusRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.tls.AuthorityNames;
import io.drover.tls.LocalKeys;
import io.drover.tls.TlsKeys;
import io.grpc.InsecureChannelCredentials;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The nodes of a lab cluster, with a connection to each agent. One thread adds the nodes; after that, any thread may
 * query them.
 */
final class LabAgents implements AutoCloseable {
    private final Map<String, LabNode> nodes = new TreeMap<>();
    private final Map<String, AgentLink> links = new TreeMap<>();

    void add(LabNode node) {
        nodes.put(node.name(), node);
        links.put(node.name(), new AgentLink(node.address(), InsecureChannelCredentials.create()));
    }

    /** Gives the configured nodes keys, and connects to them as an administrator from now on. */
    void requireTls(Path root) throws IOException {
        Path credentials = root.resolve("admin.pem");
        AuthorityNames hosts = new AuthorityNames(
                nodes().stream().map(node -> node.site().host()).toList());
        LocalKeys.write("lab", hosts, names().stream().map(root::resolve).toList(), credentials, Instant.now());
        for (LabNode node : nodes()) {
            Files.writeString(node.config(), "\ntls: {mode: require}\n", StandardOpenOption.APPEND);
            link(node.name()).close();
            links.put(
                    node.name(),
                    new AgentLink(
                            node.address(),
                            TlsKeys.ofClient(credentials, InstantSource.system())
                                    .channelCredentials()));
        }
    }

    /** Returns all nodes, sorted by name. */
    Collection<LabNode> nodes() {
        return nodes.values();
    }

    /** Returns the node names, sorted. */
    List<String> names() {
        return List.copyOf(nodes.keySet());
    }

    LabNode node(String name) {
        return Optional.ofNullable(nodes.get(name)).orElseThrow();
    }

    private AgentLink link(String name) {
        return Optional.ofNullable(links.get(name)).orElseThrow();
    }

    /** Returns one agent's view of the cluster status; empty if the agent is not running or times out. */
    Optional<GetStatusResponse> statusOf(String name, Duration limit) {
        if (!node(name).agentRuns()) {
            return Optional.empty();
        }
        try {
            return Optional.of(link(name).stub(limit).getStatus(GetStatusRequest.getDefaultInstance()));
        } catch (StatusRuntimeException e) {
            return Optional.empty();
        }
    }

    /**
     * Calls the coordinator named in a status. Returns empty if it is not one of these nodes, is not running, or has
     * since gone away.
     *
     * @throws StatusRuntimeException if it rejects the call
     */
    <T> Optional<T> tryAsk(GetStatusResponse status, Function<ClusterServiceBlockingStub, T> question) {
        LabNode coordinator = nodes.get(status.getCoordinator());
        if (coordinator == null || !coordinator.agentRuns()) {
            return Optional.empty();
        }
        try {
            return Optional.of(question.apply(link(coordinator.name()).stub()));
        } catch (StatusRuntimeException e) {
            if (LostCalls.isLost(e.getStatus())) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Returns the tail of each agent's log. */
    String logs(int lines) {
        StringBuilder text = new StringBuilder();
        for (LabNode node : nodes.values()) {
            text.append("--- ").append(node).append('\n');
            try {
                List<String> all = Files.exists(node.log()) ? Files.readAllLines(node.log()) : List.of();
                all.subList(Math.max(0, all.size() - lines), all.size())
                        .forEach(line -> text.append(line).append('\n'));
            } catch (IOException e) {
                text.append(e).append('\n');
            }
        }
        return text.toString();
    }

    /** Closes the connections and kills the agents so that they restart nothing. */
    @Override
    public void close() {
        links.values().forEach(AgentLink::close);
        nodes.values().stream().filter(LabNode::agentRuns).forEach(LabNode::killAgent);
    }

    /** Kills a guest's process on whichever node has it. */
    void killGuest(String vm) {
        nodes().stream()
                .flatMap(node -> node.processes().stream())
                .filter(process -> process.info().command().orElse("").contains("qemu-system"))
                .filter(process -> Stream.of(process.info().arguments().orElse(new String[0]))
                        .anyMatch(argument -> argument.contains("/guests/" + vm + "/")))
                .forEach(ProcessHandle::destroyForcibly);
    }
}
