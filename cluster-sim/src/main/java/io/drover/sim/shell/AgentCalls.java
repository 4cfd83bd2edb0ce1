package io.drover.sim.shell;

import io.drover.engine.coordinator.NodeOrders;
import io.drover.engine.coordinator.requests.Request;
import io.drover.model.NodeId;
import io.drover.model.node.VoterSet;
import io.drover.model.report.GuestReport;
import io.drover.model.report.NodeReport;
import io.drover.model.report.PartialReport;
import io.drover.model.report.ReceivedReports;
import io.drover.model.report.SentReports;
import io.drover.node.port.ReportLine;
import io.drover.node.port.VoterCalls;
import io.drover.sim.kernel.Program;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An agent's calls to other agents over the simulated network. */
final class AgentCalls implements VoterCalls, ReportLine {
    /** Reports that are closer together than this, in nanoseconds, were not sent by a timer. */
    private static final long HASTY = 50_000_000;

    private static final int HASTY_REPEATS_MAX = 500;

    private final SimCluster cluster;
    private final NodeId self;
    private final Program program;

    private List<GuestReport> reported = List.of();
    private long reportedAt;
    private int hastyRepeats;

    private String coordinator = "";
    private SentReports sent = new SentReports();

    /** The agent process that got the last report, and what it has kept of this one's reports. */
    private @Nullable SimAgent receiver;

    private ReceivedReports received = new ReceivedReports();

    AgentCalls(SimCluster cluster, NodeId self, Program program) {
        this.cluster = cluster;
        this.self = self;
        this.program = program;
    }

    static String addressOf(NodeId node) {
        return node + ":7443";
    }

    /** A renewal on a broken way fails. One that is lost otherwise never completes, since the next one follows anyway. */
    @Override
    public CompletionStage<Renewed> renew(String address, Request request, Duration expected) {
        long askedAt = cluster.world().kernel().now();
        CompletableFuture<Renewed> answer =
                cluster.network().carriesRenewals(self, address) ? new CompletableFuture<>() : within(expected);
        cluster.network()
                .renew(
                        self,
                        program,
                        address,
                        (other, reply) -> reply.accept(other.lease()
                                .localVoter()
                                .renew(request)
                                .toRenewed()
                                .at(other.machine().clock().wallTime())
                                .from(new Sender(
                                        other.machine().id(),
                                        cluster.network()
                                                .furtherAddresses(
                                                        other.machine().id()),
                                        other.lease().keeper().furtherPaths()))),
                        (Renewed renewed) -> {
                            if (renewed.granted()) {
                                cluster.network()
                                        .granted(self, address, request.votersVersion(), askedAt, renewed.promised());
                            }
                            answer.complete(renewed);
                        });
        return answer;
    }

    @Override
    public CompletionStage<Duration> revoke(
            String address, NodeId node, long incarnation, long epoch, Duration deadline) {
        CompletableFuture<Duration> answer = within(deadline);
        cluster.network()
                .ask(
                        self,
                        address,
                        (other, reply) -> {
                            var _ = other.lease()
                                    .localVoter()
                                    .revoke(node, incarnation, epoch)
                                    .thenAccept(reply);
                        },
                        answer::complete);
        return answer;
    }

    @Override
    public CompletionStage<Announced> announce(
            String address, VoterSet voters, Map<NodeId, Long> revoked, long epoch, Duration deadline) {
        CompletableFuture<Announced> answer = within(deadline);
        cluster.network()
                .ask(
                        self,
                        address,
                        (other, reply) -> {
                            var _ = other.lease()
                                    .localVoter()
                                    .announce(voters, revoked, epoch)
                                    .thenAccept(answered -> {
                                        cluster.announced(other.machine().id(), answered.version());
                                        reply.accept(answered);
                                    });
                        },
                        answer::complete);
        return answer;
    }

    private <T> CompletableFuture<T> within(Duration deadline) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        program.after(deadline.toNanos(), () -> {
            if (!answer.isDone()) {
                answer.completeExceptionally(new TimeoutException("no answer"));
            }
        });
        return answer;
    }

    @Override
    public void send(String address, NodeReport report, Consumer<NodeOrders> orders) {
        failIfRestless(report);
        if (!address.equals(coordinator)) {
            coordinator = address;
            sent = new SentReports();
        }
        SentReports toThisCoordinator = sent;
        PartialReport partial = sent.next(report);
        cluster.network()
                .ask(
                        self,
                        address,
                        (other, reply) -> receive(other, partial, report, reply),
                        (Optional<NodeOrders> answer) -> answer.ifPresentOrElse(
                                found -> {
                                    toThisCoordinator.acknowledged(report.incarnation(), report.sequence());
                                    orders.accept(found);
                                },
                                toThisCoordinator::forget));
    }

    /**
     * Replies with nothing if the report's base is not known. Unlike a real stream, this network also loses, repeats
     * and reorders single reports.
     */
    private void receive(
            SimAgent other, PartialReport partial, NodeReport whole, Consumer<Optional<NodeOrders>> reply) {
        if (other != receiver) {
            receiver = other;
            received = new ReceivedReports();
        }
        Optional<NodeReport> completed = received.complete(partial);
        if (completed.isEmpty()) {
            reply.accept(Optional.empty());
        } else if (completed.get().equals(whole)) {
            other.node().seat().heard(completed.get()).map(Optional::of).ifPresent(reply);
        } else {
            throw new IllegalStateException(
                    "a partial report became " + completed.get() + " (expected: " + whole + ")");
        }
    }

    /** A report whose answer causes the next one breaks no promise, but keeps two real hosts busy for nothing. */
    private void failIfRestless(NodeReport report) {
        long now = cluster.world().kernel().now();
        hastyRepeats = now - reportedAt < HASTY && report.guests().equals(reported) ? hastyRepeats + 1 : 0;
        reported = report.guests();
        reportedAt = now;
        if (hastyRepeats > HASTY_REPEATS_MAX) {
            throw new IllegalStateException(self + " repeats its report without a pause");
        }
    }
}
