package io.drover.sim.world;

import io.drover.hyperv.files.ShareFiles;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.DefinitionPath;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The files and folders of all shares, and the handles that their server keeps for dead hosts. Paths are UNC paths, and
 * their case does not matter. It enforces no sharing modes; {@link ShareClient} does.
 */
public final class SimFileServer {
    /**
     * A file's content. A large file has only a short text that identifies it.
     *
     * @param vm the VM that it belongs to
     * @param size in bytes
     */
    record Content(VmId vm, String text, long size) {
        Content(VmId vm, String text) {
            this(vm, text, text.length());
        }
    }

    /** A dead host's handles on a VM's disks and on one definition, until a virtual time. */
    record KeptHandles(NodeId host, String definition, long until) {}

    private final Map<String, Content> files = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, Set<String>> folders = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<VmId, KeptHandles> kept = new HashMap<>();
    private long keepNanos;
    private boolean allowsClosing;
    private boolean guestsReopen;

    SimFileServer() {}

    Optional<Content> file(String path) {
        return Optional.ofNullable(files.get(path));
    }

    boolean has(String file) {
        return files.containsKey(file);
    }

    /** Returns whether a definition is a failover's copy from which the VM has never started. */
    public boolean awaitsFirstStart(String definition) {
        return DefinitionPath.of(definition)
                .filter(copy -> has(copy.beside("unstarted")))
                .isPresent();
    }

    /** Returns whether a failover has replaced a definition. */
    public boolean isSuperseded(String definition) {
        return DefinitionPath.of(definition)
                .filter(old -> has(old.beside("superseded")))
                .isPresent();
    }

    /** Returns the sorted names in a folder; empty if there is no such folder. */
    Optional<List<String>> list(String folder) {
        return Optional.ofNullable(folders.get(folder)).map(List::copyOf);
    }

    /** Returns a snapshot of a VM's files, by path. */
    Map<String, Content> filesOf(VmId vm) {
        Map<String, Content> found = new LinkedHashMap<>(files);
        found.values().removeIf(content -> !content.vm().equals(vm));
        return found;
    }

    /** Creates or replaces a file, and creates its folders. */
    void put(String file, Content content) {
        files.put(file, content);
        link(file);
    }

    void createFolder(String folder) {
        folders.putIfAbsent(folder, new TreeSet<>(String.CASE_INSENSITIVE_ORDER));
        link(folder);
    }

    private void link(String entry) {
        String path = entry;
        while (!path.isEmpty()
                && folders.computeIfAbsent(ShareFiles.folderOf(path), _ -> new TreeSet<>(String.CASE_INSENSITIVE_ORDER))
                        .add(ShareFiles.nameOf(path))) {
            path = ShareFiles.folderOf(path);
        }
    }

    /** Deletes a file or an empty folder, if there is one. */
    void delete(String path) {
        if (files.remove(path) != null || folders.remove(path, Set.of())) {
            Objects.requireNonNull(folders.get(ShareFiles.folderOf(path))).remove(ShareFiles.nameOf(path));
        }
    }

    void deleteTree(String path) {
        list(path).orElse(List.of()).forEach(name -> deleteTree(path + "\\" + name));
        delete(path);
    }

    /** Sets for how many nanoseconds the files of a host that dies from now on stay open. The default is zero. */
    public void keepHandles(long nanos) {
        keepNanos = nanos;
    }

    /** Sets whether agents have the right to close other hosts' handles. By default they do not. */
    public void allowClosing(boolean isAllowed) {
        allowsClosing = isAllowed;
    }

    boolean allowsClosing() {
        return allowsClosing;
    }

    /** Sets whether a running guest opens its files again when they are closed. By default it runs on without them. */
    public void letGuestsReopen(boolean reopen) {
        guestsReopen = reopen;
    }

    boolean guestsReopen() {
        return guestsReopen;
    }

    /** Closes the handles on a VM's files that are kept for a dead host. */
    void closeKept(VmId vm) {
        kept.remove(vm);
    }

    /** Keeps the handles of a host that has just died. */
    void keep(VmId vm, NodeId host, String definition, long now) {
        kept.put(vm, new KeptHandles(host, definition, now + keepNanos));
    }

    Optional<KeptHandles> keptHandles(VmId vm, long now) {
        return Optional.ofNullable(kept.get(vm)).filter(handles -> now < handles.until);
    }

    /** Returns the dead host for which a VM's files are still open. */
    public Optional<NodeId> keptFor(VmId vm, long now) {
        return keptHandles(vm, now).map(KeptHandles::host);
    }

    /** Closes what a host had open before it died, as its new session does. */
    void welcome(NodeId host) {
        kept.values().removeIf(handles -> handles.host.equals(host));
    }
}
