package io.drover.sim.model;

import java.util.Locale;

/**
 * A rule that a broken variant of the model omits. docs/design/model.md shows how soon each is missed.
 */
public enum Mutant {
    MINORITY("a node counts a lease by one voter's promise", "lease"),
    COUNT_FROM_ANSWER("a node counts a promise from the answer, not from its request", "lease"),
    FORGET_PROMISES("a restarted voter says that it has promised nothing", "lease"),
    ANSWER_WITHOUT_REMAINDER("a voter's answer does not say how long its last promise lives", "lease"),
    REVOKE_IN_MEMORY("a voter's revocation is not on its disk when it is answered", "lease"),
    GRANT_REVOKED("a voter promises to an incarnation that it has revoked", "lease"),
    NO_KILL_TIME("the coordinator does not wait for the hardest kill", "lease"),
    NO_GRANULARITY("the coordinator does not wait for timers that fire late", "lease"),
    ONE_REVOCATION("the coordinator is content with one voter's revocation", "lease"),
    ANSWERS_BEFORE_FENCING("revocations count that were asked for before FENCING was stored", "replace"),
    NO_FENCING("the coordinator stores neither FENCING nor FENCED: it waits, and assigns the VM anew", "lease"),
    ANSWERS_OUTLIVE_JOIN("what was found out about one incarnation counts for the next", "node"),
    NO_EPOCH("the epoch is not checked when a coordinator writes", "device", false),
    NO_VERSION("the version of a record is not checked when a coordinator writes", "device"),
    NODE_UNCOMPARED("a VM is assigned anew without comparing the record of the node that is gone", "migration"),
    INHERITED_TIMER("a new coordinator goes on with the count of the one before", "device"),
    NO_GUARD("nobody acts for an agent that hangs or is dead", "lease"),
    GUARD_SPARES_AGENT("the guard stops the guests of an agent that hangs, but not the agent", "node"),
    GUARD_IGNORES_REVOCATION(
            "a guard casts its host's vote for an incarnation that this voter has revoked", "stand-in"),
    GUARD_VOTE_UNTOLD("a voter does not answer for the promise that the guard has made in its place", "stand-in"),
    RECEPTION_OUTLIVES_LEASE("the session of a target goes on when its node has lost its lease", "migration"),
    SWITCHING_SPARED("letting go overlooks a guest in the switch-over of its migration", "migration"),
    AUTOSTART("the hypervisor starts guests by itself after a boot", "device"),
    NO_CLAIM("a node starts what it saw assigned to it, without a claim", "node"),
    CLAIM_OVER_COPY("a node claims a VM of which it still has an old copy", "node"),
    BLIND_ADOPTION("a restarted agent adopts without compare-and-set", "node"),
    RESUME_UNREAD("a node that holds its lease again resumes without reading the records", "lease"),
    UNLISTED_FIRST("a guest leaves its host's list while its record relies on the lease", "stand-down"),
    LISTED_LAST("a record relies on the lease again before its guest is on the list", "stand-down"),
    UNLEASED_FAILS_OVER("the end of a lease frees a VM that does not rely on it", "stand-down"),
    UNLEASED_AUTOSTART("a power-off frees an unleased VM that its host starts at boot", "stand-down"),
    NO_STORAGE_LOCK("a VM starts while a paused guest on another host has its disks open", "second-pause"),
    WAKES_WITHOUT_HANDLES("a hypervisor resumes a guest whose handles the file server has dropped", "second-pause"),
    TURN_OFF_UNREAD("a guest is not read again before it is turned off", "turn-off"),
    TURN_OFF_UNDER_LEASE("the lease is not checked again before a guest is turned off", "turn-off"),
    TURN_OFF_UNNOTED("a turn-off is not noted before it is sent", "turn-off"),
    NOTE_REMOVED_EARLY("the note of a turn-off is removed while its request has no answer", "turn-off"),
    LEASE_BEFORE_ADOPTION("an incarnation asks for its lease before it has adopted its guests", "migration", false),
    POWER_OFF_ACKNOWLEDGED("a power-off that the device acknowledged counts as off", "device"),
    OFF_BEFORE_FENCING("a device's word counts that was read before FENCING was stored", "device"),
    LEASE_PROVES_STOP("an expired lease suffices to release a VM and close its host's handles", "evidence"),
    SILENT_DEVICE_IS_OFF("a device that does not answer counts as off", "evidence"),
    OPEN_DISKS_RELEASED("a VM is released as if its disks were free, although its host has them open", "evidence"),
    DEVICE_ON_IGNORED("a device that says on is no sign of life", "evidence"),
    PROBE_IGNORED("a host's answer to a probe is no sign of life", "evidence"),
    CLOSES_AGAIN("the handles of an unreachable host are closed again when they reappear", "hidden"),
    NOT_STRICT("strict fencing is off, and only the file server reaches a host without agent and guard", "strict"),
    RUNS_WITHOUT_SHARE("a guest still runs when the file server has lost its host and freed its disks", "strict"),
    ONLY_SOURCE_GONE("a migrating VM is assigned anew when its source is gone, whatever the target has", "migration"),
    ONLY_TARGET_GONE("a migrating VM is assigned anew when its target is gone, whatever the source has", "migration"),
    SOURCE_WITH_COPY(
            "a VM is sent while its owner still has the copy that an earlier migration left there", "migration"),
    TARGET_WITH_COPY("a VM is sent to a node that still has an old copy of it", "migration"),
    RESUME_WITHOUT_WINNING("the source resumes what it holds before it has won the record", "migration"),
    RUN_WITHOUT_HAND_OVER("the target runs a complete copy without a hand-over", "migration"),
    TAKE_BACK_HANDED_OVER("a source that has handed over takes back when the stream breaks", "migration"),
    NOTE_RESUMES("a restarted target that finds nothing says that the source may resume", "migration"),
    TAKE_BACK_SWITCHED("a source takes back a guest that its hypervisor has switched over", "atomic"),
    LATE_SWITCH_OVER("a hypervisor switches over to a target whose lease has ended", "atomic"),
    TWO_CHANGES("voters change again while a change is not known yet", "shrink"),
    NEXT_CHANGE_AT_ONCE("voters change again without one lease in between", "move"),
    LONG_LEASES_UNMARKED("voters change without marking the nodes that may hold a lease from earlier ones", "long"),
    MARKED_NODE_PROVED("voters prove a node gone that may hold a lease from earlier ones", "long"),
    REPORTS_KNOWN_SET("a node reports the voters that it knows, not those that its lease is from", "long"),
    ANSWERS_OUTLIVE_SET("revocations count that were asked for by another set of voters", "replace", false),
    OLD_SET_GRANTED("a voter promises to a node that counts by an older set", "shrink"),
    UNKNOWN_SET_PROVES("a proof is drawn from a set of voters that is not known yet", "replace", false),
    ADDED_UNTOLD("a voter that is added is not told, with the set, what was revoked", "replace"),
    PROMISES_MOVE_ALONG(
            "voters change while one of the next set may still keep a promise that it has revoked", "shrink"),
    LOST_DISK_VOTES("a voter that lost its disk remains a voter", "replace"),
    REVOCATIONS_STAY_BEHIND("voters change although the next set may not know what was revoked", "shrink"),
    JOIN_WITHOUT_READING_VOTERS("a node that has joined asks the voters that it remembers", "era"),
    ERA_KNOWN_AT_ONCE("the voters of a new era prove a node gone that has not heard of them", "era"),
    ERA_KNOWN_WITHOUT_LEASES("a new era counts once all nodes know of it, whatever leases they have left", "era");

    private final String meaning;
    private final String setting;
    private final boolean isNeeded;

    Mutant(String meaning, String setting) {
        this(meaning, setting, true);
    }

    Mutant(String meaning, String setting, boolean isNeeded) {
        this.meaning = meaning;
        this.setting = setting;
        this.isNeeded = isNeeded;
    }

    /** Describes what is broken. */
    public String meaning() {
        return meaning;
    }

    /** Returns the command-line name. */
    public String option() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the setting to search: one that quickly exposes a violation, if any setting does. */
    public ModelSetting setting() {
        return ModelSettings.named(setting)
                .orElseThrow(() -> new IllegalStateException(this + ": " + setting + " (expected: a setting)"));
    }

    /**
     * Returns whether omitting the rule breaks an invariant. If not, it only backs up other rules; see
     * docs/design/simulator.md.
     */
    public boolean isNeeded() {
        return isNeeded;
    }
}
