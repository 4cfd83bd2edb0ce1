package io.drover.model;

import io.drover.model.text.Printable;
import io.drover.model.text.ShellWords;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Name of a clustered VM, unique in its cluster, as people give it: {@code SQL Server 01}, {@code Büro-PC}. Every name
 * is valid in a ZooKeeper path and as a line of text. Where only ASCII is safe, use {@link #plain}.
 */
public record VmId(String value) implements Comparable<VmId> {
    /** Hyper-V's limit. */
    private static final int LENGTH_MAX = 100;

    /** Hyper-V names a VM's folder after it, and Windows forbids these in a folder's name. */
    private static final String FORBIDDEN = "\\/:*?\"<>|";

    /** These would begin an option, a hidden file or a spreadsheet's formula. */
    private static final String FORBIDDEN_FIRST = "-.=+@";

    /** The first group of a GUID. */
    private static final int QUALIFIER_MAX = 8;

    private static final int STEM_MAX = 12;
    private static final Pattern ALIAS = Pattern.compile(".*-[0-9a-f]{16}");

    /**
     * Checks the name.
     *
     * @throws IllegalArgumentException if it is invalid; the message says why
     */
    public VmId {
        if (!Names.isPlain(value)) {
            check(value);
        }
    }

    /**
     * Returns the name in the cluster for any name on a host. A valid one stays as it is. Any other stays readable, and
     * gets a hash if it loses a character, so that {@code Dev/Test} is not taken for {@code Dev:Test}.
     */
    public static VmId of(String nameOnHost) {
        if (Names.isPlain(nameOnHost) || isValid(nameOnHost)) {
            return new VmId(nameOnHost);
        }
        String line = Printable.line(nameOnHost);
        StringBuilder kept = new StringBuilder();
        line.codePoints()
                .forEach(each -> kept.append(isVisible(each) && FORBIDDEN.indexOf(each) < 0 ? (char) each : '_'));
        String stem = kept.toString().replaceAll("^\\p{Z}+|\\p{Z}+$", "");
        String start = stem.isEmpty() || FORBIDDEN_FIRST.indexOf(stem.charAt(0)) >= 0 ? "_" : "";
        return stem.equals(nameOnHost) && isValid(start + stem)
                ? new VmId(start + stem)
                : joined(start + stem, "-" + HexFormat.of().toHexDigits((short) line.hashCode()));
    }

    /** Returns the name for a guest that shares this one with another: it ends in the start of its identifier. */
    public VmId qualifiedBy(String identifier) {
        return joined(value, qualifier(identifier));
    }

    /** Whether {@link #qualifiedBy} may have made this name. */
    public boolean isQualifiedBy(String identifier) {
        return value.endsWith(qualifier(identifier));
    }

    private static String qualifier(String identifier) {
        String plain = identifier.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
        return "-" + plain.substring(0, Math.min(QUALIFIER_MAX, plain.length()));
    }

    private static VmId joined(String stem, String end) {
        return new VmId(stem.substring(0, Math.min(stem.length(), LENGTH_MAX - end.length())) + end);
    }

    private static boolean isValid(String name) {
        try {
            check(name);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static void check(String name) {
        require(!name.isEmpty() && name.length() <= LENGTH_MAX, name, "1 to " + LENGTH_MAX + " characters");
        require(name.chars().allMatch(VmId::isVisible), name, "no control characters, invisible ones or emoji");
        require(name.chars().allMatch(each -> FORBIDDEN.indexOf(each) < 0), name, "none of " + FORBIDDEN);
        require(FORBIDDEN_FIRST.indexOf(name.charAt(0)) < 0, name, "none of " + FORBIDDEN_FIRST + " at the start");
        require(
                !Character.isSpaceChar(name.charAt(0)) && !Character.isSpaceChar(name.charAt(name.length() - 1)),
                name,
                "no blank at the start or the end");
    }

    /** Names ranges, not Unicode's categories: every Java version must accept the names that another has stored. */
    private static boolean isVisible(int character) {
        boolean isRefusedByZooKeeper = (character >= 0xd800 && character <= 0xf8ff) || character >= 0xfff0;
        boolean hasNoWidth = character == 0x200b || character == 0x2060 || character == 0xfeff;
        return !isRefusedByZooKeeper && !hasNoWidth && !Printable.isControl((char) character);
    }

    private static void require(boolean holds, String name, String expected) {
        if (!holds) {
            throw new IllegalArgumentException("VM name: '" + Printable.line(name) + "' (expected: " + expected + ")");
        }
    }

    /** Whether the name also fits the rule for a {@link NodeId}, and so a folder or a command line. */
    public boolean isPlain() {
        return Names.isPlain(value);
    }

    /**
     * Returns this name if it is plain, or else a plain alias of at most 29 characters, such as
     * {@code SQL_Server_0-} and a hash. It is safe in file names and command lines under any locale. Folders are named
     * by it, so it must never change.
     */
    public VmId plain() {
        if (isPlain()) {
            return this;
        }
        // FNV-1a, over UTF-16 code units.
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < value.length(); i++) {
            hash = (hash ^ value.charAt(i)) * 0x100000001b3L;
        }
        String stem = value.replaceAll("[^A-Za-z0-9]+", "_").replaceFirst("^_", "vm_");
        return new VmId(stem.substring(0, Math.min(STEM_MAX, stem.length())) + "-"
                + HexFormat.of().toHexDigits(hash));
    }

    /** Whether the name has the form of another name's alias. */
    public boolean mayBeAlias() {
        return ALIAS.matcher(value).matches();
    }

    /** Returns the name as one argument of a suggested command, for sh and PowerShell. */
    public String argument() {
        return ShellWords.argument(value, "VM");
    }

    @Override
    public int compareTo(VmId other) {
        return value.compareTo(other.value);
    }

    // Names are compared all the time, and a record's own methods are slow without the second compiler.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof VmId id && value.equals(id.value);
    }

    @Override
    public int hashCode() {
        return value.hashCode();
    }

    @Override
    public String toString() {
        return value;
    }
}
