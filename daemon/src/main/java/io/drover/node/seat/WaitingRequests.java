package io.drover.node.seat;

import io.drover.coordination.CommitOutcome;
import io.drover.engine.coordinator.requests.AwaitedOwners;
import io.drover.engine.coordinator.requests.AwaitedReports;
import io.drover.engine.coordinator.requests.Intake;
import io.drover.engine.coordinator.requests.References;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.requests.SeveralVms;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.windows.SignalReport;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The coordinator's FIFO queue of unanswered requests. Requests that need upcoming host reports are deferred. Runs on
 * the node's loop.
 */
final class WaitingRequests {
    private static final int LIMIT = 1_000;
    /** How many times a request is retried after a write conflict. */
    private static final int TRIES = 5;

    /** How long a request waits for host reports. This spans several of them. */
    private static final Duration HOSTS_WORD = Duration.ofSeconds(5);

    /** How much longer the parts of a wish wait, for each part: a host puts one guest after the other under its lease. */
    private static final Duration HOSTS_WORD_PER_PART = Duration.ofMillis(100);

    /** How long a request waits for the possible owners of roles. The web UI gives up on an answer after 18 s. */
    private static final Duration OWNERS_READ = Duration.ofSeconds(15);

    /** Requests that follow each other this closely, such as a preview and its command, share one reading. */
    private static final Duration INQUIRY_SHARED = Duration.ofSeconds(10);

    private final Deque<Waiting> queue = new ArrayDeque<>();
    private final List<Waiting> aside = new ArrayList<>();
    private Optional<Instant> inquiredAt = Optional.empty();

    /**
     * A queued request.
     *
     * @param arrivedAt from when its waits for host reports count
     * @param tries the number of write conflicts so far
     * @param parts how many parts of a wish about several VMs came together, including this one; 0 if it is no such part
     */
    record Waiting(
            Request request, CompletableFuture<AcceptedRequest> answer, Instant arrivedAt, int tries, int parts) {

        boolean isPart() {
            return parts > 0;
        }

        /** Returns the time from which the request is decided without the reports that it lacks. */
        private Instant reportsDueAt() {
            return arrivedAt.plus(HOSTS_WORD).plus(HOSTS_WORD_PER_PART.multipliedBy(Math.max(0, parts - 1)));
        }
    }

    /** Queues a request, or refuses it and returns false if the queue is full. */
    boolean add(Request request, CompletableFuture<AcceptedRequest> answer, Instant now, int parts) {
        if (queue.size() + aside.size() >= LIMIT) {
            answer.completeExceptionally(new RequestException(RequestError.of(
                    ErrorKind.REFUSED,
                    "the request is not accepted",
                    LIMIT + " other requests are waiting",
                    "try again in a few seconds")));
            return false;
        }
        queue.add(new Waiting(request, answer, now, 0, parts));
        return true;
    }

    /** Returns whether a request can be decided now. */
    boolean hasNext() {
        return !queue.isEmpty();
    }

    /** Removes and returns the next request. */
    Optional<Waiting> next() {
        return Optional.ofNullable(queue.poll());
    }

    /** Returns the parts of wishes about several VMs that are next in the queue, and leaves them there. */
    List<Request> nextParts() {
        return queue.stream().takeWhile(Waiting::isPart).map(Waiting::request).toList();
    }

    /** Removes and returns the next request, if it is such a part. */
    Optional<Waiting> nextPart() {
        return queue.isEmpty() || !queue.element().isPart() ? Optional.empty() : next();
    }

    /** Requeues a request at the front. */
    private void tryAgain(Waiting waiting) {
        queue.addFirst(
                new Waiting(waiting.request, waiting.answer, waiting.arrivedAt, waiting.tries + 1, waiting.parts));
    }

    List<Request> aside() {
        return aside.isEmpty()
                ? List.of()
                : aside.stream().map(Waiting::request).toList();
    }

    /** Moves deferred requests to the back of the queue. */
    void takeUpAgain() {
        queue.addAll(aside);
        aside.clear();
    }

    boolean isEmpty() {
        return queue.isEmpty() && aside.isEmpty();
    }

