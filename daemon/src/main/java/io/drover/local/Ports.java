package io.drover.local;

import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/** Chooses a local cluster's ports and checks that they are free before anything starts. */
final class Ports {
    private static final byte[] LOOPBACK = {127, 0, 0, 1};
    private static final int HTTP = 100;
    private static final int CLIENT = 200;
    private static final int QUORUM = 210;
    private static final int ELECTION = 220;

    // Systems hand out ports from 32768 up to any socket that asks for none, maybe before a node has bound its own.
    private static final int LOWEST_BASE = 10_000;
    private static final int HIGHEST_BASE = 16_000;
    private static final int BASES_TRIED = 100;

    private Ports() {}

    /**
     * Returns the nodes with their ports.
     *
     * @param hosts how many nodes run VMs
     * @param witness whether to append a witness
     * @param base node N serves gRPC at base + N, pages at base + 100 + N, and ZooKeeper from base + 200 + N; 0 picks
     *     any free ports
     * @throws CommandException if a port is in use
     */
    static List<LocalNode> choose(int hosts, boolean witness, int base) {
        List<LocalNode> nodes = nodes(hosts, witness, base == 0 ? anyBase() : base);
        for (int tried = 1;
                base == 0 && tried < BASES_TRIED && firstInUse(nodes).isPresent();
                tried++) {
            nodes = nodes(hosts, witness, anyBase());
        }
        Optional<CommandException> refusal = firstInUse(nodes);
        if (refusal.isPresent()) {
            throw refusal.get();
        }
        return nodes;
    }

    private static int anyBase() {
        return ThreadLocalRandom.current().nextInt(LOWEST_BASE, HIGHEST_BASE);
    }

    private static List<LocalNode> nodes(int hosts, boolean witness, int base) {
        List<LocalNode> nodes = new ArrayList<>();
        for (int id = 1; id <= hosts + (witness ? 1 : 0); id++) {
            nodes.add(new LocalNode(
                    id,
                    id > hosts,
                    base + id,
                    base + HTTP + id,
                    base + CLIENT + id,
                    base + QUORUM + id,
                    base + ELECTION + id));
        }
        return nodes;
    }

    /** Returns the error for the first port that cannot be bound. */
    private static Optional<CommandException> firstInUse(List<LocalNode> nodes) {
        for (LocalNode node : nodes) {
            for (int port : List.of(node.grpc(), node.http(), node.client(), node.quorum(), node.election())) {
                try (ServerSocket socket = new ServerSocket()) {
                    socket.bind(new InetSocketAddress(InetAddress.getByAddress(LOOPBACK), port));
                } catch (IOException e) {
                    return Optional.of(CommandException.of(
                            ExitCode.USAGE,
                            "port " + port + " of " + node.name() + " is in use; nothing was started",
                            e.getMessage() == null ? "" : e.getMessage(),
                            "choose other ports with --base-port N, or any free ports with --base-port 0",
                            "if an earlier local cluster still runs: drover local down"));
                }
            }
        }
        return Optional.empty();
    }
}
