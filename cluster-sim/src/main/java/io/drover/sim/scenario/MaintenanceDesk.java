package io.drover.sim.scenario;

import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.view.MaintenanceState;
import io.drover.model.maintenance.Maintenance;
import io.drover.platform.maintenance.Interruption;
import io.drover.platform.messages.MaintenanceCodec;
import io.drover.sim.shell.SimAgent;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Machine;
import java.util.List;
import java.util.Optional;

/** An operator's requests about the maintenance runs that the cluster leads. */
record MaintenanceDesk(SimCluster cluster) {
    void start(Act.StartMaintenance act) {
        cluster.updates()
                .publish(cluster.world().machines().stream().map(Machine::id).toList(), act.failsOn());
        cluster.console()
                .submit(
                        new Request.StartMaintenance(
                                context(),
                                List.of(),
                                Optional.empty(),
                                act.until()
                                        .map(time -> cluster.world()
                                                .machines()
                                                .iterator()
                                                .next()
                                                .clock()
                                                .instant()
                                                .plus(time)),
                                Optional.of(act.immovable()),
                                Optional.empty(),
                                act.maxFailures(),
                                Optional.of(act.limit())),
                        this::note);
    }

    void cancel() {
        cluster.console().submit(this::cancellation, this::note);
    }

    private Request cancellation(SimAgent coordinator) {
        Maintenance run = new MaintenanceState(coordinator.node().seat().view().orElseThrow()).run();
        return new Request.SetMaintenance(
                context(),
                run.pending().isEmpty()
                        ? run
                        : MaintenanceCodec.fromProto(Interruption.cancel(MaintenanceCodec.toProto(run))
                                        .next())
                                .revised());
    }

    private Request.Context context() {
        return new Request.Context(
                "operator",
                "as the scenario says",
                false,
                "night-" + cluster.world().kernel().now());
    }

    private void note(String refusal) {
        cluster.world().journal().note("  maintenance: " + (refusal.isEmpty() ? "accepted" : refusal));
    }
}
