package io.drover.engine.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.ensemble.ModelServer.Members;
import io.drover.model.node.FencingState;
import io.drover.model.settings.Racks;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Runs the real decisions against a model of ZooKeeper's reconfiguration: servers adopt the newest list they hear of,
 * and an unfinished change needs majorities of both lists. Disks are never lost.
 */
final class EnsembleWorld {
    private static final Duration TICK = Duration.ofSeconds(5);
    private static final Duration REPLACE_AFTER = Duration.ofMinutes(1);
    private static final int HOSTS_MAX = 8;
    private static final int VERSION_GAP = 1000;

    private record Request(long basis, Set<Integer> ids) {}

    private final SplittableRandom random;
    private final List<ModelServer> hosts = new ArrayList<>();
    private final List<Request> underWay = new ArrayList<>();
    private Members members = new Members(VERSION_GAP, Set.of(0));
    private long version = VERSION_GAP;
    private Set<Integer> called = Set.of();
    private Set<Integer> serving = Set.of();
    private Instant now = Instant.EPOCH;
    private boolean isStormy = true;
    private int changes;

    EnsembleWorld(long seed) {
        random = new SplittableRandom(seed);
        addHost();
    }

    /** Runs one history, checks it, and returns how often the members changed. */
    int run() {
        int calm = 2 + random.nextInt(8);
        for (int i = 0; i < 300; i++) {
            if (random.nextInt(calm) == 0) {
                disturb();
            }
            tick();
        }
        isStormy = false;
        for (ModelServer host : hosts) {
            host.side = 0;
            host.boot(now);
        }
        settle(300);
        // Hosts now die for good, one after the other, for as long as a majority survives.
        while (members.ids().stream().filter(serving::contains).count() - 1
                > members.ids().size() / 2) {
            hosts.get(List.copyOf(serving).get(random.nextInt(serving.size()))).crash();
            settle(120);
        }
        return changes;
    }

    private void addHost() {
        ModelServer host = new ModelServer(hosts.size(), members);
        host.isFirewalled =
                !hosts.isEmpty() && random.nextInt(12) == 0 && hosts.stream().noneMatch(other -> other.isFirewalled);
        hosts.add(host);
        host.boot(now);
    }

    private void disturb() {
        ModelServer host = hosts.get(random.nextInt(hosts.size()));
        switch (random.nextInt(16)) {
            case 0, 1, 2 -> host.crash();
            case 3 -> hosts.forEach(each -> each.side = random.nextInt(2));
            case 4, 5, 6 -> hosts.forEach(each -> each.side = 0);
            case 7 ->
                host.isRetired = !host.isRetired
                        && hosts.stream().filter(EnsembleWorld::isUsable).count() > 1;
            case 8, 9, 10 -> {
                if (hosts.size() < HOSTS_MAX && !serving.isEmpty()) {
                    addHost();
                }
            }
            case 11 -> hosts.forEach(each -> each.boot(now));
            default -> host.boot(now);
        }
    }

    private static boolean isUsable(ModelServer host) {
        return host.isOn && !host.isRetired && !host.isFirewalled;
    }

    private void settle(int ticks) {
        for (int i = 0; i < ticks; i++) {
            tick();
        }
        assertThat(serving).as("the ensemble serves: %s", hosts).isNotEmpty();
        long usable = hosts.stream()
                .filter(host -> isUsable(host) && isConnected(host))
                .count();
        List<ModelServer> chosen = members.ids().stream().map(hosts::get).toList();
        assertThat(chosen).filteredOn(EnsembleWorld::isUsable).hasSize((int) Math.min(ServerChoice.MOST, usable));
        if (usable > 0) {
            assertThat(chosen).noneMatch(host -> host.isRetired);
            assertThat(chosen.size())
                    .as("dead members never raise the majority")
                    .isLessThanOrEqualTo((int) usable | 1);
        }
        assertThat(members.ids()).as("no needless server runs").containsAll(serving);
    }

    private boolean fails(int oneIn) {
        return isStormy && random.nextInt(oneIn) == 0;
    }

    private void tick() {
        now = now.plus(TICK);
        elect();
        if (!serving.isEmpty()) {
            hosts.forEach(this::judge);
        }
        hosts.stream().filter(host -> host.isOn).forEach(this::agentRound);
        while (!underWay.isEmpty() && !fails(3)) {
            deliver(underWay.remove(random.nextInt(underWay.size())));
        }
    }

    private List<ModelServer> reachedBy(ModelServer host) {
        return hosts.stream()
                .filter(other -> other.runs && !other.isFirewalled && other.side == host.side)
                .toList();
    }

    private void elect() {
        serving = Set.of();
        for (ModelServer host : hosts) {
            if (host.runs && !host.isFirewalled) {
                for (ModelServer other : reachedBy(host)) {
                    if (host.committed.ids().contains(other.id)
                            || host.proposed.ids().contains(other.id)) {
                        host.adopt(other.committed);
                        other.adopt(host.committed);
                    }
                }
            }
        }
        for (ModelServer host : hosts) {
            if (host.runs
                    && !host.isFirewalled
                    && !serving.contains(host.id)
                    && host.committed.ids().contains(host.id)) {
                tryToLead(host);
            }
        }
    }

