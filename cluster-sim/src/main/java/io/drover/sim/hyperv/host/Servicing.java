package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The updates of a host, as Win32_QuickFixEngineering and the registry show them. Thread-safe. */
public final class Servicing {
    private static final String VERSION = "SOFTWARE\\Microsoft\\Windows NT\\CurrentVersion";
    private static final String WINDOWS = "SOFTWARE\\Microsoft\\Windows\\CurrentVersion\\";

    /** Who asks for a reboot, by a key of the registry. */
    public enum Reboot {
        SERVICING(WINDOWS + "Component Based Servicing", "Packages", "RebootPending"),
        WINDOWS_UPDATE(WINDOWS + "WindowsUpdate\\Auto Update", "Power", "RebootRequired");

        private final String parent;
        private final String usualKey;
        private final String key;

        Reboot(String parent, String usualKey, String key) {
            this.parent = parent;
            this.usualKey = usualKey;
            this.key = key;
        }
    }

    private record Update(String id, String installedOn, long revision, Optional<Reboot> awaited) {}

    private final List<Update> updates = new ArrayList<>(List.of(
            new Update("KB5044281", "10/9/2024", 2762, Optional.empty()),
            new Update("KB5042881", "9/11/2024", 2700, Optional.empty())));

    /** Installs a cumulative update. One that awaits a reboot has its date and raises the revision only after that. */
    public synchronized void install(String id, String installedOn, long revision, Optional<Reboot> awaited) {
        updates.add(new Update(id, installedOn, revision, awaited));
    }

    synchronized void boot() {
        updates.replaceAll(each -> new Update(each.id, each.installedOn, each.revision, Optional.empty()));
    }

    synchronized List<CimObject> updates(SchemaClass type, String computer) {
        return updates.stream()
                .map(each -> new CimObject(type)
                        .with("CSName", computer)
                        .with("Description", "Security Update")
                        .with("HotFixID", each.id)
                        .with("InstalledBy", "NT AUTHORITY\\SYSTEM")
                        .with("InstalledOn", each.awaited.isEmpty() ? each.installedOn : ""))
                .toList();
    }

    /** Returns the keys in a key of the registry; empty if that says nothing about updates. */
    synchronized Optional<List<String>> keysIn(String key) {
        return Stream.of(Reboot.values())
                .filter(reboot -> reboot.parent.equalsIgnoreCase(key))
                .findFirst()
                .map(reboot -> updates.stream().anyMatch(each -> each.awaited.equals(Optional.of(reboot)))
                        ? List.of(reboot.usualKey, reboot.key)
                        : List.of(reboot.usualKey));
    }

    /** Returns a DWORD of the registry; empty if it is not the revision of the build. */
    synchronized Optional<Long> number(String key, String name) {
        return updates.stream()
                .filter(each -> each.awaited.isEmpty() && key.equalsIgnoreCase(VERSION) && name.equalsIgnoreCase("UBR"))
                .map(Update::revision)
                .max(Comparator.naturalOrder());
    }
}
