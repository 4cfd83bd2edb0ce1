package io.drover.sim.world;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.VmSpec;
import io.drover.sim.world.SimFileServer.Content;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** What Hyper-V does with the files of VMs: which it writes, holds open and deletes. It knows nothing of Drover's notes. */
final class HypervFiles {
    /** The strongest handle on a file. */
    enum Handle {
        NONE,
        /** Others may read the file, but not rename or delete it. */
        SHARED,
        EXCLUSIVE
    }

    private final World world;
    private final SimFileServer server;

    /** The base disk of each VM that has files. */
    private final Map<VmId, String> disks = new HashMap<>();

    private long versions;

    HypervFiles(World world) {
        this.world = world;
        this.server = world.storage().fileServer();
    }

    static DefinitionPath definitionOf(VmSpec vm) {
        return DefinitionPath.of(SimDefinitions.pathOf(vm)).orElseThrow();
    }

    /** Returns a VM's base disk. Its files are created on first use, also if its record names no disk on a share. */
    String diskOf(VmSpec vm) {
        String disk = disks.get(vm.id());
        if (disk == null) {
            disk = definitionOf(vm).root() + "\\" + vm.id() + ".vhdx";
            disks.put(vm.id(), disk);
            write(vm, "", List.of());
        }
        return disk;
    }

    String checkpointDisk(VmSpec vm, String checkpoint) {
        return diskOf(vm).replace(".vhdx", "_" + checkpoint + ".avhdx");
    }

    String newCheckpointIdentifier() {
        return new UUID(0, ++versions).toString();
    }

    /** Returns the configuration that matches a VM's disks. */
    VmConfiguration current(VmSpec vm) {
        return VmConfiguration.parse(server.file(diskOf(vm)).orElseThrow().text());
    }

    /** Returns what a VM's definition says; empty if that file is missing. */
    Optional<VmConfiguration> read(VmSpec vm) {
        var _ = diskOf(vm);
        return server.file(SimDefinitions.pathOf(vm)).map(content -> VmConfiguration.parse(content.text()));
    }

    /** Writes a new version of a VM's definition, state and disks, which outdates every other definition. */
    void write(VmSpec vm, String checkpointRoot, List<String> checkpoints) {
        VmConfiguration next = new VmConfiguration(++versions, checkpointRoot, checkpoints);
        server.put(diskOf(vm), new Content(vm.id(), next.text()));
        checkpoints.forEach(id -> server.put(checkpointDisk(vm, id), new Content(vm.id(), "differencing disk")));
        put(vm, next);
    }

    private void put(VmSpec vm, VmConfiguration configuration) {
        configuration
                .filesAt(definitionOf(vm))
                .forEach((file, text) -> server.put(
                        file, new Content(vm.id(), text, file.endsWith(".vmrs") ? vm.memory() : text.length())));
    }

    /** Describes the first file of a VM's definition that is missing or does not match its disks. */
    Optional<String> flaw(VmSpec vm) {
        DefinitionPath definition = definitionOf(vm);
        VmConfiguration current = current(vm);
        Map<String, String> needed = asImported(current, definition).filesAt(definition);
        needed.put(definition.file(), current.text());
        return needed.entrySet().stream()
                .filter(file -> !server.file(file.getKey()).map(Content::text).equals(Optional.of(file.getValue())))
                .map(file -> file.getKey() + (server.has(file.getKey()) ? " does not match the disks" : " is missing"))
                .findFirst();
    }

    /** The adapter has Hyper-V look for all files of a copy in that copy's folder. */
    static VmConfiguration asImported(VmConfiguration configuration, DefinitionPath definition) {
        return definition.isCopy() ? configuration.inOneFolder() : configuration;
    }

    /** Moves a guest's definition and checkpoints, as a storage migration does. The definition must exist. */
    void move(Guest guest, DefinitionPath target) {
        VmConfiguration moved = read(guest.spec).orElseThrow();
        boolean isCurrent = moved.equals(current(guest.spec));
        asImported(moved, definitionOf(guest.spec))
                .filesAt(definitionOf(guest.spec))
                .keySet()
                .forEach(server::delete);
        guest.spec = guest.spec.withDefinition(target.file());
        if (isCurrent) {
            write(guest.spec, "", moved.checkpoints());
        } else {
            put(guest.spec, moved.inOneFolder());
        }
        guest.configuration = read(guest.spec);
    }

    /** Returns the differencing disks that the removal of a registration would merge, from its cached configuration. */
    List<String> mergeableDisks(Guest guest) {
        return guest.configuration.stream()
                .flatMap(cached -> cached.checkpoints().stream())
                .map(id -> checkpointDisk(guest.spec, id))
                .filter(server::has)
                .toList();
    }

    /** Deletes a file on Drover's behalf, and reports it if the VM still needs it. */
    void delete(VmSpec vm, String file, NodeId host) {
        Optional<Content> deleted = server.file(file);
        server.delete(file);
        deleted.ifPresent(content -> {
            boolean isNeeded = !content.vm().equals(vm.id())
                    || isDisk(file)
                    || (current(vm).filesAt(definitionOf(vm)).containsValue(content.text())
                            && server.filesOf(vm.id()).entrySet().stream()
                                    .noneMatch(other -> !isDisk(other.getKey())
                                            && other.getValue().equals(content)));
            world.truth()
                    .usesFiles(
                            FileRule.CURRENT_FILES_ARE_KEPT,
                            isNeeded
                                    ? Optional.of(
                                            host + " deletes or merges " + file + ", which " + content.vm() + " needs")
                                    : Optional.empty(),
                            false);
        });
    }

    private static boolean isDisk(String file) {
        return file.endsWith("vhdx");
    }

    /** Returns how a file is held open, by living hosts or for a dead one. */
    Handle handleOn(String file, VmId vm) {
        Optional<SimFileServer.KeptHandles> kept =
                server.keptHandles(vm, world.kernel().now());
        Optional<NodeId> holder = world.storage().holder(vm);
        if (isDisk(file)) {
            return holder.isPresent() || kept.isPresent() ? Handle.EXCLUSIVE : Handle.NONE;
        }
        boolean isState = file.endsWith(".vmgs") || file.endsWith(".vmrs");
        String definition = isState ? file.substring(0, file.lastIndexOf('.')) + ".vmcx" : file;
        if (kept.filter(handles -> handles.definition().equalsIgnoreCase(definition))
                .isPresent()) {
            return isState ? Handle.EXCLUSIVE : Handle.SHARED;
        }
        Handle strongest = Handle.NONE;
        for (Machine machine : world.machines()) {
            Guest guest = machine.hypervisor().guest(vm);
            if (guest == null
                    || guest.hasLostHandles
                    || !machine.isUp()
                    || machine.hypervisor().shares().isDropped(vm)
                    || !SimDefinitions.pathOf(guest.spec).equalsIgnoreCase(definition)) {
                continue;
            }
            if (isState && holder.equals(Optional.of(machine.id()))) {
                return Handle.EXCLUSIVE;
            } else if (!isState || guest.state != GuestState.OFF) {
                strongest = Handle.SHARED;
            }
        }
        return strongest;
    }
}
