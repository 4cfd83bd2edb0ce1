package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.HostSuitability;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.placement.Host;
import io.drover.engine.placement.MoveAnswer;
import io.drover.engine.placement.MoveQuestion;
import io.drover.engine.placement.MoveRule;
import io.drover.model.Grade;
import io.drover.model.NodeId;
import io.drover.model.problem.MoveObstacles;
import io.drover.model.problem.Obstacle;
import io.drover.model.vm.MoveCondition;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Asks {@link MoveRule} about the moves of Drover's VMs that depend on their source, which planners do not know. Pure. */
public final class LiveChecks {

    private LiveChecks() {}

    /** Closes the hosts to which a move is certain to fail, although they could start the VM. */
    static List<Host> closing(ClusterView view, List<Host> hosts, VmSpec vm, MoveKind kind, NodeId source) {
        if (kind == MoveKind.RESTART || vm.definition().isEmpty()) {
            return hosts;
        }
        MoveQuestion start = MoveQuestion.ofRecord(vm);
        MoveQuestion move = HostSuitability.question(vm, kind, view.node(source).orElseThrow());
        return hosts.stream()
                .map(host -> MoveRule.refusal(move, host)
                        .filter(_ -> !host.id().equals(source)
                                && MoveRule.refusal(start, host).isEmpty())
                        .map(host::closedBy)
                        .orElse(host))
                .toList();
    }

    /** Returns whether each open host that a planner could choose for a VM earns a yes for its live migration. */
    public static boolean isSureEverywhere(Round round, VmSpec vm, NodeView source) {
        MoveQuestion move = HostSuitability.question(vm, MoveKind.LIVE, source);
        return round.hosts().stream()
                .filter(host -> host.closed().isEmpty() && !host.id().equals(source.id()))
                .allMatch(host -> worst(move, host).grade() == Grade.YES
                        || MoveRule.refusal(MoveQuestion.ofRecord(vm), host).isPresent());
    }

    /** Returns why each planned move that has not earned a yes may fail or wait. Each obstacle names its VM. */
    public static List<Obstacle> doubts(Round round, List<Plan.Move> moves) {
        Map<NodeId, Host> hosts = round.hosts().stream().collect(Collectors.toMap(Host::id, host -> host));
        List<Obstacle> doubts = new ArrayList<>();
        for (Plan.Move move : moves) {
            VmSpec vm = round.vm(move.vm()).orElseThrow().spec();
            // A planned failover starts the replica, which its own rules judge.
            if (move.kind() == MoveKind.RESTART && vm.traits().pin().isPresent()) {
                continue;
            }
            NodeView source = round.view().node(move.source()).orElseThrow();
            MoveAnswer answer = MoveRule.judge(
                            HostSuitability.question(vm.arrivingBy(move.kind()), move.kind(), source),
                            Objects.requireNonNull(hosts.get(move.target())))
                    .apartFrom(condition -> isSettledByPlan(condition) || condition == MoveCondition.LOCAL_FILES)
                    .worst();
            answer.obstacle()
                    .ifPresent(why ->
                            doubts.add(MoveObstacles.worded(why, answer.why()).holding(move.vm())));
        }
        return doubts;
    }

    private static MoveAnswer worst(MoveQuestion move, Host host) {
        return MoveRule.judge(move, host).apartFrom(LiveChecks::isSettledByPlan).worst();
    }

    /** A plan makes room, and may open the host that it moves to. */
    private static boolean isSettledByPlan(MoveCondition condition) {
        return condition == MoveCondition.MEMORY || condition == MoveCondition.TARGET_STATE;
    }
}
