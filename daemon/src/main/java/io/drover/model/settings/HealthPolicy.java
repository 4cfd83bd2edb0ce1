package io.drover.model.settings;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** What the cluster does about hosts and storage that are failing. */
public record HealthPolicy(
        @Setting(
                label = "Hosts evacuated at a time",
                byDefault = "2",
                most = "1000",
                help = "maximum number of unhealthy hosts that are evacuated at a time; further unhealthy hosts"
                        + " are only avoided in placement")
        int budget,

        @Setting(
                label = "Restart VMs elsewhere after",
                byDefault = "0s",
                help = "how long VMs have to migrate off a critical host before they restart elsewhere; 0: never")
        Duration restartAfter,

        @Setting(
                label = "Wait for storage",
                byDefault = "1m",
                help =
                        "how long VMs wait for storage that only their host has lost before they restart elsewhere; 0: never")
        Duration storageWait,

        @Setting(
                label = "Evacuate a slow host after",
                byDefault = "2m",
                help = "how long a host is avoided for slow storage, or for failed starts and moves, before it"
                        + " is evacuated; 0: never")
        Duration emptyAfter,

        @Setting(
                label = "Balance an overloaded host after",
                byDefault = "15m",
                help = "how long a host's processors must be overloaded before balancing moves VMs off it")
        Duration overloadAfter,

        @Setting(
                label = "Evacuate a host with a hardware fault",
                byDefault = "true",
                help = "whether the VMs of a host with an uncorrected or fatal hardware error migrate away")
        boolean emptyOnFault,

        @Setting(
                label = "Ignored signals of a Windows cluster",
                help = "what Drover neither reads nor waits for in a Windows cluster; the status names them")
        IgnoredSignals ignoredSignals) {

    public static final SettingTable<HealthPolicy> SETTINGS = new SettingTable<>(HealthPolicy.class, "health.");

    public static final HealthPolicy DEFAULTS = SETTINGS.defaults();

    /** The policy where none is stored, as before {@link #emptyOnFault} existed. */
    public static final HealthPolicy UNSTORED = SETTINGS.with(DEFAULTS, Map.of("health.emptyOnFault", false));

    /** Returns whether one of these waits is over. A wait of zero never is. */
    public static boolean isOver(Duration wait, Instant since, Instant now) {
        return !wait.isZero() && Duration.between(since, now).compareTo(wait) >= 0;
    }
}
