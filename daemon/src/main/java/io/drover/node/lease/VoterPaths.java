package io.drover.node.lease;

import io.drover.model.NodeId;
import io.drover.model.node.VoterPath;
import io.drover.node.port.VoterCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The ways to each voter, and which of them work. A voter has the address of its record, and names those in further
 * networks in its answers, for itself and for the other voters. Runs on the lease's loop.
 */
final class VoterPaths {
    /** A path is broken after this many renewals in a row without an answer. */
    private static final int MISSED_MOST = 4;

    /** How often a further address is tried until it first answers. It may be in a network that only looks shared. */
    private static final Duration TRY_EVERY = Duration.ofSeconds(10);

    /** A voter answers twice a second. Once it has not for this long, its further addresses are needed at once. */
    private static final Duration SILENT = Duration.ofMillis(750);

    private final Map<NodeId, Map<String, Path>> byVoter = new TreeMap<>();
    private final Consumer<List<VoterPath>> onChange;
    private volatile List<VoterPath> further;
    private volatile List<VoterPath> broken = List.of();

    /** What is known of one address. Times are when a request was sent, in nanoseconds. */
    private static final class Path {
        private boolean isMain;
        private boolean hasWorked;
        private Optional<Long> askedAt = Optional.empty();
        private Optional<Long> answeredAt = Optional.empty();
        private int missed;

        boolean isProved() {
            return isMain || hasWorked;
        }

        boolean works() {
            return answeredAt.isPresent() && missed < MISSED_MOST;
        }
    }

    /**
     * Begins with the paths that an earlier process has found.
     *
     * @param onChange receives the further paths that have worked, whenever they change
     */
    VoterPaths(List<VoterPath> known, Consumer<List<VoterPath>> onChange) {
        this.onChange = onChange;
        this.further = known;
        known.forEach(way -> of(way.voter()).computeIfAbsent(way.address(), _ -> new Path()).hasWorked = true);
    }

    private Map<String, Path> of(NodeId voter) {
        return byVoter.computeIfAbsent(voter, _ -> new TreeMap<>());
    }

    /**
     * Returns the addresses at which to ask a voter now.
     *
     * @param main the address of its record; empty if this node has not read that
     */
    List<String> due(NodeId voter, Optional<String> main, long now) {
        Map<String, Path> paths = of(voter);
        paths.entrySet().removeIf(each -> each.getValue().isMain && !main.equals(Optional.of(each.getKey())));
        main.ifPresent(address -> paths.computeIfAbsent(address, _ -> new Path()).isMain = true);
        boolean hasFallenSilent = hasAnswered(paths, now, TRY_EVERY) && !hasAnswered(paths, now, SILENT);
        List<String> due = new ArrayList<>();
        paths.forEach((address, path) -> {
            if (path.isProved()
                    || hasFallenSilent
                    || path.askedAt.filter(at -> now - at < TRY_EVERY.toNanos()).isEmpty()) {
                path.askedAt = Optional.of(now);
                due.add(address);
            }
        });
        return due;
    }

    private static boolean hasAnswered(Map<String, Path> paths, long now, Duration within) {
        for (Path path : paths.values()) {
            if (path.answeredAt.isPresent() && now - path.answeredAt.get() < within.toNanos()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Notes an answer, and returns whether it is the voter's. Two hosts may have the same address in networks that they
     * do not share, and one voter's promise must not be counted for another.
     */
    boolean answered(VoterPath way, long sentAt, Optional<VoterCalls.Sender> from) {
        Map<String, Path> paths = byVoter.getOrDefault(way.voter(), new TreeMap<>());
        Path path = paths.get(way.address());
        if (path == null
                || !from.map(sender -> sender.voter().equals(way.voter())).orElse(path.isMain)) {
            missed(way, sentAt);
            return false;
        }
        boolean isNews = !path.hasWorked || path.missed >= MISSED_MOST;
        path.hasWorked = true;
        path.answeredAt = Optional.of(sentAt);
        path.missed = 0;
        List<String> named = from.map(VoterCalls.Sender::furtherAddresses).orElse(List.of());
        isNews |= paths.entrySet().removeIf(each -> !each.getValue().isMain && !named.contains(each.getKey()));
        named.forEach(address -> paths.computeIfAbsent(address, _ -> new Path()));
        from.ifPresent(sender -> sender.otherVoters().forEach(this::heardOf));
        if (isNews) {
            list();
        }
        return true;
    }

    /** A node whose first network is down cannot ask a new voter for its further addresses. */
    private void heardOf(VoterPath way) {
        Map<String, Path> paths = byVoter.get(way.voter());
        if (paths != null && paths.values().stream().noneMatch(Path::works)) {
            paths.computeIfAbsent(way.address(), _ -> new Path());
        }
    }

    /** Notes that a request got no answer. */
    void missed(VoterPath way, long sentAt) {
        Path path = byVoter.getOrDefault(way.voter(), Map.of()).get(way.address());
        if (path != null && path.answeredAt.filter(at -> at - sentAt > 0).isEmpty() && ++path.missed == MISSED_MOST) {
            list();
        }
    }

    /** Forgets the nodes that no longer vote. */
    void keepOnly(Set<NodeId> voters) {
        if (byVoter.keySet().retainAll(voters)) {
            list();
        }
    }

    private void list() {
        broken = matching(path -> path.isProved() && path.missed >= MISSED_MOST);
        List<VoterPath> next = matching(path -> path.hasWorked && !path.isMain);
        if (!next.equals(further)) {
            further = next;
            onChange.accept(next);
        }
    }

    private List<VoterPath> matching(Predicate<Path> test) {
        List<VoterPath> all = new ArrayList<>();
        byVoter.forEach((voter, paths) -> paths.forEach((address, path) -> {
            if (test.test(path)) {
                all.add(new VoterPath(voter, address));
            }
        }));
        return List.copyOf(all);
    }

    /** Returns the paths in further networks that have worked. Thread-safe. */
    List<VoterPath> further() {
        return further;
    }

    /** Returns the paths that should work and do not. Thread-safe. */
    List<VoterPath> broken() {
        return broken;
    }
}
