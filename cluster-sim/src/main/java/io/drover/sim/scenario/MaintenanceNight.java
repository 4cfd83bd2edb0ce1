package io.drover.sim.scenario;

import io.drover.api.StatusResponses;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.status.Validation;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.MaintenanceState;
import io.drover.engine.maintenance.ClusterSnapshot;
import io.drover.engine.maintenance.MaintenanceFacts;
import io.drover.engine.maintenance.MaintenanceRun;
import io.drover.engine.maintenance.MaintenanceStep;
import io.drover.engine.maintenance.MaintenanceTask;
import io.drover.engine.maintenance.MaintenanceTerms;
import io.drover.engine.maintenance.MaintenanceTerms.Reboots;
import io.drover.engine.maintenance.NextStep;
import io.drover.engine.maintenance.StepResult;
import io.drover.model.NodeId;
import io.drover.model.maintenance.DrainPolicy;
import io.drover.model.maintenance.Maintenance;
import io.drover.model.maintenance.MaintenanceLead;
import io.drover.node.maintenance.StepRequest;
import io.drover.node.seat.AcceptedRequest;
import io.drover.platform.maintenance.ClusterSnapshots;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.shell.OperatorConsole;
import io.drover.sim.shell.SimCluster;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Stands for one process of {@code drover rolling-update}: carries out in virtual time what {@link NextStep} decides. */
final class MaintenanceNight {
    private static final long SECOND = 1_000_000_000L;
    private static final long ROUND_TRIP = SECOND / 20;

    private static final String NOBODY = "nobody coordinates";

    private final SimCluster cluster;
    private final Kernel kernel;
    private final Act.Maintenance act;
    private final MaintenanceTerms terms;
    private final String name;
    private final Map<MaintenanceStep.Execute, StepResult> commands = new HashMap<>();
    private int asked;
    private boolean isOver;

    /** Takes over the stored run if that has hosts left, or else begins one over all hosts that are up. */
    MaintenanceNight(SimCluster cluster, Act.Maintenance act) {
        this.cluster = cluster;
        this.kernel = cluster.world().kernel();
        this.act = act;
        this.terms = new MaintenanceTerms(
                DrainPolicy.DEFAULT.withImmovable(act.immovable()), act.reboots(), act.maxFailures(), act.limit());
        cluster.updates().runInTerminal(terms);
        this.name = "runner-" + kernel.now();
        act.killedAfter().ifPresent(life -> after(life.toNanos(), this::kill));
        after(SECOND, this::begin);
    }

    /** Ends the process wherever it is. The record keeps its name. */
    void kill() {
        isOver = true;
    }

    boolean isOver() {
        return isOver;
    }

    private void begin() {
        List<NodeId> hosts = snapshot() instanceof ClusterSnapshot.Seen seen ? seen.hostsInService() : List.of();
        update(
                last -> (last.pending().isEmpty() ? last.followedBy(hosts) : last)
                        .ledBy(name)
                        .revised(),
                stored -> stored.ifPresentOrElse(this::lead, this::beginAgain));
    }

    /** An operator repeats the command, but not if a host that has failed must be dealt with first. */
    private void beginAgain() {
        boolean hasFailedHost = view().map(MaintenanceState::new)
                .filter(state ->
                        state.run().isBeforeCommand() || state.run().pending().isEmpty())
                .filter(state ->
                        !state.view().settings().updateHistory().suspectHosts().isEmpty()
                                || !state.failedAndDrained().isEmpty())
                .isPresent();
        after(SECOND, hasFailedHost ? this::kill : this::begin);
    }

    private void lead(Maintenance record) {
        giveSignOfLife();
        decide(MaintenanceRun.of(terms, record), StepResult.NONE);
    }

    private void giveSignOfLife() {
        cluster.console()
                .submit(
                        new Request.RunnerLives(context(false), name),
                        answer -> after(MaintenanceLead.SIGN_EVERY.toNanos(), this::giveSignOfLife));
    }

    private void decide(MaintenanceRun run, StepResult result) {
        after(ROUND_TRIP, () -> {
            NextStep.Decided next = NextStep.next(run, new MaintenanceFacts(kernel.now(), result, snapshot()));
            next.notes().forEach(this::note);
            carryOut(next.step(), outcome -> decide(next.run(), outcome));
        });
    }

