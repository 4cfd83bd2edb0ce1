package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.storage.GuestTicks;
import io.drover.sim.hyperv.storage.Tick;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** What one VM has written and should still have, to be compared with the files. Not thread-safe. */
final class DataAccount {
    EmulatedHost host;
    Vm owner;
    final Set<String> checkpoints = new LinkedHashSet<>();
    long tpmCount;
    Optional<Tick> lastTick = Optional.empty();

    /** The counters of its ticks, by boot. */
    private final NavigableMap<Long, BitSet> written = new TreeMap<>();

    DataAccount(EmulatedHost host, Vm owner) {
        this.host = host;
        this.owner = owner;
        owner.checkpoints.forEach(each -> checkpoints.add(each.id()));
    }

    boolean isInUse() {
        return host.vms.containsValue(owner) && owner.state.isInMemory() && !owner.hasLostDisks;
    }

    long lastBoot() {
        return written.isEmpty() ? 0 : written.lastKey();
    }

    void add(Tick tick) {
        written.computeIfAbsent(tick.boot(), _ -> new BitSet()).set(Math.toIntExact(tick.counter()));
        lastTick = Optional.of(tick);
    }

    void remove(Tick tick) {
        clear(written, tick);
    }

    private static void clear(NavigableMap<Long, BitSet> ticks, Tick tick) {
        BitSet counters = ticks.get(tick.boot());
        if (counters != null) {
            counters.clear(Math.toIntExact(tick.counter()));
        }
    }

    /** Describes what the storage lacks. */
    List<String> missing(GuestTicks found) {
        NavigableMap<Long, BitSet> left = new TreeMap<>();
        written.forEach((boot, counters) -> left.put(boot, (BitSet) counters.clone()));
        found.ticks(owner.id()).forEach(each -> clear(left, each));
        int count = left.values().stream().mapToInt(BitSet::cardinality).sum();
        List<String> all = new ArrayList<>(count == 0 ? List.of() : List.of(count + " of its ticks are on no disk"));
        all.addAll(definitions().stream()
                .map(this::missingFrom)
                .min(Comparator.comparingInt(List::size))
                .orElse(List.of("it has no definition any more")));
        return all;
    }

    /** The owner's definition counts. Without it, as in the middle of a failover, any copy may be the one to use. */
    private List<Path> definitions() {
        Path own = host.file(owner.configuration());
        return isOwn(own) && host.storage().exists(own)
                ? List.of(own)
                : host.storage().filesNamed(owner.id() + ".vmcx");
    }

    private boolean isOwn(Path definition) {
        return host.vms.containsValue(owner) && definition.equals(host.file(owner.configuration()));
    }

    private List<String> missingFrom(Path definition) {
        Optional<Vm> read = host.storage()
                .read(definition)
                .flatMap(text -> VmcxFile.parse(host.schema(), text))
                .filter(vm -> vm.lineage.equals(owner.lineage));
        if (read.isEmpty()) {
            return List.of("its definition is damaged");
        }
        Vm vm = read.get();
        List<String> all = new ArrayList<>();
        // An import takes the guest state from beside the definition, so one that is up to date there is not lost.
        long count = StateFiles.tpmCount(host, definition.resolveSibling(vm.id() + ".vmgs"));
        if (isOwn(definition)) {
            count = Math.max(count, StateFiles.tpmCount(host, host.file(vm.guestState())));
        }
        if (count < tpmCount) {
            all.add("its guest state has TPM count " + count + " after " + tpmCount);
        }
        vm.diskPaths().forEach(each -> host.chains.damage(each).ifPresent(damage -> all.add(damage.text())));
        for (String id : checkpoints) {
            Optional<VmCheckpoint> checkpoint = vm.checkpoints.stream()
                    .filter(each -> each.id().equals(id) && hasFiles(each, definition))
                    .findFirst();
            if (checkpoint.isEmpty()) {
                all.add("its checkpoint " + id + " is gone");
            }
            checkpoint.stream()
                    .flatMap(each -> each.diskPaths().stream())
                    .flatMap(each -> host.chains.damage(each).stream())
                    .forEach(damage -> all.add("in its checkpoint " + id + ", " + damage.text()));
        }
        return Collections.unmodifiableList(all);
    }

    /** A copy that is not imported yet has its checkpoints beside it. */
    private boolean hasFiles(VmCheckpoint checkpoint, Path definition) {
        Path beside = definition.resolveSibling("../Snapshots").normalize();
        return checkpoint.files().stream()
                .allMatch(each -> host.storage().exists(host.file(each))
                        || (!isOwn(definition) && host.storage().exists(beside.resolve(DiskChains.nameOf(each)))));
    }
}
