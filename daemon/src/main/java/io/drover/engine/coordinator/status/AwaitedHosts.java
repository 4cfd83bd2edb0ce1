package io.drover.engine.coordinator.status;

import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The hosts that a problem asks to resume, for a VM that is down or an update that has failed. That matters more than
 * finishing their drains, so the status does not ask for both. Pure.
 */
record AwaitedHosts(Set<String> names) {
    static AwaitedHosts of(List<Fault> problems) {
        return new AwaitedHosts(problems.stream()
                .flatMap(problem -> problem.toDo().actions())
                .filter(action -> action.kind() == ActionKind.RESUME_NODE)
                .map(Action::subject)
                .collect(Collectors.toSet()));
    }

    /** Returns the advice without its drains of these hosts. Its warning stays. */
    Remedy withoutDrain(Remedy advice) {
        return new Remedy(advice.steps().stream()
                .filter(step -> step.action()
                        .filter(action -> action.kind() == ActionKind.DRAIN_NODE && names.contains(action.subject()))
                        .isEmpty())
                .toList());
    }

    /** Returns the problem with a resume in place of another try, if it is the failed drain of one of these hosts. */
    Fault withoutDrain(Fault problem) {
        return problem.kind() == FaultKind.DRAIN_FAILED && names.contains(problem.subject())
                ? problem.withToDo(Remedy.of("to give the drain up", ActionKind.RESUME_NODE, problem.subject()))
                : problem;
    }
}
