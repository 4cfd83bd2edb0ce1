package io.drover.model.problem;

import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.event.Topic;
import io.drover.model.update.RollingUpdate;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes what earlier releases have stored only as sentences. No other class may read Drover's own English.
 * The patterns describe those releases, so they stay as they are when a message is reworded. Pure.
 */
public final class LegacyMessages {
    private static final Map<RollingUpdate.Setback.Kind, String> SETBACKS = Map.of(
            RollingUpdate.Setback.Kind.LEFT_ALONE, "it was left alone",
            RollingUpdate.Setback.Kind.CANCELLED, "the rolling update was cancelled",
            RollingUpdate.Setback.Kind.FAILED, "it failed");
    private static final String SAFE_MODE = "safe mode: the records are older than ";

    /** The first that fits counts. A group in a pattern is the subject. */
    private static final List<Beginning<FaultKind>> FAULTS = List.of(
            new Beginning<>(
                    FaultKind.NO_COORDINATOR, "(?:there is no coordinator|the coordination service does not answer)"),
            new Beginning<>(FaultKind.NO_QUORUM, "there (?:is no quorum|are no voters)"),
            new Beginning<>(FaultKind.QUORUM_AT_RISK, "\\d+ of \\d+ voters answer"),
            new Beginning<>(FaultKind.QUORUM_FORCED, "the quorum is "),
            new Beginning<>(FaultKind.DISARMED, "the cluster is disarmed"),
            new Beginning<>(FaultKind.CLUSTER_STOPPED, "the cluster is stopped"),
            new Beginning<>(FaultKind.FENCING_ON_HOLD, "fencing is on hold"),
            new Beginning<>(FaultKind.CLOCK_SKEW, "the clock of node (\\S+) is "),
            new Beginning<>(FaultKind.PATH_BROKEN, "the way from (\\S+ to \\S+ at \\S+) is broken"),
            new Beginning<>(FaultKind.STORAGE_LOST, "storage (.+?) is not reached by "),
            new Beginning<>(FaultKind.FENCING_DEVICE, "the fencing device of node (\\S+) "),
            new Beginning<>(FaultKind.NO_COLD_START, "no VM would start after a power failure"),
            new Beginning<>(FaultKind.NODE_TOO_OLD, "node (\\S+) is too old"),
            new Beginning<>(FaultKind.NODE_AWAY, "node (\\S+) is away"),
            new Beginning<>(FaultKind.NODE_DOWN, "node (\\S+) is (?:isolated|down)"),
            new Beginning<>(FaultKind.NODE_QUARANTINED, "node (\\S+) is quarantined"),
            new Beginning<>(FaultKind.DRAIN_FAILED, "node (\\S+) is .*drain failed"),
            new Beginning<>(FaultKind.NODE_UNHEALTHY, "node (\\S+) is "),
            new Beginning<>(FaultKind.NO_SPARE_ROOM, "the spare room is gone"),
            new Beginning<>(FaultKind.RULE_BROKEN, "rule (.+?) does not hold"),
            new Beginning<>(FaultKind.VM_DOWN, "VM (.+?) is (?:failed|off):"),
            new Beginning<>(FaultKind.VM_KEPT, "VM (.+?) waits for its host"),
            new Beginning<>(FaultKind.VM_UNMONITORED, "VM (.+?) is unmonitored:"),
            new Beginning<>(FaultKind.VM_UNPROTECTED, "VM (.+?) is not protected:"),
            new Beginning<>(FaultKind.VM_HUNG, "VM (.+?) is (?:silent|stalled):"),
            new Beginning<>(FaultKind.VM_PAUSED, "VM (.+?) is (?:paused|saved)\\b"),
            new Beginning<>(FaultKind.VM_UNSAFE, "VM (.+?) could not fail over:"),
            new Beginning<>(FaultKind.VM_RESTARTED, "VM (.+?) runs again after a failure"),
            new Beginning<>(FaultKind.MAINTENANCE_ENDED, "the maintenance run has (?:ended|stopped) at (\\S+)"),
            new Beginning<>(FaultKind.WINDOWS_CLUSTER, "the Windows cluster of node (\\S+) "),
            new Beginning<>(FaultKind.UNREADABLE_RECORD, "(.+?) is left alone, because "),
            // Figures may change while the fault lasts, so the subject ends before them.
            new Beginning<>(FaultKind.OTHER, "([^:\\d]{0,80})"));

