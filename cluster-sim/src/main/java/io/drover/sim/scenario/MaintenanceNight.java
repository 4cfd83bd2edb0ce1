package io.drover.sim.scenario;

import io.drover.api.StatusResponses;
import io.drover.cli.MaintenanceChecks;
import io.drover.engine.coordinator.requests.Intake;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.engine.coordinator.status.Validation;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.DrainPolicy;
import io.drover.model.FailbackMode;
import io.drover.model.Immovable;
import io.drover.model.NodeId;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.OperationState;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.shell.SimCluster;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Plays {@code drover maintenance run --reboots} in virtual time. The command itself blocks, so its stages are repeated
 * here; whether the run may go on is decided by the same {@link MaintenanceChecks}.
 */
final class MaintenanceNight {
    private static final long SECOND = 1_000_000_000L;

    private final SimCluster cluster;
    private final Immovable immovable;
    private final BiConsumer<Act.Command, Consumer<String>> commands;
    private final Deque<NodeId> hosts = new ArrayDeque<>();
    private boolean isOver;

    /** Begins a run over all hosts. The commands' answers are refusals, or empty. */
    MaintenanceNight(SimCluster cluster, Immovable immovable, BiConsumer<Act.Command, Consumer<String>> commands) {
        this.cluster = cluster;
        this.immovable = immovable;
        this.commands = commands;
        cluster.plan().nodes().stream().filter(node -> !node.isWitness()).forEach(node -> hosts.add(node.id()));
        nextHost();
    }

    void cancel() {
        isOver = true;
    }

    boolean isOver() {
        return isOver;
    }

    private void nextHost() {
        NodeId host = hosts.poll();
        isOver |= host == null;
        if (host != null) {
            await(
                    status -> MaintenanceChecks.lackOfQuorum(status, host.value())
                            .or(() -> MaintenanceChecks.lackOfRoom(status, host.value(), () -> staying(host))),
                    status -> drain(host, status));
        }
    }

    private Set<String> staying(NodeId host) {
        Request dryRun = new Request.Drain(
                new Request.Context("operator", "", true, ""),
                host,
                Optional.empty(),
                Optional.empty(),
                DrainPolicy.DEFAULT);
        return Intake.answer(view().orElseThrow(), dryRun) instanceof Verdict.Planned planned
                ? planned.plan().blocked().stream()
                        .map(vm -> vm.vm().orElseThrow().value())
                        .collect(Collectors.toSet())
                : Set.of();
    }

    private void drain(NodeId host, GetStatusResponse status) {
        if (MaintenanceChecks.node(status, host.value()).getState() != NodeState.NODE_STATE_UP) {
            nextHost();
            return;
        }
        commands.accept(new Act.Drain(host, Optional.empty(), Optional.empty(), false, immovable), refusal -> {
            if (refusal.isEmpty()) {
                await(now -> operationOn(host, now), now -> work(host, now));
            } else {
                nextHost();
            }
        });
    }

    private void work(NodeId host, GetStatusResponse drained) {
        if (MaintenanceChecks.node(drained, host.value()).getDrainStatus()
                != io.drover.proto.v1.DrainStatus.DRAIN_STATUS_COMPLETED) {
            resume(host);
            return;
        }
        await(status -> MaintenanceChecks.lackOfQuorum(status, host.value()), status -> {
            NodeStatus node = MaintenanceChecks.node(status, host.value());
            if (MaintenanceChecks.lackOfRoom(status, host.value(), Set::of).isPresent()) {
                hosts.push(host);
                resume(host);
            } else if (node.getState() == NodeState.NODE_STATE_UP) {
                nextHost();
            } else {
                cluster.rebootAsPlanned(host);
                await(now -> MaintenanceChecks.absence(now, host.value(), node.getIncarnation()), now -> resume(host));
            }
        });
    }

    private void resume(NodeId host) {
        commands.accept(
                new Act.Resume(host, FailbackMode.IMMEDIATE),
                refusal -> await(status -> operationOn(host, status), status -> nextHost()));
    }

    /** A drain's end reaches its node's record a moment later. */
    private static Optional<String> operationOn(NodeId host, GetStatusResponse status) {
        boolean isBusy = MaintenanceChecks.node(status, host.value()).getDrainStatus()
                        == io.drover.proto.v1.DrainStatus.DRAIN_STATUS_IN_PROGRESS
                || status.getOperationsList().stream()
                        .anyMatch(operation -> operation.getNode().equals(host.value())
                                && operation.getState() == OperationState.OPERATION_STATE_RUNNING);
        return isBusy ? Optional.of("an operation runs") : Optional.empty();
    }

    /** Looks at the status each second. That is planned, so that no idle time is skipped past it. */
    private void await(Function<GetStatusResponse, Optional<String>> missing, Consumer<GetStatusResponse> then) {
        Kernel kernel = cluster.world().kernel();
        if (!isOver) {
            kernel.plan(
                    kernel.now() + SECOND,
                    () -> view().map(view -> StatusResponses.of(view, name -> Optional.empty(), Validation.NONE)
                                    .setCoordinator("somebody")
                                    .build())
                            .filter(status -> !isOver && missing.apply(status).isEmpty())
                            .ifPresentOrElse(then, () -> await(missing, then)));
        }
    }

    private Optional<ClusterView> view() {
        return cluster.coordinator()
                .filter(agent -> agent.machine().agent().isResponsive())
                .flatMap(agent -> agent.node().seat().view());
    }
}
