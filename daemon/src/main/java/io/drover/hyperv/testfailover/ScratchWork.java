package io.drover.hyperv.testfailover;

import io.drover.config.HypervisorConfig;
import io.drover.hyperv.HypervHypervisor;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.MoveSettings;
import io.drover.hyperv.failover.FailoverParts;
import io.drover.hyperv.failover.TestedAbility;
import io.drover.hyperv.files.CopyMonitor;
import io.drover.hyperv.files.DiskNames;
import io.drover.hyperv.files.FirstStart;
import io.drover.hyperv.files.ShareFiles;
import io.drover.hyperv.guests.Definitions;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.KnownRegistrations;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.management.HostOffers;
import io.drover.hyperv.testfailover.TestFailoverHost.Answer;
import io.drover.hyperv.testfailover.TestFailoverHost.Portrait;
import io.drover.hyperv.wsman.WsmanExchange;
import io.drover.hypervisor.HostManagement;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.LiveMigration;
import io.drover.model.VmId;
import io.drover.model.vm.DefinitionImport;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.VmSpec;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Does the acts of one test failover on this host. Whatever a failover does too goes through the same adapter code. Blocks; use
 * from one thread at a time.
 */
final class ScratchWork implements AutoCloseable {
    /** Longer than a removal without an answer may take effect. */
    private static final Duration LATE_REMOVAL = Duration.ofMinutes(3);

    private final HypervHypervisor adapter;
    private final HostManagement management;
    private final FailoverParts parts;
    private final ScratchClearing clearing;
    private final HostCalls calls;
    private final ScratchNote note;
    private final Patience patience;
    private final Inventory inventory;
    private final ScratchHandles handles;
    private final ScratchReplication replication;
    private final Map<VmId, LiveMigration.Incoming> incoming = new HashMap<>();

    /** @param shared the agent's. The test failover has an adapter of its own, to which no earlier result applies */
    ScratchWork(
            HypervisorConfig.Hyperv config,
            FailoverParts shared,
            ScratchClearing clearing,
            Consumer<WsmanExchange> wire) {
        this.parts = new FailoverParts(
                shared.mounts(),
                shared.files(),
                new KnownRegistrations(Optional.empty(), shared.clock()),
                vm -> TestedAbility.PASSED_WITH_CHECKPOINTS,
                shared.clock(),
                shared.timer(),
                Optional.empty());
        this.adapter = HypervHypervisor.of(config, parts, wire);
        this.management = adapter.management().orElseThrow();
        this.clearing = clearing;
        this.handles = new ScratchHandles(config, parts);
        this.replication = new ScratchReplication(adapter, clearing);
        this.calls = clearing.calls();
        this.note = clearing.note();
        this.patience = clearing.patience();
        this.inventory = new Inventory(calls);
    }

    Answer act(ScratchAct act, Scratch asked, String argument) throws IOException {
        admit(asked);
        Scratch vm = asked;
        VmSpec spec = specOf(vm);
        adapter.learn(spec);
        String text = "";
        long begun = calls.timer().nanos();
        switch (act) {
            case CREATE -> {
                parts.files()
                        .write(
                                asked.definition(note.folder()).root() + "\\about.txt",
                                "A test VM of drover host test-failover.\r\n");
                vm = create(asked);
                text = addExtras(vm, argument);
            }
            case START -> adapter.start(spec);
            case PAUSE -> adapter.control(vm.id(), GuestControl.PAUSE);
            case RESUME -> adapter.control(vm.id(), GuestControl.RESUME);
            case SAVE -> {
                adapter.control(vm.id(), GuestControl.PAUSE);
                adapter.control(vm.id(), GuestControl.SAVE);
            }
            case TURN_OFF -> {
                clearing.turnOff(vm.id(), vm.guid());
                awaitIdle(vm);
            }
            case CHECKPOINT -> new ScratchCheckpoints(calls, vm).take();
            case BRANCH -> new ScratchCheckpoints(calls, vm).branch();
            case MERGE -> merge(vm);
            case APPLY -> applyCheckpoints(vm);
            case RECEIVE -> {
                LiveMigration.Incoming awaited = adapter.migration().receive(spec);
                incoming.put(vm.id(), awaited);
                text = awaited.endpoint();
            }
            case SEND -> ScratchSending.send(adapter.migration(), vm.id(), argument, patience);
            case ARRIVE ->
                Optional.ofNullable(incoming.remove(vm.id()))
                        .orElseThrow(() -> TestFailoverFailure.hindered("this host is not expecting it"))
                        .resume();
            case TAKE_OVER_TOO_EARLY -> takeOverTooEarly(vm);
            case TAKE_OVER -> {
                vm = copyWhenFree(asked);
                importCopy(vm);
            }
            case COPY -> vm = copyWhenFree(asked);
            case SUPERSEDE -> supersede(vm);
            case IMPORT -> importCopy(vm);
            case RESTORE -> adapter.control(vm.id(), GuestControl.RESTORE);
            case CLOSE_HANDLE -> handles.closeOne(vm.disk(note.folder()), HostOffers.computer(calls));
            case RETIRE -> retire(spec);
            case DESTROY -> clearing.remove(vm.id(), vm.guid());
            case STOP_SERVICE -> new VmmsControl(calls, note, patience).stop();
            case START_SERVICE -> new VmmsControl(calls, note, patience).start();
            case CREATE_PLAIN -> vm = create(asked);
            case REPLICATE -> text = replication.enable(vm, ReplicaEndpoint.parse(argument));
            case AWAIT_PRIMARY -> replication.awaitReplicating(vm, ReplicationRole.PRIMARY);
            case AWAIT_REPLICA -> replication.awaitReplicating(vm, ReplicationRole.STANDBY);
            case TEST_REVERSE_CONNECTION -> replication.testWayBack(vm);
            case PREPARE_FAILOVER -> replication.prepare(vm);
            case CANCEL_FAILOVER -> replication.cancel(vm);
            case FAIL_OVER -> replication.failOver(vm);
            case REVERSE -> replication.reverse(vm);
        }
        Duration took = calls.timer().since(begun);
        if (!note.mayServiceBeStopped()) {
            // By its polls an adapter remembers the definitions that a host may stop naming.
            var _ = adapter.guests();
        }
        return new Answer(vm, text, took);
    }

