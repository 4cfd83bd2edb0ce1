package io.drover.zookeeper.ensemble;

import static java.util.Objects.requireNonNull;

import io.drover.config.ZooKeeperConfig.EmbeddedServer;
import io.drover.config.ZooKeeperConfig.ServerAddress;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordStore;
import io.drover.engine.ensemble.ServerChoice;
import io.drover.engine.ensemble.ServerHost;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.settings.Racks;
import io.drover.platform.files.SmallFiles;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.ServerOffer;
import io.drover.proto.v1.ZooKeeperServer;
import io.drover.tls.NodeTls;
import io.drover.zookeeper.EnsembleStore;
import io.drover.zookeeper.ServerList;
import io.drover.zookeeper.ZooKeeperCoordination;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.zookeeper.data.Stat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out {@link ServerChoice} on a node whose server is a member. Blocks; not thread-safe. */
public final class EnsembleKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(EnsembleKeeper.class);
    private static final Duration ANSWER = Duration.ofSeconds(2);

    private final ServerChoice choice = new ServerChoice();
    private final int self;
    private final ServerAdmin admin;
    private final ServerFiles files;
    private final EnsembleStore store;
    private final RecordStore records;
    private final Consumer<Reason> events;

    public EnsembleKeeper(
            EmbeddedServer server,
            Path serverFolder,
            Optional<NodeTls> tls,
            ZooKeeperCoordination coordination,
            Consumer<Reason> events) {
        this.self = server.id();
        this.admin = new ServerAdmin(server, tls, ANSWER);
        this.files = new ServerFiles(serverFolder);
        this.store = coordination.ensemble();
        this.records = coordination.records();
        this.events = events;
    }

    /**
     * Makes at most one change. One whose outcome is unknown needs no recovery, because each round reads everything
     * anew.
     *
     * @throws IOException if ZooKeeper does not answer, or a record is unreadable
     */
    public void round(ServerList current, Set<Integer> called, Instant now) throws IOException {
        Set<Integer> members = current.servers().keySet();
        SortedMap<Integer, ServerOffer> offers = store.offers();
        SortedMap<Integer, ServerHost> hosts = new TreeMap<>();
        SortedMap<Integer, ServerAddress> addresses = new TreeMap<>(current.servers());
        for (ServerOffer offer : offers.values()) {
            ZooKeeperServer server = offer.getServer();
            ServerHost host = hostOf(offer);
            hosts.put(server.getId(), host);
            addresses.putIfAbsent(server.getId(), addressOf(offer));
            if (host.equals(ServerHost.RETIRED) && !members.contains(server.getId())) {
                store.delete(server.getId());
            }
        }
        notePeers(addresses, hosts);
        Optional<ServerOffer> moved = offers.values().stream()
                .filter(offer -> hasMoved(offer, current, hosts))
                .findFirst();
        if (moved.isPresent()) {
            SortedMap<Integer, ServerAddress> next = new TreeMap<>(current.servers());
            next.put(moved.get().getServer().getId(), addressOf(moved.get()));
            change(current, next, offers);
            return;
        }
        Racks racks = ServerOffers.read(RecordKey.CONFIG, records)
                .map(settings -> settings.placement().racks())
                .orElse(Racks.NONE);
        Optional<ServerChoice.Step> step = choice.step(
                self, members, called, hosts, racks, id -> admin.isServing(requireNonNull(addresses.get(id))), now);
        if (step.isEmpty()) {
            return;
        }
        call(step.get().called(), called, members, offers);
        Optional<SortedSet<Integer>> next = step.get().members();
        if (next.isPresent()) {
            addresses.keySet().retainAll(next.get());
            change(current, addresses, offers);
        }
    }

    private void notePeers(SortedMap<Integer, ServerAddress> addresses, Map<Integer, ServerHost> hosts) {
        SortedMap<Integer, ServerAddress> peers = new TreeMap<>(addresses);
        peers.keySet().removeIf(id -> ServerHost.RETIRED.equals(hosts.get(id)));
        try {
            files.noteOffered(peers);
        } catch (IOException e) {
            // The ensemble needs its keeper most when a disk is failing. The next round tries again.
            LOG.debug("the other ZooKeeper servers are not noted: {}", e.toString());
        }
    }

    private static ServerAddress addressOf(ServerOffer offer) {
        ZooKeeperServer server = offer.getServer();
        return new ServerAddress(
                server.getHost(), server.getQuorumPort(), server.getElectionPort(), server.getClientPort());
    }

    /** A member that still answers at its listed address only spells that differently. */
    private boolean hasMoved(ServerOffer offer, ServerList current, Map<Integer, ServerHost> hosts) {
        int id = offer.getServer().getId();
        ServerAddress listed = current.servers().get(id);
        return listed != null
                && !listed.equals(addressOf(offer))
                && requireNonNull(hosts.get(id)).standing() == ServerHost.Standing.READY
                && !admin.isServing(listed);
    }

    /** An offer is stored only after its node's record, so a missing record was removed. */
    private ServerHost hostOf(ServerOffer offer) throws IOException {
        if (offer.getRetired()) {
            return ServerHost.RETIRED;
        }
        return ServerOffers.read(RecordKey.of(new NodeId(offer.getNode())), records)
                .filter(node ->
                        node.home().folder().isEmpty() || node.home().folder().equals(offer.getFolder()))
                .map(node -> offer.hasReplaceAfter()
                        ? ServerHost.of(node, Times.fromProto(offer.getReplaceAfter()))
                        : ServerHost.UNCERTAIN)
                .orElse(ServerHost.RETIRED);
    }

    private void call(Set<Integer> missing, Set<Integer> called, Set<Integer> members, Map<Integer, ServerOffer> offers)
            throws IOException {
        if (missing.equals(called)) {
            return;
        }
        store.call(missing);
        Set<Integer> givenUp = without(without(called, members), missing);
        if (!givenUp.isEmpty()) {
            tell(
                    Severity.WARNING,
                    "no longer waits for " + names(givenUp, offers)
                            + " to join; see zookeeper/server.log in the data folder there");
        }
    }

    private void change(ServerList current, SortedMap<Integer, ServerAddress> next, Map<Integer, ServerOffer> offers)
            throws IOException {
        boolean isDone = admin.isDone(SmallFiles.text(files.secret()), own -> {
            own.reconfigure(null, null, new ServerList(0, next).lines(), current.version(), new Stat());
            return true;
        });
        Set<Integer> left = without(current.servers().keySet(), next.keySet());
        if (isDone) {
            tell(
                    Severity.INFO,
                    "runs on " + names(next.keySet(), offers)
                            + (left.isEmpty()
                                    ? ""
                                    : "; " + names(left, offers) + " has left, was down too long or shares its rack"));
        }
    }

    private void tell(Severity severity, String text) {
        events.accept(Reason.of(severity, EventKind.QUORUM, "ZooKeeper", text));
    }

    private static Set<Integer> without(Set<Integer> all, Set<Integer> some) {
        return all.stream().filter(id -> !some.contains(id)).collect(Collectors.toSet());
    }

    private static String names(Set<Integer> ids, Map<Integer, ServerOffer> offers) {
        return ids.stream()
                .map(id -> Optional.ofNullable(offers.get(id))
                        .map(ServerOffer::getNode)
                        .filter(name -> !name.isEmpty())
                        .orElse("server " + id))
                .sorted()
                .collect(Collectors.joining(", "));
    }
}
