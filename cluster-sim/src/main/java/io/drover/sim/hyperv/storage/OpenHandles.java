package io.drover.sim.hyperv.storage;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.sim.samba.SambaServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Which host has which file open, and what it leaves to others. On Samba each hold is also an SMB handle, and the server
 * decides whether a file is free. Thread-safe.
 */
public final class OpenHandles {
    /** One host's hold on one file. */
    public record Hold(Path file, String host) {}

    private final Map<Path, HeldFile> files = new HashMap<>();
    private final Set<Path> unshown = new HashSet<>();
    private final Map<String, SambaHandles> onSamba = new HashMap<>();
    private boolean isEnded;

    OpenHandles() {}

    synchronized void connect(SambaServer server, Path share) {
        server.hosts().forEach(host -> onSamba.put(host.name(), new SambaHandles(host, share)));
    }

    /** Opens a file, whoever else has it open. Returns false if it does not exist. */
    @CanIgnoreReturnValue
    public synchronized boolean open(String host, Path file, Sharing sharing) {
        if (inPlace(file).isEmpty()) {
            closeAll(file);
            try {
                Optional<HeldFile> opened = isEnded ? Optional.empty() : HeldFile.open(file);
                if (opened.isEmpty()) {
                    return false;
                }
                files.put(file, opened.get());
            } catch (IOException e) {
                throw new UncheckedIOException("emulated storage: " + file, e);
            }
        }
        held(file).orElseThrow().holders.put(host, sharing);
        show(file);
        return true;
    }

    /** Closes a file, if the host has it open. */
    public synchronized void close(String host, Path file) {
        HeldFile held = files.get(file);
        if (held != null && held.holders.remove(host) != null) {
            show(file);
        }
    }

    synchronized void closeAll(Path file) {
        held(file).ifPresent(held -> held.holders.clear());
        show(file);
    }

    private void show(Path file) {
        HeldFile held = files.get(file);
        unshown.remove(file);
        showOnSamba(file, held == null ? Map.of() : held.holders);
        try {
            if (held != null && held.holders.isEmpty()) {
                files.remove(file);
                held.content.close();
            } else if (held != null && !held.show()) {
                unshown.add(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("emulated storage: " + file, e);
        }
    }

    /** Closes before it opens, because the target of a migration gets its handle only after the source's is gone. */
    private void showOnSamba(Path file, Map<String, Sharing> holders) {
        onSamba.forEach((host, handles) -> {
            if (!holders.containsKey(host)) {
                handles.close(file);
            }
        });
        onSamba.forEach((host, handles) -> {
            Sharing sharing = holders.get(host);
            if (sharing != null && !handles.open(file, sharing)) {
                unshown.add(file);
            }
        });
    }

    /** Has a host try to open a file on Samba. Success shows that the server has closed the other hosts' handles. */
    @CanIgnoreReturnValue
    private boolean isRefusedBySamba(String host, Path file) {
        SambaHandles own = onSamba.get(host);
        if (own == null || holders(file).contains(host)) {
            return false;
        }
        List<String> granted = onSamba.entrySet().stream()
                .filter(other -> other.getValue().isGranted(file))
                .map(Map.Entry::getKey)
                .toList();
        Optional<Boolean> isInUse = own.isInUse(file);
        if (!isInUse.orElse(true)) {
            granted.forEach(other -> close(other, file));
        }
        return isInUse.orElse(false);
    }

    /** Drops the holds that Samba has closed, and retries the locks and opens that were refused. */
    public synchronized void refresh() {
        onSamba.forEach((host, handles) -> handles.closedByServer().forEach(file -> close(host, file)));
        List.copyOf(unshown).forEach(this::show);
    }

    /** Closes all files for good. */
    public synchronized void end() {
        isEnded = true;
        onSamba.values().forEach(SambaHandles::stop);
        onSamba.clear();
        List.copyOf(files.keySet()).forEach(this::closeAll);
    }

    /** Returns all holds, sorted by file. */
    public synchronized List<Hold> all() {
        return files.keySet().stream()
                .sorted()
                .flatMap(file -> holders(file).stream().map(host -> new Hold(file, host)))
                .toList();
    }

    /** Returns the hosts that have a file open. */
    public synchronized List<String> holders(Path file) {
        return held(file).map(held -> List.copyOf(held.holders.keySet())).orElse(List.of());
    }

    /** Returns whether no other host has the file open. */
    public synchronized boolean isFree(String host, Path file) {
        return !isRefusedBySamba(host, file) && holders(file).stream().allMatch(host::equals);
    }

    /** Returns what the other hosts leave to one. */
    public synchronized Sharing sharingFor(String host, Path file) {
        if (!holders(file).isEmpty()) {
            isRefusedBySamba(host, file);
        }
        return inPlace(file).map(held -> held.sharingFor(host)).orElse(Sharing.FREE);
    }

    synchronized Optional<HeldFile> held(Path file) {
        return Optional.ofNullable(files.get(file));
    }

    synchronized Optional<HeldFile> inPlace(Path file) {
        return held(file).filter(HeldFile::isInPlace);
    }
}
