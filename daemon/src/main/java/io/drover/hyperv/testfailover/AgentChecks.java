package io.drover.hyperv.testfailover;

import static io.drover.hyperv.testfailover.AssumptionChecks.expect;
import static io.drover.hyperv.testfailover.AssumptionChecks.given;

import io.drover.hyperv.assumptions.Assumption;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.guests.AutomaticAction;
import io.drover.hyperv.guests.Endings;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.guests.VmPower;
import io.drover.hyperv.testfailover.AssumptionChecks.Inconclusive;
import io.drover.model.vm.GuestState;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Checks the installed agent and its watchdog process, with one protected scratch VM. */
record AgentChecks(ScratchBench bench, LocalMachine machine, AgentUnderTest agent) {
    private static final Duration POLL = Duration.ofMillis(50);

    /** How long after its deadline a late turn-off by the watchdog process would show. */
    private static final Duration STAYS_PAUSED = Duration.ofSeconds(2);

    /** How long Hyper-V gets to restart a terminated worker. */
    private static final Duration STAYS_ENDED = Duration.ofSeconds(15);

    /** Longer than the agent's interval for inspecting settings, and than its recovery from a lost session. */
    private static final Duration AGENT_REACTS = Duration.ofMinutes(2);

    void run() {
        ScratchMoves vm = bench.newVm();
        try {
            if (bench.checks.check(Assumption.AGENT_PROTECTS, () -> protect(vm))) {
                bench.checks.check(
                        Assumption.LOGON_EVENTS, new LogonEvents(bench.calls, bench.patience)::countWhileIdle);
                bench.checks.check(Assumption.GUARD_PAUSES, () -> watchdogPauses(vm));
                // A VM that is not restarted would leave the watchdog process untested, so the crash comes last.
                bench.checks.check(Assumption.GUARD_TERMINATES, () -> watchdogTerminates(vm));
                bench.checks.check(Assumption.CRASH_RESTART, () -> restartsAfterCrash(vm));
            }
        } finally {
            agent.releaseVms();
        }
    }

    private String protect(ScratchMoves vm) {
        given(() -> {
            vm.create(bench.host, "");
            // A cluster refuses a VM with a scratch name. The clean-up still finds this one by its GUID.
            new ScratchBuilder(bench.calls)
                    .rename(vm.guid(), "drover-self-test-" + vm.scratch().tag());
            start(vm);
        });
        agent.protect(vm.guid());
        awaitRunning(vm);
        expect(
                bench.patience.until(
                        AGENT_REACTS,
                        () -> isDisabled(AutomaticAction.START, vm)
                                && (isDisabled(AutomaticAction.RECOVERY, vm)
                                        || !new Endings(bench.calls).seesCrashes())),
                "Hyper-V would still start the VM by itself");
        return "the cluster reports the VM as running";
    }

    /** Starts the VM as its owner would, which leaves its automatic actions alone. */
    private void start(ScratchMoves vm) {
        new VmPower(bench.calls, new Inventory(bench.calls)).start(vm.scratch().id(), bench.facts(vm));
    }

    private boolean isDisabled(AutomaticAction action, ScratchMoves vm) {
        return action.ofAll(bench.calls).getOrDefault(vm.guid(), 0) == AutomaticAction.NOTHING;
    }

    private boolean runs(ScratchMoves vm) {
        return bench.facts(vm).state() == GuestState.RUNNING;
    }

    private void awaitRunning(ScratchMoves vm) {
        expect(bench.patience.until(AGENT_REACTS, () -> runs(vm) && agent.runsVm()), "the agent does not run the VM");
    }

    private String restartsAfterCrash(ScratchMoves vm) {
        given(() -> {
            awaitRunning(vm);
            expect(isDisabled(AutomaticAction.RECOVERY, vm), "Hyper-V would restart the VM itself");
            // The agent must have seen this run of the VM to explain its end.
            ScratchMoves.observe(bench.patience, ScratchMoves.AFTERMATH, () -> expect(runs(vm), "the VM has stopped"));
        });
        Optional<Instant> started = lastStateChange(vm);
        Instant crashed = now();
        given(() -> expect(machine.endWorker(vm.guid()), "its worker process could not be terminated"));
        expect(
                bench.patience.until(
                        AGENT_REACTS,
                        () -> !lastStateChange(vm).equals(started) && runs(vm) && machine.hasWorker(vm.guid())),
                "the VM stays off");
        return "it ran again after " + Duration.between(crashed, now()).toMillis() + " ms";
    }

