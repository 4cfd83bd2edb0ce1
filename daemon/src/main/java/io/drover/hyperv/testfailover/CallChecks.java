package io.drover.hyperv.testfailover;

import static io.drover.hyperv.testfailover.AssumptionChecks.expect;
import static io.drover.hyperv.testfailover.AssumptionChecks.given;

import io.drover.hyperv.HypervHypervisor;
import io.drover.hyperv.assumptions.Assumption;
import io.drover.hyperv.files.ShareFiles;
import io.drover.hyperv.guests.AutomaticAction;
import io.drover.hyperv.guests.Endings;
import io.drover.hyperv.host.DiskCounters;
import io.drover.model.node.HostAspect;
import io.drover.model.node.HostFinding;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.text.ByteCount;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.GuestState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Checks a VM's files, the adapter's single-host calls, and how a crash is reported. */
record CallChecks(ScratchBench bench, HypervHypervisor adapter, LocalMachine machine) {
    private static final long STATE_OVERHEAD_BYTES = 64L << 20;
    private static final List<String> ENDINGS = List.of("vmcx", "vmgs", "vmrs");

    void run(Supplier<List<String>> smokeTest) {
        AssumptionChecks checks = bench.checks;
        ScratchMoves vm = bench.newVm();
        boolean runs = checks.check(Assumption.VM_START, () -> {
            bench.createAndStart(vm);
            return "a generation 2 VM runs";
        });
        checks.check(Assumption.QUERIES, () -> {
            List<String> failures = smokeTest.get();
            expect(failures.isEmpty(), String.join("; ", failures));
            return "no query failed";
        });
        checks.check(Assumption.PROBES, () -> probes(vm));
        if (!runs) {
            return;
        }
        checks.check(Assumption.STATE_FILE_SIZE, () -> stateFile(vm));
        checks.check(Assumption.FILE_RIGHTS, () -> sharingModes(vm));
        checks.check(Assumption.DISK_LOCKED, () -> {
            expect(
                    !opens(bench.spec(vm).disks().get(0).path(), ShareFiles.Tolerance.READERS),
                    "the disk could be opened");
            return "the disk is in use";
        });
        checks.check(Assumption.DISK_COUNTERS, () -> {
            List<String> disks = vm.portrait(bench.host).disks();
            bench.patience.require(
                    "no counter matches " + disks,
                    () -> new DiskCounters(bench.calls).requestsOf(disks).isPresent());
            return "the disk has counters";
        });
        checks.measure(
                Assumption.PAUSE_SPEED, () -> vm.timePause(bench.host, bench::newVm, LeaseTerms.HYPERV::timeToPause));
        checks.check(Assumption.POWER_STATES, () -> powerStates(vm));
        checks.check(Assumption.CHECKPOINTS, () -> {
            vm.act(bench.host, ScratchAct.CHECKPOINT, ScratchAct.MERGE);
            return "a checkpoint was created and merged";
        });
        checks.check(Assumption.DEFINITION_READABLE, this::copySavedVm);
        crash();
    }

    private String probes(ScratchMoves vm) {
        var unusedFacts = adapter.facts();
        var unusedGuests = adapter.guests();
        var unusedLoad = adapter.load();
        List<String> findings = Stream.of(HostAspect.values())
                .flatMap(aspect -> adapter.inspect(aspect, Set.of(vm.scratch().id())).stream())
                .map(HostFinding::text)
                .toList();
        // Probes tolerate missing classes, and then name them among the findings about settings.
        List<String> missing = adapter.inspect(HostAspect.SETTINGS, Set.of()).stream()
                .map(HostFinding::text)
                .toList();
        expect(missing.isEmpty(), String.join("; ", missing));
        return findings.isEmpty() ? "no findings" : String.join("; ", findings);
    }

    private String file(ScratchMoves vm, String ending) {
        return DefinitionPath.of(bench.spec(vm).definition()).orElseThrow().beside(ending);
    }

    private String stateFile(ScratchMoves vm) throws IOException {
        long size = bench.files.size(file(vm, "vmrs"));
        long memory = bench.spec(vm).memory();
        String observed = ByteCount.text(size) + " for " + ByteCount.text(memory) + " of memory";
        expect(size <= memory + STATE_OVERHEAD_BYTES, observed);
        return observed;
    }

    /** Windows checks rights before sharing modes, so a sharing violation also shows that access is granted. */
    private String sharingModes(ScratchMoves vm) throws IOException {
        List<String> modes = new ArrayList<>();
        for (String ending : ENDINGS) {
            modes.add("." + ending + " is " + sharingMode(file(vm, ending)));
        }
        return "while the VM runs, " + String.join(", ", modes);
    }

    private String sharingMode(String file) throws IOException {
        if (opens(file, ShareFiles.Tolerance.NOBODY)) {
            return "not locked";
        }
        return opens(file, ShareFiles.Tolerance.READERS) ? "open for reading" : "open for writing or exclusively";
    }

    private boolean opens(String file, ShareFiles.Tolerance tolerance) throws IOException {
        try {
            bench.files.probe(file, tolerance);
            return true;
        } catch (ShareFiles.InUse e) {
            return false;
        }
    }

    private String powerStates(ScratchMoves vm) {
        change(vm, ScratchAct.PAUSE, GuestState.PAUSED);
        change(vm, ScratchAct.RESUME, GuestState.RUNNING);
        change(vm, ScratchAct.SAVE, GuestState.SAVED);
        change(vm, ScratchAct.RESTORE, GuestState.RUNNING);
        change(vm, ScratchAct.TURN_OFF, GuestState.OFF);
        return "the host reported each state";
    }

    private void change(ScratchMoves vm, ScratchAct act, GuestState expected) {
        vm.act(bench.host, act);
        bench.awaitState(vm, expected);
    }

    /** An isolated host saves its VMs, and keeps them registered. */
    private String copySavedVm() {
        ScratchMoves vm = bench.newVm();
        given(() -> {
            bench.createAndStart(vm);
            vm.act(bench.host, ScratchAct.SAVE);
        });
        vm.act(bench.host, ScratchAct.COPY);
        return "a saved VM was copied";
    }

    private void crash() {
        ScratchMoves vm = bench.newVm();
        Endings endings = new Endings(bench.calls);
        boolean hasCrashed = bench.checks.check(Assumption.WORKER_FOUND, () -> {
            given(() -> {
                bench.createAndStart(vm);
                AutomaticAction.RECOVERY.disable(bench.calls, bench.facts(vm));
                expect(endings.of(bench.facts(vm)) == Endings.Ending.NOT_YET, "the VM does not run");
            });
            expect(machine.endWorker(vm.guid()), "no worker process of the VM could be terminated");
            bench.awaitState(vm, GuestState.OFF);
            return "terminating it turned the VM off";
        });
        if (hasCrashed) {
            bench.checks.check(Assumption.CRASH_EVENT, () -> {
                expect(endings.seesCrashes(), "WMI does not show Hyper-V's event log");
                expect(endings.of(bench.facts(vm)) == Endings.Ending.CRASHED, "the log has no such event for the VM");
                return "the crash was recognised";
            });
        }
    }
}
