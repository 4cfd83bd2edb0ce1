package io.drover.model.text;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Secrets that a program was given, and may repeat in its output. Immutable. */
public final class KnownSecrets {
    private static final String NAME = "(?:pass|pwd|secret|token|key|community|cred)[\\w-]*(?<!file|path)";
    private static final String OPTION = "(?:[-/][\\w-]*" + NAME + "|[-/]pw?)";
    private static final Pattern SECRET_OPTION = Pattern.compile("(?i)" + OPTION);

    /** An argument may be a whole line for a shell. Each group is one way to write the secret. */
    private static final Pattern NAMED_VALUE = Pattern.compile("(?i)(?:(?<!\\S)" + OPTION + "[\\s=:]+(?!-)|" + NAME
            + "=|Bearer )" + "(?:'([^']+)'|\"([^\"]+)\"|([^\\s'\"]*[^\\s'\";]))|://[^/\\s:]*:([^/\\s]+)@");

    /** One long word with letters and digits, which is not an option, a path or a host's full name. */
    private static final Pattern LIKE_A_PASSWORD = Pattern.compile("(?=.*\\p{L})(?=.*\\d)(?!-)[^\\s/\\\\.=]{8,}");

    /** A shorter secret is hidden only as a whole word, because it also occurs by chance. */
    private static final int UNMISTAKABLE_LENGTH = 6;

    private final Pattern any;

    public KnownSecrets(Collection<String> secrets) {
        // The longest go first, because one may contain another.
        String choices = secrets.stream()
                .map(String::strip)
                .filter(secret -> !secret.isEmpty())
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(secret -> secret.length() < UNMISTAKABLE_LENGTH
                        ? "(?<!\\p{Alnum})" + Pattern.quote(secret) + "(?!\\p{Alnum})"
                        : Pattern.quote(secret))
                .collect(Collectors.joining("|"));
        any = Pattern.compile(choices.isEmpty() ? "(?!)" : choices);
    }

    /** Returns what is named as a secret or looks like one in a command, which begins with its program. */
    public static List<String> inCommand(List<String> command) {
        List<String> secrets = new ArrayList<>();
        for (int i = 1; i < command.size(); i++) {
            String argument = command.get(i);
            if (SECRET_OPTION.matcher(command.get(i - 1)).matches()
                    || LIKE_A_PASSWORD.matcher(argument).matches()) {
                secrets.add(argument);
            }
            Matcher named = NAMED_VALUE.matcher(argument);
            while (named.find()) {
                for (int group = 1; group <= named.groupCount(); group++) {
                    Optional.ofNullable(named.group(group)).ifPresent(secrets::add);
                }
            }
        }
        return secrets;
    }

    /** Replaces each secret with "(secret)". Call this before shortening a text, which could cut one in two. */
    public String hideIn(String text) {
        return replaceIn(text, "(secret)");
    }

    public String replaceIn(String text, String placeholder) {
        return any.matcher(text).replaceAll(Matcher.quoteReplacement(placeholder));
    }
}
