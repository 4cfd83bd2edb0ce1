package io.drover.sim.world;

import io.drover.coordination.EnsembleMembers;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.model.NodeId;
import io.drover.model.vm.Assignments;
import io.drover.model.vm.VmRecord;
import io.drover.sim.kernel.Dice;
import io.drover.sim.kernel.Journal;
import io.drover.sim.kernel.Kernel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A simulated ZooKeeper ensemble. Writes stored by a majority are never lost. A follower may serve slightly stale
 * reads, and an isolated one keeps serving until it notices. The leader expires sessions by its own clock, and each new
 * leader resets every session's timeout. Writes left unfinished by a lost leader may or may not commit.
 */
public final class Ensemble {
    private static final long MILLI = 1_000_000L;
    static final long TICK = 1_000 * MILLI;
    private static final long SYNC_LIMIT = 5 * TICK;
    static final long POLL_EVERY = 250 * MILLI;
    private static final long ELECTION_FASTEST = 250 * MILLI;
    private static final long ELECTION_SLOWEST = 1_200 * MILLI;

    /** Notified of each transaction. */
    public interface Observer {
        /**
         * Called when a transaction commits.
         *
         * @param writer the sender
         * @param epoch the sender's coordinator epoch; empty if not sent as a coordinator
         * @param changed the changed records
         */
        void committed(NodeId writer, Optional<Long> epoch, List<Changed> changed);
    }

    /** One record before and after a transaction; null where there is none. */
    public record Changed(
            RecordKey<?> key,
            @Nullable Object before,
            @Nullable Object after) {}

    private final Kernel kernel;
    private final Dice dice;
    private final Network network;
    private final Journal journal;
    private final StoreSessions sessions;
    private final WritePipeline writes;
    private final StoreMembers members;
    final Tree tree = new Tree();
    final List<StoreServer> servers = new ArrayList<>();
    final List<StoreClient> clients = new ArrayList<>();

    int leader;
    int leadership;
    private long electionAt = -1;
    private long quorumAt;

    Ensemble(Kernel kernel, Dice dice, Network network, List<Machine> hosts, Journal journal) {
        this.kernel = kernel;
        this.dice = dice;
        this.network = network;
        this.journal = journal;
        this.sessions = new StoreSessions(this, kernel);
        this.writes = new WritePipeline(this, kernel, dice, network);
        hosts.forEach(host -> servers.add(new StoreServer(host)));
        this.members = new StoreMembers(this, journal);
        kernel.every(POLL_EVERY, POLL_EVERY, this::poll);
    }

    /** Returns a copy of an ensemble that has no leader. It has no hosts until they {@linkplain #admit move} there. */
    Ensemble copy() {
        Ensemble copy = new Ensemble(
                kernel,
                dice.of("copy at " + kernel.now()),
                network,
                servers.stream().map(server -> server.host).toList(),
                journal);
        copy.leader = -1;
        copy.tree.copy(tree);
        copy.members.copy(members);
        copy.sessions.restore(sessions);
        copy.writes.restore(writes);
        for (int i = 0; i < size(); i++) {
            copy.servers.get(i).isServing = false;
            copy.servers.get(i).isElsewhere = true;
            copy.servers.get(i).applied = servers.get(i).applied;
        }
        return copy;
    }

    /** Makes these servers the only members. What none of them has stored is lost. */
    void goOnWith(SortedSet<Integer> left) {
        tree.dropAfter(left.stream().mapToLong(this::appliedBy).max().orElseThrow());
        sessions.restore(sessions);
        writes.restore(writes);
        members.forceTo(left);
    }

    /** Moves a host's server and clients here from another ensemble. The clients find their sessions expired. */
    void admit(Machine host, Ensemble from) {
        for (int number : numbers(server -> server.host == host)) {
            servers.get(number).succeed(from.servers.get(number));
            from.hangUp(number);
        }
        for (StoreClient client : List.copyOf(from.clients)) {
            if (client.link.isOn(host)) {
                from.dismiss(client);
                enrol(client);
                client.link.moveTo(this);
            }
        }
    }

