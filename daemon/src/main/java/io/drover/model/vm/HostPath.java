package io.drover.model.vm;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An absolute path of a Windows or a POSIX host in one spelling, so that paths can be compared on any system. It knows
 * nothing of links.
 *
 * @param text without dotted or empty parts and without a separator at its end; for Windows in lower case
 */
public record HostPath(String text) {
    /** A drive, or a server and its share. */
    private static final Pattern WINDOWS_ROOT = Pattern.compile("[a-z]:|\\\\\\\\[^\\\\]+\\\\[^\\\\]+");

    private static final Pattern DRIVE_SHARE = Pattern.compile("^\\\\\\\\[^\\\\]+\\\\([a-z])\\$(?=\\\\|$)");

    public static HostPath of(String path) {
        if (path.startsWith("/")) {
            return new HostPath("/" + String.join("/", parts(path.split("/", -1), UnaryOperator.identity())));
        }
        String plain = path.toLowerCase(Locale.ROOT)
                .replace('/', '\\')
                .replaceFirst("^\\\\\\\\[?.]\\\\unc\\\\", "\\\\\\\\")
                .replaceFirst("^\\\\\\\\[?.]\\\\(?=[a-z]:)", "");
        Matcher root = WINDOWS_ROOT.matcher(plain);
        int end = root.lookingAt() ? root.end() : 0;
        // Windows drops the dots and blanks at the end of a name.
        List<String> parts = parts(plain.substring(end).split("\\\\", -1), name -> name.replaceFirst("[. ]+$", ""));
        return new HostPath(plain.substring(0, end)
                + parts.stream().map(part -> "\\" + part).collect(Collectors.joining()));
    }

    private static List<String> parts(String[] written, UnaryOperator<String> spelling) {
        List<String> parts = new ArrayList<>();
        for (String part : written) {
            String name = spelling.apply(part);
            if (part.equals("..")) {
                parts.subList(Math.max(0, parts.size() - 1), parts.size()).clear();
            } else if (!name.isEmpty() && !name.equals(".")) {
                parts.add(name);
            }
        }
        return parts;
    }

    /** Whether this is the folder, or lies in or below it. */
    public boolean isIn(HostPath folder) {
        return equals(folder) || text.startsWith(StoragePlan.inFolder(folder.text, ""));
    }

    /** Returns the path as its own host sees it, if it leads through the share of a whole drive, such as C$. */
    public HostPath onItsDrive() {
        return new HostPath(DRIVE_SHARE.matcher(text).replaceFirst("$1:"));
    }

    @Override
    public String toString() {
        return text;
    }
}