    /** A replica is wherever its host stores replicas. */
    private VmSpec specOf(Scratch vm) {
        VmSpec spec = vm.spec(note.folder());
        return note.isLocal()
                ? spec.knownAs(vm.guid(), new Definitions(calls).now(vm.guid()).orElse(spec.definition()))
                : spec;
    }

    PauseTimes timePause(List<Scratch> vms) {
        for (Scratch vm : vms) {
            admit(vm);
            adapter.learn(vm.spec(note.folder()));
        }
        return new PauseTiming(adapter, inventory, parts.timer()).measure(vms);
    }

    /** Notes a GUID before anything is done with it, unless it is that of somebody else's VM. */
    private void admit(Scratch vm) {
        if (!note.guids().contains(vm.guid())) {
            boolean isOfOthers = Stream.of(HostCalls.vm(vm.guid()), HostCalls.planned(vm.guid()))
                    .flatMap(system -> calls.get("a VM", system).stream())
                    .anyMatch(system -> !system.text("ElementName")
                            .orElse("")
                            .equals(vm.id().value()));
            if (isOfOthers) {
                throw TestFailoverFailure.hindered("VM " + vm.guid() + " does not belong to this test failover");
            }
            note.add(vm.guid(), vm.id());
        }
    }

    private Scratch create(Scratch asked) {
        String root = asked.definition(note.folder()).root();
        ScratchBuilder builder = new ScratchBuilder(calls);
        builder.define(asked.spec(note.folder()), root);
        SystemFacts made = Inventory.find(inventory.systems(), asked.id(), "")
                .orElseThrow(() -> TestFailoverFailure.hindered("the host does not list the VM that it has defined"));
        Scratch vm = new Scratch(asked.tag(), asked.number(), made.guid(), "");
        admit(vm);
        builder.equip(vm.spec(note.folder()));
        return vm;
    }

    /** Returns what the VM has to do without. The other steps are still worth trying. */
    private String addExtras(Scratch vm, String guardian) {
        List<String> lacks = new ArrayList<>();
        if (guardian.isEmpty()) {
            lacks.add("without a TPM, because the hosts share no guardian");
        } else {
            lacking("a TPM", () -> new ScratchBuilder(calls).addTpm(vm.guid(), guardian))
                    .ifPresent(lacks::add);
        }
        lacking("a reference point", new ScratchCheckpoints(calls, vm)::addReferencePoint)
                .ifPresent(lacks::add);
        return String.join("; ", lacks);
    }

    private static Optional<String> lacking(String what, Runnable add) {
        try {
            add.run();
            return Optional.empty();
        } catch (HypervisorException e) {
            return Optional.of("without " + what + ": " + e.getMessage());
        }
    }

    private void awaitIdle(Scratch vm) {
        patience.require(
                "the host stays busy with the VM",
                () -> inventory
                        .one(vm.guid())
                        .filter(found -> !found.busyWith().isEmpty())
                        .isEmpty());
    }

    private void merge(Scratch vm) {
        new ScratchCheckpoints(calls, vm).deleteAll();
        patience.require(
                "the host does not merge the disks of a deleted checkpoint",
                () -> diskFiles(vm).stream().noneMatch(DiskNames::isOfCheckpoint));
    }

    private void applyCheckpoints(Scratch vm) {
        try {
            new ScratchCheckpoints(calls, vm).applyEach();
        } catch (HypervisorException e) {
            throw TestFailoverFailure.judged(e);
        }
    }