    /** Returns whether a host can ask a server that has a leader. */
    boolean answers(Machine asker) {
        return IntStream.range(0, size()).anyMatch(number -> members.answers(number, asker));
    }

    public StoreSessions sessions() {
        return sessions;
    }

    public StoreMembers members() {
        return members;
    }

    public WritePipeline writes() {
        return writes;
    }

    /** Returns a record as of the latest transaction. */
    @SuppressWarnings("unchecked") // a key's kind fixes the type of its record
    public <T> Optional<T> truth(RecordKey<T> key) {
        Stamp stamp = tree.latest(key);
        return stamp == null ? Optional.empty() : Optional.ofNullable((T) stamp.value());
    }

    /** Returns all records of a kind as of the latest transaction. */
    public <T> List<T> truth(RecordKind<T> kind) {
        return tree.latest(kind);
    }

    /** Stores a record before the run starts. */
    public void seed(RecordKey<?> key, Object value) {
        tree.apply(List.of(Write.create(key, value, 0)), 0);
        servers.forEach(server -> server.applied = tree.zxid());
    }

    /** Stores a node's assignment before the run starts. */
    public void seedAssignment(VmRecord record, NodeId node) {
        RecordKey<Assignments> key = RecordKey.assignmentsOf(node);
        Assignments next = truth(key).orElseGet(() -> Assignments.none(node)).follow(record);
        Stamp stamp = tree.latest(key);
        tree.apply(List.of(stamp == null ? Write.create(key, next, 0) : Write.update(key, -1, next)), 0);
        servers.forEach(server -> server.applied = tree.zxid());
    }

    /** Stops or starts all servers. */
    public void run(boolean isRunning) {
        for (int i = 0; i < servers.size(); i++) {
            run(i, isRunning);
        }
    }

    /** Stops or starts one server. Its data on disk is kept. */
    public void run(int server, boolean isRunning) {
        servers.get(server).isRunning = isRunning;
        if (!isRunning) {
            hangUp(server);
        }
    }

    /** Stops a host's server, if it has one, or restarts it if this method stopped it. */
    public void run(Machine host, boolean isRunning) {
        numbers(server -> server.host == host).forEach(number -> {
            StoreServer server = servers.get(number);
            if (server.isStopped == isRunning) {
                server.isStopped = !isRunning;
                run(number, isRunning);
            }
        });
    }

    /** Returns the number of servers. */
    public int size() {
        return servers.size();
    }

    /** Forces an election, which the same leader may win. */
    public void changeLeader() {
        if (leader >= 0) {
            dismiss("asked to");
        }
    }

    /** Returns the leader's server number, or -1 if there is none. */
    public int leader() {
        return leader;
    }

    /** Returns whether nothing is in progress and no change is about to be detected. */
    public boolean isSettled() {
        if (!writes.isIdle() || !members.isSettled() || (leader < 0 && canElect())) {
            return false;
        }
        if (leader >= 0 && (!servers.get(leader).isAlive() || !reachesMajority(leader))) {
            return false;
        }
        for (int i = 0; i < servers.size(); i++) {
            StoreServer server = servers.get(i);
            boolean isReached = leader >= 0 && isReached(leader, i);
            if (server.isServing != isReached || (isReached && server.applied != tree.zxid())) {
                return false;
            }
        }
        return clients.stream().allMatch(StoreClient::isSettled)
                && sessions.ids().stream()
                        .allMatch(session -> clients.stream().anyMatch(client -> client.link.isIn(session)));
    }

    boolean canElect() {
        for (int i = 0; i < servers.size(); i++) {
            if (mayLead(i)) {
                return true;
            }
        }
        return false;
    }

    /** Accounts for a skipped idle period in which nothing changed. */
    public void leapt(long nanos) {
        sessions.leapt(nanos);
        servers.forEach(server -> server.contactAt += nanos);
        quorumAt += nanos;
        clients.forEach(client -> client.link.leapt(nanos));
    }

