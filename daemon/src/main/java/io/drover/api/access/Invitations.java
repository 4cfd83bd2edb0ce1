package io.drover.api.access;

import io.drover.config.HostPort;
import io.drover.config.ZooKeeperConfig.ServerAddress;
import io.drover.model.NodeId;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.model.text.Summaries;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.CreateJoinTokenRequest;
import io.drover.proto.v1.CreateJoinTokenResponse;
import io.drover.proto.v1.JoinRequest;
import io.drover.proto.v1.JoinResponse;
import io.drover.proto.v1.ServerOffer;
import io.drover.proto.v1.ZooKeeperServer;
import io.drover.tls.JoinToken;
import io.drover.tls.TlsKeys;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** The join tokens that this agent has created, and the place that each new host gets. Kept in memory. Thread-safe. */
public final class Invitations {
    static final Duration LIFETIME = Duration.ofHours(1);

    /** More servers would slow every write without covering any more likely failure. */
    private static final int SERVERS_MAX = 5;

    /** The members read all offers every few seconds, so a large cluster has only some nodes in reserve. */
    private static final int OFFERS_MAX = 16;

    private static final int SERVER_ID_MAX = 255;

    private final String address;
    private final String connect;
    private final EnsembleAccess ensemble;
    private final InstantSource clock;
    private final Map<NodeId, Invitation> open = new HashMap<>();

    private record Invitation(
            NodeId node, String secret, Optional<Integer> replaces, BooleanSupplier isAuthorized, Instant expires) {}

    /**
     * Starts without tokens.
     *
     * @param address where other hosts reach this agent
     * @param connect this node's ZooKeeper connect string
     */
    public Invitations(String address, String connect, EnsembleAccess ensemble, InstantSource clock) {
        this.address = address;
        this.connect = connect;
        this.ensemble = ensemble;
        this.clock = clock;
    }

    /** Creates a token, which cancels an earlier one for the same node. It falls with the certificate that asks. */
    synchronized CreateJoinTokenResponse create(
            NodeId node, CreateJoinTokenRequest request, TlsKeys keys, X509Certificate askedWith) {
        Optional<Integer> replaces = Optional.of(request.getReplaces())
                .filter(host -> !host.isEmpty())
                .map(this::idOf)
                .or(() -> Optional.of(request.getReplacesNode())
                        .filter(name -> !name.isEmpty())
                        .flatMap(this::serverOf));
        Instant expires = clock.instant().plus(LIFETIME);
        CreateJoinTokenResponse.Builder answer =
                CreateJoinTokenResponse.newBuilder().setExpires(Times.toProto(expires));
        if (!request.getContext().getDryRun()) {
            JoinToken token = JoinToken.create(keys.identity().certificate(), address);
            dropExpired();
            open.put(node, new Invitation(node, token.secret(), replaces, () -> keys.isStillValid(askedWith), expires));
            answer.setToken(token.format());
        }
        return answer.build();
    }

    /** Makes a token that the agent has requested for somebody else valid only while that person's credentials are. */
    public synchronized void restrict(String token, BooleanSupplier isAuthorized) {
        String secret = JoinToken.parse(token).orElseThrow().secret();
        open.replaceAll((node, each) -> each.secret.equals(secret)
                ? new Invitation(node, secret, each.replaces, isAuthorized, each.expires)
                : each);
    }

    private Optional<Integer> serverOf(String node) {
        EnsembleAccess.Servers servers = ensemble.read();
        return servers.offers().entrySet().stream()
                .filter(offer -> offer.getValue().getNode().equals(node))
                .map(Map.Entry::getKey)
                .filter(servers.members()::containsKey)
                .findFirst();
    }

    private int idOf(String host) {
        Map<Integer, ServerAddress> all = ensemble.read().members();
        List<Integer> found = all.entrySet().stream()
                .filter(server -> server.getValue().host().equalsIgnoreCase(host))
                .map(Map.Entry::getKey)
                .toList();
        if (found.size() != 1) {
            throw new RequestException(RequestError.of(
                    ErrorKind.USAGE,
                    "no token is created",
                    "'" + host + "' has " + found.size() + " ZooKeeper servers (expected: one)",
                    "name one of "
                            + Summaries.all(all.values().stream()
                                    .map(ServerAddress::host)
                                    .toList())));
        }
        return found.get(0);
    }

