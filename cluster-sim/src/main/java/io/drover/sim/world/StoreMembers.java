package io.drover.sim.world;

import io.drover.coordination.EnsembleMembers;
import io.drover.model.NodeId;
import io.drover.sim.kernel.Journal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The servers of the simulated ZooKeeper that count towards a majority. A server has its host's number. A change is
 * atomic here; the daemon's {@code EnsembleHistoriesTest} covers changes that reach only some servers.
 */
public final class StoreMembers {
    private final Ensemble ensemble;
    private final Journal journal;
    private EnsembleMembers members;
    private long version;
    private Set<Integer> called = Set.of();
    private boolean isManaged;

    StoreMembers(Ensemble ensemble, Journal journal) {
        this.ensemble = ensemble;
        this.journal = journal;
        this.members = new EnsembleMembers(ensemble.numbers(server -> true));
    }

    /** Leaves the choice of members to the agents, and gives a spare server to each host that has none. */
    public void manage(List<Machine> hosts) {
        isManaged = true;
        for (Machine host : hosts.subList(ensemble.size(), hosts.size())) {
            StoreServer spare = new StoreServer(host);
            spare.isSpare = true;
            spare.isServing = false;
            spare.isListed = false;
            spare.hasEverRun = false;
            ensemble.servers.add(spare);
        }
    }

    public SortedSet<Integer> servers() {
        return members.servers();
    }

    /** Returns a number that grows with each change of the members. */
    public long version() {
        return version;
    }

    EnsembleMembers current() {
        return members;
    }

    /** Returns the servers that are asked to start. */
    public Set<Integer> called() {
        return called;
    }

    /** Replaces the servers that are asked to start, if the ensemble takes writes. */
    public void call(Set<Integer> servers) {
        if (hasMajority(members)) {
            called = Set.copyOf(servers);
        }
    }

    /** Replaces the members of the given version. As in ZooKeeper, both the old and the new ones need a majority. */
    public void change(long basis, SortedSet<Integer> servers) {
        EnsembleMembers next = new EnsembleMembers(servers);
        if (basis == version && hasMajority(members) && hasMajority(next)) {
            become(next);
            journal.note("zookeeper: goes on with " + servers);
            if (!servers.contains(ensemble.leader)) {
                ensemble.dismiss("it is no member any more");
            }
        }
    }

    private boolean hasMajority(EnsembleMembers of) {
        return ensemble.leader >= 0 && ensemble.reachesMajority(ensemble.leader, of);
    }

    /** Called before a host's server stops cleanly while others keep running. */
    public void leave(Machine host) {
        ensemble.numbers(server -> server.host == host && server.isServing)
                .forEach(number -> become(members.beforeEndOf(number, ensemble.numbers(server -> server.isServing))));
    }

    /** Makes the members that one of them reaches the only ones, if none can lead. Returns the others' hosts. */
    public List<Machine> force() {
        Optional<Integer> asked = servers().stream()
                .filter(number -> ensemble.servers.get(number).isAlive())
                .findFirst();
        if (ensemble.leader >= 0 || ensemble.canElect() || asked.isEmpty()) {
            return List.of();
        }
        SortedSet<Integer> dropped = new TreeSet<>(servers());
        forceTo(dropped.stream()
                .filter(number -> ensemble.isReached(asked.get(), number))
                .collect(Collectors.toCollection(TreeSet::new)));
        dropped.removeAll(servers());
        return dropped.stream().map(ensemble::host).toList();
    }

    void forceTo(SortedSet<Integer> left) {
        become(new EnsembleMembers(left));
        journal.note("zookeeper: forced to go on with " + servers());
    }

    void copy(StoreMembers other) {
        members = other.members;
        version = other.version;
        isManaged = other.isManaged;
    }

    /** Lets the servers that follow a leader learn the members. Those that no agent manages add themselves. */
    void poll() {
        if (!isManaged && servers().size() == ensemble.size()) {
            return;
        }
        SortedSet<Integer> serving = ensemble.numbers(server -> server.isServing);
        if (isManaged) {
            tell(serving);
        } else if (!servers().containsAll(serving)) {
            serving.addAll(servers());
            become(new EnsembleMembers(serving));
        }
    }

    private void become(EnsembleMembers next) {
        version += next.equals(members) ? 0 : 1;
        members = next;
        tell(ensemble.numbers(server -> server.isServing));
    }

    /** Makes these servers' hosts note the current members. */
    public void tell(Set<Integer> numbers) {
        numbers.forEach(
                number -> ensemble.servers.get(number).isListed = servers().contains(number));
    }

    /** Returns whether a server is a member as far as its host knows. */
    public boolean isListed(int number) {
        return ensemble.servers.get(number).isListed;
    }

    public boolean hasEverRun(int number) {
        return ensemble.servers.get(number).hasEverRun;
    }

    /** Returns whether a server's process runs, or is off only because of a fault. */
    public boolean isOnDuty(int number) {
        return !ensemble.servers.get(number).isSpare;
    }

    /** Starts or stops a server on its agent's decision. */
    public void setOnDuty(int number, boolean isOnDuty) {
        StoreServer server = ensemble.servers.get(number);
        server.isSpare = !isOnDuty;
        server.hasEverRun |= isOnDuty;
        if (!isOnDuty && server.isServing) {
            ensemble.hangUp(number);
        }
    }

    /** Returns whether a host's probe finds a server leading or following. */
    public boolean answers(int number, Machine asker) {
        return ensemble.isServing(number) && ensemble.links(asker, number);
    }

    boolean isSettled() {
        return called.isEmpty();
    }

    /** Returns the hosts of the members. */
    public List<NodeId> hosts() {
        return servers().stream().map(number -> ensemble.host(number).id()).toList();
    }
}
