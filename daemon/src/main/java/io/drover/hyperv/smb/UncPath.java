package io.drover.hyperv.smb;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parts of a path on an SMB share, in lower case.
 *
 * @param rest the path within the share; empty for the share itself
 */
public record UncPath(String server, String share, String rest) {
    private static final Pattern UNC = Pattern.compile("\\\\\\\\(?![.?]\\\\)([^\\\\]+)\\\\([^\\\\]+)\\\\?(.*)");
    private static final Pattern SEPARATORS = Pattern.compile("[\\\\/]+");

    /** Returns empty for a local path or a device path. */
    public static Optional<UncPath> of(String path) {
        Matcher parts = UNC.matcher(path.toLowerCase(Locale.ROOT));
        return parts.matches()
                ? Optional.of(new UncPath(parts.group(1), parts.group(2), parts.group(3)))
                : Optional.empty();
    }

    /** Returns the {@linkplain #normalize normalized} path on the server, given the share's folder there. */
    public String onServer(String shareFolder) {
        return normalize(shareFolder + "\\" + rest);
    }

    /** Makes local paths of a server comparable. A share's folder may end in a separator, which then appears twice. */
    public static String normalize(String localPath) {
        return SEPARATORS.matcher(localPath.toLowerCase(Locale.ROOT)).replaceAll("\\\\");
    }
}
