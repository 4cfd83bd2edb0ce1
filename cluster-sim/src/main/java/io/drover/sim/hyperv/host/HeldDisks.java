package io.drover.sim.hyperv.host;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.sim.hyperv.storage.Sharing;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The disks that a host has open. A VM in memory holds its whole chains, exclusively. Not thread-safe. */
final class HeldDisks {
    private final EmulatedHost host;

    HeldDisks(EmulatedHost host) {
        this.host = host;
    }

    /** Returns whether neither another host nor another VM has a disk open. */
    boolean isFree(Vm vm, String disk) {
        Path file = host.file(disk);
        return host.handles().isFree(host.hostName(), file)
                && host.vms.values().stream().noneMatch(other -> other != vm && other.openDisks.contains(file));
    }

    /** Returns a disk of a VM's chains that somebody else has open. */
    Optional<String> firstInUse(Vm vm) {
        return host.chains.chains(vm.diskPaths()).stream()
                .filter(each -> !isFree(vm, each))
                .findFirst();
    }

    /** Opens the disks of a VM, all or none. */
    @CanIgnoreReturnValue
    boolean open(Vm vm) {
        boolean isFree = firstInUse(vm).isEmpty();
        if (isFree) {
            seize(vm);
        }
        return isFree;
    }

    /** Opens the disks of a VM, and then closes those that it no longer has. None is free in between. */
    void seize(Vm vm) {
        List<Path> now =
                host.chains.chains(vm.diskPaths()).stream().map(host::file).toList();
        now.forEach(each -> host.handles().open(host.hostName(), each, Sharing.EXCLUSIVE));
        vm.openDisks.removeAll(now);
        close(vm);
        vm.openDisks.addAll(now);
    }

    /** Follows a change of a VM's chains. */
    void update(Vm vm) {
        if (vm.state.isInMemory() && !vm.hasLostDisks) {
            open(vm);
        }
    }

    void close(Vm vm) {
        vm.openDisks.forEach(each -> host.handles().close(host.hostName(), each));
        vm.openDisks.clear();
        vm.hasLostDisks = false;
    }

    /** Closes the disks on shared storage under a guest that stays in memory. */
    void lose(Vm vm) {
        if (vm.state.isInMemory() && !vm.hasLostDisks) {
            List<Path> shared =
                    vm.openDisks.stream().filter(host.storage()::isShared).toList();
            shared.forEach(each -> host.handles().close(host.hostName(), each));
            vm.openDisks.removeAll(shared);
            vm.hasLostDisks = true;
        }
    }

    /** Pauses a guest whose disk Samba has closed, as its next write would fail. */
    void follow(Vm vm) {
        if (host.storage().samba().isPresent()
                && vm.openDisks.stream()
                        .anyMatch(disk -> !host.handles().holders(disk).contains(host.hostName()))) {
            lose(vm);
            if (vm.isExecuting) {
                vm.become(EnabledState.PAUSED, host.now());
            }
        }
    }

    /** Returns whether a guest in memory has its disks, after opening those that it had lost. */
    boolean regain(Vm vm) {
        return !vm.hasLostDisks
                || (vm.diskPaths().stream()
                                .allMatch(each -> host.chains.damage(each).isEmpty())
                        && open(vm));
    }

    /** Puts a differencing disk on top of each of a VM's own disks, in a folder or else beside its parent. */
    void branch(Vm vm, Optional<String> folder) {
        Vm.replacePaths(vm.disks(), parent -> host.chains.branch(parent, folder));
        update(vm);
        host.save(vm);
    }
}
