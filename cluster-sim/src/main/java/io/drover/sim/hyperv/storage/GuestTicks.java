package io.drover.sim.hyperv.storage;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What guests did according to their own disk writes, independent of any host or daemon. It proves that no VM ran twice
 * at once, and shows how often each was started, where it moved and how long it was silent.
 */
public final class GuestTicks {
    private static final Comparator<Tick> ORDER = Comparator.comparing(Tick::at)
            .thenComparingLong(Tick::boot)
            .thenComparingLong(Tick::counter)
            .thenComparing(Tick::host);

    private final SortedMap<String, List<Tick>> ticks = new TreeMap<>();

    private GuestTicks() {}

    /** Reads all disks under a folder, from outside the emulator's process. Ticks on copied disks count once. */
    public static GuestTicks read(Path root) {
        return read(root, disk -> SharedStorage.readClosed(disk, Integer.MAX_VALUE));
    }

    /** Reads all disks of a storage, and leaves their locks alone. */
    public static GuestTicks read(SharedStorage storage) {
        return read(storage.root(), storage::read);
    }

    private static GuestTicks read(Path root, Function<Path, Optional<String>> reader) {
        GuestTicks truth = new GuestTicks();
        SortedMap<String, TreeSet<Tick>> found = new TreeMap<>();
        List<Path> files = SharedStorage.filesUnder(root);
        // Differencing disks come first, so that a merge moves ticks to a disk that is still to be read.
        Stream.of(".avhdx", ".vhdx")
                .flatMap(ending -> files.stream().filter(file -> file.toString().endsWith(ending)))
                .flatMap(file -> Tick.allIn(reader.apply(file).orElse("")).stream())
                .forEach(tick -> found.computeIfAbsent(tick.vm(), _ -> new TreeSet<>(ORDER))
                        .add(tick));
        found.forEach((vm, all) -> truth.ticks.put(vm, List.copyOf(all)));
        return truth;
    }

    /** Returns all VMs that ever ran. */
    public List<String> vms() {
        return List.copyOf(ticks.keySet());
    }

    /** Returns a VM's ticks, oldest first. */
    public List<Tick> ticks(String vm) {
        return ticks.getOrDefault(vm, List.of());
    }

    /**
     * Describes the VMs that ran twice at once; empty if none did. A second copy shows up as a counter that does not
     * increase, or as a tick from an earlier boot after one from a later boot.
     */
    public List<String> doubles() {
        List<String> all = new ArrayList<>();
        for (Map.Entry<String, List<Tick>> each : ticks.entrySet()) {
            List<Tick> line = each.getValue();
            for (int i = 1; i < line.size(); i++) {
                Tick before = line.get(i - 1);
                Tick tick = line.get(i);
                boolean isDouble = tick.boot() < before.boot()
                        || (tick.boot() == before.boot() && tick.counter() <= before.counter());
                if (isDouble) {
                    all.add("VM " + each.getKey() + " at " + tick.at() + ": start " + tick.boot() + ", tick "
                            + tick.counter() + " on " + tick.host() + " after start " + before.boot() + ", tick "
                            + before.counter() + " on " + before.host());
                    break;
                }
            }
        }
        return all;
    }

    /** Returns how often a VM booted from its disk, not counting the first time. */
    public long restarts(String vm) {
        return Math.max(0, ticks(vm).stream().map(Tick::boot).distinct().count() - 1);
    }

    /** Returns the hosts a VM ran on, with a new entry for each move. */
    public List<String> hosts(String vm) {
        List<String> hosts = new ArrayList<>();
        for (Tick each : ticks(vm)) {
            if (hosts.isEmpty() || !hosts.getLast().equals(each.host())) {
                hosts.add(each.host());
            }
        }
        return hosts;
    }

    /** Returns when a VM last ran. */
    public Optional<Instant> lastAt(String vm) {
        List<Tick> all = ticks(vm);
        return all.isEmpty() ? Optional.empty() : Optional.of(all.getLast().at());
    }
}
