package io.drover.node.move;

import io.drover.coordination.Versioned;
import io.drover.engine.migration.GuestAct;
import io.drover.engine.migration.MigrationAction;
import io.drover.engine.migration.MigrationEvent;
import io.drover.engine.migration.MigrationStep;
import io.drover.engine.migration.MigrationTerms;
import io.drover.engine.migration.TargetMigration;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.operation.MoveProgress;
import io.drover.model.vm.VmRecord;
import io.drover.node.port.GuestMoves;
import io.drover.node.port.MoveStreams;
import io.drover.node.port.Permit;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/** The target's side of one move, once its offer has been admitted. */
final class TargetSession extends MoveSession {
    private final MoveStreams.Stream stream;
    private final MemoryPromises promises;
    private TargetMigration machine;
    // A session makes one hypervisor call at a time, and each sees the previous call's result.
    private volatile Optional<GuestMoves.Incoming> incoming = Optional.empty();

    TargetSession(
            MovePorts ports,
            MoveHost host,
            MoveStreams.Stream stream,
            MemoryPromises promises,
            MigrationTerms terms,
            Versioned<VmRecord> record,
            Consumer<MoveSession> onOver) {
        super(ports, host, record, onOver);
        this.stream = stream;
        this.promises = promises;
        MigrationStep<TargetMigration> step = TargetMigration.begin(attempt, terms, record.value());
        this.machine = step.next();
        this.first = step.actions();
    }

    @Override
    List<MigrationAction> take(MigrationEvent event, Duration at) {
        MigrationStep<TargetMigration> step = machine.on((MigrationEvent.ForTarget) event, at);
        machine = step.next();
        return tell(step);
    }

    @Override
    void carryOut(MigrationAction action) {
        switch (action) {
            case MigrationAction.RenewPromise _ -> promises.renew(vm);
            case MigrationAction.ReleasePromise _ -> promises.release(vm);
            case MigrationAction.SendReject reject -> {
                stream.send(reject);
                ports.observer().guestRefused(reject.refusal().cause());
            }
            case MigrationAction.ToSource message -> stream.send(message);
            default -> throw new AssertionError("not for a target: " + action);
        }
    }

    @Override
    CompletionStage<MigrationEvent> perform(GuestAct act) {
        return switch (act) {
            case RECEIVE ->
                ports.moves()
                        .receive(spec, attempt.migrating().stampedStorage())
                        .thenApply(ready -> {
                            incoming = Optional.of(ready);
                            return new MigrationEvent.Prepared(ready.endpoint());
                        });
            case DISCARD -> done(act, received(copy -> irreversible.discard(copy, vm)));
            case SEND, FORGET, ABANDON, RESUME, TURN_OFF, LOOK -> throw new AssertionError("not for a target: " + act);
        };
    }

    @Override
    CompletionStage<Void> resume(Permit permit) {
        return received(guest -> guest.resume(permit));
    }

    private CompletionStage<Void> received(Function<GuestMoves.Incoming, CompletionStage<Void>> call) {
        return incoming.map(call)
                .orElseGet(() -> CompletableFuture.failedStage(new HypervisorException(
                        HypervisorException.Kind.NO_SUCH_GUEST, "nothing of VM '" + vm + "' has been received", "")));
    }

    @Override
    void endStream(Optional<String> error) {
        error.ifPresentOrElse(stream::cut, stream::end);
    }

    @Override
    MoveProgress progress() {
        return machine.progress();
    }
}
