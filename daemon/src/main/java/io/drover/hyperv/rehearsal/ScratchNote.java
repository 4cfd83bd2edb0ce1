package io.drover.hyperv.rehearsal;

import io.drover.model.vm.ScratchNames;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;

/** What this host's rehearsal has made or changed. Each entry is on disk before its act. Thread-safe. */
final class ScratchNote {
    private static final String TAG = "tag";
    private static final String FOLDER = "folder";
    private static final String SERVICE = "service";
    private static final String VM = "vm.";

    private final StoredProperties stored;
    private Properties known;

    ScratchNote(Path dataFolder) {
        stored = new StoredProperties(dataFolder.resolve("rehearsal"));
        known = stored.read();
    }

    /** Returns empty if there is no rehearsal. */
    synchronized String tag() {
        String tag = known.getProperty(TAG, "");
        return ScratchNames.isTag(tag) ? tag : "";
    }

    /** Returns the rehearsal's own folder. Its name follows from the tag, so no note can name a folder of others. */
    synchronized String folder() {
        return known.getProperty(FOLDER, "") + "\\" + ScratchNames.folder(tag());
    }

    synchronized List<String> guids() {
        return known.stringPropertyNames().stream()
                .filter(key -> key.startsWith(VM))
                .map(key -> key.substring(VM.length()))
                .toList();
    }

    synchronized boolean mayServiceBeStopped() {
        return known.containsKey(SERVICE);
    }

    void begin(String tag, String parent) {
        change(next -> next.putAll(Map.of(TAG, tag, FOLDER, parent)));
    }

    void add(Scratch vm) {
        change(next -> next.setProperty(VM + vm.guid(), vm.id().value()));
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
