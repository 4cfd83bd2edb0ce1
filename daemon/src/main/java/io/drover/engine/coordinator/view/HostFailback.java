package io.drover.engine.coordinator.view;

import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.RoleStep;
import io.drover.model.operation.StepState;
import io.drover.model.settings.FailbackMode;
import io.drover.model.update.HostTurn;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsCluster;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What has come back to a host at the end of its turn in a rolling update. Pure. */
public record HostFailback(WindowsHost host, HostTurn turn) {
    public Optional<Operation> drain() {
        return Optional.ofNullable(host.view().operations().get(turn.drain()));
    }

    /** Returns the resume that brings the host's VMs and roles back. */
    public Optional<Operation> resume() {
        return Resumes.after(host.view(), turn.node(), turn.drain())
                .filter(resume -> resume.failback() == FailbackMode.IMMEDIATE);
    }

    public List<OperationStep> steps() {
        return resume().map(Operation::steps).orElse(List.of());
    }

    /** Returns whether the updated host is known to take live migrations. */
    public boolean hasTakenAMigration() {
        return steps().stream().anyMatch(step -> step.result().isPresent()) || (expectsRoles() && hasTakenARole());
    }

    /** Roles that have left by themselves between two drains of a turn do not come back. */
    public boolean expectsRoles() {
        return resume().isPresent()
                && Stream.concat(drain().stream(), resume().stream())
                        .flatMap(operation -> operation.roles().stream())
                        .anyMatch(step -> !hasStayed(step));
    }

    /** A role that has failed over to the host was started there, which a patch that breaks migrations allows. */
    public boolean hasTakenARole() {
        Instant begun = drain().map(Operation::createdAt).orElse(Instant.MIN);
        Set<String> restarted = host.rolesLostSince(begun);
        Set<String> stayed = drain().stream()
                .flatMap(drain -> drain.roles().stream())
                .filter(HostFailback::hasStayed)
                .map(RoleStep::group)
                .collect(Collectors.toSet());
        return !host.hasUnseenRebootSince(begun, turn.otherBootIds())
                && rolesHere().stream()
                        .anyMatch(role -> role.state() == RoleState.ONLINE
                                && !restarted.contains(role.group())
                                && !stayed.contains(role.group()));
    }

    public List<WindowsCluster.Role> rolesHere() {
        return host.allRoles().stream()
                .filter(role -> role.owner().equalsIgnoreCase(WindowsClusters.nameOf(host.host())))
                .toList();
    }

    /** A role that was kept on the host, or was off, comes back by a start. */
    private static boolean hasStayed(RoleStep step) {
        return step.isKept() || step.is(StepState.CANCELLED);
    }
}
