package io.drover.sim.scenario;

import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationState;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.Purpose;
import io.drover.model.operation.StepState;
import io.drover.model.settings.FailbackMode;
import io.drover.model.update.Immovable;
import io.drover.model.vm.MoveKind;
import io.drover.proto.v1.RequestContext;
import io.drover.sim.checks.Checks;
import io.drover.sim.checks.Violation;
import io.drover.sim.kernel.Dice;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.shell.OperatorConsole;
import io.drover.sim.shell.SimCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Puts previews to the test: a cluster that has recovered empties a host and brings its VMs back. Nothing fails and nobody
 * else asks for anything, so each request must do what its preview said.
 */
final class LastRequests {
    private static final long SECOND = 1_000_000_000L;

    /** Longer than the slowest guest of any history takes to move or to shut down. */
    private static final long LIMIT = 2 * 3600 * SECOND;

    /** An agent reads the configurations of its VMs once a minute, and then has to record them. */
    private static final long SETTLED = 65 * SECOND;

    /** A cluster is unchanged only once its hosts have polled and reported what the last operation left. */
    private static final long REPORTED = 3 * SECOND;

    private static final String NAME = "previews are true";

    private final SimCluster cluster;
    private final Kernel kernel;
    private final Checks checks;
    private final Stage stage;

    LastRequests(SimCluster cluster, Checks checks, Stage stage) {
        this.cluster = cluster;
        this.kernel = cluster.world().kernel();
        this.checks = checks;
        this.stage = stage;
    }

    /** Makes the requests that the dice pick, and returns the promises that were broken. */
    List<Violation> play(Dice dice) {
        cluster.runUntil(kernel.now() + SETTLED, checks::isBroken);
        List<NodeId> hosts = view().stream()
                .flatMap(view -> view.nodes().keySet().stream()
                        .filter(node -> !view.vms().on(node).isEmpty()))
                .toList();
        if (hosts.isEmpty() || checks.isBroken()) {
            return checks.violations();
        }
        NodeId host = hosts.get(dice.below(hosts.size()));
        List<Immovable> ways = List.of(Immovable.values());
        Immovable immovable = dice.chance(0.5) ? Immovable.FAIL : ways.get(dice.below(ways.size()));
        Act.Command emptying = dice.chance(0.2)
                ? new Act.Evacuate(host)
                : new Act.Drain(host, Optional.empty(), Optional.empty(), dice.chance(0.2), immovable);
        Optional<String> untruth = untruth(emptying).or(() -> untruth(new Act.Resume(host, FailbackMode.IMMEDIATE)));
        return untruth.isEmpty() || checks.isBroken()
                ? checks.violations()
                : List.of(new Violation(NAME, kernel.now(), untruth.get()));
    }

    /** Previews a command, carries it out, and describes the first difference. */
    private Optional<String> untruth(Act.Command command) {
        if (!await(this::isAtRest)) {
            return Optional.empty();
        }
        cluster.runUntil(kernel.now() + REPORTED, checks::isBroken);
        Optional<Plan> preview = preview(command);
        int answered = stage.answers().size();
        Set<OperationId> earlier = operations().map(Operation::id).collect(Collectors.toSet());
        stage.perform(command);
        if (!await(() -> stage.answers().size() > answered)) {
            return Optional.of(command + " got no answer");
        }
        checks.tally().judged(NAME);
        String refusal = stage.answers().get(answered).refusal();
        if (preview.isPresent() != refusal.isEmpty()) {
            return Optional.of(command
                    + (refusal.isEmpty()
                            ? " was refused only in its preview"
                            : " was refused only in earnest: " + refusal));
        }
        Supplier<Optional<Operation>> ended = () -> operations()
                .filter(operation -> !earlier.contains(operation.id()) && operation.purpose() == Purpose.REQUEST)
                .filter(operation -> operation.state().isFinal())
                .findFirst();
        return preview.flatMap(plan -> await(() -> ended.get().isPresent())
                ? difference(plan, ended.get().orElseThrow())
                : Optional.of(command + " does not end"));
    }

    /** Returns empty if the preview is a refusal. */
    private Optional<Plan> preview(Act.Command command) {
        RequestContext dryRun =
                RequestContext.newBuilder().setActor("operator").setDryRun(true).build();
        CompletableFuture<Optional<Plan>> answer = new CompletableFuture<>();
        Consumer<String> none = why -> answer.complete(Optional.empty());
        cluster.disturb();
        cluster.console()
                .ask(
                        OperatorCall.of(command, dryRun).decoded(),
                        new OperatorConsole.Answers(
                                accepted -> answer.complete(Optional.of(accepted.plan())), none, none));
        cluster.runUntil(kernel.now() + LIMIT, answer::isDone);
        Optional<Plan> plan = answer.getNow(Optional.empty());
        cluster.world().journal().note("* the preview of " + command + " is " + plan);
        return plan;
    }

    private static Optional<String> difference(Plan plan, Operation done) {
        // Such a drain's preview says that it stops no guest.
        boolean stopsNone = done.isRequestedDrain() && !plan.blocked().isEmpty();
        Map<VmId, String> previewed = plan.moves().stream()
                .filter(move -> done.node().equals(Optional.of(done.emptiesNode() ? move.source() : move.target())))
                .filter(move -> move.kind() == MoveKind.LIVE || !stopsNone)
                .collect(Collectors.toMap(Plan.Move::vm, move -> move.kind() + " to " + move.target()));
        Map<VmId, String> moved = done.steps().stream()
                .filter(step -> step.state() == StepState.DONE && step.attempts() > 0 && !step.isKept())
                .collect(Collectors.toMap(
                        OperationStep::vm,
                        step -> step.kind() + " to "
                                + step.target().map(NodeId::value).orElse("nowhere")));
        boolean failsAsPreviewed =
                !done.emptiesNode() || plan.blocked().isEmpty() == (done.state() == OperationState.COMPLETED);
        return previewed.equals(moved) && failsAsPreviewed
                ? Optional.empty()
                : Optional.of(done.kind() + " " + done.id() + " was previewed with the moves "
                        + new TreeMap<>(previewed) + " and " + plan.blocked().size() + " obstacles, and made "
                        + new TreeMap<>(moved) + ": " + done.message());
    }

    private boolean isAtRest() {
        return view().isPresent()
                && operations().allMatch(operation -> operation.state().isFinal());
    }

    private boolean await(BooleanSupplier isOver) {
        long end = kernel.now() + LIMIT;
        while (!isOver.getAsBoolean() && !checks.isBroken() && kernel.now() < end) {
            cluster.runUntil(kernel.now() + SECOND, checks::isBroken);
        }
        return isOver.getAsBoolean();
    }

    private Stream<Operation> operations() {
        return view().stream().flatMap(view -> view.operations().values().stream());
    }

    private Optional<ClusterView> view() {
        return cluster.coordinator().flatMap(agent -> agent.node().seat().view());
    }
}
