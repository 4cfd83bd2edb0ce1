package io.drover.node.guests;

import io.drover.coordination.Change;
import io.drover.coordination.CommitOutcome;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Transaction;
import io.drover.coordination.Versioned;
import io.drover.engine.agent.FailureKind;
import io.drover.engine.agent.GuestCall;
import io.drover.engine.agent.NodeDecision;
import io.drover.engine.agent.NodeEvent;
import io.drover.engine.agent.WatchedRecord;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.RemovalUrgency;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.LeaseAction;
import io.drover.model.report.ClosedHandles;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.Assignments;
import io.drover.model.vm.BootChange;
import io.drover.model.vm.DefinitionImport;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.ShutdownProgress;
import io.drover.model.vm.VmRecord;
import io.drover.node.port.Failures;
import io.drover.node.port.GuestMoves;
import io.drover.node.port.Guests;
import io.drover.node.port.Irreversible;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import io.drover.node.port.Management;
import io.drover.node.port.NodeObserver;
import io.drover.node.port.Permit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Carries out the core's decisions for one incarnation: reads and writes records, calls the hypervisor, and reports the
 * outcomes. Runs on the node's loop.
 */
final class ActionRunner {
    private final NodeId self;
    private final Loop loop;
    private final RecordStore store;
    private final Guests guests;
    private final GuestMoves moves;
    private final LeasePermits permits;
    private final ShareEras eras;
    private final NodeObserver observer;
    private final Log log;
    private final Irreversible irreversible;
    private final Predicate<VmId> isOnShare;
    private final Consumer<NodeEvent> back;
    /** The calls in progress that can be cancelled, by ID. */
    private final Map<Long, Cancellable> cancellable = new HashMap<>();

    private int calls;

    /**
     * Creates a runner.
     *
     * @param isOnShare see {@link GuestKeeper.Neighbourhood#isOnShare}
     * @param back receives outcomes
     */
    ActionRunner(
            KeeperPorts ports,
            LeasePermits permits,
            ShareEras eras,
            Predicate<VmId> isOnShare,
            Consumer<NodeEvent> back) {
        this.isOnShare = isOnShare;
        this.self = ports.self();
        this.loop = ports.loop();
        this.store = ports.store();
        this.guests = ports.guests();
        this.moves = ports.moves();
        this.observer = ports.observer();
        this.log = ports.log();
        this.irreversible = new Irreversible(log);
        this.permits = permits;
        this.eras = eras;
        this.back = back;
    }

    /** Permits a call until it is cancelled. The hypervisor call checks it from another thread. */
    private static final class Cancellable implements Permit {
        private volatile boolean isCalledOff;

        void callOff() {
            isCalledOff = true;
        }

        @Override
        public boolean holds() {
            return !isCalledOff;
        }
    }

    /** Returns whether no hypervisor call is in progress. */
    boolean isIdle() {
        return calls == 0;
    }

    /** Starts carrying out a decision. */
    void carryOut(NodeDecision.OnPort decision) {
        switch (decision) {
            case NodeDecision.Read read -> read(read.subject(), read.id());
            case NodeDecision.ReadRecord read -> readRecord(read);
            case NodeDecision.Poll poll -> poll(poll.id());
            case NodeDecision.TakeSurvey survey -> guests.management().ifPresent(host -> survey(host, survey.id()));
            case NodeDecision.Commit commit -> commit(commit);
            case NodeDecision.Tell tell -> log.tell(tell.reason());
            case NodeDecision.Call call -> call(call);
            case NodeDecision.CallOff off ->
                Optional.ofNullable(cancellable.get(off.id())).ifPresent(Cancellable::callOff);
        }
    }

    private void read(WatchedRecord subject, long id) {
        switch (subject) {
            case ASSIGNMENTS ->
                read(
                        RecordKey.assignmentsOf(self),
                        subject,
                        id,
                        found -> new NodeEvent.AssignmentsRead(id, found.orElse(Assignments.none(self))));
            case SETTINGS ->
                read(
                        RecordKey.CONFIG,
                        subject,
                        id,
                        found -> new NodeEvent.SettingsRead(id, found.orElse(ClusterSettings.UNSTORED)));
            case NODE -> read(RecordKey.of(self), subject, id, found -> new NodeEvent.NodeRead(id, found));
        }
    }

    private <T> void read(RecordKey<T> key, WatchedRecord subject, long id, Function<Optional<T>, NodeEvent> event) {
        loop.when(store.read(key), (found, failure) -> {
            if (failure != null) {
                log.detail(() -> key + " could not be read: " + failure);
                back.accept(new NodeEvent.NotRead(id, subject, String.valueOf(failure.getMessage())));
            } else {
                back.accept(event.apply(found.map(Versioned::value)));
            }
        });
    }

    private void readRecord(NodeDecision.ReadRecord read) {
        loop.when(store.read(RecordKey.of(read.vm())), (found, failure) -> {
            if (failure != null) {
                back.accept(new NodeEvent.RecordNotRead(read.vm(), read.id(), String.valueOf(failure.getMessage())));
                return;
            }
            found.ifPresent(record -> guests.learn(record.value().spec()));
            back.accept(new NodeEvent.RecordRead(read.vm(), read.id(), found.map(StoredVm::new)));
        });
    }

