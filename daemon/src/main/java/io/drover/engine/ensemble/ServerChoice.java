package io.drover.engine.ensemble;

import io.drover.engine.ensemble.ServerHost.Standing;
import io.drover.model.settings.Racks;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the ensemble's members, by server ID. Only the records and the racks make a member unwanted; a server's
 * silence can merely hold a change up. Times count from when this instance first saw a state, so a new one waits
 * afresh. Not thread-safe.
 */
public final class ServerChoice {
    /** More servers would slow every write without covering any more likely failure. */
    public static final int MOST = 5;

    /** A called server that has not joined by then gives way to the next. */
    private static final Duration JOIN_LIMIT = Duration.ofMinutes(2);

    private static final Duration CALL_AGAIN = Duration.ofMinutes(15);

    /** How long a member may be down while one more death would stop the ensemble. */
    private static final Duration WITHOUT_SPARE = Duration.ofSeconds(30);

    private record Since(ServerHost host, Instant at) {}

    private final Map<Integer, Since> down = new HashMap<>();
    private final Map<Integer, Since> calls = new HashMap<>();

    /**
     * What the keeper does now.
     *
     * @param called the servers to ask to start, in place of those asked so far
     * @param members the next membership; empty if it stays as it is for now
     */
    public record Step(Set<Integer> called, Optional<SortedSet<Integer>> members) {}

    /**
     * Decides one round of a member. Returns empty if nothing is to change, or another member makes the changes.
     *
     * @param called the servers that are asked to start
     * @param hosts a server that is missing here stays as it is
     * @param isServing whether a server answers as leader or follower; asked only while a change is due
     * @param now from a clock that never jumps
     */
    public Optional<Step> step(
            int self,
            Set<Integer> members,
            Set<Integer> called,
            SortedMap<Integer, ServerHost> hosts,
            Racks racks,
            Predicate<Integer> isServing,
            Instant now) {
        SortedSet<Integer> wanted = wanted(members, called, hosts, racks, now);
        if (wanted.equals(members) && called.isEmpty()) {
            return Optional.empty();
        }
        SortedSet<Integer> missing = new TreeSet<>(wanted);
        missing.removeAll(members);
        Set<Integer> serving = Stream.concat(members.stream().sorted(), missing.stream())
                .filter(isServing)
                .collect(Collectors.toSet());
        return isKeeper(self, members, serving, hosts)
                ? Optional.of(new Step(missing, next(members, wanted, serving)))
                : Optional.empty();
    }

    /** Returns the members to aim for; never none. */
    private SortedSet<Integer> wanted(
            Set<Integer> members, Set<Integer> called, SortedMap<Integer, ServerHost> hosts, Racks racks, Instant now) {
        note(members, called, hosts, now);
        boolean hasSpare = members.stream().filter(id -> !down.containsKey(id)).count() > members.size() / 2 + 1;
        List<Integer> dead = hosts.entrySet().stream()
                .filter(each -> members.contains(each.getKey())
                        && (hasLasted(down.get(each.getKey()), each.getValue().replaceAfter(), now)
                                || (!hasSpare && hasLasted(down.get(each.getKey()), WITHOUT_SPARE, now))))
                .map(Map.Entry::getKey)
                .toList();
        TreeSet<Integer> wanted = new TreeSet<>(members);
        wanted.removeIf(id -> dead.contains(id) || is(Standing.RETIRED, id, hosts));
        List<Integer> candidates = hosts.keySet().stream()
                .filter(id -> !members.contains(id)
                        && is(Standing.READY, id, hosts)
                        && !hasLasted(calls.get(id), JOIN_LIMIT, now))
                .sorted(Comparator.comparing(id -> !called.contains(id)))
                .toList();
        new ServerSpread(hosts, racks).choose(wanted, candidates);
        if (wanted.isEmpty()) {
            return new TreeSet<>(members);
        }
        if (wanted.size() % 2 == 0 && !dead.isEmpty()) {
            // The majority is the same with it, and it counts at once if it returns.
            wanted.add(dead.get(0));
        }
        return wanted;
    }

    private void note(Set<Integer> members, Set<Integer> called, Map<Integer, ServerHost> hosts, Instant now) {
        down.entrySet().removeIf(each -> !each.getValue().host.equals(hosts.get(each.getKey())));
        calls.entrySet()
                .removeIf(each -> !each.getValue().host.equals(hosts.get(each.getKey()))
                        || members.contains(each.getKey())
                        || hasLasted(each.getValue(), CALL_AGAIN, now));
        hosts.forEach((id, host) -> {
            if (host.standing() == Standing.DOWN) {
                down.putIfAbsent(id, new Since(host, now));
            } else if (called.contains(id) && !members.contains(id)) {
                calls.putIfAbsent(id, new Since(host, now));
            }
        });
    }

    /**
     * Returns whether this member makes the changes. Two that both think so do no harm, because each change names the
     * membership that it replaces.
     */
    private static boolean isKeeper(
            int self, Set<Integer> members, Set<Integer> serving, Map<Integer, ServerHost> hosts) {
        return members.stream()
                        .filter(id -> serving.contains(id) && is(Standing.READY, id, hosts))
                        .min(Comparator.naturalOrder())
                        .orElse(self)
                == self;
    }

    /**
     * Returns the next membership, in which at most one server joins and one leaves, and a majority is serving. Empty
     * if there is none now.
     *
     * @param serving the servers that have just answered as leader or follower
     */
    private static Optional<SortedSet<Integer>> next(
            Set<Integer> members, SortedSet<Integer> wanted, Set<Integer> serving) {
        Optional<Integer> joining = wanted.stream()
                .filter(id -> !members.contains(id) && serving.contains(id))
                .findFirst();
        boolean isSuccessorAwaited = joining.isEmpty() && !members.containsAll(wanted);
        long unwanted = members.stream().filter(id -> !wanted.contains(id)).count();
        if (isSuccessorAwaited && unwanted == 1 && members.size() % 2 == 1) {
            // The successor may never come, and the majority would be no smaller without this member.
            return Optional.empty();
        }
        TreeSet<Integer> next = new TreeSet<>(members);
        next.stream()
                .filter(id -> !wanted.contains(id) && !(isSuccessorAwaited && serving.contains(id)))
                .min(Comparator.comparing(serving::contains))
                .ifPresent(next::remove);
        joining.ifPresent(next::add);
        boolean hasMajority = next.stream().filter(serving::contains).count() > next.size() / 2;
        return hasMajority && !next.equals(members) ? Optional.of(next) : Optional.empty();
    }

    private static boolean is(Standing standing, int id, Map<Integer, ServerHost> hosts) {
        return hosts.getOrDefault(id, ServerHost.UNCERTAIN).standing() == standing;
    }

    private static boolean hasLasted(@Nullable Since since, Duration time, Instant now) {
        return since != null && !now.isBefore(since.at.plus(time));
    }
}
