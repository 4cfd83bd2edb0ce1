package io.drover.node.guests;

import io.drover.coordination.Change;
import io.drover.coordination.CommitOutcome;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Transaction;
import io.drover.coordination.Versioned;
import io.drover.engine.agent.FailureKind;
import io.drover.engine.agent.NodeDecision;
import io.drover.engine.agent.NodeEvent;
import io.drover.engine.agent.WatchedRecord;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.Assignments;
import io.drover.model.ClusterSettings;
import io.drover.model.EventKind;
import io.drover.model.GuestControl;
import io.drover.model.LeaseAction;
import io.drover.model.NodeId;
import io.drover.model.Reason;
import io.drover.model.Severity;
import io.drover.model.VmId;
import io.drover.model.VmRecord;
import io.drover.model.VmSpec;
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
    private final NodeObserver observer;
    private final Log log;
    private final Irreversible irreversible;
    private final Predicate<VmId> isOnShare;
    private final Consumer<NodeEvent> back;
    /** Stops in progress, by ID. */
    private final Map<Long, Stop> stops = new HashMap<>();

    private int calls;

    /**
     * Creates a runner.
     *
     * @param isOnShare see {@link GuestKeeper.Neighbourhood#isOnShare}
     * @param back receives outcomes
     */
    ActionRunner(KeeperPorts ports, LeasePermits permits, Predicate<VmId> isOnShare, Consumer<NodeEvent> back) {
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
        this.back = back;
    }

    /** Permits a stop until it is cancelled. The hypervisor call checks it from another thread. */
    private static final class Stop implements Permit {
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
    void carryOut(NodeDecision decision) {
        if (decision instanceof NodeDecision.Read read) {
            read(read.subject(), read.id());
        } else if (decision instanceof NodeDecision.ReadRecord read) {
            readRecord(read);
        } else if (decision instanceof NodeDecision.Look look) {
            look(look.id());
        } else if (decision instanceof NodeDecision.TakeSurvey survey) {
            guests.management().ifPresent(host -> survey(host, survey.id()));
        } else if (decision instanceof NodeDecision.CloseHandles close) {
            guests.management().ifPresent(host -> closeHandles(host, close.spec()));
        } else if (decision instanceof NodeDecision.Commit commit) {
            commit(commit);
        } else if (decision instanceof NodeDecision.Tell tell) {
            log.tell(tell.reason());
        } else if (decision instanceof NodeDecision.Start start) {
            call(start.vm(), start.id(), guests.start(start.spec(), permits.issue()));
        } else if (decision instanceof NodeDecision.Control control) {
            control(control);
        } else if (decision instanceof NodeDecision.Stop stop) {
            boolean isByLease = stop.grace().isZero() && !permits.isLeaseHeld();
            Optional<LeaseAction> deed = isByLease ? Optional.of(LeaseAction.TURNED_OFF) : Optional.empty();
            Stop wanted = new Stop();
            stops.put(stop.id(), wanted);
            call(
                    stop.vm(),
                    stop.id(),
                    irreversible.stop(guests, self, stop.vm(), stop.grace(), wanted, stop.grounds()),
                    deed);
        } else if (decision instanceof NodeDecision.CallOff off) {
            Optional.ofNullable(stops.get(off.id())).ifPresent(Stop::callOff);
        } else if (decision instanceof NodeDecision.Forget forget) {
            call(forget.vm(), forget.id(), irreversible.forget(guests, forget.vm(), forget.grounds()));
        } else if (decision instanceof NodeDecision.HandOver over) {
            call(over.vm(), over.id(), moves.handOver(over.spec(), over.owner()));
        } else if (decision instanceof NodeDecision.AbandonSending abandon) {
            call(abandon.vm(), abandon.id(), moves.abandonSending(abandon.vm()));
        } else {
            onDefinitions(guests.management().orElseThrow(), decision);
        }
    }

    private void onDefinitions(Management host, NodeDecision decision) {
        if (decision instanceof NodeDecision.TakeOver over) {
            takeOver(host, over);
        } else if (decision instanceof NodeDecision.Retire retire) {
            call(retire.vm(), retire.id(), irreversible.retire(host, retire.spec(), permits.issue()));
        } else if (decision instanceof NodeDecision.Separate separate) {
            warnIfFails(
                    host.separate(separate.spec(), separate.generation()),
                    separate.spec().id(),
                    "its definition could not be moved away from another host's stale registration");
        } else if (decision instanceof NodeDecision.Tidy tidy) {
            warnIfFails(
                    irreversible.tidy(host, tidy.spec(), tidy.generation(), permits.issue()),
                    tidy.spec().id(),
                    "what its failovers have left could not be cleared away");
        } else {
            throw new AssertionError("unhandled decision: " + decision);
        }
    }

    private void takeOver(Management host, NodeDecision.TakeOver over) {
        calls++;
        loop.when(host.takeOver(over.request()), (result, failure) -> {
            calls--;
            back.accept(
                    failure == null
                            ? new NodeEvent.TakenOver(over.vm(), over.id(), result)
                            : failed(over.vm(), over.id(), failure));
        });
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

    private void look(long id) {
        loop.when(guests.look(), (found, failure) -> {
            if (failure != null) {
                log.detail(() -> "the hypervisor could not be queried: " + failure.getMessage());
                back.accept(new NodeEvent.LookFailed(id, String.valueOf(failure.getMessage())));
            } else {
                back.accept(new NodeEvent.Looked(id, List.copyOf(found)));
            }
        });
    }

    private void survey(Management host, long id) {
        loop.when(host.survey(), (found, failure) -> {
            if (failure != null) {
                log.detail(() -> "the definitions of the VMs could not be read: " + failure.getMessage());
            }
            back.accept(new NodeEvent.Surveyed(id, failure == null ? Optional.of(found) : Optional.empty()));
        });
    }

    private void closeHandles(Management host, VmSpec vm) {
        warnIfFails(
                irreversible.closeHandles(host, vm),
                vm.id(),
                "the files that " + vm.traits().host() + " had open could not be closed");
    }

    /** Watches a call that the core does not wait for. */
    private void warnIfFails(CompletionStage<Void> call, VmId vm, String what) {
        loop.when(call, (done, failure) -> {
            if (failure != null && !(Failures.cause(failure) instanceof Permit.GoneException)) {
                String text = what + ": " + Failures.cause(failure).getMessage();
                log.tell(Reason.of(Severity.WARNING, EventKind.VM, vm, text));
            }
        });
    }

    private void control(NodeDecision.Control control) {
        VmId vm = control.vm();
        long id = control.id();
        switch (control.action()) {
            case PAUSE ->
                call(
                        vm,
                        id,
                        guests.control(vm, GuestControl.PAUSE, Permit.NOT_NEEDED),
                        Optional.of(LeaseAction.PAUSED));
            case RESUME ->
                call(
                        vm,
                        id,
                        guests.control(vm, GuestControl.RESUME, permits.issue()),
                        Optional.of(LeaseAction.RESUMED));
            case SAVE -> call(vm, id, guests.control(vm, GuestControl.SAVE, Permit.NOT_NEEDED));
            case RESTORE -> call(vm, id, guests.control(vm, GuestControl.RESTORE, permits.issue()));
        }
    }

    private void call(VmId vm, long id, CompletionStage<Void> call) {
        call(vm, id, call, Optional.empty());
    }

    /**
     * Tracks a call.
     *
     * @param counted the lease action to count if the call succeeds
     */
    private void call(VmId vm, long id, CompletionStage<Void> call, Optional<LeaseAction> counted) {
        calls++;
        loop.when(call, (done, failure) -> {
            calls--;
            stops.remove(id);
            if (failure == null) {
                counted.ifPresent(observer::did);
            }
            back.accept(failure == null ? new NodeEvent.Done(vm, id) : failed(vm, id, failure));
        });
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
                // A file server may answer and still withhold a VM's files, and nothing tells when that ends.
                case STORAGE_UNREACHABLE -> isOnShare.test(vm) ? FailureKind.STORAGE_AWAY : FailureKind.OTHER;
                case IMPORT_FAILED -> FailureKind.IMPORT_FAILED;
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
