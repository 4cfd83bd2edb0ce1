package io.drover.node.move;

import io.drover.coordination.Versioned;
import io.drover.engine.migration.GuestAct;
import io.drover.engine.migration.MigrationAction;
import io.drover.engine.migration.MigrationEvent;
import io.drover.engine.migration.MigrationOffer;
import io.drover.engine.migration.MigrationStep;
import io.drover.engine.migration.MigrationTerms;
import io.drover.engine.migration.SourceMigration;
import io.drover.hypervisor.HostFacts;
import io.drover.hypervisor.SendListener;
import io.drover.hypervisor.SendOptions;
import io.drover.model.operation.MoveProgress;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.VmRecord;
import io.drover.node.port.GuestMoves;
import io.drover.node.port.MoveStreams;
import io.drover.node.port.Permit;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** The source's side of one move. */
final class SourceSession extends MoveSession {
    // The state machine ends an overlong copy and gives the reason. The hypervisor's limit covers a dead agent.
    private static final Duration HYPERVISOR_GRACE = Duration.ofMinutes(1);

    // The copy has its own timeout. A stream that outlives it by this much is useless.
    private static final Duration STREAM_GRACE = Duration.ofMinutes(10);

    private final MigrationTerms terms;
    private final VmRecord offered;
    private SourceMigration machine;
    private Optional<MoveStreams.Stream> stream = Optional.empty();
    private Optional<GuestMoves.Outgoing> outgoing = Optional.empty();
    private boolean isCancelled;

    SourceSession(
            MovePorts ports,
            MoveHost host,
            MigrationTerms terms,
            Versioned<VmRecord> record,
            Consumer<MoveSession> onOver) {
        super(ports, host, record, onOver);
        this.terms = terms;
        this.offered = record.value();
        MigrationStep<SourceMigration> step = SourceMigration.begin(attempt, terms, offered);
        this.machine = step.next();
        this.first = step.actions();
    }

    @Override
    List<MigrationAction> take(MigrationEvent event, Duration at) {
        MigrationStep<SourceMigration> step = machine.on((MigrationEvent.ForSource) event, at);
        machine = step.next();
        if (event instanceof MigrationEvent.Progressed) {
            host.changed();
        }
        return tell(step);
    }

    @Override
    void carryOut(MigrationAction action) {
        switch (action) {
            case MigrationAction.SendOffer _ -> offer();
            case MigrationAction.StartSending start -> enqueue(GuestAct.SEND, () -> send(start.endpoint()));
            case MigrationAction.CancelSending _ -> {
                isCancelled = true;
                outgoing.ifPresent(this::cancel);
            }
            case MigrationAction.ToTarget message -> stream.ifPresent(open -> open.send(message));
            default -> throw new AssertionError("not for a source: " + action);
        }
    }

    private void offer() {
        HostFacts facts = host.facts();
        MigrationOffer offer = new MigrationOffer(
                offered.spec(),
                offered.generation(),
                offered.revision(),
                attempt.self(),
                attempt.migrating().operation(),
                attempt.migrating().attempt(),
                facts.transport(),
                facts.cpuFeatures(),
                facts.machine());
        String address = host.address(attempt.migrating().target()).orElse("");
        stream = Optional.of(ports.streams()
                .open(address, offer, attempt, terms.longestCopy().plus(STREAM_GRACE), this::post));
    }

    private CompletionStage<MigrationEvent> send(String endpoint) {
        ClusterSettings settings = host.settings();
        SendOptions options = new SendOptions(
                settings.migrationBandwidth(),
                settings.downtimeLimit(),
                terms.longestCopy().plus(HYPERVISOR_GRACE),
                attempt.migrating().stampedStorage(),
                () -> {});
        return ports.moves()
                .send(offered.spec(), attempt.migrating().target(), endpoint, options, new Listener())
                .thenApply(begun -> {
                    ports.loop().execute(() -> {
                        outgoing = Optional.of(begun);
                        if (isCancelled) {
                            cancel(begun);
                        }
                    });
                    return new MigrationEvent.ActDone(GuestAct.SEND);
                });
    }

    private void cancel(GuestMoves.Outgoing sending) {
        enqueue(GuestAct.ABANDON, () -> done(GuestAct.SEND, sending.cancel()));
    }

    @Override
    CompletionStage<MigrationEvent> perform(GuestAct act) {
        return switch (act) {
            case FORGET -> done(act, irreversible.forgetDeparted(ports.guests(), vm));
            case ABANDON -> done(act, ports.moves().abandonSending(vm));
            case SEND, RECEIVE, DISCARD, RESUME, TURN_OFF, LOOK -> throw new AssertionError("not for a source: " + act);
        };
    }

    @Override
    CompletionStage<Void> resume(Permit permit) {
        return ports.guests().control(vm, GuestControl.RESUME, permit);
    }

    @Override
    void endStream(Optional<String> error) {
        stream.ifPresent(open -> error.ifPresentOrElse(open::cut, open::end));
    }

    @Override
    MoveProgress progress() {
        return machine.progress();
    }

    /** Called by the hypervisor, on any thread. */
    private final class Listener implements SendListener {
        @Override
        public void progress(MoveProgress progress) {
            post(new MigrationEvent.Progressed(progress));
        }

        @Override
        public void paused() {
            post(new MigrationEvent.GuestPaused());
        }

        @Override
        public void departed(Duration hypervisorTime, long bytes) {
            post(new MigrationEvent.GuestDeparted(hypervisorTime, bytes));
        }

        @Override
        public void stayed(boolean cancelled, String reason) {
            post(new MigrationEvent.GuestStayed(cancelled, reason));
        }

        @Override
        public void foundNoSlot(String reason, String remedy) {
            post(new MigrationEvent.NoSlot(reason, remedy));
        }

        @Override
        public void unclear(String reason) {
            post(new MigrationEvent.Unclear(reason));
        }
    }
}
