package io.drover.hyperv.testfailover;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.hyperv.failover.TestedAbility;
import io.drover.hyperv.testfailover.TestFailoverHost.Portrait;
import io.drover.hyperv.testfailover.TestFailoverHost.Readiness;
import io.drover.model.text.DurationText;
import io.drover.model.vm.ScratchNames;
import io.drover.model.vm.Shares;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The steps of one test failover, and what follows from them for each host. A step that has failed leaves its scratch
 * VM as it is, and later steps create another VM.
 */
public final class TestFailoverSteps {
    private static final String SCRATCH_VM = "scratch VM";
    private static final String MIGRATION = "live migration";
    private static final String TAKEOVER = "takeover";
    private static final String CLOSE_HANDLES = "closing handles";
    private static final String RETIREMENT = "retirement";
    private static final String WAY_BACK = "way back";
    private static final String DEAD_HOST = "takeover from a dead host";
    private static final String CHECKPOINTS = "lasting checkpoints";
    private static final String AFTER_FAILURE = "it needs a step that has failed";

    private final TestFailoverPlan plan;
    private final TestFailoverHost first;
    private final TestFailoverHost second;
    private final String tag;
    private final Patience patience;
    private final StepLog log;
    private final Map<String, HostResult> results = new TreeMap<>();
    private int vms;

    /**
     * @param tag see {@link #newTag}
     * @param patience says whether to stop after the act that is under way
     */
    public TestFailoverSteps(TestFailoverPlan plan, String tag, Patience patience, Consumer<FinishedStep> listener) {
        this.plan = plan;
        this.first = plan.first();
        this.second = plan.second();
        this.tag = tag;
        this.patience = patience;
        this.log = new StepLog(patience, listener);
    }

    public static String newTag() {
        String random = UUID.randomUUID().toString();
        return random.substring(random.lastIndexOf('-') + 1);
    }

    /** Runs the test failover and clears it away. Returns the results by node, for those of which it has proved something. */
    public Map<String, HostResult> run() {
        try {
            if (log.step("preparation", "", this::begin)) {
                tryAll();
            }
        } finally {
            for (TestFailoverHost host : List.of(first, second)) {
                log.always(
                        "clean-up", host.name(), () -> end(host, tag, Optional.ofNullable(results.get(host.name()))));
            }
        }
        return results;
    }

    private String begin() {
        first.begin(tag, plan.folder());
        second.begin(tag, plan.folder());
        return "both agents write to " + plan.folder() + "\\" + ScratchNames.folder(tag);
    }

    static String end(TestFailoverHost host, String tag, Optional<HostResult> result) {
        try {
            host.end(tag, result);
            return "it has no test VM left";
        } catch (TestFailoverFailure e) {
            throw TestFailoverFailure.hindered(e.getMessage() + "; its agent continues the cleanup automatically");
        }
    }

    private void tryAll() {
        migrations();
        boolean takesOver = failovers();
        Optional<Duration> watch = takesOver ? plan.watch() : Optional.empty();
        if (watch.isPresent()) {
            takesOver = deadHost();
        } else {
            log.skip(DEAD_HOST, second.name(), takesOver ? "it needs --restart-service" : AFTER_FAILURE);
        }
        // Checkpoints are only a refinement. A host that fails with them keeps its registration until they are merged.
        Map<String, String> faults = log.faults();
        boolean sparesCheckpoints = false;
        if (takesOver && watch.isPresent()) {
            sparesCheckpoints = log.step(CHECKPOINTS, first.name(), () -> lastingCheckpoints(watch.get()));
        } else {
            log.skip(CHECKPOINTS, first.name(), takesOver ? withoutCheckpoints() : AFTER_FAILURE);
        }
        boolean passesControl = log.step("control", first.name(), () -> newVm().control(first, second));
        conclude(first, plan.ofFirst(), takesOver, sparesCheckpoints && passesControl, faults);
        conclude(second, plan.ofSecond(), takesOver, false, faults);
    }

