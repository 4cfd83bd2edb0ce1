package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.problem.Fault;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.RequestError;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Takes the actions out of remedies that the cluster would refuse, now or after what their text asks for. It asks the code that decides the requests, so no
 * remedy repeats their conditions. Used by one thread, for one view.
 */
public final class Offers {
    /** Deciding a request may cost a round, and a large failure has a remedy for each VM. Any further action is left out. */
    private static final int QUESTIONS_MAX = 100;

    private final ClusterView view;
    private final Map<Question, Optional<RequestError>> refusals = new HashMap<>();

    private record Question(Action action, boolean isLater) {
        static Question of(Remedy.Step step) {
            return new Question(step.action().orElseThrow(), step.isLater());
        }
    }

    public Offers(ClusterView view) {
        this.view = view;
    }

    /** Returns the steps that can be followed. */
    public Remedy of(Remedy remedy) {
        return new Remedy(remedy.steps().stream().filter(this::isOpen).toList());
    }

    /** A problem whose steps are all refused says what has to come first instead. */
    public Fault of(Fault fault) {
        Remedy all = fault.toDo();
        Remedy open = of(all);
        return fault.withToDo(
                open.isEmpty() && !all.isEmpty()
                        ? instead(Question.of(all.steps().get(0)))
                        : open);
    }

    public Obstacle of(Obstacle obstacle) {
        return obstacle.withRemedy(of(obstacle.remedy()));
    }

    /** Leaves the refusal of a request, or its plan, only the remedies that can be followed. */
    Verdict of(Verdict verdict) {
        if (verdict instanceof Verdict.Refused refused) {
            RequestError error = refused.problem();
            return new Verdict.Refused(
                    error.withRemedies(error.remedies().stream().map(this::of).toList()));
        } else if (verdict instanceof Verdict.Planned planned) {
            return new Verdict.Planned(
                    planned.plan()
                            .withBlocked(planned.plan().blocked().stream()
                                    .map(this::of)
                                    .toList()),
                    planned.effects());
        }
        return verdict;
    }

    private boolean isOpen(Remedy.Step step) {
        Optional<Request> request = step.action().flatMap(ActionRequests::of);
        if (request.isEmpty()) {
            return true;
        }
        Question question = Question.of(step);
        if (!refusals.containsKey(question) && refusals.size() < QUESTIONS_MAX) {
            Optional<Verdict> verdict =
                    step.isLater() ? later(request.get()) : Optional.of(Intake.decide(view, request.get()));
            refusals.put(
                    question,
                    verdict.flatMap(found -> found instanceof Verdict.Refused refused
                            ? Optional.of(refused.problem())
                            : Optional.empty()));
        }
        return Optional.empty().equals(refusals.get(question));
    }

    /** Decides a request as if the operator had switched its host off, or had started its copy. Empty if nothing is against it. */
    private Optional<Verdict> later(Request request) {
        return switch (request) {
            case Request.ConfirmDead confirm -> FencingRequests.refusalOnceOff(view, confirm);
            case Request.FailOverReplicas failover -> Optional.of(ReplicaRequests.answerOnceOff(view, failover));
            case Request.KeepVm keep -> KeepRequests.unknownName(view, keep);
            default -> Optional.of(Intake.decide(view, request));
        };
    }

    private Remedy instead(Question refused) {
        return refusals.getOrDefault(refused, Optional.empty())
                .map(error -> error.remedies().stream()
                        // Nobody has made the request that such a remedy would repeat.
                        .filter(remedy -> remedy.actions().noneMatch(action -> action.kind() == ActionKind.REPEAT))
                        .map(this::of)
                        .reduce(Remedy.of("Drover cannot help yet, because " + error.why()), Remedy::and))
                .orElseGet(() -> Remedy.of("see the remedy of each VM", ActionKind.LIST_VMS));
    }
}