    SortedSet<Integer> numbers(Predicate<StoreServer> kind) {
        return IntStream.range(0, servers.size())
                .filter(number -> kind.test(servers.get(number)))
                .boxed()
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean mayLead(int number) {
        return members.servers().contains(number) && servers.get(number).isAlive() && reachesMajority(number);
    }

    boolean isReached(int from, int to) {
        StoreServer one = servers.get(from);
        StoreServer other = servers.get(to);
        return one.isAlive() && other.isAlive() && network.links(one.host.number(), other.host.number());
    }

    boolean links(Machine client, int server) {
        return network.linksToStore(client.number(), host(server).number());
    }

    boolean reachesMajority(int from) {
        return reachesMajority(from, members.current());
    }

    boolean reachesMajority(int from, EnsembleMembers of) {
        int count = 0;
        for (int number : of.servers()) {
            count += isReached(from, number) ? 1 : 0;
        }
        return count >= of.majority();
    }

    private void poll() {
        long now = kernel.now();
        if (leader < 0) {
            elect();
            return;
        }
        if (!servers.get(leader).isAlive()) {
            dismiss("its process is gone");
            return;
        }
        if (reachesMajority(leader)) {
            quorumAt = now;
        } else if (now - quorumAt > SYNC_LIMIT) {
            dismiss("it has lost its majority");
            return;
        }
        for (int i = 0; i < servers.size(); i++) {
            pollAfter(i, now);
        }
        members.poll();
        sessions.expireSessions(now);
    }

    private void pollAfter(int number, long now) {
        StoreServer server = servers.get(number);
        if (isReached(leader, number)) {
            server.contactAt = now;
            server.isServing = true;
            if (server.busyUntil <= now && server.applied < tree.zxid()) {
                // Transactions sent while the server was cut off have finally arrived.
                catchUp(number, tree.zxid());
            }
        } else if (server.isServing && (!server.isAlive() || now - server.contactAt > SYNC_LIMIT)) {
            hangUp(number);
        }
    }

    void catchUp(int number, long zxid) {
        servers.get(number).hasMissed = false;
        servers.get(number).reach(zxid);
        List.copyOf(clients).forEach(client -> client.watches.everythingChanged(number));
    }

    void dismiss(String why) {
        journal.note("zookeeper: the leader on " + servers.get(leader).host.id() + " is gone: " + why);
        leader = -1;
        leadership++;
        for (int i = 0; i < servers.size(); i++) {
            hangUp(i);
        }
        electionAt = -1;
    }

    /** Makes a server stop serving. */
    void hangUp(int server) {
        servers.get(server).isServing = false;
        servers.get(server).unanswered.clear();
        servers.get(server).hangUps++;
        List.copyOf(clients).forEach(client -> client.link.serverLost(server));
    }

    private void elect() {
        long now = kernel.now();
        if (!canElect()) {
            electionAt = -1;
            return;
        }
        if (electionAt < 0) {
            electionAt = now + dice.between(ELECTION_FASTEST, ELECTION_SLOWEST);
        }
        if (now < electionAt) {
            return;
        }
        int candidate = dice.below(servers.size());
        while (!mayLead(candidate)) {
            candidate = (candidate + 1) % servers.size();
        }
        leader = candidate;
        electionAt = -1;
        quorumAt = now;

        journal.note("zookeeper: " + servers.get(leader).host.id() + " leads");
        writes.settleUnfinished();
        sessions.renewAll();
        for (int i = 0; i < servers.size(); i++) {
            pollAfter(i, now);
        }
    }

    void enrol(StoreClient client) {
        clients.add(client);
    }

    void dismiss(StoreClient client) {
        clients.remove(client);
    }

    /** Returns whether a server answers clients. */
    boolean isServing(int server) {
        return servers.get(server).isServing && servers.get(server).isAlive();
    }

    /**
     * Returns how often a server has closed all connections. A client cut off at the time finds out on its next
     * request.
     */
    int hangUps(int server) {
        return servers.get(server).hangUps;
    }

    Machine host(int server) {
        return servers.get(server).host;
    }

    long appliedBy(int server) {
        return servers.get(server).applied;
    }

    @Nullable
    Stamp read(int server, RecordKey<?> key) {
        return tree.read(key, servers.get(server).applied);
    }

    Map<RecordKey<?>, Stamp> list(int server, RecordKind<?> kind) {
        return tree.list(kind, servers.get(server).applied);
    }
}
