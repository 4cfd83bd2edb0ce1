package io.drover.model;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells from a Windows path which hosts can reach the file. */
public final class Shares {
    private static final Pattern SHARE =
            Pattern.compile("(?i)\\\\\\\\[^\\\\]+\\\\[^\\\\]+|[a-z]:\\\\clusterstorage\\\\[^\\\\]+");

    private Shares() {}

    /** Returns the SMB share or Cluster Shared Volume of a path, in lower case. Empty for a host's own disks. */
    public static Optional<String> of(String path) {
        Matcher share = SHARE.matcher(path);
        return share.lookingAt() ? Optional.of(share.group().toLowerCase(Locale.ROOT)) : Optional.empty();
    }

    public static boolean isShared(String path) {
        return of(path).isPresent();
    }
}
