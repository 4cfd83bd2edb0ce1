package io.drover.model.inspection;

import io.drover.model.Labelled;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A problem, something that was not checked, or a piece of advice.
 *
 * @param kind a label
 * @param subject the host, VM or part of a Windows cluster; may be empty
 * @param names what it is about, as an {@link Acceptances.Entry} names that; not empty
 * @param remedy may be empty
 * @param acceptedBy the entries that accept it; empty if it counts
 */
public record EstateFinding(
        Level level,
        InspectionCheck check,
        String kind,
        String subject,
        List<String> names,
        String text,
        String remedy,
        List<Acceptances.Entry> acceptedBy) {
    /** From the worst to the least. */
    public enum Level implements Labelled {
        CRITICAL,
        WARNING,
        NOT_CHECKED,
        ADVICE
    }

    /** The kinds that are the labels of nothing else. */
    public enum OwnKind implements Labelled {
        NODE_PAUSED,
        SIGNAL,
        NOTICE,
        OLD_CHECKPOINTS,
        UNMERGED_DISKS,
        RECENT_ERRORS,
        OLDER_BUILD,
        REBOOT_PENDING,
        UNREAD_FACTS
    }

    /** The worst first, and the accepted ones last. */
    public static final Comparator<EstateFinding> ORDER =
            Comparator.comparing(EstateFinding::isAccepted).thenComparing(EstateFinding::level);

    public EstateFinding {
        names = List.copyOf(names);
        acceptedBy = List.copyOf(acceptedBy);
    }

    public boolean isAccepted() {
        return !acceptedBy.isEmpty();
    }

    /** Returns whether it has one of these levels, and nobody has accepted it. */
    public boolean countsAs(Level... levels) {
        return !isAccepted() && List.of(levels).contains(level);
    }

    /** Returns the entries that would accept it, together. */
    public List<String> keys() {
        return names.stream().map(name -> kind + ":" + name).toList();
    }

    /** Returns why it was accepted; empty if no entry says. */
    public String reason() {
        return acceptedBy.stream()
                .map(Acceptances.Entry::reason)
                .filter(each -> !each.isEmpty())
                .distinct()
                .collect(Collectors.joining("; "));
    }

    /** Returns what it makes of its check. Accepting that something was not checked does not check it. */
    public InspectionCheck.Outcome outcome() {
        return switch (level) {
            case CRITICAL, WARNING -> isAccepted() ? InspectionCheck.Outcome.ACCEPTED : InspectionCheck.Outcome.FAILED;
            case NOT_CHECKED -> InspectionCheck.Outcome.NOT_CHECKED;
            case ADVICE -> isAccepted() ? InspectionCheck.Outcome.ACCEPTED : InspectionCheck.Outcome.ADVICE;
        };
    }
}
