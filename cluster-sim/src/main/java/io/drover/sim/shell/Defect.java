package io.drover.sim.shell;

/** A safeguard that can be disabled to check that the simulator notices. Defects exist only in the simulator. */
public enum Defect {
    // ---- voters
    /** A voter that has restarted answers as if it had never promised anything. */
    NO_WAIT_AFTER_VOTER_RESTART("disks"),
    /** A restarted voter forgets its revocations. */
    REVOCATIONS_FORGOTTEN_ON_RESTART("disks"),
    /** A revocation is answered before it is on the voter's disk. */
    REVOCATION_NOT_ON_DISK("disks"),
    /** A voter reports that all its promises have expired. */
    PROMISES_DENIED("voters"),
    /** A voter promises although it has revoked. */
    REVOCATION_IGNORED("voters"),
    /** A new set of voters counts before a majority of the old one has it on disk. */
    VOTERS_COUNT_UNTOLD("voters"),
    /** The voter set changes again while promises counted under the previous set may still be valid. */
    VOTERS_CHANGE_AT_ONCE("voters"),
    /** A voter that is added is not told what has been revoked. */
    ADDED_VOTER_NOT_TOLD_REVOCATIONS("voters"),

    /** A voter that lost its disk waits only for the current lease duration, not for longer promises. */
    LOST_DISK_WAITS_FOR_PRESENT_LEASE("lengths"),
    /** Once a shorter lease is configured, nothing waits for the longer leases. */
    SHORTER_LEASE_COUNTS_AT_ONCE("lengths"),

    // ---- the holder of a lease
    /** A node keeps using the first voter set it knew, and voters allow it. */
    COUNT_BY_OLD_VOTERS("voters"),
    /** A node counts a promise from the moment of its answer. */
    COUNT_FROM_ANSWER("leases"),
    /** One voter's promise is a lease. */
    LEASE_BY_ONE_VOTER("leases"),
    /** A joining node assumes that it holds a lease. */
    LEASE_ASSUMED_AT_START("leases"),
    /** Guests are started and resumed even if the lease expired after the decision. */
    START_WITHOUT_LEASE("freezes"),
    /** No watchdog process acts for a hung agent. */
    NO_GUARD("freezes"),
    /** A dead or hung watchdog process is not replaced. */
    GUARD_LEFT_ALONE("freezes"),
    /** The list of guests for the watchdog process to pause is written when a node joins and never extended. */
    GUARD_BY_AN_OLD_LIST("freezes"),
    /** An agent turns guests off as it has last seen them, without reading them again. */
    TURN_OFF_UNREAD("freezes"),
    /** A host that wakes up assumes that no time has passed. */
    CLOCK_STANDS_STILL_IN_SLEEP("freezes"),
    /** An unlisted guest counts as off, even if the hypervisor cannot list its guests. */
    UNLISTED_IS_OFF("moves"),
    /** Hypervisors start guests by themselves after a boot. */
    STARTED_BY_ITSELF_AFTER_BOOT("crashes"),

    // ---- the proof
    /** A suspected node is recorded as fenced. */
    SUSPECTED_IS_FENCED("partitions"),
    /** A VM is taken from a node before its fencing is proven. */
    TAKEN_BEFORE_PROOF("partitions"),
    /** One voter's answer counts as proof. */
    PROOF_BY_ONE_VOTER("voters"),
    /** A fencing device's "done" counts as off. */
    TRUST_ACKNOWLEDGED_OFF("fencing"),
    /** A fencing device that does not answer counts as off. */
    SILENT_DEVICE_IS_OFF("fencing"),

    // ---- records
    /** A coordinator's writes are not conditional on its epoch. */
    NO_EPOCH_CHECK("zookeeper"),
    /** A coordinator's writes are not conditional on the versions of records. */
    NO_VERSION_CHECK_BY_COORDINATOR("zookeeper"),
    /** An agent's writes are not conditional on the versions of records. */
    NO_VERSION_CHECK_BY_AGENT("leases"),
    /** A node starts a guest on seeing its assignment, whether or not its claim succeeds. */
    START_BEFORE_CLAIM("leases"),
    /** A write whose answer was lost counts as stored. */
    LOST_ANSWER_IS_STORED("handovers"),

    // ---- who belongs to the cluster
    /** A running unmanaged VM is assumed to be off when it is added to the cluster. */
    ADDED_VM_IS_TAKEN_TO_BE_OFF("belonging"),
    /** A re-created record is mistaken for an earlier version of the old one. */
    NEW_RECORD_PASSES_FOR_OLD("belonging"),
    /** A second agent with a node's name is mistaken for the first. */
    NAMESAKE_PASSES_FOR_NODE("belonging"),
    /** The incarnations of a node that was removed begin at 1 again. */
    REMOVED_NODE_BEGINS_AT_ONE("belonging"),

    /** A record that this version cannot read counts as absent. */
    UNREADABLE_IS_ABSENT("versions"),

    // ---- migrations
    /** A VM whose source is gone is reassigned although its target may have it. */
    PAIR_TAKEN_WITH_ONE_GONE("handovers"),
    /** A source resumes the guest when the stream breaks after the hand-over. */
    SOURCE_RESUMES_BY_ITSELF("handovers"),
    /** A target lets the guest run before the source has handed over. */
    TARGET_RESUMES_BEFORE_HAND_OVER("handovers"),
    /** A source resumes the guest before its take-back is stored. */
    TAKE_BACK_BEFORE_COMMIT("handovers"),
    /** A target that may have run the guest says that it has not. */
    LOST_IS_SAID_TO_HAVE_FAILED("handovers"),

    // ---- liveness
    /** A new process does not know that its guests were paused on lease expiry. */
    HOLD_MARK_FORGOTTEN("leases");

    private final String profile;

    Defect(String profile) {
        this.profile = profile;
    }

    /** Returns the profile whose histories expose this defect soonest. */
    public String profile() {
        return profile;
    }
}