    private void tryToLead(ModelServer leader) {
        List<ModelServer> followers = reachedBy(leader).stream()
                .filter(other -> other.committed.equals(leader.committed))
                .toList();
        Set<Integer> ids = followers.stream().map(host -> host.id).collect(Collectors.toCollection(TreeSet::new));
        Members latest = followers.stream().map(host -> host.proposed).reduce(leader.committed, Members::orNewer);
        if (leader.committed.hasMajorityIn(ids) && latest.hasMajorityIn(ids)) {
            if (!serving.isEmpty() || latest.version() < members.version()) {
                throw new AssertionError("a second ensemble beside " + members + ": " + hosts);
            }
            serving = ids;
            commit(latest, followers);
            // A proposal that the new leader lacks can never win an election again.
            hosts.stream()
                    .filter(host -> host.proposed.version() > latest.version())
                    .forEach(host -> host.proposed = Members.NONE);
        }
    }

    private void commit(Members next, List<ModelServer> told) {
        changes += next.equals(members) ? 0 : 1;
        members = next;
        told.forEach(host -> host.adopt(next));
    }

    private boolean isConnected(ModelServer host) {
        return host.isOn
                && host.known.ids().stream().anyMatch(id -> serving.contains(id) && hosts.get(id).side == host.side);
    }

    /** Plays the coordinator, whose proof may take long. */
    private void judge(ModelServer host) {
        FencingState state = host.record.fencing();
        if (isConnected(host)) {
            host.record = state == FencingState.CLEAR ? host.record : host.record.joined();
            host.fencedAt = Instant.MAX;
        } else if (state == FencingState.CLEAR && !fails(2)) {
            host.record = host.record.withFencing(FencingState.FENCING, "");
        } else if (state == FencingState.FENCING && (!isStormy || fails(6))) {
            host.record = host.record.withFencing(FencingState.FENCED, "");
            host.fencedAt = now;
        }
    }

    private void agentRound(ModelServer host) {
        if (isConnected(host) && !fails(8)) {
            host.known = members;
            host.duty.answered(members.ids().contains(host.id) || called.contains(host.id), now);
            if (members.ids().contains(host.id)) {
                keep(host);
            }
        } else {
            host.duty.unanswered(!host.committed.equals(Members.NONE), now);
        }
        host.followDuty();
    }

    private void keep(ModelServer keeper) {
        SortedMap<Integer, ServerHost> records = new TreeMap<>();
        hosts.forEach(host ->
                records.put(host.id, host.isRetired ? ServerHost.RETIRED : ServerHost.of(host.record, REPLACE_AFTER)));
        Set<Integer> answering = new TreeSet<>(serving);
        answering.removeIf(id -> fails(8));
        keeper.choice
                .step(keeper.id, members.ids(), called, records, Racks.NONE, answering::contains, now)
                .ifPresent(step -> {
                    called = step.called();
                    step.members().ifPresent(next -> {
                        check(next);
                        underWay.add(new Request(members.version(), next));
                    });
                });
    }

    private void check(Set<Integer> next) {
        assertThat(next).hasSizeBetween(1, ServerChoice.MOST);
        assertThat(new Members(0, next).hasMajorityIn(serving))
                .as("a living majority of %s", next)
                .isTrue();
        for (ModelServer host : hosts) {
            if (members.ids().contains(host.id) && !next.contains(host.id) && !host.isRetired) {
                assertThat(host.fencedAt).as("proof against %s", host).isBeforeOrEqualTo(now.minus(patience()));
            } else if (!members.ids().contains(host.id) && next.contains(host.id)) {
                assertThat(serving).as("a new member serves").contains(host.id);
            }
        }
    }

    /** A dead member is replaced sooner while one more death would stop the ensemble. */
    private Duration patience() {
        long unfenced = hosts.stream()
                .filter(host -> members.ids().contains(host.id) && host.fencedAt.equals(Instant.MAX))
                .count();
        return unfenced > members.ids().size() / 2 + 1 ? REPLACE_AFTER : Duration.ofSeconds(30);
    }

    /** No keeper ever hears the outcome. A power cut may leave the proposal or its commit with only some servers. */
    private void deliver(Request request) {
        version += VERSION_GAP;
        Members next = new Members(version, request.ids);
        if (request.basis != members.version() || !next.hasMajorityIn(serving) || fails(6)) {
            return;
        }
        boolean isCut = fails(5);
        List<ModelServer> reached = serving.stream()
                .map(hosts::get)
                .filter(host -> host.runs && !(isCut && fails(4)))
                .toList();
        reached.forEach(host -> host.proposed = next);
        Set<Integer> acknowledged = reached.stream().map(host -> host.id).collect(Collectors.toSet());
        if (members.hasMajorityIn(acknowledged) && next.hasMajorityIn(acknowledged)) {
            commit(next, reached.stream().filter(host -> !(isCut && fails(2))).toList());
        }
        if (isCut) {
            serving.stream().map(hosts::get).filter(host -> fails(2)).forEach(ModelServer::crash);
        }
        serving = Set.of();
    }
}