    /** Uses up a token, and returns the new node's name and ZooKeeper servers. After a failure the token stays valid. */
    synchronized JoinResponse.Builder redeem(JoinRequest request) {
        dropExpired();
        byte[] secret = request.getSecret().getBytes(StandardCharsets.UTF_8);
        Invitation invitation = open.values().stream()
                .filter(each -> MessageDigest.isEqual(secret, each.secret.getBytes(StandardCharsets.UTF_8)))
                .filter(each -> each.isAuthorized.getAsBoolean())
                .findAny()
                .orElseThrow(() -> new RequestException(RequestError.of(
                        ErrorKind.REFUSED,
                        "the token is not valid",
                        "it was used, it is over an hour old, its author is revoked or logged out, or its agent has restarted",
                        "create another on a node of the cluster: drover node token NAME")));
        String returning = request.getReturningNode();
        if (!returning.isEmpty() && !returning.equalsIgnoreCase(invitation.node.value())) {
            throw new RequestException(RequestError.of(
                    ErrorKind.USAGE,
                    "the token is not valid",
                    "it is for " + invitation.node + ", and this host is " + returning,
                    "drover node token " + returning));
        }
        JoinResponse.Builder answer = returning.isEmpty()
                ? place(request.getServer(), invitation.replaces).setNode(invitation.node.value())
                : JoinResponse.newBuilder().setNode(returning);
        open.remove(invitation.node);
        return answer;
    }

    private JoinResponse.Builder place(ZooKeeperServer offered, Optional<Integer> replaces) {
        Map<Integer, ZooKeeperServer> all = new TreeMap<>();
        EnsembleAccess.Servers servers = ensemble.read();
        servers.members().forEach((id, server) -> all.put(id, toProto(id, server)));
        // IDs are random, because a server that has left for a while, or is joining elsewhere, is not listed.
        int fresh = ThreadLocalRandom.current()
                .ints(SERVERS_MAX + 1, SERVER_ID_MAX + 1)
                .filter(id -> !all.containsKey(id) && !servers.offers().containsKey(id))
                .findFirst()
                .orElseThrow();
        // A reinstalled host takes its own place again.
        Optional<Integer> known = all.values().stream()
                .filter(server -> client(server).equals(client(offered)))
                .map(ZooKeeperServer::getId)
                .findAny();
        Optional<ServerOffer> managed = servers.offers().values().stream()
                .filter(ServerOffer::hasReplaceAfter)
                .findFirst();
        if (managed.isPresent() && !replaces.equals(known)) {
            replaces.filter(all::containsKey).ifPresent(ensemble::retire);
        }
        replaces.ifPresent(all::remove);
        boolean isFull = all.size() >= SERVERS_MAX
                && (managed.isEmpty() || servers.offers().size() >= OFFERS_MAX);
        if (all.isEmpty()) {
            return JoinResponse.newBuilder().setConnect(connect);
        } else if (known.isEmpty() && isFull) {
            return JoinResponse.newBuilder()
                    .setConnect(all.values().stream().map(Invitations::client).collect(Collectors.joining(",")));
        }
        int id = known.orElse(fresh);
        all.put(id, offered.toBuilder().setId(id).build());
        JoinResponse.Builder place = JoinResponse.newBuilder().setServerId(id).addAllServers(all.values());
        managed.ifPresent(
                other -> place.setReplaceAfter(other.getReplaceAfter()).setMembers(servers.listing()));
        return place;
    }

    private static String client(ZooKeeperServer server) {
        return new HostPort(server.getHost(), server.getClientPort()).toString();
    }

    private static ZooKeeperServer toProto(int id, ServerAddress server) {
        return ZooKeeperServer.newBuilder()
                .setId(id)
                .setHost(server.host())
                .setClientPort(server.clientPort())
                .setQuorumPort(server.quorumPort())
                .setElectionPort(server.electionPort())
                .build();
    }

    private void dropExpired() {
        open.values().removeIf(each -> each.expires.isBefore(clock.instant()));
    }
}
