package io.drover.zookeeper.ensemble;

import io.drover.config.ZooKeeperConfig;
import io.drover.config.ZooKeeperConfig.EmbeddedServer;
import io.drover.config.ZooKeeperConfig.ServerAddress;
import io.drover.engine.ensemble.MissingMajority;
import io.drover.engine.ensemble.ServerCondition;
import io.drover.model.NodeId;
import io.drover.model.problem.Fault;
import io.drover.platform.files.PrivateFiles;
import io.drover.zookeeper.EnsembleStore;
import io.drover.zookeeper.ServerList;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the members of an ensemble that does not serve for their condition. It keeps their nodes' names in a file, because
 * the records cannot be read then. Blocks; not thread-safe.
 */
public final class EnsembleSurvey {
    private static final Logger LOG = LoggerFactory.getLogger(EnsembleSurvey.class);

    private final ZooKeeperConfig config;
    private final NodeId self;
    private final Path serverFolder;
    private final Path file;
    private final ServerProbe probe;
    private final Map<Integer, NodeId> names = new TreeMap<>();
    private Optional<ServerList> named = Optional.empty();

    /** Takes the folder of this node's server, whether or not it has one. */
    public EnsembleSurvey(ZooKeeperConfig config, NodeId self, Path serverFolder, ServerProbe probe) {
        this.config = config;
        this.self = self;
        this.serverFolder = serverFolder;
        this.file = serverFolder.resolveSibling(serverFolder.getFileName() + ".names");
        this.probe = probe;
        try (InputStream in = Files.newInputStream(file)) {
            Properties stored = new Properties();
            stored.load(in);
            stored.forEach((id, node) -> names.put(Integer.valueOf(id.toString()), new NodeId(node.toString())));
        } catch (IOException | IllegalArgumentException e) {
            LOG.debug("the ZooKeeper servers are known only by their addresses: {}", e.toString());
        }
        config.embedded().ifPresent(own -> names.put(own.id(), self));
    }

    /** Notes which nodes run these members, unless that is known. A failure is retried by the next call. */
    public void learnNames(ServerList members, EnsembleStore store) {
        if (named.equals(Optional.of(members))) {
            return;
        }
        try {
            Map<Integer, NodeId> found = new TreeMap<>(names);
            store.offers().forEach((id, offer) -> {
                if (!offer.getNode().isEmpty()) {
                    found.put(id, new NodeId(offer.getNode()));
                }
            });
            if (!found.equals(names)) {
                PrivateFiles.write(
                        file,
                        found.entrySet().stream()
                                .map(each -> each.getKey() + "=" + each.getValue() + "\n")
                                .collect(Collectors.joining()));
                names.putAll(found);
            }
            named = Optional.of(members)
                    .filter(all -> names.keySet().containsAll(all.servers().keySet()));
        } catch (IOException | IllegalArgumentException e) {
            LOG.debug("the names of the ZooKeeper servers are not stored: {}", e.toString());
        }
    }

    /** Returns the node that runs a server, if this host has learned that. */
    public Optional<NodeId> nodeOf(int server) {
        return Optional.ofNullable(names.get(server));
    }

    /** Returns why there is no majority; empty if there could be one, or if the ensemble is external. */
    public Optional<Fault> explain() {
        Map<Integer, ServerAddress> members = members();
        Map<Integer, ServerCondition> conditions = probe.conditions(members);
        return MissingMajority.explain(
                self,
                members.entrySet().stream()
                        .map(each -> new MissingMajority.Server(
                                nodeOf(each.getKey()),
                                ServerProperties.client(each.getValue()),
                                conditions.getOrDefault(each.getKey(), ServerCondition.SILENT)))
                        .toList());
    }

    private Map<Integer, ServerAddress> members() {
        Optional<EmbeddedServer> own = config.embedded();
        try {
            if (own.isPresent()) {
                return new ServerFiles(serverFolder).members(own.get()).servers();
            }
            return new KnownServers(serverFolder, config.connect())
                    .read()
                    .map(ServerList::servers)
                    .orElseGet(TreeMap::new);
        } catch (IOException | IllegalArgumentException e) {
            // Unreadable files may be the reason why the server does not start.
            return new TreeMap<>(own.map(EmbeddedServer::servers).orElse(Map.of()));
        }
    }
}
