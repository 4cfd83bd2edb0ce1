package io.drover.node.move;

import io.drover.coordination.Change;
import io.drover.coordination.CommitOutcome;
import io.drover.coordination.RecordKey;
import io.drover.coordination.Transaction;
import io.drover.coordination.Versioned;
import io.drover.engine.migration.Attempt;
import io.drover.engine.migration.GuestAct;
import io.drover.engine.migration.MigrationAction;
import io.drover.engine.migration.MigrationEvent;
import io.drover.engine.migration.MigrationStep;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.VmId;
import io.drover.model.event.Grounds;
import io.drover.model.operation.MoveProgress;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.node.port.Failures;
import io.drover.node.port.Irreversible;
import io.drover.node.port.Permit;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Drives one side's state machine, feeding it events one at a time and carrying out its actions. Hypervisor calls are
 * made one at a time, in request order. Runs on the node's loop, except for {@link #post}.
 */
abstract class MoveSession {
    final MovePorts ports;
    final MoveHost host;
    final VmId vm;
    final VmSpec spec;
    final Attempt attempt;
    final Irreversible irreversible;
    private final Consumer<MoveSession> onOver;
    private final long startedNanos;
    private final Queue<Supplier<CompletionStage<MigrationEvent>>> acts = new ArrayDeque<>();
    private boolean isActing;
    private boolean isOver;
    private Versioned<VmRecord> latest;
    /** The state machine's initial actions. */
    List<MigrationAction> first = List.of();

    MoveSession(MovePorts ports, MoveHost host, Versioned<VmRecord> record, Consumer<MoveSession> onOver) {
        this.ports = ports;
        this.host = host;
        this.vm = record.value().id();
        this.spec = record.value().spec();
        this.latest = record;
        this.attempt = Attempt.of(record.value(), ports.self(), host.incarnation());
        this.irreversible = new Irreversible(ports.log());
        this.onOver = onOver;
        this.startedNanos = ports.loop().nanos();
    }

    final void start() {
        run(first);
    }

    /** Passes an event to the state machine and returns the resulting actions. */
    abstract List<MigrationAction> take(MigrationEvent event, Duration at);

    /** Sends a message to the other side, or runs an action specific to this side. */
    abstract void carryOut(MigrationAction action);

    /** Makes a hypervisor call specific to this side and completes with the resulting event. */
    abstract CompletionStage<MigrationEvent> perform(GuestAct act);

    /** Ends the stream cleanly, or with an error if a reason is given. */
    abstract void endStream(Optional<String> error);

    abstract MoveProgress progress();

    final boolean isSource() {
        return attempt.migrating().source().equals(ports.self());
    }

    private Duration elapsed() {
        return Duration.ofNanos(ports.loop().nanos() - startedNanos);
    }

    /** Queues an event from any thread. It is timestamped now, not when it is handled. */
    final void post(MigrationEvent event) {
        Duration at = elapsed();
        ports.loop().execute(() -> handle(event, at));
    }

    /** Ends the session without a result. Hypervisor work already started continues. */
    final void drop(String why) {
        if (!isOver) {
            isOver = true;
            acts.clear();
            endStream(Optional.of(why));
        }
    }

    /** Handles an event that arrived at the given monotonic time. */
    final void hear(MigrationEvent event, long atNanos) {
        handle(event, Duration.ofNanos(Math.max(0, atNanos - startedNanos)));
    }

    private void handle(MigrationEvent event, Duration at) {
        if (!isOver) {
            run(take(event, at));
        }
    }

    final <S> List<MigrationAction> tell(MigrationStep<S> step) {
        step.reasons().forEach(ports.log()::tell);
        return step.actions();
    }

    final void run(List<MigrationAction> actions) {
        for (MigrationAction action : actions) {
            switch (action) {
                case MigrationAction.ReadRecord _ -> read();
                case MigrationAction.Commit commit -> commit(commit);
                case MigrationAction.MarkHold _ -> host.holds(vm);
                case MigrationAction.Act act -> enqueue(act.act(), performing(act.act()));
                case MigrationAction.Finish finish -> finish(finish.result());
                case MigrationAction.CutStream cut -> endStream(Optional.of(cut.why()));
                case MigrationAction.Message _,
                        MigrationAction.SendOffer _,
                        MigrationAction.StartSending _,
                        MigrationAction.CancelSending _,
                        MigrationAction.RenewPromise _,
                        MigrationAction.ReleasePromise _ -> carryOut(action);
            }
        }
    }

    private void finish(MigrationResult result) {
        isOver = true;
        endStream(Optional.empty());
        onOver.accept(this);
        if (isSource()) {
            ports.observer().moveEnded(result);
        }
        host.ended(vm);
    }

    private void read() {
        var _ = ports.store().read(RecordKey.of(vm)).whenComplete((found, failure) -> {
            Duration at = elapsed();
            ports.loop().execute(() -> {
                if (failure != null) {
                    handle(new MigrationEvent.RecordUnreadable(textOf(failure)), at);
                } else if (found.isEmpty()) {
                    handle(new MigrationEvent.RecordGone(), at);
                } else {
                    seen(found.get());
                    handle(new MigrationEvent.RecordSeen(found.get().value()), at);
                }
            });
        });
    }

