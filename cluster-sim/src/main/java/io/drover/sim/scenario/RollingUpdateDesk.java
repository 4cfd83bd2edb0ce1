package io.drover.sim.scenario;

import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.model.update.RollingUpdate;
import io.drover.platform.messages.RollingUpdateCodec;
import io.drover.platform.update.Interruption;
import io.drover.sim.shell.SimAgent;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Machine;
import java.util.List;
import java.util.Optional;

/** An operator's requests about the rolling updates that the cluster leads. */
record RollingUpdateDesk(SimCluster cluster) {
    void start(Act.StartMaintenance act) {
        cluster.updates()
                .publish(cluster.world().machines().stream().map(Machine::id).toList(), act.failsOn());
        cluster.console()
                .submit(
                        new Request.StartRollingUpdate(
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
        RollingUpdate run =
                new RollingUpdateState(coordinator.node().seat().view().orElseThrow()).run();
        return new Request.SetRollingUpdate(
                context(),
                run.pending().isEmpty()
                        ? run
                        : RollingUpdateCodec.fromProto(Interruption.cancel(RollingUpdateCodec.toProto(run))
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
