package io.drover.sim.shell;

import io.drover.coordination.RecordKey;
import io.drover.engine.coordinator.requests.Request;
import io.drover.model.NodeId;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestException;
import io.drover.node.seat.AcceptedRequest;
import io.drover.sim.world.Machine;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;

/** Sends requests to the coordinator as an operator would, and retries while there is none. */
public final class OperatorConsole {
    private static final long SECOND = 1_000_000_000L;

    /** Attempts, one per second: enough for hosts to boot and elect a coordinator. */
    private static final int ASKS = 90;

    private int shift;

    private final SimCluster cluster;

    /** Exactly one of these is called. The last two get the reason. */
    public record Answers(Consumer<AcceptedRequest> accepted, Consumer<String> refused, Consumer<String> unanswered) {
        private static Answers of(Consumer<String> refusal) {
            return new Answers(accepted -> refusal.accept(""), refusal, refusal);
        }
    }

    OperatorConsole(SimCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Submits a request to the current coordinator, waiting a while for one if necessary.
     *
     * @param answer receives why the request was rejected or not answered; empty if it was accepted
     */
    public void submit(Request request, Consumer<String> answer) {
        ask(request, Answers.of(answer));
    }

    /** Submits a request in the same way, for a caller that goes on with its result. */
    public void ask(Request request, Answers answer) {
        Runnable prepare = request instanceof Request.ForceQuorum ? () -> QuorumRescue.prepare(cluster) : () -> {};
        submit(prepare, coordinator -> request, answer, 0, shift);
    }

    /** Submits a request that the coordinator's agent makes anew at each try. That may throw a {@link RequestException}. */
    public void submit(Function<SimAgent, Request> request, Consumer<String> answer) {
        submit(() -> {}, request, Answers.of(answer), 0, shift);
    }

    /** Stops retrying all pending requests. */
    public void changeShift() {
        shift++;
    }

    private void submit(Runnable prepare, Function<SimAgent, Request> request, Answers answer, int asked, int ofShift) {
        Consumer<String> again = why -> {
            if (asked >= ASKS || ofShift != shift) {
                answer.unanswered().accept(why);
            } else {
                cluster.world().kernel().after(SECOND, () -> submit(prepare, request, answer, asked + 1, ofShift));
            }
        };
        if (ofShift != shift) {
            again.accept("nobody waits for the answer any more");
            return;
        }
        prepare.run();
        Optional<SimAgent> coordinator = cluster.coordinator();
        if (coordinator.isEmpty() || !coordinator.get().machine().agent().isResponsive()) {
            again.accept("nobody coordinates");
            return;
        }
        CompletableFuture<AcceptedRequest> found = CompletableFuture.completedFuture(coordinator.get())
                .thenApply(request)
                .thenCompose(coordinator.get().node().seat()::submit);
        var _ = found.whenComplete((accepted, failure) -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (cause == null) {
                answer.accepted().accept(accepted);
            } else if (cause instanceof RequestException refused
                    && refused.problem().kind() != ErrorKind.NO_COORDINATOR) {
                answer.refused()
                        .accept(refused.problem().what() + ": "
                                + refused.problem().why());
            } else {
                again.accept(String.valueOf(cause.getMessage()));
            }
        });
        cluster.world()
                .kernel()
                .after(10 * SECOND, () -> found.completeExceptionally(new TimeoutException("no answer")));
    }

    /** Describes a node's actual state. */
    public String describe(NodeId node) {
        Machine machine = cluster.machine(node);
        String process = !machine.isPowered()
                ? "has no power"
                : !machine.agent().isRunning()
                        ? "has no agent"
                        : machine.agent().isFrozen() ? "is frozen" : "runs";
        String lease = cluster.agent(node)
                .map(agent -> agent.leaseState() + " in incarnation " + agent.incarnation())
                .orElse("none");
        String stored = cluster.world()
                .ensemble()
                .truth(RecordKey.of(node))
                .map(record -> record.fencing() + " in incarnation " + record.incarnation())
                .orElse("unknown");
        return node + " " + process + ", its lease " + lease + ", its record " + stored;
    }
}
