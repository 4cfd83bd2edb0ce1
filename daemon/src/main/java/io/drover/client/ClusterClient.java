package io.drover.client;

import io.drover.model.problem.RefusalCode;
import io.drover.platform.messages.Times;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import io.drover.proto.v1.AccessServiceGrpc;
import io.drover.proto.v1.ClusterHealth;
import io.drover.proto.v1.ClusterServiceGrpc.ClusterServiceBlockingStub;
import io.drover.proto.v1.GetStatusRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.Problem;
import io.drover.proto.v1.ProblemKind;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.VmResults;
import io.drover.proto.v1.VmSelection;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import io.grpc.InsecureChannelCredentials;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls the cluster through whichever agent answers, and remembers that agent. Use from one thread only, except for
 * {@link #close}.
 */
public final class ClusterClient implements AutoCloseable {
    private static final String SILENT = "no answer within 2 s";
    private static final Duration CONNECT = Duration.ofSeconds(2);
    private static final Duration LAST_CHANCE = Duration.ofSeconds(3);
    private static final Duration READ_TRY = Duration.ofSeconds(5);

    /** The default per-agent timeout for a change. */
    public static final Duration WRITE_TRY = Duration.ofSeconds(10);

    private static final Duration STREAM_WINDOW = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofMillis(250);

    private final List<AgentConnection> connections = new ArrayList<>();
    private final String origin;
    private final boolean hasCredentials;
    private final Duration timeout;
    private final Consumer<String> notes;
    private final CountDownLatch closed = new CountDownLatch(1);
    private int current;

    /**
     * Creates a client without connecting.
     *
     * @param timeout how long a change waits for a coordinator, and a watch for its agent to come back
     * @param notes receives a message when a watch switches to another agent
     */
    public ClusterClient(AgentList agents, Duration timeout, Consumer<String> notes) {
        agents.agents().forEach(agent -> connections.add(new AgentConnection(agent, agents.credentials())));
        this.origin = agents.origin();
        this.hasCredentials = !(agents.credentials() instanceof InsecureChannelCredentials);
        this.timeout = timeout;
        this.notes = notes;
    }

    /**
     * Returns the status, preferably from an agent that knows a coordinator.
     *
     * @throws CommandException if no agent answers
     */
    public GetStatusResponse status() {
        return status(GetStatusRequest.getDefaultInstance());
    }

    /** Like {@link #status()}, but the answer may lack all VMs with other names. */
    public GetStatusResponse statusOf(String... vms) {
        return status(GetStatusRequest.newBuilder()
                .setOnly(VmSelection.newBuilder().addAllNames(List.of(vms)))
                .build());
    }

    private GetStatusResponse status(GetStatusRequest request) {
        List<Problem> problems = new ArrayList<>();
        return round(
                        stub -> stub.getStatus(request),
                        READ_TRY,
                        problems,
                        status -> status.getHealth() != ClusterHealth.CLUSTER_HEALTH_NO_COORDINATOR)
                .orElseThrow(() -> failure(problems, false));
    }

    /**
     * Makes a read-only call, trying each agent once.
     *
     * @throws CommandException if the call is refused or no agent can answer it
     */
    public <T> T read(Function<ClusterServiceBlockingStub, T> call) {
        return read(call, READ_TRY);
    }

    /** Like {@link #read(Function)}, with another limit for each agent. */
    public <T> T read(Function<ClusterServiceBlockingStub, T> call, Duration within) {
        List<Problem> problems = new ArrayList<>();
        return round(call, within, problems, answer -> true).orElseThrow(() -> failure(problems, false));
    }

    /**
     * Makes a mutating call. While there is no coordinator, retries for up to {@code timeout}. Every attempt must
     * carry the same request ID.
     *
     * @throws CommandException if the call is refused or no agent can answer it
     */
    public <T> T write(Function<ClusterServiceBlockingStub, T> call) {
        return write(call, WRITE_TRY);
    }

    /**
     * Like {@link #write(Function)}, with a custom timeout.
     *
     * @param within the per-agent timeout, capped at {@code timeout}
     * @throws CommandException if the call is refused or no agent can answer it
     */
    public <T> T write(Function<ClusterServiceBlockingStub, T> call, Duration within) {
        Deadline end = MonotonicClock.SYSTEM.in(timeout);
        while (true) {
            List<Problem> problems = new ArrayList<>();
            Optional<T> answer = round(call, shorter(within, timeout), problems, any -> true);
            if (answer.isPresent()) {
                return answer.get();
            }
            CommandException failure = failure(problems, true);
            if (failure.code() == ExitCode.UNREACHABLE || end.isOver()) {
                throw failure;
            }
            pause();
        }
    }

    /**
     * Makes a request about several VMs, and repeats it until all results are there.
     *
     * @param progress told how many VMs are done, while some are not
     */
    public VmResults writeForVms(RequestContext context, VmsCall call, IntConsumer progress) {
        Supplier<RequestContext> tries = triesOf(context);
        VmResults.Builder all = VmResults.newBuilder();
        while (true) {
            VmResults next = write(stub -> call.make(stub, tries.get(), all.getResultsCount()));
            all.mergeFrom(next);
            if (all.getResultsCount() >= all.getTotal()) {
                return all.build();
            } else if (all.getDone() < all.getTotal()) {
                progress.accept(all.getDone());
            }
        }
    }

    /** One call of a request about several VMs. */
    public interface VmsCall {
        /** Makes the call, and leaves out so many results. */
        VmResults make(ClusterServiceBlockingStub stub, RequestContext context, int skip);
    }

    /** Returns the context for each try of a request. All but the first say how long ago that was. */
    public static Supplier<RequestContext> triesOf(RequestContext context) {
        AtomicBoolean isRetry = new AtomicBoolean();
        long first = MonotonicClock.SYSTEM.nanos();
        return () -> isRetry.getAndSet(true)
                ? context.toBuilder()
                        .setRetryAfter(Times.toProto(MonotonicClock.SYSTEM.since(first)))
                        .build()
                : context;
    }

    /** Calls a method that is not known at compile time. */
    public static <Q, R> R call(ClusterServiceBlockingStub stub, MethodDescriptor<Q, R> method, Q request) {
        return ClientCalls.blockingUnaryCall(stub.getChannel(), method, stub.getCallOptions(), request);
    }

    /**
     * Follows a stream, switching to another agent when one is lost.
     *
     * @param open opens the stream; called again after each loss, and every 30 seconds to detect a frozen agent
     * @param more receives each message; returns false to end the stream
     * @throws CommandException if the call is refused, or no agent is available within {@code timeout}
     */
    public <T> void follow(Function<ClusterServiceBlockingStub, Iterator<T>> open, Predicate<T> more) {
        Deadline silence = MonotonicClock.SYSTEM.in(timeout);
        while (true) {
            AgentConnection connection = connections.get(current);
            Follower<T> follower = new Follower<>(more);
            List<Problem> problems = new ArrayList<>();
            attempt(connection, stub -> follower.run(open.apply(stub)), STREAM_WINDOW, CONNECT, problems);
            if (follower.ended) {
                return;
            }
            if (problems.isEmpty()) {
                problems.add(unreachable(connection, "the agent ended the stream"));
            }
            boolean windowPassed = problems.get(0).getKind() == ProblemKind.PROBLEM_KIND_FAILED;
            if (follower.heard || windowPassed) {
                silence = MonotonicClock.SYSTEM.in(timeout);
            } else if (silence.isOver()) {
                throw failure(problems, false);
            }
            if (windowPassed && follower.heard) {
                continue;
            }
            current = (current + 1) % connections.size();
            if (!windowPassed) {
                tellOfLoss(connection, follower.heard);
                pause();
            }
        }
    }

    /**
     * Makes a long call that must not be repeated, to the agent that has answered last.
     *
     * @return empty if that agent is lost
     * @throws CommandException if the call is refused
     */
    public <T> Optional<T> once(Function<ClusterServiceBlockingStub, T> call, Duration limit) {
        return attempt(connections.get(current), call, limit, CONNECT, new ArrayList<>());
    }

    /** Returns whether calls use TLS, as those to a closed cluster do. */
    public boolean hasCredentials() {
        return hasCredentials;
    }

    /** Returns the service for certificates and tokens of the same agent, with the same deadline. */
    public static AccessServiceGrpc.AccessServiceBlockingStub access(ClusterServiceBlockingStub stub) {
        return AccessServiceGrpc.newBlockingStub(stub.getChannel())
                .withDeadline(stub.getCallOptions().getDeadline());
    }

    @Override
    public void close() {
        closed.countDown();
        connections.forEach(AgentConnection::close);
    }

    private static final class Follower<T> {
        private final Predicate<T> more;
        private boolean heard;
        private boolean ended;

        Follower(Predicate<T> more) {
            this.more = more;
        }

        Boolean run(Iterator<T> messages) {
            while (messages.hasNext()) {
                heard = true;
                if (!more.test(messages.next())) {
                    ended = true;
                    return true;
                }
            }
            return false;
        }
    }

    private void tellOfLoss(AgentConnection lost, boolean wasHeard) {
        if (wasHeard) {
            notes.accept("lost contact with agent " + lost.address() + ", continuing with "
                    + connections.get(current).address());
        }
    }

    /**
     * Tries the agents in turn. If none answers and some did not even connect, makes a final pass with a shared connect
     * timeout, because this machine may be the slow one.
     *
     * @param best whether an answer is good enough to skip the other agents
     */
    private <T> Optional<T> round(
            Function<ClusterServiceBlockingStub, T> call, Duration limit, List<Problem> problems, Predicate<T> best) {
        Optional<T> answer = pass(call, limit, CONNECT, problems, best);
        if (answer.isEmpty()
                && problems.stream().anyMatch(problem -> problem.getCode().equals(RefusalCode.NO_CONNECTION.label()))) {
            problems.clear();
            answer = pass(call, limit, LAST_CHANCE.dividedBy(connections.size()), problems, best);
        }
        return answer;
    }

    private <T> Optional<T> pass(
            Function<ClusterServiceBlockingStub, T> call,
            Duration limit,
            Duration connect,
            List<Problem> problems,
            Predicate<T> best) {
        Optional<T> secondBest = Optional.empty();
        int first = current;
        for (int i = 0; i < connections.size(); i++) {
            int index = (first + i) % connections.size();
            Optional<T> answer = attempt(connections.get(index), call, limit, connect, problems);
            if (answer.filter(best).isPresent()) {
                current = index;
                return answer;
            }
            if (secondBest.isEmpty() && answer.isPresent()) {
                current = index;
                secondBest = answer;
            }
        }
        return secondBest;
    }

    /** Calls one agent. Records the problem and returns empty if another agent is worth trying. */
    private <T> Optional<T> attempt(
            AgentConnection connection,
            Function<ClusterServiceBlockingStub, T> call,
            Duration limit,
            Duration connect,
            List<Problem> problems) {
        try {
            Optional<ClusterServiceBlockingStub> stub = connection.stub(connect);
            if (stub.isEmpty()) {
                problems.add(unreachable(connection, SILENT).toBuilder()
                        .setCode(RefusalCode.NO_CONNECTION.label())
                        .build());
                return Optional.empty();
            }
            return Optional.of(call.apply(stub.get().withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS)));
        } catch (StatusRuntimeException e) {
            Problem problem = CallFailures.of(e, connection.address());
            if (!CallFailures.worthAnotherTry(e, problem)) {
                throw CommandException.of(problem);
            }
            if (!CallFailures.silent(e)) {
                connection.drop();
            }
            problems.add(problem);
            return Optional.empty();
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private CommandException failure(List<Problem> problems, boolean isChange) {
        @Nullable Problem worst = null;
        StringBuilder contacts = new StringBuilder();
        for (Problem problem : problems) {
            if (problem.getKind() != ProblemKind.PROBLEM_KIND_UNREACHABLE) {
                worst = worst == null || problem.getKind() == ProblemKind.PROBLEM_KIND_NO_COORDINATOR ? problem : worst;
            }
            contacts.append(contacts.length() == 0 ? "" : "\n")
                    .append(problem.getWhat())
                    .append(": ")
                    .append(problem.getWhy());
        }
        if (worst == null) {
            return CommandException.of(
                    ExitCode.UNREACHABLE,
                    "no agent could be reached",
                    contacts + "\nthe list comes from " + origin,
                    "check that the agents are running and are reachable from this machine",
                    "specify other agents with --agents HOST:PORT,...",
                    "a secured cluster requires valid credentials: put the path of your credentials file in "
                            + AgentList.CREDENTIALS_VARIABLE);
        }
        if (worst.getKind() == ProblemKind.PROBLEM_KIND_FAILED && !isChange) {
            return CommandException.of(
                    ExitCode.FAILED,
                    worst.getWhat(),
                    "the agent or its host is overloaded or unresponsive",
                    "try again, or ask another agent with --agents HOST:PORT");
        } else if (worst.getKind() == ProblemKind.PROBLEM_KIND_FAILED) {
            return CommandException.of(
                    ExitCode.FAILED,
                    worst.getWhat(),
                    "the requested change may or may not have been made",
                    "check the result with: drover status, drover op list",
                    "allow more time with --timeout");
        }
        return CommandException.of(worst);
    }

    private static Problem unreachable(AgentConnection connection, String why) {
        return Problem.newBuilder()
                .setKind(ProblemKind.PROBLEM_KIND_UNREACHABLE)
                .setWhat("agent " + connection.address())
                .setWhy(why)
                .build();
    }

    private void pause() {
        try {
            if (closed.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS)) {
                throw interrupted();
            }
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private static CommandException interrupted() {
        Thread.currentThread().interrupt();
        return CommandException.of(ExitCode.FAILED, "the command was interrupted", "");
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
