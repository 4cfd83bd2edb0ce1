package io.drover.sim.fuzz;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.model.DesiredState;
import io.drover.model.FailbackMode;
import io.drover.model.VmRecord;
import io.drover.sim.checks.Checks;
import io.drover.sim.scenario.Act;
import io.drover.sim.scenario.Scenario;
import io.drover.sim.scenario.Stage;
import io.drover.sim.shell.Defects;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Machine;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs one history, repairs everything, then checks that the cluster recovers in time. */
final class HistoryRun {
    private static final long SECOND = 1_000_000_000L;

    /** The cluster must recover within this time after the repair. */
    static final long BOUND = 420 * SECOND;

    private static final long LOOK_EVERY = 5 * SECOND;

    /** How many stack frames of an exception are reported. */
    private static final int FRAMES = 4;

    private final SimCluster cluster;
    private final Checks checks;
    private final Stage stage;
    private final History history;

    /**
     * The result of a history.
     *
     * @param failure a description of the violation, if any
     * @param invariant the violated invariant's name, or empty
     * @param virtualNanos the length of the history
     * @param fingerprint a hash of everything that happened
     * @param journal the latest journal lines
     */
    record Outcome(
            Optional<String> failure, String invariant, long virtualNanos, long fingerprint, List<String> journal) {}

    private HistoryRun(History history, long seed, Defects defects, int journalKept) {
        this.history = history;
        this.cluster = new SimCluster(history.plan(), seed, defects, journalKept);
        this.checks = Checks.of(cluster);
        this.stage = new Stage(cluster);
        cluster.world()
                .ensemble()
                .writes()
                .observe((writer, epoch, changed) -> changed.forEach(change -> {
                    if (change.after() instanceof VmRecord record) {
                        cluster.ledger()
                                .wanted(record.id(), record.desired() == DesiredState.RUNNING && !record.failed());
                    }
                }));
    }

    /** Runs a history. An uncaught exception is reported with its seed like any other violation. */
    static Outcome of(History history, long seed, Defects defects, int journalKept) {
        HistoryRun trial = new HistoryRun(history, seed, defects, journalKept);
        try {
            return trial.run();
        } catch (RuntimeException e) {
            String where = Stream.of(e.getStackTrace())
                    .filter(frame -> frame.getClassName().startsWith("io.drover."))
                    .limit(FRAMES)
                    .map(StackTraceElement::toString)
                    .collect(Collectors.joining(", "));
            return trial.outcome(Optional.of(e + " in " + where), "no exception");
        }
    }

    private Outcome run() {
        cluster.world().faultRates(history.faultRates());
        for (Scenario.GuestFault fault : history.guestFaults()) {
            cluster.world().faults().fail(fault.vm(), fault.act(), fault.times(), fault.onlyOn());
        }
        for (Scenario.Moment moment : history.moments()) {
            long at = moment.at().toNanos();
            if (at < history.repairedAt()) {
                cluster.world().kernel().plan(at, () -> moment.acts().forEach(stage::perform));
            }
        }
        cluster.world().kernel().plan(history.repairedAt(), this::repair);
        long end = history.repairedAt() + BOUND;
        Optional<String> unwell = Optional.of("not looked at yet");
        cluster.runUntil(history.repairedAt(), checks::isBroken);
        while (cluster.world().kernel().now() < end && !checks.isBroken()) {
            cluster.runUntil(cluster.world().kernel().now() + LOOK_EVERY, checks::isBroken);
            // A fencing device may carry out an earlier command only now.
            cluster.world().machines().forEach(Machine::powerOn);
            putBack();
            unwell = LivenessCheck.objection(cluster);
            if (unwell.isEmpty()) {
                break;
            }
        }
        if (checks.isBroken()) {
            return outcome(checks.first(), checks.violations().get(0).invariant());
        }
        return unwell.isPresent()
                ? outcome(
                        Optional.of(
                                "liveness: " + BOUND / SECOND + " s after everything was repaired, " + unwell.get()),
                        "liveness")
                : outcome(Optional.empty(), "");
    }

    private void repair() {
        // Requests made during the faults must not take effect after the repair.
        cluster.console().changeShift();
        stage.perform(new Act.RepairAll());
        stage.perform(new Act.Arm());
        history.plan().nodes().forEach(node -> {
            stage.perform(new Act.ClearQuarantine(node.id()));
            stage.perform(new Act.Resume(node.id(), FailbackMode.NONE));
        });
        // Restart the VMs that were given up on during the faults.
        cluster.world().ensemble().truth(RecordKind.VMS).stream()
                .filter(VmRecord::failed)
                .forEach(vm -> stage.perform(new Act.Start(vm.id())));
    }

    /**
     * Acts as the operator: adds removed VMs back, retrying if refused. An operator who has stopped a second agent that
     * took a node's name also knows that it runs nothing.
     */
    private void putBack() {
        if (cluster.coordinator().isPresent()) {
            // Retry a request that an earlier coordinator refused.
            if (!cluster.world()
                    .ensemble()
                    .truth(RecordKey.CONFIG)
                    .map(settings -> settings.failover().armed())
                    .orElse(true)) {
                stage.perform(new Act.Arm());
            }
            cluster.namesakes().ended().forEach(node -> stage.perform(new Act.ConfirmDead(node)));
            LivenessCheck.missing(cluster).forEach(vm -> {
                cluster.resumeByHand(vm.id());
                stage.perform(new Act.Add(vm, Optional.empty(), true));
            });
        }
    }

    private Outcome outcome(Optional<String> failure, String invariant) {
        return new Outcome(
                failure,
                invariant,
                cluster.world().kernel().now(),
                cluster.world().journal().fingerprint(),
                cluster.world().journal().lines());
    }
}
