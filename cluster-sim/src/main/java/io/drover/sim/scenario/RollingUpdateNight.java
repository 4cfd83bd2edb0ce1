package io.drover.sim.scenario;

import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.requests.RollingUpdateOrders;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.engine.update.StepResult;
import io.drover.model.NodeId;
import io.drover.model.update.DrainPolicy;
import io.drover.model.update.Ending;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.RollingUpdateTask;
import io.drover.model.update.RollingUpdateTerms;
import io.drover.model.update.RollingUpdateTerms.Reboots;
import io.drover.model.update.TerminalCommand;
import io.drover.model.update.TerminalRun;
import io.drover.node.seat.AcceptedRequest;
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

/** Stands for one process of {@code drover rolling-update}: runs the commands that the coordinator asks for. */
final class RollingUpdateNight {
    private static final long SECOND = 1_000_000_000L;
    private static final long PAUSE = SECOND / 2;

    private final SimCluster cluster;
    private final Kernel kernel;
    private final Act.RollingUpdate act;
    private final RollingUpdateTerms terms;
    private final String name;
    private final Map<TerminalCommand, TerminalCommand> commands = new HashMap<>();
    private long signedAt;
    private int asked;
    private boolean isOver;

    /** Takes over the stored run if that has hosts left, or else begins one over all hosts that are up. */
    RollingUpdateNight(SimCluster cluster, Act.RollingUpdate act) {
        this.cluster = cluster;
        this.kernel = cluster.world().kernel();
        this.act = act;
        this.terms = new RollingUpdateTerms(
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
        List<NodeId> hosts = view().map(RollingUpdateOrders::defaultOrder).orElse(List.of());
        update(
                last -> (last.pending().isEmpty() ? last.followedBy(hosts) : last)
                        .withMaxUnproven(act.maxFailures())
                        .ledBy(name)
                        .revised(),
                stored -> stored.ifPresentOrElse(this::serve, this::beginAgain));
    }

    /** An operator repeats the command, but not if a host that has failed must be dealt with first. */
    private void beginAgain() {
        boolean hasFailedHost = view().map(RollingUpdateState::new)
                .filter(state ->
                        state.run().isBeforeCommand() || state.run().pending().isEmpty())
                .filter(state ->
                        !state.view().settings().updateHistory().unprovenHosts().isEmpty())
                .isPresent();
        after(SECOND, hasFailedHost ? this::kill : this::begin);
    }

    private void serve(RollingUpdate first) {
        Runnable again = () -> after(PAUSE, () -> serve(first));
        RollingUpdateState state = view().map(RollingUpdateState::new)
                .filter(seen -> seen.run().revision() >= first.revision())
                .orElse(null);
        if (state == null) {
            again.run();
            return;
        }
        Optional<TerminalRun> terminal = state.lead().terminal();
        if (!state.run().runner().equals(name)
                || terminal.flatMap(TerminalRun::ending).isPresent()) {
            note("the terminal ends: " + terminal.flatMap(TerminalRun::ending).orElse(Ending.TAKEN_AWAY));
            update(stored -> stored.releasedBy(name), _ -> kill());
            return;
        }
        List<TerminalCommand> answers =
                terminal.map(run -> run.answers(this::execute)).orElse(List.of());
        if (terminal.isEmpty()
                || !answers.isEmpty()
                || kernel.now() - signedAt >= state.run().signEvery().toNanos()) {
            signedAt = kernel.now();
            cluster.console()
                    .submit(
                            new Request.RunnerLives(
                                    context(false),
                                    name,
                                    Optional.of(TerminalRun.of(terms).withCommands(answers))),
                            _ -> again.run());
        } else {
            again.run();
        }
    }

    private TerminalCommand execute(TerminalCommand taken) {
        if (commands.putIfAbsent(taken, taken) == null) {
            execute(
                    taken,
                    code -> commands.put(
                            taken,
                            taken.exited(code, StepResult.Exited.with(code).text())));
        }
        return commands.getOrDefault(taken, taken);
    }

    private void execute(TerminalCommand step, Consumer<Integer> exit) {
        long updateNanos = cluster.updates().updateTime().toNanos();
        cluster.updates().announce(step.node(), step.task());
        if (act.failsOn().contains(step.node())) {
            after(updateNanos, () -> exit.accept(1));
        } else if (step.task() == RollingUpdateTask.REBOOT_COMMAND || act.reboots() == Reboots.ALWAYS) {
            if (step.task() == RollingUpdateTask.COMMAND) {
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
    private void update(UnaryOperator<RollingUpdate> change, Consumer<Optional<RollingUpdate>> then) {
        Optional<RollingUpdate> stored =
                view().map(view -> view.settings().rollingUpdateRun().orElse(RollingUpdate.NONE));
        if (stored.isEmpty()) {
            then.accept(stored);
            return;
        }
        RollingUpdate next = change.apply(stored.get());
        if (next.equals(stored.get())) {
            then.accept(stored);
        } else {
            ask(
                    new Request.SetRollingUpdate(context(false), next),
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
}
