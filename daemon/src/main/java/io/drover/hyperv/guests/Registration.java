package io.drover.hyperv.guests;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.ErrorCodes.HostError;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HostRefusal;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.calls.JobPace;
import io.drover.hyperv.calls.MoveSettings;
import io.drover.hyperv.calls.ReadAhead;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hyperv.wsman.InstanceText;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.VmId;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.SavedState.Saver;
import io.drover.model.vm.Shares;
import io.drover.model.vm.VmSpec;
import io.drover.platform.polling.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers a VM from its files: import, validate, repair, realize. Only planned VMs are destroyed here, because
 * destroying a realized VM deletes its configuration, which another host may be using.
 */
public final class Registration {
    private static final Logger LOG = LoggerFactory.getLogger(Registration.class);
    private static final Duration STEP = Duration.ofMinutes(2);
    private static final String MISSING_FILE = "40010";
    private static final int REPAIRS_MAX = 5;

    private final HostCalls calls;
    private final List<String> folders;
    private final Connections connections;
    private final PlannedFiles files;
    private final DvdImages images;
    private final PlannedCheckpoints checkpoints;
    private final MacAddresses addresses;
    private final JobPace imports = new JobPace();
    private final JobPace realizations = new JobPace();

    /**
     * Creates an instance for one host.
     *
     * @param folders host paths to search for VMs
     * @param connections connects the NICs of incoming VMs
     */
    public Registration(HostCalls calls, List<String> folders, Connections connections, DvdImages images) {
        this.images = images;
        this.calls = calls;
        this.folders = List.copyOf(folders);
        this.connections = connections;
        this.files = new PlannedFiles(calls);
        this.addresses = new MacAddresses(calls);
        this.checkpoints = new PlannedCheckpoints(calls, connections, images);
    }

    /** Returns the possible paths of a VM's definition, most likely first. */
    static List<String> places(VmSpec vm, List<String> folders) {
        String file = "\\Virtual Machines\\" + vm.hypervisorId().toUpperCase(Locale.ROOT) + ".vmcx";
        Set<String> places = new LinkedHashSet<>();
        places.add(vm.definition());
        for (DiskSpec disk : vm.disks()) {
            String folder = parent(disk.path());
            places.add(folder + file);
            places.add(parent(folder) + file);
        }
        for (String folder : folders) {
            places.add(folder + "\\" + vm.id() + file);
            places.add(folder + file);
        }
        places.removeAll(List.of("", file));
        return new ArrayList<>(places);
    }

