package io.drover.hyperv.testfailover;

import io.drover.model.VmId;
import io.drover.model.vm.ScratchNames;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;

/** What this host's test failover has made or changed. Each entry is on disk before its act. Thread-safe. */
final class ScratchNote {
    private static final String TAG = "tag";
    private static final String FOLDER = "folder";
    private static final String SERVICE = "service";
    private static final String VM = "vm.";
    private static final String LOCAL = "local";
    private static final String ADDED_FOLDER = "folder.";

    private final StoredProperties stored;
    private Properties known;

    ScratchNote(Path dataFolder) {
        this(dataFolder, "rehearsal");
    }

    ScratchNote(Path dataFolder, String fileName) {
        stored = new StoredProperties(dataFolder.resolve(fileName));
        known = stored.read();
    }

    /** Returns empty if there is no test failover. */
    synchronized String tag() {
        String tag = known.getProperty(TAG, "");
        return ScratchNames.isTag(tag) ? tag : "";
    }

    /** Returns the test failover's own folder. Its name follows from the tag, so no note can name a folder of others. */
    synchronized String folder() {
        return known.getProperty(FOLDER, "") + "\\" + ScratchNames.folder(tag());
    }

    /** Returns whether the test failover's files are on this host's own disks. */
    synchronized boolean isLocal() {
        return known.containsKey(LOCAL);
    }

    List<String> guids() {
        return keysAfter(VM);
    }

    /** Returns the folders that Hyper-V has made for the test failover's replicas. */
    List<String> addedFolders() {
        return keysAfter(ADDED_FOLDER);
    }

    private synchronized List<String> keysAfter(String prefix) {
        return known.stringPropertyNames().stream()
                .filter(key -> key.startsWith(prefix))
                .map(key -> key.substring(prefix.length()))
                .toList();
    }

    synchronized boolean mayServiceBeStopped() {
        return known.containsKey(SERVICE);
    }

    void begin(String tag, String parent) {
        change(next -> next.putAll(Map.of(TAG, tag, FOLDER, parent)));
    }

    void beginLocally(String tag, String parent) {
        change(next -> next.putAll(Map.of(TAG, tag, FOLDER, parent, LOCAL, "true")));
    }

    void add(String guid, VmId vm) {
        change(next -> next.setProperty(VM + guid, vm.value()));
    }

    void addFolder(String folder) {
        change(next -> next.setProperty(ADDED_FOLDER + folder, ""));
    }

    void serviceStops() {
        change(next -> next.setProperty(SERVICE, "stopped"));
    }

    void serviceRuns() {
        change(next -> next.remove(SERVICE));
    }

    void end() {
        change(Properties::clear);
    }

    private synchronized void change(Consumer<Properties> edit) {
        Properties next = new Properties();
        next.putAll(known);
        edit.accept(next);
        stored.write(next);
        known = next;
    }
}
