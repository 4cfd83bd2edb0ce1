package io.drover.hyperv.guests;

import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.platform.files.SharedFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What this host's agent remembers of its registrations, also across a reboot. Thread-safe.
 *
 * <ul>
 *   <li>Their definitions, because a host may not name one that it cannot read.
 *   <li>The removals that have had no answer. Such a call names only the GUID, so it would hit a VM that has come back.
 *   <li>That it has stopped the management service, which the next agent must then start.
 * </ul>
 */
public final class KnownRegistrations {
    private static final Logger LOG = LoggerFactory.getLogger(KnownRegistrations.class);
    private static final String DEFINITION = "definition.";
    private static final String REMOVAL = "removal.";
    private static final String NAME = "name.";
    private static final String SERVICE_STOPPED = "service-stopped";

    private final Optional<Path> file;
    private final InstantSource clock;
    private final Properties known = new Properties();

    /** The identifiers of the VMs that are being registered, which no poll lists yet. */
    private final Set<String> coming = new HashSet<>();

    /** Without a file, it remembers only as long as this process lives. */
    public KnownRegistrations(Optional<Path> file, InstantSource clock) {
        this.file = file;
        this.clock = clock;
        file.ifPresent(this::load);
    }

    private void load(Path from) {
        try (InputStream in = Files.newInputStream(from)) {
            known.load(in);
        } catch (NoSuchFileException e) {
            LOG.debug("{} is yet to be written", from);
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("{} cannot be read: {}", from, e.toString());
        }
    }

    /**
     * Notes a poll.
     *
     * @param listed the identifiers of all VMs
     * @param definitions by identifier; empty or missing where the host has named none
     */
    public synchronized void see(Set<String> listed, Map<String, String> definitions) {
        boolean hasChanged = known.keySet().removeIf(key -> {
            String guid = guidIn(key.toString());
            return !key.equals(SERVICE_STOPPED)
                    && !listed.contains(guid)
                    && !coming.contains(guid)
                    && !mayBeRemoved(guid);
        });
        for (Map.Entry<String, String> each : definitions.entrySet()) {
            if (!each.getValue().isEmpty()) {
                hasChanged |= !each.getValue().equals(known.setProperty(DEFINITION + each.getKey(), each.getValue()));
            }
        }
        if (hasChanged) {
            storeDefinitions();
        }
    }

    /** Notes a definition before it is registered, because the host may die before a poll has seen it. */
    public void registering(String guid, String definition, Runnable registration) {
        synchronized (this) {
            coming.add(guid);
            known.setProperty(DEFINITION + guid, definition);
            storeDefinitions();
        }
        try {
            registration.run();
        } finally {
            synchronized (this) {
                coming.remove(guid);
            }
        }
    }

    private void storeDefinitions() {
        try {
            store();
        } catch (IOException e) {
            LOG.warn("the configurations of this host's VMs cannot be recorded: {}", e.toString());
        }
    }

    private static String guidIn(String key) {
        return key.substring(key.indexOf('.') + 1);
    }

    /** Returns the definition that the host named last for a VM; empty if it never has. */
    public synchronized String definitionOf(String guid) {
        return known.getProperty(DEFINITION + guid, "");
    }

    /** Returns until when a removal that was asked for may take effect. */
    public synchronized Instant removalEnds(String guid) {
        String millis = known.getProperty(REMOVAL + guid, "");
        return millis.matches("\\d{1,18}") ? Instant.ofEpochMilli(Long.parseLong(millis)) : Instant.EPOCH;
    }

    public boolean mayBeRemoved(String guid) {
        return clock.instant().isBefore(removalEnds(guid));
    }

    /** Notes durably until when a removal may take effect. */
    public synchronized void removalEnds(VmId vm, String guid, Instant until) throws IOException {
        known.setProperty(NAME + guid, vm.value());
        known.setProperty(REMOVAL + guid, Long.toString(until.toEpochMilli()));
        store();
    }

    public synchronized boolean mayServiceBeStopped() {
        return Boolean.parseBoolean(known.getProperty(SERVICE_STOPPED));
    }

    /** Notes that durably. */
    public synchronized void serviceMayBeStopped(boolean isSo) throws IOException {
        known.setProperty(SERVICE_STOPPED, Boolean.toString(isSo));
        store();
    }

    /** Returns the registrations that are gone but may yet be removed, so that they go on barring this host. */
    public synchronized List<GuestStatus> lingering(Set<String> listed) {
        return known.keySet().stream()
                .map(Object::toString)
                .filter(key -> key.startsWith(NAME))
                .map(KnownRegistrations::guidIn)
                .filter(guid -> !listed.contains(guid) && mayBeRemoved(guid))
                .map(guid -> new GuestStatus(
                        new VmId(known.getProperty(NAME + guid, guid)),
                        GuestState.OFF,
                        0,
                        false,
                        "",
                        guid,
                        definitionOf(guid),
                        false))
                .toList();
    }

    private void store() throws IOException {
        if (file.isPresent()) {
            ByteArrayOutputStream content = new ByteArrayOutputStream();
            known.store(content, null);
            SharedFiles.keep(file.get(), content.toByteArray());
        }
    }
}