    private String withoutCheckpoints() {
        return "it needs --restart-service; "
                + (plan.ofFirst().known() == TestedAbility.PASSED_WITH_CHECKPOINTS
                        ? "an earlier test failover has passed it"
                        : "until then, the host cannot remove a VM's stale registration while that VM has checkpoints");
    }

    private void conclude(
            TestFailoverHost host,
            Readiness before,
            boolean takesOver,
            boolean sparesCheckpoints,
            Map<String, String> faults) {
        String fault = log.faults().getOrDefault(host.name(), "");
        boolean hasFailed = faults.containsKey(host.name());
        if (hasFailed || takesOver) {
            boolean isProved =
                    sparesCheckpoints || (before.known() == TestedAbility.PASSED_WITH_CHECKPOINTS && fault.isEmpty());
            TestedAbility passed = isProved ? TestedAbility.PASSED_WITH_CHECKPOINTS : TestedAbility.PASSED;
            results.put(
                    host.name(),
                    new HostResult(
                            Shares.of(plan.folder()).orElseThrow(),
                            before.build(),
                            hasFailed ? TestedAbility.FAILED : passed,
                            patience.clock().instant(),
                            fault));
        }
    }

    private ScratchMoves newVm() {
        return new ScratchMoves(tag, ++vms, patience);
    }

    private boolean start(ScratchMoves vm, TestFailoverHost host) {
        return log.step(SCRATCH_VM, host.name(), () -> {
            String seen = vm.create(host, plan.guardian());
            vm.act(host, ScratchAct.START);
            return seen;
        });
    }

    private void migrations() {
        ScratchMoves vm = newVm();
        if (start(vm, first) && log.step(MIGRATION, second.name(), () -> vm.migrate(first, second))) {
            log.step(MIGRATION, first.name(), () -> migrateAndTurnOff(vm, second, first));
        } else {
            log.skip(MIGRATION, first.name(), AFTER_FAILURE);
        }
    }

    private static String migrateAndTurnOff(ScratchMoves vm, TestFailoverHost source, TestFailoverHost target) {
        String seen = vm.migrate(source, target);
        vm.act(target, ScratchAct.TURN_OFF);
        return seen;
    }

    /** Returns whether each host has taken the VM over and retired its registration. */
    private boolean failovers() {
        ScratchMoves vm = newVm();
        boolean isThere = start(vm, first) && failOver(vm, first, second);
        ScratchMoves other = isThere ? vm : newVm();
        boolean isBack = (isThere || start(other, second)) && failOver(other, second, first);
        if (isBack) {
            log.step(WAY_BACK, second.name(), () -> migrateAndTurnOff(other, first, second));
        } else {
            log.skip(WAY_BACK, second.name(), AFTER_FAILURE);
        }
        return isThere && isBack;
    }

    /** Plays a host that lives, but has lost its lease. */
    private boolean failOver(ScratchMoves vm, TestFailoverHost old, TestFailoverHost owner) {
        closeHandle(vm, old);
        log.measure("pause in time", old.name(), () -> vm.timePause(old, this::newVm, plan.timeToPause()));
        boolean waits = log.step("takeover waits", owner.name(), () -> {
            vm.act(owner, ScratchAct.TAKE_OVER_TOO_EARLY);
            return "it sees that the VM runs on " + old.name();
        });
        if (!waits) {
            log.skip(TAKEOVER, owner.name(), AFTER_FAILURE);
        }
        return retire(waits && importOnOwner(vm, old, owner), vm, old, owner);
    }

    /**
     * Has the file server close a test file. A host without the right to do so skips the step, because the right is
     * optional.
     */
    private void closeHandle(ScratchMoves vm, TestFailoverHost host) {
        String obstacle = (host.name().equals(first.name()) ? plan.ofFirst() : plan.ofSecond()).handleObstacle();
        if (!obstacle.isEmpty()) {
            log.skip(CLOSE_HANDLES, host.name(), obstacle);
            return;
        }
        log.step(CLOSE_HANDLES, host.name(), () -> {
            vm.act(host, ScratchAct.CLOSE_HANDLE);
            return "the file server has closed a test file, and lists the VM's disk under the host's account";
        });
    }

