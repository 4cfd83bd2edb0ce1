package io.drover.hyperv.testfailover;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.files.ShareException;
import io.drover.hyperv.files.ShareFiles;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.guests.VmPower;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.ScratchRemovals;
import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ScratchNames;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;

/**
 * Removes a test failover's VMs from this host, and its folder. Each host keeps a mark in that folder until it has no such VM,
 * and the last one deletes the files: a host may be unable to remove a VM without them. Blocks; may be repeated.
 */
record ScratchClearing(
        HostCalls calls, ShareFiles files, ScratchNote note, ScratchRemovals removals, Patience patience, String node) {
    private static final String MARK = ".host";
    private static final String RETIRED = ".retired";

    /** The files of a checkpoint in a failover's folder are the deepest. */
    private static final int DEPTH_MAX = 10;

    void mark() throws IOException {
        files.write(ownMark(), "This host takes part in a Drover test failover, and cleans up automatically.\r\n");
    }

    private String ownMark() {
        return note.folder() + "\\" + node + MARK;
    }

    /** Returns false if the files are left to the other host. */
    boolean run() throws IOException {
        new VmmsControl(calls, note, patience).start();
        try {
            restore(note.folder(), 0);
        } finally {
            removeVms();
        }
        files.delete(ownMark());
        if (!files.has(note.folder())) {
            return true;
        } else if (files.listIfAny(note.folder()).stream().anyMatch(name -> name.endsWith(MARK))) {
            return false;
        }
        // The other host may have sent one just before it took its mark away.
        removeVms();
        removals.aboutToRemove(ShareFiles.nameOf(note.folder()), "the folder " + note.folder() + " is deleted");
        patience.require("a host still has files open in " + note.folder(), this::deleteFolder);
        return true;
    }

    /** Some hosts hide a registration without its files, or refuse to remove it. */
    private void restore(String folder, int depth) throws IOException {
        for (String name : files.listIfAny(folder)) {
            String path = folder + "\\" + name;
            if (name.endsWith(RETIRED)) {
                restore(path);
            } else if (depth < DEPTH_MAX) {
                restore(path, depth + 1);
            }
        }
    }

    private void restore(String retired) throws IOException {
        try {
            files.rename(retired, retired.substring(0, retired.length() - RETIRED.length()));
        } catch (NoSuchFileException | ShareFiles.InUse e) {
            // The other host has been quicker, or still has the VM and so needs no help.
        } catch (ShareException e) {
            if (e.kind() != ShareException.Kind.EXISTS) {
                throw e;
            }
        }
    }

    private void removeVms() {
        for (String guid : note.guids()) {
            if (calls.get("a planned VM", HostCalls.planned(guid)).isPresent()) {
                destroy(HostCalls.planned(guid));
            }
        }
        // The name has the tag, so it also finds a VM whose GUID the host has chosen just before a crash.
        for (SystemFacts vm : new Inventory(calls).systems()) {
            if (note.guids().contains(vm.guid()) || ScratchNames.isVmOf(note.tag(), vm.name())) {
                remove(vm.vm(), vm.guid());
            }
        }
    }

    void turnOff(VmId vm, String guid) {
        Inventory inventory = new Inventory(calls);
        if (inventory.one(guid).filter(SystemFacts::hasMemory).isPresent()) {
            removals.aboutToRemove(vm.value(), "is turned off");
            new VmPower(calls, inventory).change(vm, guid, VmPower.TURN_OFF, GuestState.OFF);
        }
    }

    /** Hyper-V may misreport either outcome, so only its list counts. */
    void remove(VmId vm, String guid) {
        Inventory inventory = new Inventory(calls);
        removals.aboutToRemove(vm.value(), "is removed");
        patience.repeating(failure -> failure.kind() != HypervisorException.Kind.UNREACHABLE, () -> {
            if (inventory.one(guid).isPresent()) {
                turnOff(vm, guid);
                destroy(HostCalls.vm(guid));
            }
            if (inventory.one(guid).isPresent()) {
                throw ErrorCodes.exception("cannot remove VM '" + vm + "'", HypervProblem.NOT_KEPT, "");
            }
        });
    }

    private void destroy(CimReference vm) {
        calls.run(
                "cannot remove a test VM",
                CimInvocation.of(HostCalls.management(), "DestroySystem")
                        .reference("AffectedSystem", vm)
                        .build(),
                Patience.USUAL);
    }

    /** Hyper-V merges disks after a removal, and has them open for that. */
    private boolean deleteFolder() {
        try {
            delete(note.folder(), 0);
            return !files.has(note.folder());
        } catch (ShareFiles.InUse e) {
            return false;
        } catch (IOException e) {
            throw TestFailoverFailure.hindered(e);
        }
    }

    /** The first deletion takes a file or a link, so only a real folder is entered. */
    private void delete(String path, int depth) throws IOException {
        files.delete(path);
        List<String> names = depth < DEPTH_MAX ? files.listIfAny(path) : List.of();
        for (String name : names) {
            delete(path + "\\" + name, depth + 1);
        }
        if (!names.isEmpty()) {
            files.delete(path);
        }
    }
}