    private void commit(MigrationAction.Commit commit) {
        if (latest.value().revision() != commit.seen().revision()) {
            throw new IllegalStateException(
                    "commit upon revision " + commit.seen().revision() + " (expected: the newest, "
                            + latest.value().revision() + ")");
        }
        Transaction transaction = new Transaction(
                Optional.empty(),
                Optional.of(attempt.migrating().operation()),
                List.of(new Change.Update<>(latest, commit.next())));
        var _ = ports.store().commit(transaction).whenComplete((outcome, failure) -> {
            Duration at = elapsed();
            ports.loop().execute(() -> {
                Optional<Versioned<VmRecord>> written = outcome instanceof CommitOutcome.Committed committed
                        ? committed.written(RecordKey.of(vm))
                        : Optional.empty();
                if (written.isPresent()) {
                    seen(written.get());
                    handle(new MigrationEvent.CommitWon(written.get().value()), at);
                } else {
                    handle(
                            new MigrationEvent.CommitLost(failure == null ? String.valueOf(outcome) : textOf(failure)),
                            at);
                }
            });
        });
    }

    /** Keeps the newest record read, by the same rule as the state machine. */
    private void seen(Versioned<VmRecord> reading) {
        if (reading.value().revision() >= latest.value().revision()) {
            latest = reading;
        }
    }

    private Supplier<CompletionStage<MigrationEvent>> performing(GuestAct act) {
        return switch (act) {
            case LOOK -> this::poll;
            case TURN_OFF -> this::turnOff;
            case RESUME -> {
                // Whatever events come later, the guest must not resume if the lease ends first.
                Permit permit = host.permit();
                yield () -> done(act, resume(permit));
            }
            case SEND, RECEIVE, DISCARD, FORGET, ABANDON -> () -> perform(act);
        };
    }

    /** Resumes the guest on this host. */
    abstract CompletionStage<Void> resume(Permit permit);

    /** Queues a call. Its result or failure comes back as an event. */
    final void enqueue(GuestAct act, Supplier<CompletionStage<MigrationEvent>> call) {
        acts.add(() -> call.get().exceptionally(failure -> failed(act, failure)));
        next();
    }

    private void next() {
        if (isActing || acts.isEmpty()) {
            return;
        }
        isActing = true;
        var _ = acts.remove().get().thenAccept(event -> {
            Duration at = elapsed();
            ports.loop().execute(() -> {
                isActing = false;
                handle(event, at);
                next();
            });
        });
    }

    private MigrationEvent failed(GuestAct act, Throwable failure) {
        Throwable cause = Failures.cause(failure);
        if (cause instanceof HypervisorException known) {
            boolean isBeginning = act == GuestAct.SEND || act == GuestAct.RECEIVE;
            return isBeginning && known.kind() == HypervisorException.Kind.NO_SLOT
                    ? new MigrationEvent.NoSlot(textOf(known), known.remedy())
                    : new MigrationEvent.ActFailed(act, textOf(known), known.remedy());
        } else if (cause instanceof Permit.GoneException) {
            return new MigrationEvent.ActFailed(
                    act,
                    "VM '" + vm + "' may not run on '" + ports.self() + "': the lease has ended",
                    "check whether that node is in contact with a majority of the voters");
        }
        ports.log().defect("vm " + vm + ": " + act + " failed unexpectedly", cause);
        return new MigrationEvent.ActFailed(act, textOf(cause), "report this as a bug in Drover");
    }

    static CompletionStage<MigrationEvent> done(GuestAct act, CompletionStage<Void> call) {
        return call.thenApply(_ -> new MigrationEvent.ActDone(act));
    }

    private CompletionStage<MigrationEvent> poll() {
        return status().thenApply(status -> new MigrationEvent.GuestSeen(
                status.map(GuestStatus::state),
                status.filter(GuestStatus::isSending).isPresent()));
    }

    /** Ensures that the guest is not running here and removes what remains of it. */
    private CompletionStage<MigrationEvent> turnOff() {
        CompletionStage<Void> off = status().thenCompose(status ->
                        status.filter(guest -> guest.state().isInMemory()).isPresent()
                                ? irreversible.turnOff(
                                        ports.guests(), ports.self(), vm, Permit.NOT_NEEDED, Grounds.LEFT_BY_MOVE)
                                : NOTHING)
                .thenCompose(_ -> status())
                .thenCompose(left ->
                        left.filter(guest -> guest.state() != GuestState.OFF).isPresent()
                                ? irreversible.forget(ports.guests(), vm, Grounds.LEFT_BY_MOVE)
                                : NOTHING);
        return done(GuestAct.TURN_OFF, off);
    }

    private static final CompletionStage<Void> NOTHING = CompletableFuture.completedStage(null);

    private CompletionStage<Optional<GuestStatus>> status() {
        return ports.guests()
                .poll()
                .thenApply(guests -> guests.stream()
                        .filter(guest -> guest.vm().equals(vm) && spec.mayBe(guest.hypervisorId()))
                        .findFirst());
    }

    static String textOf(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        return Optional.ofNullable(cause.getMessage())
                .orElseGet(() -> cause.getClass().getSimpleName());
    }
}
