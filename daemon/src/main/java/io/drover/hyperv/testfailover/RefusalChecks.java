package io.drover.hyperv.testfailover;

import static io.drover.hyperv.testfailover.AssumptionChecks.expect;
import static io.drover.hyperv.testfailover.AssumptionChecks.given;

import io.drover.hyperv.HypervHypervisor;
import io.drover.hyperv.assumptions.Assumption;
import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.ErrorCodes.HostError;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.calls.JobView;
import io.drover.hyperv.guests.VmPower;
import io.drover.hyperv.guests.VmSizes;
import io.drover.hyperv.testfailover.AssumptionChecks.Inconclusive;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hyperv.wsman.CimResult;
import io.drover.model.vm.GuestState;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks when and how Hyper-V refuses a start. Each VM has started before, so a refusal is due to the one change. */
record RefusalChecks(ScratchBench bench, HypervHypervisor adapter) {
    void run() {
        bench.checks.check(Assumption.ERROR_CAUSE, this::withoutDisk);
        bench.checks.check(Assumption.PROCESSOR_LIMIT, this::withTooManyProcessors);
    }

    private ScratchMoves stoppedVm() {
        ScratchMoves vm = bench.newVm();
        given(() -> {
            bench.createAndStart(vm);
            vm.act(bench.host, ScratchAct.TURN_OFF);
        });
        return vm;
    }

    private String withoutDisk() throws IOException {
        ScratchMoves vm = stoppedVm();
        String disk = bench.spec(vm).disks().get(0).path();
        try {
            bench.files.rename(disk, disk + ".away");
        } catch (IOException e) {
            throw new Inconclusive("the disk could not be renamed: " + e.getMessage());
        }
        try {
            List<HostError> errors = refusalOfStart(vm);
            expect(
                    ErrorCodes.of(List.of(errors.getLast())) == HypervProblem.STORAGE,
                    "a missing disk is reported as: " + describe(errors));
            return describe(errors);
        } finally {
            bench.files.rename(disk + ".away", disk);
        }
    }

    private String withTooManyProcessors() {
        ScratchMoves vm = stoppedVm();
        given(() -> new VmSizes(bench.calls)
                .apply(bench.spec(vm).withCpus(adapter.facts().cpus() + 1), vm.guid()));
        return describe(refusalOfStart(vm));
    }

    /** Returns at least one error, in the host's order. */
    private List<HostError> refusalOfStart(ScratchMoves vm) {
        CimResult answer = bench.calls.call(
                "cannot start the VM",
                CimInvocation.of(HostCalls.vm(vm.guid()), "RequestStateChange")
                        .number("RequestedState", VmPower.START)
                        .build());
        Optional<CimReference> job = answer.reference("Job").filter(_ -> answer.returnValue() == HostCalls.JOB_STARTED);
        job.ifPresent(started -> given(() -> bench.patience.require(
                "the start does not end", () -> bench.calls.poll(started).stage() != JobView.Stage.RUNNING)));
        if (bench.facts(vm).state() == GuestState.RUNNING && !bench.facts(vm).isPassing()) {
            vm.act(bench.host, ScratchAct.TURN_OFF);
            throw TestFailoverFailure.wrong("the VM started");
        }
        return job.map(bench.calls::errors)
                .filter(errors -> !errors.isEmpty())
                .orElseThrow(() ->
                        new Inconclusive("the start returned " + answer.returnValue() + ", and no job has its errors"));
    }

    private static String describe(List<HostError> errors) {
        return errors.stream()
                .map(error -> "[" + error.messageId() + "] " + error.text())
                .collect(Collectors.joining(" "));
    }
}
