package io.drover.model.settings;

import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What shows that a VM is ready for those that start after it.
 *
 * @param text empty for nothing, {@code heartbeat}, or the HOST:PORT at which its service accepts connections
 */
public record ReadySign(String text) {
    /** The values, as an operator is told them. */
    public static final String FORMS = "heartbeat, or HOST:PORT";

    /** A VM that shows no sign holds the others back for this long. */
    public static final Duration PATIENCE = Duration.ofMinutes(10);

    private static final Pattern PORT = Pattern.compile("([a-z0-9._-]{1,253}|\\[[0-9a-f:.]{2,45}]):([1-9][0-9]{0,4})");
    private static final int PORT_MAX = 65_535;

    public static final ReadySign NONE = new ReadySign("");
    public static final ReadySign HEARTBEAT = new ReadySign("heartbeat");

    /**
     * Checks the text, and puts it in lower case.
     *
     * @throws IllegalArgumentException if it has none of the forms
     */
    public ReadySign {
        text = text.toLowerCase(Locale.ROOT);
        Matcher port = PORT.matcher(text);
        boolean isPort = port.matches() && Integer.parseInt(port.group(2)) <= PORT_MAX;
        if (!isPort && !text.isEmpty() && !text.equals("heartbeat")) {
            throw new IllegalArgumentException("'" + text + "' (expected: " + FORMS + ")");
        }
    }

    public boolean isPort() {
        return text.contains(":");
    }

    /** Returns the host of a sign that {@link #isPort}. An IPv6 address keeps its brackets. */
    public String host() {
        return text.substring(0, text.lastIndexOf(':'));
    }

    /** Returns the port of a sign that {@link #isPort}. */
    public int port() {
        return Integer.parseInt(text.substring(text.lastIndexOf(':') + 1));
    }

    @Override
    public String toString() {
        return text;
    }
}
