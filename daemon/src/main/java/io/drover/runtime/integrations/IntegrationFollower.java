package io.drover.runtime.integrations;

import io.drover.model.node.HealthLevel;
import io.drover.model.node.ProbeStatus;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.settings.Integration;
import io.drover.model.settings.Integrations;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps the integrations that this agent uses in step with the cluster's settings. Blocks; for a thread of its own. */
public final class IntegrationFollower {
    /** How often to call {@link #poll}. */
    public static final Duration POLL_EVERY = Duration.ofSeconds(2);

    /** A node that has just joined needs a moment to get the keys. */
    private static final Duration WARN_AFTER = Duration.ofSeconds(20);

    /** The agent's parts that use integrations. */
    public interface Users {
        /**
         * Begins to use an integration, and returns what ends that.
         *
         * @throws IOException if it must not be used
         */
        Runnable start(OpenIntegration integration) throws IOException;
    }

    private final IntegrationFiles files;
    private final IntegrationPeers peers;
    private final Users users;
    private final InstantSource clock;
    private final Map<Integration, Runnable> started = new ConcurrentHashMap<>();
    private Integrations wanted;
    private Integrations kept;
    private Optional<Instant> failingSince = Optional.empty();
    private volatile Optional<ProbeStatus> warning = Optional.empty();

    /** Begins with the integrations that the last agent knew. */
    public IntegrationFollower(IntegrationFiles files, IntegrationPeers peers, Users users, InstantSource clock) {
        this.files = files;
        this.peers = peers;
        this.users = users;
        this.clock = clock;
        this.kept = files.lastKnown();
        this.wanted = kept;
    }

    /** Applies the settings. If the cluster database was lost, the integrations stay, so that somebody is told. */
    public void settingsAre(ClusterSettings settings) {
        boolean isLost = settings.integrations().equals(Integrations.NONE)
                && (settings.equals(ClusterSettings.UNSTORED)
                        || settings.failover().mode() == FailoverPolicy.Mode.SAFE_MODE);
        if (!isLost) {
            wanted = settings.integrations();
            poll();
        }
    }

    /** Ends what is outdated, and starts what is not in use yet. */
    public void poll() {
        started.forEach((integration, stop) -> {
            if (!integration.equals(wanted.byTitle().get(integration.title()))) {
                started.remove(integration);
                stop.run();
            }
        });
        List<String> problems = new ArrayList<>();
        for (Integration each : unused()) {
            try {
                started.put(each, users.start(files.open(each, files.secretsOf(each))));
            } catch (IOException | IllegalArgumentException e) {
                problems.add(each.title() + " is not used: " + e.getMessage() + "; set it up again");
            }
        }
        try {
            if (!wanted.equals(kept)) {
                files.keep(wanted);
                kept = wanted;
            }
            if (!problems.isEmpty()) {
                peers.fetchKeysOf(unused());
            }
        } catch (IOException e) {
            problems.add("the integrations cannot be stored: " + e.getMessage());
        }
        Instant now = clock.instant();
        failingSince = problems.isEmpty() ? Optional.empty() : Optional.of(failingSince.orElse(now));
        warning = failingSince
                .filter(since -> now.isAfter(since.plus(WARN_AFTER)))
                .map(since -> new ProbeStatus(
                        "cluster:integrations",
                        HealthLevel.WARNING,
                        problems.get(0) + (problems.size() > 1 ? " (and " + (problems.size() - 1) + " more)" : ""),
                        since));
    }

    private List<Integration> unused() {
        return wanted.stream().filter(each -> !started.containsKey(each)).toList();
    }

    /** Returns what this node cannot use, as the result of a health check. Any thread may call it. */
    public Optional<ProbeStatus> warning() {
        return warning;
    }

    /** Ends the use of all integrations. Any thread may call it after the last poll. */
    public void stop() {
        started.values().forEach(Runnable::run);
    }
}
