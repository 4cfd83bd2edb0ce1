package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Copies the files of a VM to where its new settings have them, for one migration or import. */
final class FileCarrying {
    private final EmulatedHost source;
    private final EmulatedHost target;
    private final List<Path> originals = new ArrayList<>();

    FileCarrying(EmulatedHost source, EmulatedHost target) {
        this.source = source;
        this.target = target;
    }

    /** Copies the guest state and checkpoints of a planned VM, from where its import has found them. */
    void realize(Vm vm) {
        if (!target.has(Misbehaviour.GUEST_STATE_KEEPS_PATH)) {
            vm.settings.with("GuestStateDataRoot", vm.settings.text("ConfigurationDataRoot"));
            copy(VmcxFile.withStates(vm.importedFrom).get(1), vm.guestState());
        }
        for (VmCheckpoint each : vm.checkpoints) {
            each.placeIn(vm.settings.text("SnapshotDataRoot"));
            copy(each.filesIn(Objects.requireNonNull(vm.checkpointFolders.get(each.id()))), each.files());
        }
    }

    /** Copies everything that a migration moves, and tells the moved VM where its checkpoints are. */
    void migrate(Vm vm, Vm moved, MigrationRequest request) {
        moved.inherit(vm, target);
        if (request.movesStorage() || !moved.configuration().equals(vm.configuration())) {
            moved.settings.with("GuestStateDataRoot", moved.settings.text("ConfigurationDataRoot"));
        }
        if (request.movesStorage()) {
            copyDisks(vm, moved);
            if (request.settings().truth("RetainVhdCopiesOnSource")) {
                originals.clear();
            }
        }
        copy(vm.files(), moved.files());
        for (VmCheckpoint each : moved.checkpoints) {
            List<String> before = each.files();
            each.placeIn(moved.settings.text("SnapshotDataRoot"));
            copy(before, each.files());
        }
    }

    /** The disks of checkpoints go to the folder of the disk that builds on them. Other parents stay. */
    private void copyDisks(Vm vm, Vm moved) {
        Map<String, String> places = new LinkedHashMap<>();
        List<String> from = vm.diskPaths();
        List<String> to = moved.diskPaths();
        for (int i = 0; i < from.size(); i++) {
            if (!source.file(from.get(i)).equals(target.file(to.get(i)))) {
                String base = source.chains.base(from.get(i));
                String folder = DiskChains.folderOf(to.get(i));
                vm.allDiskPaths().stream()
                        .filter(each -> source.chains.base(each).equals(base))
                        .forEach(each -> places.put(each, folder + "\\" + DiskChains.nameOf(each)));
                places.put(from.get(i), to.get(i));
            }
        }
        places.forEach(this::copy);
        places.values()
                .forEach(child -> target.chains
                        .parent(child)
                        .map(places::get)
                        .ifPresent(parent -> target.chains.adopt(parent, child)));
        moved.replaceFrozenDisks(each -> places.getOrDefault(each, each));
    }

    private void copy(List<String> from, List<String> to) {
        for (int i = 0; i < from.size(); i++) {
            copy(from.get(i), to.get(i));
        }
    }

    private void copy(String from, String to) {
        Path original = source.file(from);
        if (!original.equals(target.file(to))) {
            source.storage().copy(original, target.file(to));
            originals.add(original);
        }
    }

    void deleteOriginals() {
        originals.forEach(each -> source.storage().delete(source.hostName(), each));
    }
}