    /** A group in a pattern is the VM's host. */
    private static final List<Beginning<EventKind>> EVENTS = List.of(
            new Beginning<>(EventKind.NODE_ISOLATED, "\\w+ -> Isolated"),
            new Beginning<>(EventKind.NODE_FENCED, "is fenced"),
            new Beginning<>(EventKind.VM_LOST_ITS_HOST, "has no owner[^:]*: (\\S+)"),
            new Beginning<>(EventKind.VM_CRASHED, "was found not running"),
            new Beginning<>(EventKind.VM_GIVEN_BACK, "is given back"),
            new Beginning<>(EventKind.VM_HUNG, "is (?:silent|stalled) on ([^\\s:]+)"),
            new Beginning<>(EventKind.VM_PAUSED_FOR_LEASE, "is paused because the lease"),
            new Beginning<>(EventKind.VM_TURNED_OFF_FOR_LEASE, "is turned off on \\S+:"),
            new Beginning<>(
                    EventKind.VM_STOPPED_FOR_FAILING_HOST, "is stopped on (\\S+) .* because its host is failing"),
            new Beginning<>(EventKind.VM_STARTED, "starts on (\\S+)$"),
            new Beginning<>(EventKind.VM_RESUMED, "is resumed on (\\S+)$"),
            new Beginning<>(EventKind.VM_RESTORED, "is restored on (\\S+)$"),
            new Beginning<>(EventKind.VM_WORKS_AGAIN, "works again on (\\S+)$"));

    private static final Pattern SILENCE =
            Pattern.compile("(?:no report|no renewal seen by [^:]*?) for ([0-9]{1,9})(?:\\.[0-9]+)? s");

    /** What a sentence means if it begins in a certain way. */
    private record Beginning<T>(T meaning, Pattern pattern) {
        Beginning(T meaning, String pattern) {
            this(meaning, Pattern.compile(pattern));
        }
    }

    /** What a sentence means, and the name that the pattern has found in it, or nothing. */
    private record Recognized<T>(T meaning, String name) {}

    private LegacyMessages() {}

    /** Returns a problem or a piece of news with what its sentence tells. */
    public static Fault fault(String sentence) {
        Recognized<FaultKind> found = first(FAULTS, sentence).orElseThrow();
        Fault fault = Fault.of(found.meaning(), found.name(), sentence);
        if (sentence.startsWith("the cluster is disarmed (" + SAFE_MODE)) {
            return fault.because(Cause.SAFE_MODE).withRemedy(FaultRemedy.RESTORE);
        } else if (sentence.matches("and \\d+ more problems")) {
            return Fault.of(FaultKind.OTHER, "", sentence).because(Cause.TOO_MANY);
        } else if (sentence.contains(": drover node clear-faults " + found.name())
                && fault.kind() != FaultKind.NODE_QUARANTINED) {
            return fault.withRemedy(FaultRemedy.CLEAR_FAULTS);
        } else if (sentence.startsWith("node " + found.name() + " is down")) {
            return fault.because(Cause.HOST_DOWN).withRemedy(FaultRemedy.START_HOST);
        }
        return fault;
    }

    /** Returns an event with what its sentence tells. Most have only the general kind of their topic. */
    public static Reason event(Severity severity, Topic topic, String subject, String text) {
        Recognized<EventKind> found = first(EVENTS, text)
                .filter(each -> each.meaning().topic() == topic)
                .orElse(new Recognized<>(EventKind.general(topic), ""));
        Optional<Duration> silence = SILENCE.matcher(text)
                .results()
                .map(seconds -> Duration.ofSeconds(Long.parseLong(seconds.group(1))))
                .max(Comparator.naturalOrder());
        return new Reason(
                severity,
                found.meaning(),
                subject,
                text,
                Optional.empty(),
                Optional.empty(),
                node(found.name()),
                silence,
                Optional.empty());
    }

    /** Returns whether the cluster gave this reason when it disarmed itself. */
    public static boolean isSafeMode(String suspensionReason) {
        return suspensionReason.startsWith(SAFE_MODE);
    }

    /** Returns what a text in the record of a rolling update means. That record still has the format of those releases. */
    public static RollingUpdate.Setback setback(String stored) {
        return new RollingUpdate.Setback(
                SETBACKS.entrySet().stream()
                        .filter(kind -> stored.startsWith(kind.getValue()))
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElse(RollingUpdate.Setback.Kind.FAILED),
                stored);
    }

    /** Returns a setback's text for that record, with the beginning by which every release knows its kind. */
    public static String stored(RollingUpdate.Setback setback) {
        if (setback(setback.why()).equals(setback)) {
            return setback.why();
        }
        return SETBACKS.get(setback.kind()) + ": " + setback.why();
    }

    private static Optional<NodeId> node(String name) {
        try {
            return name.isEmpty() ? Optional.empty() : Optional.of(new NodeId(name));
        } catch (IllegalArgumentException noName) {
            return Optional.empty();
        }
    }

    private static <T> Optional<Recognized<T>> first(List<Beginning<T>> beginnings, String sentence) {
        for (Beginning<T> each : beginnings) {
            Matcher matcher = each.pattern().matcher(sentence);
            if (matcher.lookingAt()) {
                return Optional.of(new Recognized<>(
                        each.meaning(),
                        matcher.groupCount() == 0 ? "" : matcher.group(1).strip()));
            }
        }
        return Optional.empty();
    }
}
