package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.storage.Sharing;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The definitions that a host has open. A registration is critical while its definition is missing or another host's,
 * and is then only what the host has cached. Not thread-safe.
 */
final class HeldDefinitions {
    private final EmulatedHost host;

    HeldDefinitions(EmulatedHost host) {
        this.host = host;
    }

    /** Returns whether the host may open a definition, as far as other hosts go. */
    boolean isAvailable(Path file) {
        return host.handles().isFree(host.hostName(), file)
                || (host.has(Misbehaviour.DEFINITION_IMPORTABLE_TWICE) && isReadable(file));
    }

    boolean isReadable(Path file) {
        return host.handles().sharingFor(host.hostName(), file) != Sharing.EXCLUSIVE;
    }

    /** Returns whether a file of a VM exists, and the host has it open or could. */
    boolean isUsable(Path file) {
        return host.storage().isInPlace(file) && (holds(file) || isAvailable(file));
    }

    private boolean holds(Path file) {
        return host.handles().holders(file).contains(host.hostName());
    }

    private Sharing sharing() {
        if (host.has(Misbehaviour.DEFINITION_EXCLUSIVE)) {
            return Sharing.EXCLUSIVE;
        }
        return host.has(Misbehaviour.DEFINITION_RENAMABLE) ? Sharing.FREE : Sharing.READABLE;
    }

    private List<Path> files(Vm vm) {
        return vm.files().stream().map(host::file).toList();
    }

    /** Writes the definition of a VM that is being registered, unless another host has it, and opens its files. */
    void create(Vm vm) {
        if (isAvailable(host.file(vm.configuration()))) {
            host.storage().write(host.file(vm.configuration()), VmcxFile.format(vm));
            host.storage().writeSparse(host.file(vm.savedMemory()), StateFiles.memory(vm), StateFiles.memoryBytes(vm));
            hold(vm);
        }
    }

    /** Writes to the files that a VM still has. One that was renamed or deleted does not come back. */
    void save(Vm vm) {
        if (isWritable(vm)) {
            host.storage().overwrite(host.file(vm.configuration()), VmcxFile.format(vm));
            saveMemory(vm);
        }
    }

    void saveMemory(Vm vm) {
        if (isWritable(vm)) {
            host.storage()
                    .overwriteSparse(host.file(vm.savedMemory()), StateFiles.memory(vm), StateFiles.memoryBytes(vm));
        }
    }

    private boolean isWritable(Vm vm) {
        return !vm.isPlanned && !VmObjects.isStorageGone(host, vm) && isUsable(host.file(vm.configuration()));
    }

    private void hold(Vm vm) {
        vm.heldAs = sharing();
        files(vm).stream().filter(each -> holds(each) || isAvailable(each)).forEach(this::open);
    }

    /** Opens the files of a VM that a migration brings, before its source closes them. */
    void seize(Vm vm) {
        vm.heldAs = sharing();
        files(vm).forEach(this::open);
    }

    void open(Path file) {
        host.handles().open(host.hostName(), file, sharing());
    }

    void close(Vm vm) {
        if (!vm.isPlanned) {
            files(vm).forEach(each -> host.handles().close(host.hostName(), each));
        } else if (!vm.importedFrom.isEmpty()) {
            closeUnlessRegistered(vm.importedFrom);
        }
    }

    /** Closes the file that an import has read. */
    void closeUnlessRegistered(String path) {
        Path file = host.file(path);
        if (host.vms.values().stream()
                .noneMatch(vm -> !vm.isPlanned && host.file(vm.configuration()).equals(file))) {
            host.handles().close(host.hostName(), file);
        }
    }

    /** Opens the files of a VM anew, as the service does when it starts. */
    void reopen(Vm vm) {
        if (vm.isPlanned || VmObjects.isCutOff(host, vm)) {
            return;
        }
        Path file = host.file(vm.configuration());
        if (holds(file) && !host.storage().isInPlace(file)) {
            close(vm);
        }
        boolean isUsable = host.storage().exists(file) && (holds(file) || isAvailable(file));
        if (isUsable && (vm.state.isInMemory() || reload(vm))) {
            vm.isBroken = false;
            hold(vm);
        } else if (!vm.isBroken) {
            lose(vm);
        }
    }

    /** Reads what another host may have written meanwhile. Returns false if it is not this VM's definition. */
    private boolean reload(Vm vm) {
        String text = host.storage().read(host.file(vm.configuration())).orElse("");
        if (!text.equals(VmcxFile.format(vm))) {
            Optional<Vm> read =
                    VmcxFile.parse(host.schema(), text).filter(each -> each.id().equals(vm.id()));
            if (read.isEmpty()) {
                return false;
            }
            read.get().settings.with("ConfigurationDataRoot", vm.settings.text("ConfigurationDataRoot"));
            vm.redefine(Copies.planned(read.get(), host), host);
        }
        String memory = host.storage().header(host.file(vm.savedMemory())).orElse(StateFiles.NO_MEMORY);
        if (!memory.equals(StateFiles.memory(vm))) {
            vm.guest = StateFiles.savedGuest(host, vm.savedMemory());
            vm.become(vm.guest.isPresent() ? EnabledState.SAVED : EnabledState.OFF, host.now());
        }
        return true;
    }

    private void lose(Vm vm) {
        vm.isBroken = true;
        close(vm);
        if (vm.state == EnabledState.SAVED && !host.storage().exists(host.file(vm.configuration()))) {
            vm.guest = Optional.empty();
            vm.become(EnabledState.OFF, host.now());
        }
    }

    /** Notices what has become of a VM's storage and definition. It reads no file while nothing changes. */
    void follow(Vm vm) {
        if (vm.isPlanned) {
            return;
        } else if (VmObjects.isCutOff(host, vm)) {
            expireHandles(vm);
            return;
        }
        boolean wasCutOff = vm.handlesEndAt.isPresent();
        vm.handlesEndAt = Optional.empty();
        if (!host.hasService()) {
            return;
        }
        Path file = host.file(vm.configuration());
        if (vm.isBroken ? !host.has(Misbehaviour.RECOVERY_NEEDS_RESTART) : wasCutOff) {
            reopen(vm);
        } else if (!vm.isBroken && !host.storage().isInPlace(file)) {
            lose(vm);
        } else if (vm.heldAs != sharing() && holds(file)) {
            hold(vm);
        }
    }

    /** The file server closes the files of a VM that it no longer hears from. A guest that still runs keeps its disks. */
    private void expireHandles(Vm vm) {
        if (vm.handlesEndAt.isEmpty()) {
            vm.handlesEndAt =
                    Optional.of(host.now().plus(host.site().fileServer().keptFor()));
        }
        if (!host.now().isBefore(vm.handlesEndAt.get())) {
            files(vm).stream()
                    .filter(host.storage()::isShared)
                    .forEach(each -> host.handles().close(host.hostName(), each));
            if (vm.stalledSince.isPresent()) {
                host.disks.lose(vm);
            }
        }
    }
}
