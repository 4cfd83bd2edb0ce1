package io.drover.model;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The kinds of problem that a status lists. Coordinators of every version send problems as sentences, so a kind is
 * known by how its sentence begins. The first kind that fits counts.
 */
public enum FaultKind {
    NO_COORDINATOR(true, "()(?:there is no coordinator|the coordination service does not answer)"),
    NO_QUORUM(true, "()there (?:is no quorum|are no voters)"),
    QUORUM_AT_RISK(false, "()\\d+ of \\d+ voters answer"),
    QUORUM_FORCED(false, "()the quorum is "),
    DISARMED(false, "()the cluster is disarmed"),
    CLUSTER_STOPPED(false, "()the cluster is stopped"),
    FENCING_ON_HOLD(true, "()fencing is on hold"),
    CLOCK_SKEW(false, "the clock of node (\\S+) is "),
    PATH_BROKEN(false, "the way from (\\S+ to \\S+ at \\S+) is broken"),
    STORAGE_LOST(true, "storage (.+?) is not reached by "),
    FENCING_DEVICE(false, "the fencing device of node (\\S+) "),
    NO_COLD_START(false, "()no VM would start after a power failure"),
    NODE_TOO_OLD(false, "node (\\S+) is too old"),

    /** Silent after a drain, as for a reboot. */
    NODE_AWAY(false, "node (\\S+) is away"),
    /** Isolated or down: one follows the other, and they are one fault. */
    NODE_DOWN(true, "node (\\S+) is (?:isolated|down)"),
    NODE_QUARANTINED(false, "node (\\S+) is quarantined"),
    DRAIN_FAILED(false, "node (\\S+) is .*drain failed"),
    NODE_UNHEALTHY(false, "node (\\S+) is "),
    NO_SPARE_ROOM(false, "()the spare room is gone"),
    RULE_BROKEN(false, "rule (.+?) does not hold"),

    /** Failed, or off although it should run. */
    VM_DOWN(true, "VM (.+?) is (?:failed|off):"),
    /** Saved or shut down by a drain, as somebody has asked. */
    VM_KEPT(false, "VM (.+?) waits for its host"),
    VM_UNMONITORED(false, "VM (.+?) is unmonitored:"),
    VM_UNPROTECTED(false, "VM (.+?) is not protected:"),
    /** In memory, but it does not execute or does not answer. */
    VM_HUNG(true, "VM (.+?) is (?:silent|stalled):"),
    VM_PAUSED(false, "VM (.+?) is (?:paused|saved)\\b"),
    VM_UNSAFE(false, "VM (.+?) could not fail over:"),

    /** Not a problem, because the VM is well again, but worth a notification. */
    VM_RESTARTED(false, "VM (.+?) runs again after a failure"),
    /** Not a problem either. It is told once, and its end is not. */
    MAINTENANCE_ENDED(false, "the maintenance run has (?:ended|stopped) at (\\S+)"),
    WINDOWS_CLUSTER(false, "the Windows cluster of node (\\S+) "),
    UNREADABLE_RECORD(false, "(.+?) is left alone, because "),

    /** What a newer coordinator says. Figures may change while the fault lasts, so the subject ends before them. */
    OTHER(false, "([^:\\d]{0,80})");

    private final boolean isCritical;

    @SuppressWarnings("ImmutableEnumChecker") // a pattern is immutable
    private final Pattern beginning;

    FaultKind(boolean isCritical, String beginning) {
        this.isCritical = isCritical;
        this.beginning = Pattern.compile(beginning);
    }

    /** Whether VMs are down, or would not be restarted. */
    public boolean isCritical() {
        return isCritical;
    }

    /** Whether a notification says when it is over. */
    public boolean hasEnd() {
        return this != MAINTENANCE_ENDED;
    }

    /** The name in metrics and notifications, such as {@code node_down}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns what the sentence is about, if it is of this kind. */
    Optional<String> subjectOf(String sentence) {
        Matcher matcher = beginning.matcher(sentence);
        return matcher.lookingAt() ? Optional.of(matcher.group(1).strip()) : Optional.empty();
    }
}
