package io.drover.sim.checks;

import io.drover.engine.coordinator.requests.ActionRequests;
import io.drover.engine.coordinator.requests.Intake;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.engine.coordinator.scheduling.targets.ReplicaRules;
import io.drover.engine.coordinator.status.Diagnosis;
import io.drover.engine.coordinator.status.Validation;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultRemedy;
import io.drover.model.problem.Obstacle;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.vm.VmRecord;
import io.drover.sim.shell.SimCluster;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cluster accepts each action that its status offers, and no two problems ask for opposite things. Times are in
 * nanoseconds.
 */
final class OffersAreAccepted extends Invariant {
    private static final long POLL_EVERY = 5_000_000_000L;

    private static final Map<ActionKind, ActionKind> OPPOSITES = Map.of(
            ActionKind.START_VM, ActionKind.REMOVE_VM,
            ActionKind.RESUME_NODE, ActionKind.DRAIN_NODE,
            ActionKind.DRAIN_NODE, ActionKind.CONFIRM_DEAD);

    /** Time alone changes few offers, and the status is costly. */
    private static final Duration WITHOUT_NEWS = Duration.ofSeconds(30);

    private long lookedAt;
    private Optional<ClusterView> checked = Optional.empty();

    OffersAreAccepted(SimCluster cluster, Judgements judgements) {
        super("offered actions are accepted", cluster, judgements);
    }

    @Override
    void poll(long now) {
        if (now - lookedAt >= POLL_EVERY) {
            lookedAt = now;
            cluster.coordinator()
                    .flatMap(agent -> agent.node().seat().view())
                    .filter(this::isDue)
                    .ifPresent(this::check);
        }
    }

    private boolean isDue(ClusterView view) {
        return checked.filter(last -> view.saysTheSameAs(last)
                        && view.findings().equals(last.findings())
                        && view.now().isBefore(last.now().plus(WITHOUT_NEWS)))
                .isEmpty();
    }

    private void check(ClusterView view) {
        checked = Optional.of(view);
        Diagnosis status = Diagnosis.of(view, Validation.NONE, vm -> Optional.empty());
        List<Fault> faults = Stream.concat(status.problems().stream(), status.news().stream())
                .toList();
        List<Remedy> remedies = Stream.of(
                        faults.stream().map(Fault::toDo).toList(),
                        status.vmRemedies().values(),
                        status.nodeRemedies().values(),
                        status.advice())
                .<Remedy>flatMap(Collection::stream)
                .distinct()
                .toList();
        remedies.stream()
                .flatMap(remedy -> remedy.steps().stream())
                .distinct()
                .forEach(step -> step.action().ifPresent(action -> {
                    if (step.isLater()) {
                        checkLater(view, action);
                    } else {
                        ActionRequests.of(action).ifPresent(request -> checkNow(view, action, request));
                    }
                }));
        checkOpposites(remedies);
        checkWaysBack(faults);
    }

    private void checkNow(ClusterView view, Action action, Request request) {
        judges();
        if (Intake.answer(view, request) instanceof Verdict.Refused refused) {
            broken("the status offers " + text(action) + ", which is refused: "
                    + refused.problem().why());
        }
    }

    /** A failover may wait for the word that the host is off, but some replica must be fit for it. */
    private void checkLater(ClusterView view, Action action) {
        Stream<VmRecord> vms = switch (action.kind()) {
            case FAIL_OVER_VM -> view.vm(new VmId(action.subject())).stream();
            case FAIL_OVER_NODE ->
                view.vms().values().stream().filter(vm -> Replicas.isOn(vm, new NodeId(action.subject())));
            default -> Stream.empty();
        };
        List<Optional<Obstacle>> obstacles =
                vms.map(vm -> ReplicaRules.ofVm(view, vm)).toList();
        if (!obstacles.isEmpty() && obstacles.stream().allMatch(Optional::isPresent)) {
            broken("the status offers " + text(action) + ", although "
                    + obstacles.get(0).orElseThrow().why());
        }
    }

    /** One remedy may offer a choice between opposites. */
    private void checkOpposites(List<Remedy> remedies) {
        for (Remedy remedy : remedies) {
            remedy.actions()
                    .filter(action -> OPPOSITES.containsKey(action.kind()))
                    .forEach(action -> remedies.stream()
                            .filter(other -> !other.equals(remedy))
                            .flatMap(Remedy::actions)
                            .filter(other -> other.kind() == OPPOSITES.get(action.kind())
                                    && other.subject().equals(action.subject()))
                            .findFirst()
                            .ifPresent(
                                    other -> broken("the status offers both " + text(action) + " and " + text(other))));
        }
    }

    private void checkWaysBack(List<Fault> faults) {
        Set<String> disconnected = faults.stream()
                .filter(fault -> fault.remedy() == FaultRemedy.KEEP_OLD_COPIES_OFF)
                .map(Fault::host)
                .collect(Collectors.toSet());
        faults.stream()
                .filter(fault ->
                        fault.remedy() == FaultRemedy.START_HOST || fault.remedy() == FaultRemedy.FAIL_OVER_REPLICAS)
                .filter(fault -> disconnected.contains(fault.host()))
                .forEach(fault ->
                        broken("the status says to start " + fault.host() + " both with and without its network"));
    }

    private static String text(Action action) {
        return action.kind().label() + " of '" + action.subject() + "'";
    }
}
