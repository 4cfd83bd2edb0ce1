package io.drover.sim.world;

/** Why a simulated guest changes its state. {@link #toString} continues a sentence that begins with the VM. */
public enum GuestEvent {
    RUNS(Source.WORLD, "runs"),
    CRASHES(Source.WORLD, "crashes"),
    SHUT_DOWN_INSIDE(Source.WORLD, "is shut down by its user"),
    /** A slow guest is off. It was asked long before, and cannot take that back. */
    FINISHES_SHUTDOWN(Source.WORLD, "finishes its shutdown"),
    LOSES_HOST(Source.WORLD, "loses its host"),
    SAVED_WITH_HOST(Source.WORLD, "is saved with its host"),
    /** The guest stays as it is, but no longer counts as its VM. */
    SUPERSEDED(Source.WORLD, "is superseded by its replica"),

    SUSPENDED(Source.HYPERVISOR, "is suspended with its host"),
    WAKES_UP(Source.HYPERVISOR, "wakes up"),
    STALLS(Source.HYPERVISOR, "stalls"),
    REGAINS_DISKS(Source.HYPERVISOR, "has its disks again"),
    MEMORY_OUTDATED(Source.HYPERVISOR, "has memory that is older than its disks"),

    STARTED_BY_HAND(Source.OUTSIDER, "is started by hand"),
    STARTS_AT_BOOT(Source.OUTSIDER, "starts with its host"),
    RESTORED_AT_BOOT(Source.OUTSIDER, "is restored with its host"),
    PAUSED_BY_HAND(Source.OUTSIDER, "is paused by hand"),
    SAVED_BY_HAND(Source.OUTSIDER, "is saved by hand"),
    TURNED_OFF_BY_HAND(Source.OUTSIDER, "is turned off by hand"),
    MOVED_AWAY_BY_HAND(Source.OUTSIDER, "is moved away by hand"),
    MOVED_HERE_BY_HAND(Source.OUTSIDER, "is moved here by hand"),
    REMOVED_BY_HAND(Source.OUTSIDER, "is removed by hand"),
    ARRIVES_LATE(Source.OUTSIDER, "has arrived by a late call"),
    STARTED_BY_WINDOWS(Source.OUTSIDER, "is started by Windows"),
    STOPPED_BY_WINDOWS(Source.OUTSIDER, "is turned off by Windows"),
    SAVED_BY_WINDOWS(Source.OUTSIDER, "is saved by Windows"),
    RESTORED_BY_WINDOWS(Source.OUTSIDER, "is restored by Windows"),
    MOVED_AWAY_BY_WINDOWS(Source.OUTSIDER, "is moved away by Windows"),
    MOVED_HERE_BY_WINDOWS(Source.OUTSIDER, "is moved here by Windows"),

    PAUSED(Source.SELF_FENCING, "is paused"),
    PAUSED_BY_GUARD(Source.SELF_FENCING, "is paused by the guard"),
    SAVED_BY_GUARD(Source.SELF_FENCING, "is saved by the guard"),
    ENDED_WITH_LEASE(Source.SELF_FENCING, "is ended with its lease"),

    STARTS(Source.AGENT, "starts"),
    RESUMES(Source.AGENT, "resumes"),
    RESTORED(Source.AGENT, "is restored"),
    SAVED(Source.AGENT, "is saved"),
    SHUTS_DOWN(Source.AGENT, "shuts down"),
    TURNED_OFF(Source.AGENT, "is turned off"),
    SAVED_STATE_DISCARDED(Source.AGENT, "loses its unusable saved state"),
    FORGOTTEN(Source.AGENT, "is forgotten"),
    RETIRED(Source.AGENT, "is retired"),
    DEFINITION_MOVED(Source.AGENT, "has its definition moved"),

    EXPECTED(Source.MIGRATION, "is expected"),
    DISCARDED(Source.MIGRATION, "is discarded"),
    SWITCHES_OVER(Source.MIGRATION, "is held for the switch-over"),
    DEPARTED(Source.MIGRATION, "has departed"),
    ARRIVED(Source.MIGRATION, "has arrived"),
    ARRIVES_PAUSED(Source.MIGRATION, "arrives paused"),
    LOST_ON_ITS_WAY(Source.MIGRATION, "is lost on its way"),
    STAYS(Source.MIGRATION, "stays"),
    STAYS_PAUSED(Source.MIGRATION, "cannot go on"),
    SWITCH_OVER_FAILED(Source.MIGRATION, "goes on after a failed switch-over"),
    HANDED_OVER(Source.MIGRATION, "is handed over"),
    REGISTERED(Source.MIGRATION, "is registered");

    /** Who causes an event. The invariants select by this, so that they also judge an event that is added later. */
    public enum Source {
        /** The guest itself, or its host's power. */
        WORLD,
        /** The hypervisor, without an order. */
        HYPERVISOR,
        /** A person, a Windows cluster, or a call that no agent knows of. */
        OUTSIDER,
        /** The agent or the watchdog process, because of the lease. */
        SELF_FENCING,
        /** The agent, because of a record. */
        AGENT,
        MIGRATION
    }

    private final Source source;
    private final String text;

    GuestEvent(Source source, String text) {
        this.source = source;
        this.text = text;
    }

    public boolean isBy(Source cause) {
        return source == cause;
    }

    @Override
    public String toString() {
        return text;
    }
}
