package io.drover.sim.world;

import io.drover.model.VmId;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** What administrators and backup programs do with a VM's files. A task that Hyper-V would refuse is skipped. */
public final class FileAdministration {
    public enum Task {
        /** Takes a standard checkpoint of a running VM, with a memory-sized file. */
        CHECKPOINT,
        /** The same, and a VM that is in its own folder and has none yet keeps its checkpoints in another. */
        CHECKPOINT_ELSEWHERE,
        /** Deletes and merges all checkpoints. */
        DELETE_CHECKPOINTS,
        /** Moves the definition back to the VM's own folder, as {@code Move-VMStorage} does. */
        MOVE_HOME,
        /** Removes a stopped VM from its host, restores a backup into its own folder, and registers that. */
        RESTORE,
        /** Has the file server take a snapshot of a running VM's files. */
        SNAPSHOT,
        /** Rolls a stopped VM's files back to the last snapshot. No host is told. */
        ROLL_BACK,
        /** Has all hosts pass {@code host test-failover --restart-service}. */
        REHEARSE
    }

    private final World world;
    private final HypervFiles files;
    private final SimFileServer server;
    private final Map<VmId, Map<String, SimFileServer.Content>> snapshots = new HashMap<>();

    public FileAdministration(World world) {
        this.world = world;
        this.files = world.files();
        this.server = world.storage().fileServer();
    }

    /** Performs a task on the host that the VM's record names, and returns whether that was possible. */
    public boolean perform(Task task, VmRecord record) {
        if (task == Task.REHEARSE) {
            world.machines().forEach(each -> each.hypervisor().registrations().passTestFailover());
            return true;
        }
        SimHypervisor host = record.phase()
                .node()
                .map(node -> world.machine(node).hypervisor())
                .orElse(null);
        Guest guest = host == null ? null : host.guest(record.id());
        if (host == null
                || guest == null
                || !host.registrations().isOnShare(record.spec())
                || !host.registrations().has(record.spec())
                || !host.registrations().canChangeFiles(guest)
                || files.flaw(guest.spec).isPresent()) {
            return false;
        }
        boolean isRunning = host.hasWorkingDisks(record.id());
        boolean isStopped = record.phase() instanceof Phase.Stopped
                && guest.state == GuestState.OFF
                && !isHeld(files.diskOf(guest.spec), guest);
        DefinitionPath home = HypervFiles.definitionOf(guest.spec).original();
        // A removal cannot be withdrawn, so the manual has people wait for it before they put files into that folder.
        if (Set.of(Task.MOVE_HOME, Task.RESTORE, Task.ROLL_BACK).contains(task)
                && world.machines().stream()
                        .anyMatch(each -> each.hypervisor().registrations().isRemoving(record.id(), home))) {
            world.journal()
                    .note("the administrator leaves " + record.id() + " alone while its stale registration is removed");
            return false;
        }
        boolean isPossible = switch (task) {
            case CHECKPOINT, CHECKPOINT_ELSEWHERE, SNAPSHOT -> isRunning;
            case DELETE_CHECKPOINTS -> isRunning || (record.phase() instanceof Phase.Stopped && !guest.hasMemory());
            case MOVE_HOME ->
                (isRunning || isStopped)
                        && VmConfiguration.ENDINGS.stream().map(home::beside).noneMatch(server::has);
            case RESTORE -> isStopped && (home.is(HypervFiles.definitionOf(guest.spec)) || !isHeld(home.file(), guest));
            case ROLL_BACK -> isStopped && snapshots.containsKey(record.id());
            case REHEARSE -> false;
        };
        if (isPossible) {
            switch (task) {
                case CHECKPOINT, CHECKPOINT_ELSEWHERE -> checkpoint(guest, task == Task.CHECKPOINT_ELSEWHERE);
                case DELETE_CHECKPOINTS -> replace(guest, HypervFiles.definitionOf(guest.spec));
                case MOVE_HOME -> files.move(guest, home);
                case RESTORE -> replace(guest, home);
                case SNAPSHOT -> snapshots.put(record.id(), server.filesOf(record.id()));
                case ROLL_BACK -> {
                    rollBack(record.id(), home);
                    host.registrations().rolledBack(guest);
                }
                case REHEARSE -> {}
            }
        }
        return isPossible;
    }

    private boolean isHeld(String file, Guest guest) {
        return server.has(file) && files.handleOn(file, guest.spec.id()) != HypervFiles.Handle.NONE;
    }

    private void checkpoint(Guest guest, boolean isElsewhere) {
        DefinitionPath definition = HypervFiles.definitionOf(guest.spec);
        VmConfiguration before = HypervFiles.asImported(files.current(guest.spec), definition);
        List<String> checkpoints = new ArrayList<>(before.checkpoints());
        boolean changesRoot = isElsewhere && checkpoints.isEmpty() && !definition.isCopy();
        checkpoints.add(files.newCheckpointIdentifier());
        files.write(
                guest.spec, changesRoot ? definition.root() + "\\checkpoints" : before.checkpointRoot(), checkpoints);
        guest.configuration = files.read(guest.spec);
    }

    /** Deletes a guest's definition and checkpoints, and gives it a new definition without checkpoints. */
    private void replace(Guest guest, DefinitionPath target) {
        DefinitionPath definition = HypervFiles.definitionOf(guest.spec);
        VmConfiguration before = HypervFiles.asImported(files.current(guest.spec), definition);
        before.filesAt(definition).keySet().forEach(server::delete);
        before.checkpoints().forEach(id -> server.delete(files.checkpointDisk(guest.spec, id)));
        guest.spec = guest.spec.withDefinition(target.file());
        files.write(guest.spec, "", List.of());
        guest.configuration = files.read(guest.spec);
    }

    private void rollBack(VmId vm, DefinitionPath home) {
        server.deleteTree(home.copies());
        server.filesOf(vm).keySet().forEach(server::delete);
        Objects.requireNonNull(snapshots.get(vm)).forEach(server::put);
    }
}
