package io.drover.hyperv.testfailover;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.failover.FailoverParts;
import io.drover.hyperv.files.ShareFiles;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ScratchNames;
import io.drover.model.vm.VmSpec;
import java.util.Optional;

/** The host and the scratch VMs that the checks of a {@link SingleHostTestFailover} share. Not thread-safe. */
final class ScratchBench {
    final TestFailoverHost host;
    final HostCalls calls;
    final ShareFiles files;
    final Patience patience;
    final AssumptionChecks checks;

    private final TestFailoverHost.Readiness readiness;
    private final String tag;
    private int vms;

    ScratchBench(
            TestFailoverHost host,
            TestFailoverHost.Readiness readiness,
            String tag,
            HostCalls calls,
            FailoverParts parts,
            AssumptionChecks checks) {
        this.host = host;
        this.readiness = readiness;
        this.tag = tag;
        this.calls = calls;
        this.files = parts.files();
        this.patience = new Patience(parts, () -> false);
        this.checks = checks;
    }

    /** Names a VM, which is not defined yet. */
    ScratchMoves newVm() {
        return new ScratchMoves(tag, ++vms, patience);
    }

    void createAndStart(ScratchMoves vm) {
        vm.create(host, "");
        vm.act(host, ScratchAct.START);
    }

    /** Returns a guardian for a TPM; empty if the host has none. */
    String guardian() {
        return readiness.guardians().stream().findFirst().orElse("");
    }

    VmSpec spec(ScratchMoves vm) {
        return vm.scratch().spec(readiness.folder() + "\\" + ScratchNames.folder(tag));
    }

    Optional<SystemFacts> find(ScratchMoves vm) {
        return new Inventory(calls).one(vm.guid());
    }

    SystemFacts facts(ScratchMoves vm) {
        return find(vm).orElseThrow(() -> TestFailoverFailure.wrong("the host does not list the VM"));
    }

    void awaitState(ScratchMoves vm, GuestState state) {
        patience.require(
                "the VM does not reach the state " + state,
                () -> find(vm).filter(now -> now.state() == state && !now.isPassing())
                        .isPresent());
    }
}