    private boolean importOnOwner(ScratchMoves vm, TestFailoverHost old, TestFailoverHost owner) {
        return log.step(TAKEOVER, owner.name(), () -> {
            vm.act(old, ScratchAct.CHECKPOINT, ScratchAct.SAVE);
            return vm.failOver(owner, vm.portrait(old));
        });
    }

    private boolean retire(boolean isImported, ScratchMoves vm, TestFailoverHost old, TestFailoverHost owner) {
        if (!isImported) {
            log.skip(RETIREMENT, old.name(), AFTER_FAILURE);
        }
        return isImported && log.step(RETIREMENT, old.name(), () -> vm.retire(old, owner));
    }

    /**
     * Fails a VM over while the first host's service is stopped, and then back. Returns whether both succeeded: only
     * the VM's return shows that the first host has kept nothing of it.
     */
    private boolean deadHost() {
        ScratchMoves vm = newVm();
        boolean isImported = start(vm, first)
                && log.step(DEAD_HOST, second.name(), () -> {
                    vm.act(first, ScratchAct.CHECKPOINT, ScratchAct.TURN_OFF);
                    Portrait before = vm.portrait(first);
                    return whileDead(vm, () -> vm.failOver(second, before));
                });
        return retire(isImported, vm, first, second) && retire(importOnOwner(vm, second, first), vm, second, first);
    }

    /**
     * Runs a step while the first host's service is stopped. If the service does not start again here, the clean-up
     * starts it.
     */
    @CanIgnoreReturnValue
    private String whileDead(ScratchMoves vm, Supplier<String> meanwhile) {
        try {
            vm.act(first, ScratchAct.STOP_SERVICE);
            return meanwhile.get();
        } finally {
            vm.act(first, ScratchAct.START_SERVICE);
        }
    }

    /** Retires two VMs with checkpoints: one is off, and the other has its disks open until the service restarts. */
    private String lastingCheckpoints(Duration watch) {
        ScratchMoves free = newVm();
        ScratchMoves locked = newVm();
        List<ScratchMoves> both = List.of(free, locked);
        for (ScratchMoves vm : both) {
            vm.create(first, "");
            vm.act(first, ScratchAct.BRANCH);
        }
        Portrait ofFree = free.portrait(first);
        Portrait ofLocked = locked.portrait(first);
        whileDead(free, () -> free.failOver(second, ofFree) + locked.failOver(second, ofLocked));

        free.act(second, ScratchAct.TURN_OFF);
        Map<String, String> freeDisks = free.digests(second);
        List<String> lockedFiles = locked.portrait(second).diskFiles();
        both.forEach(vm -> vm.act(first, ScratchAct.RETIRE));
        ScratchMoves.observe(patience, ScratchMoves.AFTERMATH, () -> free.requireUnchanged(second, freeDisks));
        locked.act(second, ScratchAct.TURN_OFF);
        ScratchMoves.requireSame(
                "disk files", lockedFiles, locked.portrait(second).diskFiles());

        Map<String, String> lockedDisks = locked.digests(second);
        free.act(first, ScratchAct.STOP_SERVICE, ScratchAct.START_SERVICE);
        ScratchMoves.observe(patience, watch, () -> {
            free.requireUnchanged(second, freeDisks);
            locked.requireUnchanged(second, lockedDisks);
        });
        ScratchMoves.requireSame(
                "checkpoints", ofFree.checkpoints(), free.portrait(second).checkpoints());
        ScratchMoves.requireSame(
                "checkpoints", ofLocked.checkpoints(), locked.portrait(second).checkpoints());
        both.forEach(vm -> vm.act(second, ScratchAct.APPLY));
        return "no disk has changed for " + DurationText.format(watch) + ", and the checkpoints apply";
    }
}