    private Optional<Instant> lastStateChange(ScratchMoves vm) {
        return bench.calls
                .get("a VM", HostCalls.vm(vm.guid()))
                .flatMap(system -> system.instant("TimeOfLastStateChange"));
    }

    /** A watchdog process that misses its deadline turns the VM off as soon as it has paused, so seeing a pause is not enough. */
    private String watchdogPauses(ScratchMoves vm) {
        MemoryContinuity memory = new MemoryContinuity(bench.calls, vm.guid());
        String observed;
        try {
            given(() -> machine.setAgentFrozen(true));
            AgentUnderTest.WatchdogTimes times = agent.fixWatchdogTimes();
            observed = timeStop(times, () -> memory.poll().state() == GuestState.RUNNING);
            Instant end = times.stoppedBy().plus(STAYS_PAUSED);
            do {
                rest();
                expect(memory.poll().state() != GuestState.RUNNING, "the VM ran again without a lease");
            } while (now().isBefore(end));
        } finally {
            machine.setAgentFrozen(false);
        }
        Instant end = now().plus(AGENT_REACTS);
        while (!isResumed(memory.poll())) {
            expect(now().isBefore(end), "the agent does not resume the VM");
            rest();
        }
        expect(memory.isKept(), "the VM was restarted instead of resumed");
        return observed + "; it resumed with its memory";
    }

    private static boolean isResumed(SystemFacts vm) {
        return vm.state() == GuestState.RUNNING && !vm.isPassing();
    }

    private String watchdogTerminates(ScratchMoves vm) {
        String observed;
        try {
            given(() -> {
                awaitRunning(vm);
                expect(machine.hasWorker(vm.guid()), "the VM's worker process was not found");
                machine.setAgentFrozen(true);
                machine.setWinRmRunning(false);
            });
            observed = timeStop(agent.fixWatchdogTimes(), () -> machine.hasWorker(vm.guid()));
            for (Instant end = now().plus(STAYS_ENDED); now().isBefore(end); rest()) {
                expect(!machine.hasWorker(vm.guid()), "Hyper-V started a new worker process");
            }
            given(() -> machine.setWinRmRunning(true));
            // A process that cannot be found may still exist, so the host has to agree.
            expect(
                    !bench.patience
                            .retrying(failure -> true, () -> bench.facts(vm))
                            .hasMemory(),
                    "the VM is still in memory");
        } finally {
            try {
                machine.setWinRmRunning(true);
            } finally {
                machine.setAgentFrozen(false);
            }
        }
        return observed;
    }

    /** Only an observation that lies wholly on one side of the deadline decides. */
    private String timeStop(AgentUnderTest.WatchdogTimes times, BooleanSupplier runs) {
        long allowed = Duration.between(times.pauseAt(), times.stoppedBy()).toMillis();
        if (!now().isBefore(times.pauseAt())) {
            throw new Inconclusive("the lease ended before the test was ready");
        }
        for (Instant asked = now(); runs.getAsBoolean(); asked = now()) {
            expect(
                    asked.isBefore(times.stoppedBy()),
                    "the VM still ran after the " + allowed + " ms that the lease allows");
            rest();
        }
        long took = Duration.between(times.pauseAt(), now()).toMillis();
        String observed = "seen stopped after " + took + " ms, of " + allowed + " ms that the lease allows";
        if (took > allowed || took < -POLL.toMillis()) {
            throw new Inconclusive(observed);
        }
        return observed;
    }

    private void rest() {
        bench.patience.timer().sleep(POLL);
        bench.patience.check();
    }

    private Instant now() {
        return bench.patience.clock().instant();
    }
}
