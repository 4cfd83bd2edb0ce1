package io.drover.zookeeper.ensemble;

import io.drover.config.OwnName;
import io.drover.config.ZooKeeperConfig.EmbeddedServer;
import io.drover.config.ZooKeeperConfig.ServerAddress;
import io.drover.platform.files.PrivateFiles;
import io.drover.platform.files.SharedFiles;
import io.drover.platform.files.SmallFiles;
import io.drover.zookeeper.ServerList;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.util.ZxidUtils;

/**
 * A ZooKeeper server's configuration files.
 *
 * <p>A running server keeps the server list in a separate file and updates it on reconfiguration. If that were lost on
 * restart, the server could come up with an outdated membership. The servers given here therefore apply only on the
 * first start, or when they differ from those given on the previous start.
 */
final class ServerFiles {
    private static final String SERVERS_FILE = "dynamicConfigFile";
    private static final String PROPOSAL = "zoo.cfg.dynamic.next";
    private static final Pattern MEMBERSHIP_NAME = Pattern.compile("zoo\\.cfg\\.dynamic\\.[0-9a-f]{1,15}");
    private static final Pattern MEMBERSHIP_LINE =
            Pattern.compile("server\\.\\d+=\\S+:\\d+:\\d+(:participant|:observer)?;\\S+:\\d+|version=[0-9a-f]+");

    private final Path directory;
    private final Path configuration;
    private final Path given;

    /**
     * The servers that joined later than this one's list was written. The file lies beside the folder, so that a founder
     * that loses its data looks for them instead of forming an ensemble of its own.
     */
    private final Path later;

    /** The servers of all of the cluster's nodes, whether or not they are members. */
    private final Path offered;

    ServerFiles(Path directory) {
        this.directory = directory;
        this.configuration = directory.resolve("zoo.cfg");
        this.given = directory.resolve("servers.given");
        this.later = directory.resolveSibling(directory.getFileName() + ".servers");
        this.offered = directory.resolveSibling(directory.getFileName() + ".offered");
    }

    /**
     * Restores a damaged membership from this host's other copy. Without one it records a loss, because a server that voted
     * among outdated members could form a second ensemble.
     */
    void repair(EmbeddedServer server, DataLoss loss) throws IOException {
        if (!isMembership(later)) {
            Files.deleteIfExists(later);
        }
        Path proposed = directory.resolve(PROPOSAL);
        if (Files.exists(proposed) && !isMembership(proposed)) {
            loss.begin(Optional.empty(), proposed + " is unreadable");
            Files.delete(proposed);
        }
        if (!isBlank() && !isMembership(given)) {
            store(given, ServerProperties.servers(server));
        }
        if (load(given).equals(ServerProperties.servers(server))) {
            repairMembership(server, loss);
        }
    }

    private void repairMembership(EmbeddedServer server, DataLoss loss) throws IOException {
        Properties settings = load(configuration);
        Optional<ServerList> known = known(server).read();
        Optional<String> named = Optional.ofNullable(settings.getProperty(SERVERS_FILE));
        List<String> stored = storedMemberships();
        boolean isUsable = named.isPresent()
                ? stored.contains(named.get()) && isIntact(named.get(), known)
                : settings.containsKey("server." + server.id());
        if (isUsable || (named.isEmpty() && stored.isEmpty())) {
            return;
        }
        long version = Stream.concat(stored.stream(), named.stream())
                .mapToLong(ServerFiles::versionOf)
                .max()
                .orElseThrow();
        Properties repaired = new Properties();
        if (isIntact(membershipFile(version), known)) {
            repaired.setProperty(SERVERS_FILE, membershipFile(version));
        } else if (known.isPresent() && known.get().version() >= version) {
            repaired.setProperty(SERVERS_FILE, keep(known.get()));
        } else {
            loss.begin(Optional.empty(), membershipFile(version) + " is unreadable");
        }
        store(configuration, repaired);
    }

    /** Returns the configured servers, and those of all memberships that this server has stored. */
    Map<Integer, ServerAddress> everListed(EmbeddedServer server) throws IOException {
        Map<Integer, ServerAddress> all = new TreeMap<>(server.servers());
        for (String file : storedMemberships()) {
            all.putAll(ServerList.parse(SmallFiles.text(Path.of(file), StandardCharsets.ISO_8859_1))
                    .servers());
        }
        return all;
    }