    private static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('\\')));
    }

    /**
     * Registers a VM that this host does not have.
     *
     * @param latest returns the definition that has replaced the one at a path, or else that path
     * @throws HypervisorException with {@link Kind#STORAGE_LOCKED} if another host has its files open
     */
    public void register(VmSpec vm, Saver saver, UnaryOperator<String> latest) {
        if (vm.hypervisorId().isEmpty()) {
            throw new HypervisorException(
                    Kind.NO_SUCH_GUEST,
                    "VM '" + vm.id() + "' is not registered on this host, and its identifier is not known",
                    "remove it with: drover vm remove " + vm.id().argument()
                            + ", and add it with its identifier: drover vm add "
                            + vm.id().argument() + " --hypervisor-id GUID");
        }

        destroyPlanned(vm.id(), vm.hypervisorId());
        String place = importAnd(vm, places(vm, folders), latest, found -> {
            keepInPlace(vm, found);
            mendingNetwork(vm).run();
            repairFiles(vm, saver);
        });
        realiseOrClean(vm, () -> false);
        checkPlace(vm, place);
        LOG.info("vm {}: registered from its files", vm.id());
    }

    /**
     * Registers a VM from the copy that a failover has made, and from nothing else.  The host
     * validates a VM when it realizes it, so a job of its own does that only for one that may lack files, or is refused.
     *
     * @param isPlanned whether an earlier try has left a planned VM
     * @param fetchCheckpoints copies the VM's checkpoints from another folder, and says whether there were any
     */
    public void registerCopy(
            VmSpec vm,
            Saver saver,
            DefinitionPath copy,
            BooleanSupplier isPlanned,
            Predicate<String> fetchCheckpoints) {
        if (isPlanned.getAsBoolean()) {
            destroyPlanned(vm.id(), vm.hypervisorId());
        }
        importAnd(vm, List.of(copy.file()), UnaryOperator.identity(), found -> {
            Runnable mendNetwork = mendingNetwork(vm);
            Supplier<Boolean> mayLackFiles = ReadAhead.of(() -> files.mayLackFiles(vm));
            boolean hasMore = checkpointRoot(vm)
                    .filter(root -> !root.equalsIgnoreCase(copy.folder()))
                    .filter(root -> fetchCheckpoints.test(root + "\\Snapshots"))
                    .isPresent();
            if (hasMore) {
                files.importCheckpoints(vm, copy.folder());
            }
            place(vm, MoveSettings.allIn(vm.hypervisorId(), copy.folder()));
            mendNetwork.run();
            if (mayLackFiles.get()) {
                repairFiles(vm, saver);
            }
        });
        realiseOrClean(vm, () -> repairFiles(vm, saver));
        LOG.info("vm {}: registered from {}", vm.id(), copy.folder());
    }

    /** Makes a planned VM that is fit to be realized, and returns the place that it was imported from. */
    @CanIgnoreReturnValue
    private String importAnd(VmSpec vm, List<String> places, UnaryOperator<String> latest, Consumer<String> settle) {
        try {
            String place = importFirst(vm, places, latest);
            settle.accept(place);
            return place;
        } catch (HypervisorException e) {
            clean(vm);
            throw e;
        }
    }

    private Optional<String> checkpointRoot(VmSpec vm) {
        return systemSettings(vm.hypervisorId())
                .flatMap(settings -> settings.text("SnapshotDataRoot"))
                .filter(Shares::isShared);
    }

    private void place(VmSpec vm, InstanceText folders) {
        calls.run(
                "cannot register VM '" + vm.id() + "' where its files are",
                CimInvocation.of(HostCalls.management(), "ModifySystemSettings")
                        .instance("SystemSettings", folders)
                        .build(),
                STEP);
    }

    /** Works like Import-VM -Register. Otherwise the next host would find a stale definition. */
    private void keepInPlace(VmSpec vm, String place) {
        String folder = parent(parent(place));
        String root = checkpointRoot(vm).orElse(folder);
        if (!root.equalsIgnoreCase(folder)) {
            files.importCheckpoints(vm, root);
        }
        place(vm, MoveSettings.inPlace(vm.hypervisorId(), folder, root));
        checkPlace(vm, place);
    }

    private void checkPlace(VmSpec vm, String place) {
        String now =
                systemSettings(vm.hypervisorId()).flatMap(Definitions::file).orElse("an unknown place");
        if (!now.equalsIgnoreCase(place)) {
            throw new HypervisorException(
                    Kind.FAILED,
                    "the host has the configuration of VM '" + vm.id() + "' at " + now + " (expected: " + place + ")",
                    "move it back with: Move-VMStorage; or else the next host starts the VM from an old"
                            + " configuration");
        }
    }

    /** @param repair is tried after a refusal, and says whether it has changed anything */
    private void realiseOrClean(VmSpec vm, BooleanSupplier repair) {
        try {
            realise(vm, repair);
        } catch (HypervisorException e) {
            if (!ErrorCodes.isUndecided(e)) {
                clean(vm);
                throw e;
            }
            // A VM being realized must not be destroyed. The next attempt removes a leftover planned VM.
            if (!hasBecomeReal(vm)) {
                throw e;
            }
        }
    }

    private void realise(VmSpec vm, BooleanSupplier repair) {
        try {
            calls.run(
                    "cannot realise VM '" + vm.id() + "'",
                    onPlanned("RealizePlannedSystem", "PlannedSystem", vm.hypervisorId()),
                    STEP,
                    realizations);
        } catch (HypervisorException e) {
            if (ErrorCodes.isUndecided(e) || !repair.getAsBoolean()) {
                throw e;
            }
            realise(vm, () -> false);
        }
    }

    private boolean hasBecomeReal(VmSpec vm) {
        Deadline end = calls.timer().in(HostCalls.SILENCE);
        while (!end.isOver()) {
            // This order catches a VM that is realized between the two reads.
            boolean isPlanned = isPlanned(vm.hypervisorId());
            if (calls.get("a VM", HostCalls.vm(vm.hypervisorId())).isPresent()) {
                return true;
            }
            if (!isPlanned) {
                return false;
            }
            calls.pause("waiting for VM '" + vm.id() + "' to be realised");
        }
        return false;
    }

    private void clean(VmSpec vm) {
        try {
            destroyPlanned(vm.id(), vm.hypervisorId());
        } catch (HypervisorException e) {
            LOG.warn("vm {}: its planned VM stays behind: {}", vm.id(), e.getMessage());
        }
    }

    /** Imports the VM from the first path that has it and returns that path. */
    private String importFirst(VmSpec vm, List<String> places, UnaryOperator<String> latest) {
        HypervisorException last = new HypervisorException(
                Kind.NO_SUCH_GUEST,
                "VM '" + vm.id() + "' is not registered on this host, and no place is known where its files could be",
                "name the folder of VMs in hypervisor.folders");
        for (String candidate : places) {
            // The record has to name a definition before it is imported, so only a search may end at another one.
            String place = candidate.equalsIgnoreCase(vm.definition()) ? candidate : latest.apply(candidate);
            try {
                calls.run(
                        "cannot import VM '" + vm.id() + "' from " + place,
                        CimInvocation.of(HostCalls.management(), "ImportSystemDefinition")
                                .text("SystemDefinitionFile", place)
                                .text("SnapshotFolder", parent(parent(place)) + "\\Snapshots")
                                .bool("GenerateNewSystemIdentifier", false)
                                .build(),
                        STEP,
                        imports);
                return place;
            } catch (HypervisorException e) {
                if (HostRefusal.is(e, HypervProblem.UNKNOWN)) {
                    // What Hyper-V makes of a persistent handle that a dead host has left is not known.
                    throw new HypervisorException(Kind.IMPORT_FAILED, String.valueOf(e.getMessage()), e.remedy(), e);
                } else if (e.kind() != Kind.STORAGE_UNREACHABLE) {
                    throw e;
                }
                last = e;
            }
        }
        throw last;
    }

    /** Begins to read a planned VM's adapters, and returns the step that fits them to this host. */
    private Runnable mendingNetwork(VmSpec vm) {
        Runnable connect = connections.mending(vm.id(), vm.hypervisorId());
        Runnable keepAddresses = addresses.keeping(vm.id(), vm.hypervisorId());
        return () -> {
            connect.run();
            keepAddresses.run();
        };
    }

    /**
     * Validates a planned VM, ejects missing DVD images, and discards an unusable saved state unless a person made it.
     * Returns whether it has changed anything.
     */
    @CanIgnoreReturnValue
    private boolean repairFiles(VmSpec vm, Saver saver) {
        int repairs = 0;
        while (repairs < REPAIRS_MAX && repairOne(vm, saver)) {
            repairs++;
        }
        return repairs > 0;
    }

    /** One problem can hide another, so each repair is followed by a new validation. */
    private boolean repairOne(VmSpec vm, Saver saver) {
        List<HostError> warnings;
        try {
            warnings = check(vm);
        } catch (HypervisorException e) {
            // A VM without a recorded definition has never run in the cluster, so this is no failover.
            if (e.kind() == Kind.SAVED_STATE_UNUSABLE && !vm.definition().isEmpty()) {
                if (saver == Saver.PERSON) {
                    throw new HypervisorException(
                            e.kind(),
                            String.valueOf(e.getMessage()),
                            "to discard the saved state, run 'drover vm stop "
                                    + vm.id().argument() + " --off', and start the VM again",
                            e);
                }
                files.discardMemory(vm);
            } else if (!images.ejectAfter(vm.id(), vm.hypervisorId(), e)
                    && !repairCheckpoints(vm, HostRefusal.errorsOf(e))) {
                throw e;
            }
            return true;
        }
        List<HostError> missing = warnings.stream()
                .filter(each -> each.messageId().equals(MISSING_FILE))
                .toList();
        return (!missing.isEmpty() && images.eject(vm.id(), vm.hypervisorId(), missing, true))
                || repairCheckpoints(vm, warnings);
    }

    private boolean repairCheckpoints(VmSpec vm, List<HostError> errors) {
        return !errors.isEmpty() && checkpoints.repair(vm.id(), vm.hypervisorId(), errors);
    }

    public DvdImages images() {
        return images;
    }

    /** Checks for anything that would prevent realizing the VM, and returns the host's warnings. */
    private List<HostError> check(VmSpec vm) {
        List<HostError> warnings = calls.run(
                        "VM '" + vm.id() + "' cannot be registered",
                        onPlanned("ValidatePlannedSystem", "PlannedSystem", vm.hypervisorId()),
                        STEP)
                .warnings();
        for (HostError each : warnings) {
            LOG.warn("vm {}: the host says of its registration: {} ({})", vm.id(), each.text(), each.messageId());
        }
        return warnings;
    }

    /** Returns the VM's own current settings, or empty if it is not here. */
    public Optional<CimInstance> systemSettings(String guid) {
        return calls.get("the settings of a VM", HostCalls.settingsOf(guid));
    }

    /** Returns a VM's virtual hard disks, excluding those that only its snapshots have. */
    public List<CimInstance> disks(String guid) {
        return MoveSettings.disks(calls.settings("Msvm_StorageAllocationSettingData", guid));
    }

    /**
     * Connects the NICs of a planned VM created by another host, as for an import. Does nothing if there is no such VM.
     *
     * @throws HypervisorException if a NIC has no known switch
     */
    public void connectPlanned(VmId vm, String guid) {
        List<String> found = planned(vm, guid);
        if (found.size() == 1) {
            connections.mend(vm, found.get(0));
            var _ = checkpoints.repair(vm, found.get(0), List.of());
        }
    }

    /** Returns whether a planned VM exists here, matching by name if the identifier is unknown. */
    public boolean hasPlanned(VmId vm, String guid) {
        return !planned(vm, guid).isEmpty();
    }

    private boolean isPlanned(String guid) {
        return calls.get("a planned VM", HostCalls.planned(guid)).isPresent();
    }

    /** Returns the IDs of the planned VMs that match by identifier or, if that is unknown, by name. */
    private List<String> planned(VmId vm, String guid) {
        if (!guid.isEmpty()) {
            return isPlanned(guid) ? List.of(guid) : List.of();
        }
        return calls.list("planned VMs", CimQuery.all(HostCalls.type("Msvm_PlannedComputerSystem"))).stream()
                .filter(each ->
                        each.text("ElementName").filter(vm.value()::equals).isPresent())
                .map(each -> each.requiredText("Name"))
                .filter(Inventory::isGuid)
                .toList();
    }

    /**
     * Destroys a planned VM, if any; it has nothing on disk. If several share the name, all are kept, because one may
     * belong to someone else.
     */
    public void destroyPlanned(VmId vm, String guid) {
        List<String> found = planned(vm, guid);
        if (found.size() > 1) {
            LOG.warn("vm {}: {} planned VMs bear this name and are left: {}", vm, found.size(), found);
        } else if (!found.isEmpty()) {
            calls.run(
                    "cannot remove the planned VM '" + vm + "'",
                    onPlanned("DestroySystem", "AffectedSystem", found.get(0)),
                    STEP);
        }
    }

    private static CimInvocation onPlanned(String method, String parameter, String guid) {
        return CimInvocation.of(HostCalls.management(), method)
                .reference(parameter, HostCalls.planned(guid))
                .build();
    }
}
