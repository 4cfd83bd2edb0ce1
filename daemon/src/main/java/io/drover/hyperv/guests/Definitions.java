package io.drover.hyperv.guests;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hypervisor.HypervisorException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Caches the paths of VM definitions, and rereads them when a VM arrives or files move. Thread-safe. */
public final class Definitions {
    private static final Logger LOG = LoggerFactory.getLogger(Definitions.class);
    private static final String REALIZED = "Microsoft:Hyper-V:System:Realized";

    private static final CimQuery SETTINGS = CimQuery.of(
                    CimNamespace.VIRTUALIZATION,
                    "SELECT VirtualSystemIdentifier,VirtualSystemType,ConfigurationDataRoot,ConfigurationFile"
                            + " FROM Msvm_VirtualSystemSettingData")
            .withBatch(200);

    private final HostCalls calls;
    private final Map<String, String> known = new HashMap<>();

    public Definitions(HostCalls calls) {
        this.calls = calls;
    }

    /** Returns the known paths by VM identifier. If the host does not answer, the next call asks again. */
    public synchronized Map<String, String> of(List<SystemFacts> systems) {
        Set<String> ids = systems.stream().map(SystemFacts::guid).collect(Collectors.toSet());
        known.keySet().retainAll(ids);
        if (!known.keySet().containsAll(ids)) {
            try {
                Map<String, String> read = read();
                ids.forEach(id -> known.put(id, read.getOrDefault(id, "")));
            } catch (HypervisorException e) {
                LOG.debug("the locations of the VM configurations are not known yet: {}", e.getMessage());
            }
        }
        return Map.copyOf(known);
    }

    /** Forgets the path of a VM whose files are about to move. Do not request the path during the move. */
    public synchronized void forget(String guid) {
        known.remove(guid);
    }

    /** Forgets the paths that a survey has found to be different. It may be the older of the two. */
    public synchronized void doubt(Map<String, String> surveyed) {
        surveyed.forEach((guid, path) -> known.computeIfPresent(guid, (_, old) -> old.equals(path) ? old : null));
    }

    /** Reads the path of one VM now; empty if the host does not give it. */
    public Optional<String> now(String guid) {
        return calls.get("the settings of a VM", HostCalls.settingsOf(guid)).flatMap(Definitions::file);
    }

    private Map<String, String> read() {
        Map<String, String> read = new HashMap<>();
        for (CimInstance row : calls.list("the configurations of VMs", SETTINGS)) {
            String id = row.text("VirtualSystemIdentifier").orElse("").toUpperCase(Locale.ROOT);
            if (!id.isEmpty() && row.text("VirtualSystemType").orElse("").equals(REALIZED)) {
                file(row).ifPresent(file -> read.put(id, file));
            }
        }
        return read;
    }

    /** Returns a VM's definition file from its settings, or empty if they do not give one. */
    static Optional<String> file(CimInstance settings) {
        String root = settings.text("ConfigurationDataRoot").orElse("");
        return settings.text("ConfigurationFile")
                .filter(file -> !file.isEmpty() && !root.isEmpty())
                .map(file -> root.endsWith("\\") ? root + file : root + "\\" + file);
    }
}