    /**
     * Returns the servers on which the cluster may have gone on without this one. Once the agent has noted them, those
     * of evicted nodes are left out, because such a host may serve another cluster by now.
     */
    Map<Integer, ServerAddress> peers(EmbeddedServer server) throws IOException {
        Map<Integer, ServerAddress> noted = offered();
        if (!noted.isEmpty()) {
            return noted;
        }
        return Files.exists(directory) ? everListed(server) : new TreeMap<>(server.servers());
    }

    /** Notes the servers of all nodes for {@link #peers}. Writes only if they have changed. */
    void noteOffered(SortedMap<Integer, ServerAddress> servers) throws IOException {
        if (!offered().equals(servers)) {
            PrivateFiles.write(offered, new ServerList(0, servers).format());
        }
    }

    private Map<Integer, ServerAddress> offered() throws IOException {
        String text = Files.exists(offered) ? SmallFiles.text(offered, StandardCharsets.ISO_8859_1) : "";
        return new TreeMap<>(ServerList.parse(text).servers());
    }

    /** Returns the membership files, oldest first. */
    private List<String> storedMemberships() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(MEMBERSHIP_NAME.asMatchPredicate())
                    .map(ServerFiles::versionOf)
                    .sorted()
                    .map(this::membershipFile)
                    .toList();
        }
    }

    private String membershipFile(long version) {
        return directory
                .resolve("zoo.cfg.dynamic." + Long.toHexString(version))
                .toAbsolutePath()
                .toString()
                .replace(File.separatorChar, '/');
    }

    /** The file has no checksum, so only the other copy reveals that whole lines are missing. */
    private static boolean isIntact(String file, Optional<ServerList> known) throws IOException {
        Properties lines = load(Path.of(file));
        return isMembership(Path.of(file))
                && known.filter(copy -> copy.version() == versionOf(file)).stream()
                        .flatMap(copy -> copy.servers().keySet().stream())
                        .allMatch(id -> lines.containsKey("server." + id));
    }

    private static boolean isMembership(Path file) throws IOException {
        Properties lines = load(file);
        return !lines.isEmpty()
                && lines.entrySet().stream()
                        .map(line -> line.getKey() + "=" + line.getValue())
                        .allMatch(MEMBERSHIP_LINE.asMatchPredicate());
    }

    /** Writes the files and returns the main configuration file. */
    Path write(EmbeddedServer server) throws IOException {
        Properties settings = ServerProperties.settings(server, directory, needsAllAddresses(server));
        Properties servers = ServerProperties.servers(server);
        Files.createDirectories(directory);
        Optional<String> kept = load(given).equals(servers) ? keptServers() : Optional.empty();
        if (server.isManaged()) {
            kept = caughtUp(kept, known(server).read());
        }
        if (kept.isPresent()) {
            settings.setProperty(SERVERS_FILE, withItself(kept.get(), "server." + server.id(), servers));
        } else {
            if (Files.exists(given) && !load(given).keySet().equals(servers.keySet())) {
                // An administrator has chosen other servers.
                Files.deleteIfExists(later);
            }
            settings.putAll(load(later));
            settings.putAll(servers);
        }
        Files.writeString(directory.resolve("myid"), Integer.toString(server.id()), StandardCharsets.US_ASCII);
        store(configuration, settings);
        store(given, servers);
        return configuration;
    }

    /**
     * Returns the file of the newer membership. A server that was away may know none of today's members, and one without
     * data would take any outdated server's list for newer than its own, and form a second ensemble with it.
     */
    private Optional<String> caughtUp(Optional<String> kept, Optional<ServerList> known) throws IOException {
        long own = kept.map(ServerFiles::versionOf).orElse(0L);
        if (known.isEmpty() || known.get().version() <= own) {
            return kept;
        }
        long version = known.get().version();
        // If all servers lose their data, transaction numbers must not restart below this version.
        // Later changes would be ignored as outdated.
        if (Files.notExists(acceptedEpoch())) {
            acceptEpochOf(version);
        }
        return Optional.of(keep(known.get()));
    }

    /** Returns the newest membership that this host knows of. */
    ServerList members(EmbeddedServer server) throws IOException {
        ServerList newest = new ServerList(0, new TreeMap<>(server.servers()));
        Optional<String> kept = load(given).equals(ServerProperties.servers(server)) ? keptServers() : Optional.empty();
        if (kept.isPresent()) {
            newest = new ServerList(
                    versionOf(kept.get()),
                    ServerList.parse(SmallFiles.text(Path.of(kept.get()))).servers());
        }
        long version = newest.version();
        return known(server).read().filter(known -> known.version() >= version).orElse(newest);
    }

    /**
     * Makes the next start use a forced membership, whatever the server has stored. Its data stays: the election picks
     * the newest among the members, and the leader overwrites that of the others.
     */
    void force(ServerList members, EmbeddedServer server) throws IOException {
        // First, because a leader must never serve the new members in an epoch that the old ones may reach.
        acceptEpochOf(members.version());
        known(server).write(members);
        Properties settings = load(configuration);
        settings.setProperty(SERVERS_FILE, keep(members));
        store(configuration, settings);
        store(given, ServerProperties.servers(server));
    }

    /** Writes a membership in ZooKeeper's form, drops an older proposal, and returns the file's name. */
    private String keep(ServerList members) throws IOException {
        Path proposed = directory.resolve(PROPOSAL);
        if (Long.parseLong(load(proposed).getProperty("version", "0"), 16) <= members.version()) {
            Files.deleteIfExists(proposed);
        }
        String file = membershipFile(members.version());
        PrivateFiles.write(Path.of(file), String.join("\n", members.lines()));
        return file;
    }

    private void acceptEpochOf(long version) throws IOException {
        Files.createDirectories(directory.resolve("version-2"));
        long before = Files.exists(acceptedEpoch())
                ? Long.parseLong(SmallFiles.text(acceptedEpoch()).strip())
                : 0;
        PrivateFiles.write(acceptedEpoch(), Long.toString(Math.max(before, ZxidUtils.getEpochFromZxid(version))));
    }

    private Path acceptedEpoch() {
        return directory.resolve("version-2").resolve(QuorumPeer.ACCEPTED_EPOCH_FILENAME);
    }

    private static long versionOf(String file) {
        String hex = QuorumPeerConfig.getVersionFromFilename(file);
        return hex == null ? 0 : Long.parseLong(hex, 16);
    }

    KnownServers known(EmbeddedServer server) {
        return new KnownServers(directory, new ServerList(0, new TreeMap<>(server.servers())).connect());
    }

    /** Returns the private file with which the agent may change the ensemble through the running server. */
    Path secret() {
        return directory.resolve("secret");
    }

    /** Returns whether the server has never been started with this folder. */
    boolean isBlank() {
        return Files.notExists(given);
    }

    /** Notes the members that the server's own list lacks. Those that have left stay noted until a new one joins. */
    synchronized void remember(Map<Integer, ServerAddress> members, EmbeddedServer server) throws IOException {
        Properties all = ServerProperties.servers(new EmbeddedServer(server.id(), members));
        all.keySet().removeAll(ServerProperties.servers(server).keySet());
        if (!load(later).entrySet().containsAll(all.entrySet())) {
            StringWriter text = new StringWriter();
            all.store(text, "the servers that joined later");
            PrivateFiles.write(later, text.toString());
        }
    }

    private static boolean needsAllAddresses(EmbeddedServer server) {
        ServerAddress own = server.servers().get(server.id());
        return own != null && OwnName.needsAllAddresses(own.host());
    }

    /**
     * Adds a server that has left the ensemble back to its own list, because only a member can start. The list gets an
     * older version than the others have, so the server adopts theirs on first contact. It cannot form a majority alone
     * or with other servers that have left.
     */
    private static String withItself(String kept, String name, Properties servers) throws IOException {
        if (load(Path.of(kept)).containsKey(name)) {
            return kept;
        }
        int version = kept.lastIndexOf('.') + 1;
        String older = kept.substring(0, version) + Long.toHexString(Long.parseLong(kept.substring(version), 16) - 1);
        // ZooKeeper writes no trailing newline.
        String line = "\n" + name + "=" + servers.getProperty(name) + "\n";
        PrivateFiles.write(Path.of(older), SmallFiles.text(Path.of(kept)) + line);
        return older;
    }

    private Optional<String> keptServers() throws IOException {
        return Optional.ofNullable(load(configuration).getProperty(SERVERS_FILE))
                .filter(file -> Files.exists(Path.of(file)));
    }

    private static Properties load(Path file) throws IOException {
        Properties properties = new Properties();
        if (Files.exists(file)) {
            try (InputStream in = Files.newInputStream(file)) {
                properties.load(in);
            } catch (IllegalArgumentException malformed) {
                // The repair treats an empty file as damaged.
                properties.clear();
            }
        }
        return properties;
    }

    private static void store(Path file, Properties properties) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        properties.store(out, "written at each start of the server");
        SharedFiles.keep(file, out.toByteArray());
    }
}
