package io.drover.model.vm;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where the definition of a Hyper-V VM lies. The VM begins in its <em>root</em>, and each failover puts a copy into a new
 * folder, {@code ROOT\drover\GUID\NUMBER-GENERATION-TAG}. Paths are those of the hosts, and their case does not matter.
 *
 * @param root the folder that the VM was created in, or last moved to
 * @param identifier the VM's GUID
 * @param copy the name of the failover's folder; empty for the original
 */
public record DefinitionPath(String root, String identifier, String copy) {
    private static final Pattern FILE = Pattern.compile(
            "(?i)(.+?)(?:\\\\drover\\\\([^\\\\]+)\\\\([^\\\\]+))?\\\\Virtual Machines\\\\([^\\\\]+)\\.vmcx");

    private static final Pattern COPY = Pattern.compile("(\\d{1,9})-(\\d{1,18})-\\w+");

    /** Returns empty if the path is not that of a definition. */
    public static Optional<DefinitionPath> of(String file) {
        Matcher path = FILE.matcher(file);
        if (!path.matches()) {
            return Optional.empty();
        }
        String identifier = path.group(4);
        if (identifier.equalsIgnoreCase(path.group(2))) {
            return Optional.of(new DefinitionPath(path.group(1), identifier, path.group(3)));
        }
        String root = path.group(2) == null ? path.group(1) : file.substring(0, path.end(3));
        return Optional.of(new DefinitionPath(root, identifier, ""));
    }

    /** Returns whether two paths are different definitions of one VM in one root, so that one has replaced the other. */
    public static boolean areRelated(String one, String other) {
        return !one.equalsIgnoreCase(other)
                && of(one).flatMap(first ->
                                of(other).filter(second -> first.original().is(second.original())))
                        .isPresent();
    }

    /** Returns whether one path is that of an earlier definition than the other. */
    public static boolean isEarlier(String one, String other) {
        return areRelated(one, other)
                && of(one).orElseThrow().number() < of(other).orElseThrow().number();
    }

    public boolean is(DefinitionPath other) {
        return file().equalsIgnoreCase(other.file());
    }

    public boolean isCopy() {
        return !copy.isEmpty();
    }

    public DefinitionPath original() {
        return inCopy("");
    }

    public DefinitionPath inCopy(String name) {
        return new DefinitionPath(root, identifier, name);
    }

    /**
     * Returns where a copy of this definition goes.
     *
     * @param generation that of the VM's record
     * @param tag tells it from other tries; letters and digits
     */
    public DefinitionPath next(long generation, String tag) {
        return inCopy((number() + 1) + "-" + generation + "-" + tag);
    }

    /** Returns through how many copies this definition has come from the original. */
    public int number() {
        Matcher name = COPY.matcher(copy);
        return name.matches() ? Integer.parseInt(name.group(1)) : 0;
    }

    /** Returns the generation of the VM's record that this copy was made for; empty for any other folder. */
    public OptionalLong generation() {
        Matcher name = COPY.matcher(copy);
        return name.matches() ? OptionalLong.of(Long.parseLong(name.group(2))) : OptionalLong.empty();
    }

    /** Returns the folder that holds the folders of all failovers. */
    public String copies() {
        return root + "\\drover\\" + identifier;
    }

    /** Returns what Hyper-V calls the configuration's data root. */
    public String folder() {
        return isCopy() ? copies() + "\\" + copy : root;
    }

    /** Returns the folder that holds the definition's own files. */
    public String machines() {
        return folder() + "\\Virtual Machines";
    }

    /** Returns the folder with the definitions of checkpoints, unless the VM names another. */
    public String checkpoints() {
        return folder() + "\\Snapshots";
    }

    public String file() {
        return beside("vmcx");
    }

    /** Returns the file that is named like the definition, with another ending. */
    public String beside(String ending) {
        return machines() + "\\" + identifier + "." + ending;
    }
}