    private void commit(NodeDecision.Commit commit) {
        VmId vm = commit.vm();
        Versioned<VmRecord> seen = StoredVm.of(commit.seen());
        loop.when(store.commit(Transaction.ofAgent(new Change.Update<>(seen, commit.next()))), (outcome, failure) -> {
            Optional<Versioned<VmRecord>> written = outcome instanceof CommitOutcome.Committed committed
                    ? committed.written(RecordKey.of(vm))
                    : Optional.empty();
            back.accept(
                    written.isPresent()
                            ? new NodeEvent.Committed(vm, commit.id(), new StoredVm(written.get()))
                            : new NodeEvent.NotCommitted(vm, commit.id(), String.valueOf(outcome)));
        });
    }

    private void poll(long id) {
        loop.when(guests.poll(), (found, failure) -> {
            if (failure != null) {
                log.detail(() -> "the hypervisor could not be queried: " + failure.getMessage());
                back.accept(new NodeEvent.PollFailed(id, String.valueOf(failure.getMessage())));
            } else {
                back.accept(new NodeEvent.Polled(id, List.copyOf(found)));
                eras.advance();
            }
        });
    }

    private void survey(Management host, long id) {
        loop.when(host.survey(), (found, failure) -> {
            if (failure != null) {
                log.detail(() -> "the configurations of the VMs could not be read: " + failure.getMessage());
            }
            back.accept(new NodeEvent.Surveyed(id, failure == null ? Optional.of(found) : Optional.empty()));
        });
    }

    private void call(NodeDecision.Call decision) {
        if (decision.call().closesHandles()) {
            loop.when(invoke(decision), (result, failure) -> {
                cancellable.remove(decision.id());
                ClosedHandles closed = failure == null
                        ? (ClosedHandles) result
                        : ClosedHandles.refused(
                                String.valueOf(Failures.cause(failure).getMessage()));
                log.detail(() -> "vm " + decision.vm() + ": " + closed);
                back.accept(new NodeEvent.HandlesClosed(decision.vm(), decision.id(), closed));
            });
            return;
        }
        if (decision.call().isBackground()) {
            loop.when(invoke(decision), (result, failure) -> {
                if (failure != null) {
                    warn(decision, Failures.cause(failure));
                }
            });
            return;
        }
        VmId vm = decision.vm();
        long id = decision.id();
        Optional<LeaseAction> counted = leaseAction(decision.call());
        CompletionStage<?> call = invoke(decision);
        calls++;
        loop.when(call, (result, failure) -> {
            calls--;
            cancellable.remove(id);
            if (failure != null) {
                back.accept(failed(vm, id, failure));
            } else if (result instanceof ShutdownProgress progress && !progress.isOff()) {
                back.accept(new NodeEvent.StillShuttingDown(vm, id, progress));
            } else if (result instanceof DefinitionImport.Result copy) {
                back.accept(new NodeEvent.DefinitionCopied(vm, id, copy));
            } else {
                counted.ifPresent(observer::did);
                back.accept(new NodeEvent.Done(vm, id));
            }
        });
    }

    private CompletionStage<?> invoke(NodeDecision.Call decision) {
        GuestCall call = decision.call();
        Permit permit = call.precondition().needsLease() ? permits.issue() : Permit.NOT_NEEDED;
        if (call.closesHandles()) {
            Permit wanted = cancellable(decision);
            return eras.unlessOutdated(decision.spec(), () -> invoke(decision, () -> permit.holds() && wanted.holds()));
        }
        return call.isStart() && decision.record().isPresent()
                ? eras.unlessOutdated(decision.spec(), () -> invoke(decision, permit))
                : invoke(decision, permit);
    }

