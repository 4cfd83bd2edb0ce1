package io.drover.hyperv.testfailover;

import static io.drover.hyperv.testfailover.AssumptionChecks.expect;
import static io.drover.hyperv.testfailover.AssumptionChecks.given;

import io.drover.hyperv.assumptions.Assumption;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.management.Guardians;
import io.drover.hyperv.testfailover.AssumptionChecks.Inconclusive;
import io.drover.hyperv.testfailover.TestFailoverHost.Portrait;
import io.drover.model.text.DurationText;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Checks the parts of a failover. One host plays both sides, so it has to remove the stale registration before it can
 * import the copy. Each feature has its own VM, so that a failure is attributed to the right assumption.
 */
final class FailoverChecks {
    /** How long a restarted vmms gets to load its VMs, or to begin a merge. */
    private static final Duration SETTLING = Duration.ofSeconds(20);

    private final ScratchBench bench;
    private final TestFailoverHost host;
    private final AssumptionChecks checks;
    private final Map<ScratchMoves, Portrait> portraits = new HashMap<>();
    private final Map<ScratchMoves, Map<String, String>> digests = new HashMap<>();

    FailoverChecks(ScratchBench bench) {
        this.bench = bench;
        this.host = bench.host;
        this.checks = bench.checks;
    }

    void run() {
        checks.check(Assumption.CERTIFICATE_STORE, () -> {
            expect(
                    new Guardians(bench.calls).isInStore(guardian()),
                    "the certificate of a listed guardian was not found");
            return "the certificate was found";
        });
        ScratchMoves plain = bench.newVm();
        boolean isRemoved = checks.check(Assumption.DEFINITION_RELEASED, () -> {
                    given(() -> {
                        bench.createAndStart(plain);
                        plain.act(host, ScratchAct.TURN_OFF);
                    });
                    supersede(plain);
                    return "the originals were renamed";
                })
                && checks.check(Assumption.STALE_LISTED, () -> {
                    awaitCritical(plain);
                    return "it is listed as " + bench.facts(plain).state();
                })
                && checks.check(Assumption.STALE_REMOVABLE, () -> {
                    plain.act(host, ScratchAct.RETIRE);
                    return "it is no longer listed";
                });
        if (!isRemoved) {
            return;
        }
        ScratchMoves branched = bench.newVm();
        boolean isIntact = checks.check(Assumption.REMOVAL_SPARES_DISKS, () -> removeWithCheckpoints(branched));
        if (!checks.check(Assumption.COPY_STARTS, () -> importCopy(plain))) {
            return;
        }
        checks.check(Assumption.COPY_KEEPS_REFERENCE_POINTS, () -> referencePoints(plain));
        if (isIntact) {
            checks.check(Assumption.COPY_KEEPS_CHECKPOINTS, () -> {
                String observed = importCopy(branched);
                branched.act(host, ScratchAct.APPLY);
                return observed;
            });
        }
        checks.check(Assumption.COPY_KEEPS_TPM, this::withTpm);
    }

    /** Does to the files what a new owner does while this host is dead. */
    private void supersede(ScratchMoves vm) {
        try {
            given(() -> {
                portraits.put(vm, vm.portrait(host));
                vm.act(host, ScratchAct.STOP_SERVICE);
                digests.put(vm, vm.digests(host));
            });
            vm.act(host, ScratchAct.COPY, ScratchAct.SUPERSEDE);
        } finally {
            given(() -> vm.act(host, ScratchAct.START_SERVICE));
        }
    }

    private void awaitCritical(ScratchMoves vm) {
        if (!bench.patience.until(
                SETTLING,
                () -> bench.find(vm).filter(SystemFacts::isStorageLost).isPresent())) {
            throw TestFailoverFailure.wrong(
                    "its OperationalStatus is " + bench.facts(vm).status());
        }
    }

    private void supersedeAndRemove(ScratchMoves vm) {
        supersede(vm);
        awaitCritical(vm);
        vm.act(host, ScratchAct.RETIRE);
    }

    private String removeWithCheckpoints(ScratchMoves vm) {
        given(() -> {
            vm.create(host, "");
            vm.act(host, ScratchAct.BRANCH);
            supersedeAndRemove(vm);
        });
        Map<String, String> before = Objects.requireNonNull(digests.get(vm));
        ScratchMoves.observe(bench.patience, ScratchMoves.AFTERMATH, () -> vm.requireUnchanged(host, before));
        given(() -> vm.act(host, ScratchAct.STOP_SERVICE, ScratchAct.START_SERVICE));
        ScratchMoves.observe(bench.patience, SETTLING, () -> vm.requireUnchanged(host, before));
        given(() -> {
            var _ = bench.newVm().control(host, host);
        });
        return "the hashes of " + before.size() + " disk files were unchanged " + DurationText.format(SETTLING)
                + " after the restart";
    }

    private Portrait before(ScratchMoves vm) {
        return Objects.requireNonNull(portraits.get(vm));
    }

    private String importCopy(ScratchMoves vm) {
        String observed = vm.importCopy(host, before(vm));
        vm.act(host, ScratchAct.TURN_OFF);
        return observed;
    }

    private String referencePoints(ScratchMoves vm) {
        int expected = before(vm).referencePoints();
        if (expected == 0) {
            throw new Inconclusive("the host did not create a reference point");
        }
        int found = vm.portrait(host).referencePoints();
        String observed = found + " of " + expected + " were kept";
        expect(found >= expected, observed);
        return observed;
    }

    private String guardian() {
        if (bench.guardian().isEmpty()) {
            throw new Inconclusive("the host has no guardian, or its certificates cannot be read");
        }
        return bench.guardian();
    }

    private String withTpm() {
        String guardian = guardian();
        ScratchMoves vm = bench.newVm();
        given(() -> {
            String equipment = vm.create(host, guardian);
            expect(!vm.portrait(host).guardians().isEmpty(), equipment);
            vm.act(host, ScratchAct.START, ScratchAct.TURN_OFF);
            supersedeAndRemove(vm);
        });
        return importCopy(vm);
    }
}