    private Scratch copy(Scratch vm) {
        long generation = vm.definition(note.folder()).number() + 1L;
        DefinitionImport.Result result = patience.whileCopying(
                () -> management.copyDefinition(new DefinitionImport(vm.spec(note.folder()), generation, false)));
        if (!result.whyInPlace().isEmpty()) {
            throw TestFailoverFailure.hindered("its configuration cannot be copied: " + result.whyInPlace());
        }
        return new Scratch(
                vm.tag(),
                vm.number(),
                vm.guid(),
                DefinitionPath.of(result.definition()).orElseThrow().copy());
    }

    private static boolean isLocked(HypervisorException failure) {
        return failure.kind() == HypervisorException.Kind.STORAGE_LOCKED;
    }

    /** As in a failover, a start that finds a file still to be copied leaves that to another import. */
    private void start(Scratch vm) {
        VmSpec spec = vm.spec(note.folder());
        long generation = vm.definition(note.folder()).generation().orElseThrow();
        try {
            adapter.start(spec);
        } catch (HypervisorException e) {
            if (e.kind() != HypervisorException.Kind.COPYING) {
                throw e;
            }
            var _ = patience.whileCopying(
                    () -> management.copyDefinition(new DefinitionImport(spec, generation, false)));
            adapter.start(spec);
        }
    }

    private void takeOverTooEarly(Scratch vm) {
        try {
            copy(vm);
        } catch (HypervisorException e) {
            if (isLocked(e)) {
                return;
            }
            throw e;
        }
        throw TestFailoverFailure.wrong("the share does not show that the other host has the disk open");
    }

    private Scratch copyWhenFree(Scratch vm) {
        try {
            return patience.retrying(ScratchWork::isLocked, () -> copy(vm));
        } catch (HypervisorException e) {
            throw TestFailoverFailure.judged(e);
        }
    }

    private void supersede(Scratch vm) throws IOException {
        DefinitionPath copy = vm.definition(note.folder());
        parts.failoverFiles().prepareImport(vm.spec(note.folder()), CopyMonitor.FORBID);
        if (parts.files().has(copy.original().file())) {
            throw TestFailoverFailure.wrong("the original configuration cannot be renamed");
        }
        parts.failoverFiles().noteStart(copy, FirstStart.DONE);
    }

    private void importCopy(Scratch vm) {
        try {
            VmSpec spec = vm.spec(note.folder());
            patience.repeating(ScratchWork::isLocked, () -> start(vm));
            String found = new Definitions(calls).now(vm.guid()).orElse("an unknown place");
            if (!found.equalsIgnoreCase(spec.definition())) {
                throw TestFailoverFailure.wrong(
                        "its configuration is at " + found + " (expected: " + spec.definition() + ")");
            }
            awaitIdle(vm);
        } catch (HypervisorException e) {
            throw TestFailoverFailure.judged(e);
        }
    }

    /** An agent also tries again, and takes the VM back only once no late removal can hit it. */
    private void retire(VmSpec vm) {
        try {
            patience.repeating(failure -> true, () -> clearing.removals().retireScratch(management, vm));
        } catch (HypervisorException e) {
            throw TestFailoverFailure.judged(e);
        }
        if (!patience.until(LATE_REMOVAL, () -> !parts.known().mayBeRemoved(vm.hypervisorId()))) {
            throw TestFailoverFailure.hindered("a removal that had no answer may still take effect");
        }
    }

    Portrait describe(Scratch vm) {
        ScratchCheckpoints checkpoints = new ScratchCheckpoints(calls, vm);
        return new Portrait(
                MoveSettings.disks(calls.settings("Msvm_StorageAllocationSettingData", vm.guid())).stream()
                        .map(disk -> MoveSettings.file(disk).toLowerCase(Locale.ROOT))
                        .sorted()
                        .toList(),
                diskFiles(vm),
                new ScratchBuilder(calls).guardians(vm.guid()),
                checkpoints.identifiers(),
                checkpoints.referencePoints());
    }

    private List<String> diskFiles(Scratch vm) {
        try {
            return parts.files().list(vm.definition(note.folder()).root()).stream()
                    .filter(name -> name.toLowerCase(Locale.ROOT).endsWith("vhdx"))
                    .toList();
        } catch (IOException e) {
            throw TestFailoverFailure.hindered(e);
        }
    }

    Map<String, String> digests(Scratch vm) {
        Map<String, String> digests = new TreeMap<>();
        patience.require("a host keeps a disk open, although the VM is off", () -> {
            digests.clear();
            try {
                for (String name : diskFiles(vm)) {
                    ShareFiles.Stamp stamp =
                            parts.files().stamp(vm.definition(note.folder()).root() + "\\" + name);
                    digests.put(name, stamp.size() + " " + stamp.digest());
                }
                return true;
            } catch (ShareFiles.InUse | NoSuchFileException e) {
                // A merge is under way, and the next look shows what it has done.
                return false;
            } catch (IOException e) {
                throw TestFailoverFailure.hindered(e);
            }
        });
        return digests;
    }

    @Override
    public void close() {
        adapter.close();
    }
}
