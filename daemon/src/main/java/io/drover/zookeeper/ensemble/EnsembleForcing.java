package io.drover.zookeeper.ensemble;

import io.drover.config.ZooKeeperConfig.EmbeddedServer;
import io.drover.config.ZooKeeperConfig.ServerAddress;
import io.drover.engine.ensemble.ServerCondition;
import io.drover.tls.NodeTls;
import io.drover.zookeeper.ServerList;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a minority of the servers go on alone, and keeps the others from reviving the old ensemble. A forced membership
 * starts a new {@linkplain ServerList#era era}, and every server that learns of a later era adopts it. Methods block.
 */
public final class EnsembleForcing {
    private static final Logger LOG = LoggerFactory.getLogger(EnsembleForcing.class);
    private static final Duration ANSWER = Duration.ofSeconds(2);

    private final EmbeddedServer server;
    private final Path folder;
    private final ServerFiles files;
    private final ServerProbe probe;

    /**
     * A forced change of the membership.
     *
     * @param before the members that lack a majority
     * @param after the servers that go on
     * @param acceptsDamage whether this host's server goes on with the intact part of its damaged data
     */
    public record Shrinking(ServerList before, ServerList after, boolean acceptsDamage) {
        /** Returns the servers that are left out, as {@code HOST:PORT} by ID. */
        public SortedMap<Integer, String> dropped() {
            SortedMap<Integer, String> dropped = new TreeMap<>();
            before.servers().forEach((id, address) -> dropped.put(id, ServerProperties.client(address)));
            dropped.keySet().removeAll(after.servers().keySet());
            return dropped;
        }
    }

    public EnsembleForcing(EmbeddedServer server, Path serverFolder, Optional<NodeTls> tls) {
        this.server = server;
        this.folder = serverFolder;
        this.files = new ServerFiles(serverFolder);
        this.probe = new ServerProbe(tls, ANSWER);
    }

    /**
     * Returns what forcing would change; empty if a majority answers or any member is serving. A server that had left the
     * ensemble in good order still has the records of that moment, and takes part if too few members are left. A
     * damaged server counts only if no intact member answers.
     */
    public Optional<Shrinking> plan() throws IOException {
        ServerList members = files.members(server);
        Map<Integer, ServerAddress> all = everKnown(members);
        Map<Integer, ServerList> answers = probe.memberships(all);
        Map<Integer, ServerCondition> conditions = probe.conditions(all);
        Set<Integer> intact = new TreeSet<>(answers.keySet());
        intact.removeIf(id -> conditions.get(id) == ServerCondition.DAMAGED);
        Set<Integer> left = new TreeSet<>(intact);
        left.retainAll(members.servers().keySet());
        boolean isServed =
                answers.values().stream().anyMatch(theirs -> !theirs.servers().isEmpty());
        if (isServed || left.size() > members.servers().size() / 2) {
            return Optional.empty();
        }
        boolean isDamaged = conditions.get(server.id()) == ServerCondition.DAMAGED;
        boolean acceptsDamage = isDamaged && left.isEmpty();
        if (acceptsDamage) {
            // Servers that left in good order may have more than remains here. The election picks the newest data.
            Map<Integer, ServerAddress> former = intactAndIdle(files.everListed(server));
            all.putAll(former);
            left.addAll(former.keySet());
            left.add(server.id());
        } else if (!isDamaged && !members.servers().containsKey(server.id()) && !files.isBlank() && left.size() < 2) {
            // Beside two or more members, outdated servers could outvote the one with the newest records.
            left.addAll(left.isEmpty() ? intact : Set.of());
            left.add(server.id());
        }
        return Optional.of(new Shrinking(
                members, new ServerList(members.version(), new TreeMap<>(all)).forcedTo(left), acceptsDamage));
    }

    private Map<Integer, ServerAddress> intactAndIdle(Map<Integer, ServerAddress> servers) {
        Map<Integer, ServerCondition> conditions = probe.conditions(servers);
        Map<Integer, ServerAddress> found = new TreeMap<>(servers);
        found.entrySet()
                .removeIf(each ->
                        conditions.get(each.getKey()) != ServerCondition.INTACT || probe.isServing(each.getValue()));
        return found;
    }

    /** Returns the members. If this server has left, others of its configuration may have done the same. */
    private Map<Integer, ServerAddress> everKnown(ServerList members) {
        Map<Integer, ServerAddress> all = new TreeMap<>(members.servers());
        if (!all.containsKey(server.id())) {
            server.servers().forEach(all::putIfAbsent);
        }
        return all;
    }

    /** Returns the ID of the last transaction that this host's server has intact; 0 if that is unknown. */
    public long lastTransaction() throws IOException {
        return AcknowledgedFile.read(folder).map(Acknowledged::lastZxid).orElse(0L);
    }

    /** Rewrites this host's server, which must be stopped and be one of the new members. The others follow it. */
    public void carryOut(Shrinking shrinking) throws IOException {
        files.force(shrinking.after(), server);
        if (shrinking.acceptsDamage()) {
            DataLoss.accept(folder);
        }
    }

    /**
     * Asks the other servers for a later era, also those that have left: the last one to shut down is the only
     * member. If one has it, this host's server uses that from its next start.
     *
     * @param inContact the servers that need not be asked, because they share this one's era
     * @return whether there is a later era
     */
    boolean followLaterEra(Set<Integer> inContact) throws IOException {
        ServerList own = files.members(server);
        Map<Integer, ServerAddress> others = files.peers(server);
        others.putAll(own.servers());
        others.keySet().removeIf(id -> id == server.id() || inContact.contains(id));
        Optional<ServerList> later = probe.memberships(others).values().stream()
                .filter(theirs -> theirs.era() > own.era())
                .max(Comparator.comparingLong(ServerList::version));
        if (later.isPresent()) {
            LOG.warn(
                    "the quorum was forced without this server; it follows {}",
                    later.get().connect());
            files.force(later.get(), server);
        }
        return later.isPresent();
    }
}
