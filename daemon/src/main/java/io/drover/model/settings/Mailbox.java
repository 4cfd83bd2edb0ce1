package io.drover.model.settings;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The sender of an email.
 *
 * @param name what mail programs show; may be empty
 */
public record Mailbox(String name, String address) {
    private static final Pattern NAMED = Pattern.compile("\"?([^\"<>\\p{Cntrl}]*?)\"? *<([^<>]*)>");

    /** Splits {@code Drover <hv@corp.example>}. Any other text is taken for an address, and is not checked. */
    public static Mailbox of(String text) {
        Matcher named = NAMED.matcher(text.strip());
        return named.matches()
                ? new Mailbox(named.group(1).strip(), named.group(2).strip())
                : new Mailbox("", text);
    }

    /** Returns the form that {@link #of} reads. */
    @Override
    public String toString() {
        return name.isEmpty() ? address : name + " <" + address + ">";
    }
}