    private void carryOut(MaintenanceStep step, Consumer<StepResult> then) {
        if (step instanceof MaintenanceStep.Wait || step instanceof MaintenanceStep.Follow) {
            after(SECOND, () -> then.accept(StepResult.NONE));

        } else if (step instanceof MaintenanceStep.Execute execute) {
            poll(execute, then);
        } else if (step instanceof MaintenanceStep.End) {
            note(step.toString());
            update(stored -> stored.releasedBy(name), result -> kill());
        } else {
            StepRequest call =
                    StepRequest.of(step, terms.limit(), this::context).orElseThrow();
            ask(call.request(), call.result(), then);
        }
    }

    private void poll(MaintenanceStep.Execute step, Consumer<StepResult> then) {
        MaintenanceStep.Execute start = new MaintenanceStep.Execute(step.node(), step.task(), true);
        if (step.starts() && commands.putIfAbsent(start, new StepResult.Running()) == null) {
            execute(start, code -> commands.put(start, StepResult.Exited.with(code)));
        }
        after(
                commands.get(start) instanceof StepResult.Running ? SECOND : 0,
                () -> then.accept(commands.getOrDefault(start, new StepResult.NotStarted())));
    }

    private void execute(MaintenanceStep.Execute step, Consumer<Integer> exit) {
        long updateNanos = cluster.updates().updateTime().toNanos();
        cluster.updates().announce(step.node(), step.task());
        if (act.failsOn().contains(step.node())) {
            after(updateNanos, () -> exit.accept(1));
        } else if (step.task() == MaintenanceTask.REBOOT_COMMAND || act.reboots() == Reboots.ALWAYS) {
            if (step.task() == MaintenanceTask.COMMAND) {
                cluster.world().patches().install(step.node(), true);
            }
            cluster.disturb();
            cluster.rebootAsPlanned(step.node());
            exit.accept(0);
        } else {
            boolean needsReboot = act.reboots() == Reboots.ON_REQUEST;
            after(updateNanos, () -> {
                cluster.world().patches().install(step.node(), needsReboot);
                exit.accept(needsReboot ? 3010 : 0);
            });
        }
    }

    /** Passes on the stored record, or empty if the change has failed. */
    private void update(UnaryOperator<Maintenance> change, Consumer<Optional<Maintenance>> then) {
        Optional<Maintenance> stored =
                view().map(view -> view.settings().maintenanceRun().orElse(Maintenance.NONE));
        if (stored.isEmpty()) {
            then.accept(stored);
            return;
        }
        Maintenance next = change.apply(stored.get());
        if (next.equals(stored.get())) {
            then.accept(stored);
        } else {
            ask(
                    new Request.SetMaintenance(context(false), next),
                    done -> StepResult.NONE,
                    result -> then.accept(result instanceof StepResult.Failed ? Optional.empty() : Optional.of(next)));
        }
    }

    private void ask(Request request, Function<AcceptedRequest, StepResult> result, Consumer<StepResult> then) {
        cluster.disturb();
        cluster.console()
                .ask(
                        request,
                        new OperatorConsole.Answers(
                                accepted -> then.accept(result.apply(accepted)),
                                why -> then.accept(new StepResult.Refused(why)),
                                why -> then.accept(new StepResult.Unanswered(why))));
    }

    private Request.Context context(boolean isDryRun) {
        return new Request.Context("operator", "as the scenario says", isDryRun, name + "-" + ++asked);
    }

    private ClusterSnapshot snapshot() {
        return view().map(MaintenanceNight::snapshotOf).orElse(new ClusterSnapshot.Unseen(NOBODY));
    }

    private Optional<ClusterView> view() {
        return cluster.coordinator()
                .filter(agent -> agent.machine().agent().isResponsive())
                .flatMap(agent -> agent.node().seat().view());
    }

    /** The moment is planned, so that no idle time is skipped past it. */
    private void after(long nanos, Runnable action) {
        kernel.plan(kernel.now() + nanos, () -> {
            if (!isOver) {
                action.run();
            }
        });
    }

    private void note(String text) {
        cluster.world().journal().note("  maintenance: " + text);
    }

    /** Goes through the status, as the command and the agent do. */
    static ClusterSnapshot snapshotOf(ClusterView view) {
        return ClusterSnapshots.of(StatusResponses.of(view, subject -> Optional.empty(), Validation.NONE)
                .setCoordinator("somebody")
                .build());
    }
}
