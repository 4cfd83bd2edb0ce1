package io.drover.sim.shell;

import io.drover.engine.migration.Attempt;
import io.drover.engine.migration.MigrationAction;
import io.drover.engine.migration.MigrationEvent;
import io.drover.engine.migration.MigrationOffer;
import io.drover.model.NodeId;
import io.drover.node.port.MoveStreams;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.kernel.Program;
import io.drover.sim.world.Machine;
import io.drover.sim.world.SimConnection;
import java.time.Duration;
import java.util.function.Consumer;

/** Opens streams to the agents of migration targets over the simulated network. */
final class AgentStreams implements MoveStreams {
    private static final long PROBE_EVERY = 100_000_000L;

    private static final Stream NO_STREAM = new Stream() {
        @Override
        public void send(MigrationAction.Message message) {}

        @Override
        public void end() {}

        @Override
        public void cut(String why) {}
    };

    private final SimCluster cluster;
    private final Machine machine;

    AgentStreams(SimCluster cluster, Machine machine) {
        this.cluster = cluster;
        this.machine = machine;
    }

    @Override
    public Stream open(
            String address,
            MigrationOffer offer,
            Attempt attempt,
            Duration longest,
            Consumer<MigrationEvent.ForSource> heard) {
        if (address.isEmpty() || cluster.network().nodeAt(address).isEmpty()) {
            machine.agent().after(0, () -> heard.accept(new MigrationEvent.StreamBroken("nobody knows its address")));
            return NO_STREAM;
        }
        NodeId target = cluster.network().nodeAt(address).orElseThrow();
        Machine other = cluster.machine(target);
        SimConnection wire = new SimConnection(
                cluster.world().kernel(),
                cluster.world().network(),
                machine.number(),
                machine.agent(),
                other.number(),
                other.agent());
        End source = new End(machine.agent(), wire.client());
        End back = new End(other.agent(), wire.server());
        back.hears(event -> heard.accept((MigrationEvent.ForSource) event));
        wire.client().onBroken(why -> heard.accept(new MigrationEvent.StreamBroken(why)));
        wire.client()
                .send(() -> cluster.agent(target).ifPresent(agent -> {
                    Consumer<MigrationEvent.ForTarget> told =
                            agent.node().moves().offered(offer, back);
                    source.hears(event -> told.accept((MigrationEvent.ForTarget) event));
                    wire.server().onBroken(why -> told.accept(new MigrationEvent.StreamBroken(why)));
                }));
        return source;
    }

    /** One end of a stream. It periodically checks that the peer is still there. */
    private static final class End implements Stream {
        private final SimConnection.End wire;
        private final Kernel.Periodic probing;
        private Consumer<MigrationEvent> other = event -> {};

        End(Program program, SimConnection.End wire) {
            this.wire = wire;
            this.probing = program.every(PROBE_EVERY, PROBE_EVERY, this::probe);
        }

        /** Sets the peer's listener for messages sent from this end. */
        void hears(Consumer<MigrationEvent> listener) {
            other = listener;
        }

        private void probe() {
            if (wire.isOpen()) {
                wire.probe();
            } else {
                probing.cancel();
            }
        }

        @Override
        public void send(MigrationAction.Message message) {
            MigrationEvent event = heard(message);
            wire.send(() -> other.accept(event));
        }

        @Override
        public void end() {
            cut("closed by the other side");
        }

        @Override
        public void cut(String why) {
            wire.end(why);
        }
    }

    /** Converts a sent message to the event that the peer receives. */
    private static MigrationEvent heard(MigrationAction.Message said) {
        return switch (said) {
            case MigrationAction.SendProgress progress -> new MigrationEvent.ProgressReported(progress.progress());
            case MigrationAction.SendCancel cancel -> new MigrationEvent.CancelReported(cancel.why());
            case MigrationAction.SendHandOver over ->
                new MigrationEvent.HandedOver(over.pausedFor(), over.hypervisorTime(), over.bytes());
            case MigrationAction.SendSourceFailed failed -> new MigrationEvent.SourceFailed(failed.text());
            case MigrationAction.SendAccept accept -> new MigrationEvent.Accepted(accept.endpoint(), accept.expiry());
            case MigrationAction.SendReject reject -> new MigrationEvent.Rejected(reject.refusal());
            case MigrationAction.SendAlive _ -> new MigrationEvent.TargetAlive();
            case MigrationAction.SendResumed _ -> new MigrationEvent.ResumedAtTarget();
            case MigrationAction.SendCommitted committed ->
                new MigrationEvent.CommittedAtTarget(committed.generation());
            case MigrationAction.SendTargetFailed failed ->
                new MigrationEvent.TargetFailed(failed.text(), failed.remedy());
        };
    }
}
