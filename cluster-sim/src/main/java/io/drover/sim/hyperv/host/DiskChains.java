package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.storage.Tick;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Virtual disks as files: a line that identifies the contents and names the parent, and then a guest's ticks. A write
 * gives a disk a new identifier, which breaks the children that are not told of it.
 */
final class DiskChains {
    private static final String HEAD = "emulated disk ";
    private static final int DEPTH_MAX = 1024;
    static final long PARENT_NOT_FOUND = 0xC03A000DL;
    private static final long PARENT_MISMATCH = 0xC03A000EL;

    /** The first line of a disk. The parent and its identifier are empty unless it is a differencing disk. */
    record Label(String identifier, String parentIdentifier, String parent) {
        private String line() {
            return HEAD + identifier + " " + parentIdentifier + " " + parent + "\n";
        }
    }

    private final EmulatedHost host;

    DiskChains(EmulatedHost host) {
        this.host = host;
    }

    /** Returns a disk's label, if it exists. Any other file counts as a disk without a parent. */
    Optional<Label> label(String disk) {
        return host.storage().firstLine(host.file(disk)).map(line -> {
            String[] words =
                    line.startsWith(HEAD) ? line.substring(HEAD.length()).split(" ", 3) : new String[0];
            return words.length == 3 ? new Label(words[0], words[1], words[2]) : new Label("", "", "");
        });
    }

    Optional<String> parent(String disk) {
        return label(disk).map(Label::parent).filter(parent -> !parent.isEmpty());
    }

    /** Returns a disk and its ancestors. The last one may be missing. */
    List<String> chain(String disk) {
        List<String> chain = new ArrayList<>();
        Optional<String> next = Optional.of(disk);
        while (next.isPresent() && chain.size() < DEPTH_MAX) {
            chain.add(next.get());
            next = parent(next.get());
        }
        return chain;
    }

    List<String> chains(List<String> disks) {
        return disks.stream().flatMap(each -> chain(each).stream()).distinct().toList();
    }

    String base(String disk) {
        List<String> chain = chain(disk);
        return chain.getLast();
    }

    /** Returns why a disk cannot be used, if a link of its chain is missing or has changed. */
    Optional<MsvmError> damage(String disk) {
        Optional<Label> child = Optional.empty();
        for (String link : chain(disk)) {
            Optional<Label> label = label(link);
            if (label.isEmpty()) {
                return Optional.of(
                        child.isEmpty()
                                ? MsvmError.of(
                                        "12010",
                                        MsvmError.FILE_NOT_FOUND,
                                        "the attachment '" + disk + "' cannot be found")
                                : broken(PARENT_NOT_FOUND, disk, link + "' is missing"));
            } else if (child.isPresent()
                    && !child.get().parentIdentifier().equals(label.get().identifier())) {
                return Optional.of(broken(PARENT_MISMATCH, disk, link + "' has changed"));
            }
            child = label;
        }
        return Optional.empty();
    }

    private static MsvmError broken(long hresult, String disk, String why) {
        return MsvmError.of("12010", hresult, "the chain of '" + disk + "' is broken: '" + why);
    }

    /** Makes an empty disk. */
    void create(String disk, Optional<String> parent) {
        String parentIdentifier =
                parent.flatMap(this::label).map(Label::identifier).orElse("");
        host.storage().write(host.file(disk), new Label(VmForms.newGuid(), parentIdentifier, parent.orElse("")).line());
    }

    /** Makes a differencing disk, in a folder or else beside its parent, and returns its path. */
    String branch(String parent, Optional<String> folder) {
        String name = nameOf(base(parent)).replaceFirst("\\.\\w+$", "");
        String child = folder.orElse(folderOf(parent)) + "\\" + name + "_" + VmForms.newGuid() + ".avhdx";
        create(child, Optional.of(parent));
        return child;
    }

    /** Gives a disk a new identifier, and adds the contents of another. */
    void change(String disk, Optional<String> added) {
        label(disk)
                .ifPresent(old -> rewrite(
                        disk,
                        new Label(VmForms.newGuid(), old.parentIdentifier(), old.parent()),
                        added.map(this::contents).orElse("")));
    }

    /** Tells a disk of its parent's path and identifier. */
    void adopt(String parent, String child) {
        label(parent)
                .ifPresent(above -> label(child)
                        .ifPresent(old -> rewrite(child, new Label(old.identifier(), above.identifier(), parent), "")));
    }

    private void rewrite(String disk, Label label, String added) {
        host.storage().overwrite(host.file(disk), label.line() + contents(disk) + added);
    }

    private String contents(String disk) {
        String text = host.storage().read(host.file(disk)).orElse("");
        return text.startsWith(HEAD) ? text.substring(text.indexOf('\n') + 1) : text;
    }

    /** Replaces the contents of a disk. */
    void replaceTicks(String disk, List<Tick> ticks) {
        label(disk)
                .ifPresent(label -> host.storage()
                        .overwrite(
                                host.file(disk),
                                label.line() + ticks.stream().map(Tick::line).collect(Collectors.joining())));
    }

    List<Tick> ticks(String disk) {
        return Tick.allIn(contents(disk));
    }

    static String folderOf(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('\\')));
    }

    static String nameOf(String path) {
        return path.substring(path.lastIndexOf('\\') + 1);
    }
}
