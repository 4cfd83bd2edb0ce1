package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.Resumes;
import io.drover.engine.coordinator.view.TurnQuestions;
import io.drover.engine.coordinator.view.UpdatedHost;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.operation.OperationStep;
import io.drover.model.update.GuestStop;
import io.drover.model.update.TurnReport;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.VmRecord;
import io.drover.model.windows.RoleState;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Times the guests that a host's turn saves, shuts down or restarts. One that then starts on the host is a trial. Pure. */
final class TurnStops {
    /** The report is part of the settings, which every agent reads. */
    private static final int STOPS_MAX = 40;

    private TurnStops() {}

    /** Returns the report with the stops as they stand now. */
    static TurnReport observed(TurnQuestions turn) {
        ClusterView view = turn.view();
        TurnReport report = turn.report();
        Map<VmId, GuestStop> stops = new LinkedHashMap<>();
        report.stops().forEach(stop -> stops.put(stop.vm(), stop));
        Set<VmId> interrupted = interrupted(turn);
        if (NodeStates.isSettling(view) || (stops.isEmpty() && interrupted.isEmpty())) {
            return report;
        }
        WindowsClusters windows = new WindowsClusters(view);
        for (VmId vm : interrupted) {
            if (stops.size() < STOPS_MAX && worksOn(view, windows, vm).isEmpty()) {
                stops.putIfAbsent(vm, new GuestStop(vm, Duration.ZERO, Optional.empty()));
            }
        }
        boolean hasStarted = report.backAt().isPresent()
                && report.stops().stream()
                        .anyMatch(stop -> stop.since().isPresent()
                                && worksOn(view, windows, stop.vm())
                                        .equals(Optional.of(turn.host().id())));
        stops.replaceAll((vm, stop) -> interrupted.contains(vm) || stop.since().isPresent()
                ? stop.seen(worksOn(view, windows, vm).isPresent(), view.now().truncatedTo(ChronoUnit.MILLIS))
                : stop);
        return report.withStops(List.copyOf(stops.values())).withHasStartedAVm(report.hasStartedAVm() || hasStarted);
    }

    /** Returns the VMs that the turn's drain or its failback has begun to handle other than by a live migration. */
    private static Set<VmId> interrupted(TurnQuestions turn) {
        ClusterView view = turn.view();
        return new UpdatedHost(view, turn.host())
                .turn().filter(_ -> turn.stage().isPresent()).stream()
                        .flatMap(stored -> Stream.concat(
                                Stream.ofNullable(view.operations().get(stored.drain())),
                                Resumes.after(view, stored.node(), stored.drain()).stream()))
                        .flatMap(operation -> operation.shownSteps().stream())
                        .filter(step ->
                                step.kind() != MoveKind.LIVE && step.target().isPresent())
                        .map(OperationStep::vm)
                        .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Optional<NodeId> worksOn(ClusterView view, WindowsClusters windows, VmId vm) {
        Optional<VmRecord> own = view.vm(vm).filter(record -> !record.spec().isRole());
        return own.isPresent()
                ? own.filter(record -> Reports.isWorking(view, record))
                        .flatMap(record -> record.phase().node())
                : windows.role(vm)
                        .filter(role -> role.state() == RoleState.ONLINE)
                        .flatMap(role -> windows.host(role.owner()))
                        .map(NodeView::id);
    }
}
