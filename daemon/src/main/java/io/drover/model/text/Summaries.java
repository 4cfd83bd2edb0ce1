package io.drover.model.text;

import java.util.Collection;
import java.util.stream.Collectors;

/** Shortens lists for messages, so that no record grows with the cluster. */
public final class Summaries {
    /** Names that are listed before the rest is only counted. */
    public static final int NAMES_LISTED = 3;

    private Summaries() {}

    /** Lists the first names and counts the rest: {@code a, b, c and 61 more}. */
    public static String names(Collection<?> names) {
        return names(names, NAMES_LISTED);
    }

    /** Lists up to this many names, and counts the rest. */
    public static String names(Collection<?> names, int limit) {
        String first = names.stream().limit(limit).map(Object::toString).collect(Collectors.joining(", "));
        return names.size() <= limit ? first : first + " and " + (names.size() - limit) + " more";
    }

    /** Lists all names: {@code a, b, c}. For lists that are short by nature. */
    public static String all(Collection<?> names) {
        return names.isEmpty() ? "none" : names.stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    /** Returns a number with its noun: {@code 1 VM}, {@code 2 VMs}. */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** Says how often something happened: {@code once}, {@code 3 times}. */
    public static String times(long count) {
        return count == 1 ? "once" : count + " times";
    }

    /** Cuts a text that has more characters than the limit, and marks the cut. */
    public static String cut(String text, int limit) {
        if (text.length() <= limit) {
            return text;
        }
        // Half of a remedy is worse than none.
        int clause = text.lastIndexOf("; ", limit);
        return text.substring(0, clause > limit / 2 ? clause : limit) + " ...";
    }

    /** Returns a space and the reason in brackets; empty if there is no reason. */
    public static String bracketed(String reason) {
        return reason.isEmpty() ? "" : " (" + reason + ")";
    }

    /** Returns a colon and the message; empty if there is no message. */
    public static String explained(String message) {
        return message.isEmpty() ? "" : ": " + message;
    }
}