    void refuseAll(RequestException why) {
        takeUpAgain();
        List<Waiting> unanswered = List.copyOf(queue);
        queue.clear();
        unanswered.forEach(waiting -> waiting.answer.completeExceptionally(why));
    }

    /**
     * Decides a request. Returns the verdict if it has to be stored first; {@link #conclude} then answers it.
     *
     * @param stepDown lets another node coordinate, for the given reason
     */
    Optional<Verdict.Accepted> decide(Waiting waiting, ClusterView view, Instant now, Consumer<String> stepDown) {
        Request request = References.resolve(view, waiting.request());
        if (awaitsOwners(view, request, waiting.arrivedAt(), now)
                || (waiting.isPart() && SeveralVms.follows(view, request, aside()))
                || (now.isBefore(waiting.reportsDueAt()) && AwaitedReports.isAwaited(view, request))) {
            aside.add(new Waiting(request, waiting.answer, waiting.arrivedAt, waiting.tries, waiting.parts));
            return Optional.empty();
        }
        Verdict verdict = Intake.answer(view, request);
        if (verdict instanceof Verdict.Refused refused) {
            waiting.answer().completeExceptionally(new RequestException(refused.problem()));
        } else if (verdict instanceof Verdict.ForNextCoordinator next) {
            stepDown.accept(next.why());
            waiting.answer().completeExceptionally(noCoordinator("another node is becoming the coordinator"));
        } else if (verdict instanceof Verdict.Planned planned) {
            waiting.answer().complete(new AcceptedRequest(Optional.empty(), planned.plan(), planned.effects()));
        } else if (verdict instanceof Verdict.Accepted accepted) {
            if (!accepted.proposal().puts().isEmpty()) {
                return Optional.of(accepted);
            }
            waiting.answer().complete(answerOf(accepted));
        }
        return Optional.empty();
    }

    /** Begins an inquiry if the request needs one, and returns whether a host has yet to answer that inquiry. */
    private boolean awaitsOwners(ClusterView view, Request request, Instant arrivedAt, Instant now) {
        List<SignalReport> readings = AwaitedOwners.readingsFor(view, request);
        if (readings.isEmpty() || !now.isBefore(arrivedAt.plus(OWNERS_READ))) {
            return false;
        }
        if (inquiredAt.filter(at -> at.isAfter(arrivedAt.minus(INQUIRY_SHARED))).isEmpty()) {
            inquiredAt = Optional.of(now);
        }
        return !readings.stream().flatMap(reading -> reading.inquiry().stream()).allMatch(inquiry()::equals);
    }

    /** Returns the {@linkplain ReadingOrder#inquiry inquiry} that agents are to answer. */
    String inquiry() {
        return inquiredAt.map(Instant::toString).orElse("");
    }

    static RequestException noCoordinator(String why) {
        return new RequestException(RequestError.of(
                ErrorKind.NO_COORDINATOR,
                "the cluster cannot take requests now",
                why,
                Remedy.of("try again in a few seconds"),
                Remedy.of(ActionKind.SHOW_STATUS)));
    }

    void conclude(Waiting waiting, Verdict.Accepted accepted, CommitOutcome outcome) {
        switch (outcome) {
            case CommitOutcome.Committed _ -> waiting.answer().complete(answerOf(accepted));
            case CommitOutcome.Conflict _ when waiting.tries() < TRIES -> tryAgain(waiting);
            case CommitOutcome.TooLarge tooLarge ->
                waiting.answer()
                        .completeExceptionally(new RequestException(RequestError.of(
                                ErrorKind.USAGE,
                                "the request is refused",
                                tooLarge.text(),
                                "split the request into smaller ones")));
            case CommitOutcome.Unknown unknown ->
                waiting.answer()
                        .completeExceptionally(noCoordinator("it is unknown whether the request was stored ("
                                + unknown.text() + "); repeating it is safe"));
            default -> waiting.answer().completeExceptionally(noCoordinator("another node has become the coordinator"));
        }
    }

    private static AcceptedRequest answerOf(Verdict.Accepted accepted) {
        return new AcceptedRequest(accepted.operation(), accepted.plan(), accepted.effects());
    }
}
