package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.scheduling.targets.Links;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.migration.MigrationTerms;
import io.drover.model.operation.MoveProgress;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.remedy.Remedy;
import io.drover.model.report.GuestReport;
import io.drover.model.text.DurationText;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Flags migrations that their hosts were told to abort on timeout but have not. They are still tracked for as long as
 * they take, because the VM may yet leave.
 */
public final class OverdueMoves {
    /** Extra time for the offer before a migration, and for a clean abort followed by a forced one. */
    public static final Duration MARGIN = Duration.ofMinutes(1);

    private OverdueMoves() {}

    /** Returns the running step, with a message added if it is overdue or does not converge. */
    static OperationStep told(ClusterView view, OperationStep step, VmRecord vm, Phase.Migrating migrating) {
        Duration limit = migrating.storage().isEmpty() ? view.settings().migrationTimeout() : MigrationTerms.WITH_FILES;
        boolean isExtended = Reports.guest(view, vm.id(), migrating.source())
                .flatMap(GuestReport::move)
                .filter(MoveProgress::isExtended)
                .isPresent();
        if (isExtended && !Links.isLosing(view, vm)) {
            return step.saying(
                    "it has taken over " + DurationText.format(limit) + ", and continues while it makes progress",
                    Remedy.NONE);
        }
        Optional<Instant> due = step.startedAt().map(began -> began.plus(limit).plus(MARGIN));
        boolean isOverdue = due.filter(at -> !view.now().isBefore(at)).isPresent();
        if (!isOverdue || isExtended) {
            return Links.isLosing(view, vm)
                    ? step.saying(
                            "it may not converge: it changes its memory faster than the link copies it", Links.CHOICES)
                    : step;
        }
        return step.saying(
                "the hypervisors should have ended it after " + limit.toSeconds() + " s but have not; the VM stays on "
                        + migrating.source() + " until they do",
                Remedy.of("check the hypervisor of " + migrating.source()
                        + "; Drover does nothing else with the VM until this move has ended"));
    }

    /** Returns the message of the step for a VM's current migration. */
    public static Optional<String> word(VmRecord vm, Phase.Migrating migrating, ClusterView view) {
        return Optional.ofNullable(view.operations().get(migrating.operation()))
                .flatMap(operation -> operation.step(vm.id()))
                .filter(step -> step.state() == StepState.RUNNING && step.attempts() == migrating.attempt())
                .map(OperationStep::message)
                .filter(text -> !text.isEmpty());
    }
}