    private CompletionStage<?> invoke(NodeDecision.Call decision, Permit permit) {
        VmId vm = decision.vm();
        GuestCall call = decision.call();
        return switch (call.kind()) {
            case START ->
                guests.start(
                        decision.spec(),
                        decision.record().orElseThrow().savedState().saver(),
                        permit);
            case RESTORE -> guests.control(vm, GuestControl.RESTORE, permit);
            case RESUME, TRY_DISKS, RECOVERY_RESUME -> guests.control(vm, GuestControl.RESUME, permit);
            case RESUME_ON_REQUEST -> guests.control(vm, GuestControl.RESUME_IF_CURRENT, permit);
            case PAUSE_FOR_LEASE -> guests.control(vm, GuestControl.PAUSE, permit);
            case SAVE, SAVE_FOR_LEASE -> guests.control(vm, GuestControl.SAVE, permit);
            case SHUT_DOWN ->
                irreversible.shutDown(guests, self, vm, call.grace(), cancellable(decision), call.grounds());
            case TURN_OFF, TURN_OFF_COPY, RESET ->
                irreversible.turnOff(
                        guests, self, vm, cancellable(decision), call.grounds().orElseThrow());
            case DISCARD_SAVED_STATE ->
                irreversible.discardSavedState(
                        guests, vm, permit, call.grounds().orElseThrow());
            case FORGET, RECOVERY_DESTROY ->
                irreversible.forget(guests, vm, call.grounds().orElseThrow());
            case RECOVERY_ABANDON -> moves.abandonSending(vm);
            case HAND_OVER -> moves.handOver(decision.spec(), call.target().orElseThrow());
            case COPY_DEFINITION ->
                management().copyDefinition(call.definitionImport().orElseThrow());
            case PREPARE_IMPORT -> management().prepareImport(decision.spec(), permit);
            case LOCATE -> management().locate(decision.spec());
            case RETIRE -> irreversible.retire(management(), decision.spec(), RemovalUrgency.ROUTINE, permit);
            case RETIRE_TO_START ->
                irreversible.retire(management(), decision.spec(), RemovalUrgency.HOST_NEEDED, permit);
            case RETIRE_URGENTLY -> irreversible.retire(management(), decision.spec(), RemovalUrgency.VM_DOWN, permit);
            case RESTORE_ACTIONS -> management().undo(vm, BootChange.ACTIONS);
            case RESTORE_DELAY -> management().undo(vm, BootChange.DELAY);
            case NOTE_AGAIN -> management().noteAgain(vm, call.formerValues().orElseThrow());
            case SEPARATE -> management().separate(decision.spec(), decision.generation());
            case TIDY -> irreversible.tidy(management(), decision.spec(), decision.generation(), permit);
            case CLOSE_HANDLES, CLOSE_HANDLES_BY_WINRM -> {
                boolean overSmb = call.kind() == GuestCall.Kind.CLOSE_HANDLES;
                yield guests.management()
                        .map(host -> irreversible.closeHandles(
                                host, decision.spec(), call.closing().orElseThrow(), overSmb, permit))
                        .orElseGet(() -> CompletableFuture.completedStage(ClosedHandles.NONE));
            }
        };
    }

    private Permit cancellable(NodeDecision.Call decision) {
        Cancellable wanted = new Cancellable();
        cancellable.put(decision.id(), wanted);
        return wanted;
    }

    private Management management() {
        return guests.management().orElseThrow();
    }

    /** Returns what the metrics count if the call succeeds. */
    private Optional<LeaseAction> leaseAction(GuestCall call) {
        return switch (call.kind()) {
            case PAUSE_FOR_LEASE -> Optional.of(LeaseAction.PAUSED);
            case RESUME, TRY_DISKS, RECOVERY_RESUME -> Optional.of(LeaseAction.RESUMED);
            case TURN_OFF, TURN_OFF_COPY, RESET ->
                permits.isLeaseHeld() ? Optional.empty() : Optional.of(LeaseAction.TURNED_OFF);
            default -> Optional.empty();
        };
    }

    /** Reports the failure of a background call. */
    private void warn(NodeDecision.Call decision, Throwable cause) {
        if (cause instanceof Permit.GoneException) {
            return;
        }
        String text = decision.call().failure() + ": " + cause.getMessage();
        log.tell(Reason.of(Severity.WARNING, EventKind.VM, decision.vm(), text));
    }

    private NodeEvent failed(VmId vm, long id, Throwable failure) {
        Throwable cause = Failures.cause(failure);
        String text = String.valueOf(cause.getMessage());
        if (cause instanceof Permit.GoneException) {
            return new NodeEvent.Failed(vm, id, FailureKind.NO_LEASE, text, "");
        } else if (cause instanceof HypervisorException known) {
            FailureKind kind = switch (known.kind()) {
                case STORAGE_LOCKED -> FailureKind.STORAGE_LOCKED;
                case STORAGE_AWAY -> FailureKind.STORAGE_AWAY;
                case CONFIGURATION_LOST -> FailureKind.CONFIGURATION_LOST;
                // A file server may answer and still withhold a VM's files, and nothing tells when that ends.
                case STORAGE_UNREACHABLE -> isOnShare.test(vm) ? FailureKind.STORAGE_AWAY : FailureKind.OTHER;
                case STORAGE_FULL -> FailureKind.STORAGE_FULL;
                case IMPORT_FAILED -> FailureKind.IMPORT_FAILED;
                case SAVED_STATE_UNUSABLE -> FailureKind.SAVED_STATE_UNUSABLE;
                case COPYING -> FailureKind.COPYING;
                case UNREACHABLE -> FailureKind.HOST_SILENT;
                case OUT_OF_MEMORY -> FailureKind.NO_MEMORY;
                case NO_SUCH_GUEST, REFUSED, NO_SLOT, TIMEOUT, FAILED -> FailureKind.OTHER;
            };
            return new NodeEvent.Failed(vm, id, kind, text, known.remedy());
        }
        log.defect("vm " + vm + ": a call of the hypervisor failed unexpectedly", cause);
        return new NodeEvent.Failed(vm, id, FailureKind.OTHER, text, "report this as a bug in Drover");
    }
}
