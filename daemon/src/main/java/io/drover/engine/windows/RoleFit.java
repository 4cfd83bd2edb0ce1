package io.drover.engine.windows;

import io.drover.engine.placement.MoveAnswer;
import io.drover.model.Finding;
import io.drover.model.problem.MoveObstacles;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.RoleObstacles;
import io.drover.model.vm.MoveCondition;
import io.drover.model.windows.ConcernKind;
import io.drover.model.windows.WindowsCluster;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * How one role fares if all roles have to leave its node. {@link RolePlacement} finds that out.
 *
 * @param memoryBytes what its guest takes; 0 if it is off, or if that is unknown
 * @param target a node that would take it; Windows may choose another. Empty if none would, or if the role may stay
 * @param concern empty for a yes
 * @param causes the answers behind the concern, the one that it words first
 */
public record RoleFit(
        WindowsCluster.Role role,
        long memoryBytes,
        Optional<String> target,
        Optional<Finding<ConcernKind>> concern,
        Map<MoveCondition, MoveAnswer> causes) {

    public RoleFit {
        causes = Collections.unmodifiableMap(new LinkedHashMap<>(causes));
    }

    public boolean is(ConcernKind kind) {
        return concern.filter(found -> found.kind() == kind).isPresent();
    }

    /** Returns the concern with the kind and the remedy of its first cause. */
    public Optional<Obstacle> obstacle() {
        Obstacle first = causes.values().stream()
                .flatMap(answer -> answer.obstacle().stream())
                .findFirst()
                .orElseGet(RoleObstacles::noOtherNode);
        return concern.map(found -> MoveObstacles.worded(first, found.text()).holding(role.vm()));
    }
}
