package io.drover.sim.shell;

import io.drover.hypervisor.Announcer;
import io.drover.hypervisor.HostFacts;
import io.drover.hypervisor.HostLoad;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.RemovalUrgency;
import io.drover.hypervisor.SendListener;
import io.drover.hypervisor.SendOptions;
import io.drover.hypervisor.StorageListener;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.QuorumEra;
import io.drover.model.report.ClosedHandles;
import io.drover.model.report.ClosingOrder;
import io.drover.model.report.DiskAccess;
import io.drover.model.report.StorageFacts;
import io.drover.model.report.Survey;
import io.drover.model.settings.Signal;
import io.drover.model.vm.BootChange;
import io.drover.model.vm.BootValues;
import io.drover.model.vm.DefinitionImport;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.SavedState.Saver;
import io.drover.model.vm.ShutdownProgress;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import io.drover.model.windows.PowerAnswer;
import io.drover.model.windows.PowerOrder;
import io.drover.model.windows.SignalReading;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsOrder;
import io.drover.node.port.ForcedStops;
import io.drover.node.port.GuestMoves;
import io.drover.node.port.Guests;
import io.drover.node.port.Management;
import io.drover.node.port.Permit;
import io.drover.node.port.PlannedFailoverCalls;
import io.drover.node.port.ReplicaCalls;
import io.drover.sim.kernel.Program;
import io.drover.sim.world.Machine;
import io.drover.sim.world.SimHypervisor;
import io.drover.sim.world.SimRestraint;
import io.drover.sim.world.SimWindowsCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The hypervisor of an agent's host. Workers can be frozen before a call and before checking its permit. */
final class AgentGuests implements Guests, GuestMoves {
    private static final String PORT = ":49152";
    private static final long DISPATCH = 30_000L;
    private static final long LISTING_OF_HANDLES = 20_000_000L;

    /** So long that a new agent reports before it knows its Windows cluster. */
    private static final long CLUSTER_QUERIES = 700_000_000L;

    private static final double CPU_LOAD = 0.1;

    private final SimCluster cluster;
    private final Machine machine;
    private final SimHypervisor hypervisor;
    private final Program program;
    private final AgentFailovers failovers;

    AgentGuests(SimCluster cluster, Machine machine) {
        this.cluster = cluster;
        this.machine = machine;
        this.hypervisor = machine.hypervisor();
        this.program = machine.agent();
        this.failovers = new AgentFailovers(cluster.world(), machine);
    }

    private static SimHypervisor.Done completing(CompletableFuture<Void> ended) {
        return failed -> failed.ifPresentOrElse(ended::completeExceptionally, () -> ended.complete(null));
    }

    private interface TimedCall {
        void at(long permittedAt, SimHypervisor.Done done);
    }

    private CompletionStage<Void> call(Consumer<SimHypervisor.Done> call) {
        return call(Permit.NOT_NEEDED, (at, done) -> call.accept(done));
    }

    private CompletionStage<Void> call(Permit permit, TimedCall call) {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        SimHypervisor.Done done = completing(ended);
        program.after(
                DISPATCH,
                () -> machine.check(() -> {
                    if (!permit.holds()) {
                        ended.completeExceptionally(new Permit.GoneException());
                        return;
                    }
                    long now = cluster.world().kernel().now();
                    machine.call(() -> call.at(now, done));
                }));
        return ended;
    }

    @Override
    public CompletionStage<HostFacts> facts() {
        return CompletableFuture.completedStage(new HostFacts(
                        machine.memory(), machine.cpus(), List.of(), "simulated-1", "simulated/tcp", List.of(), "1")
                .withBootedAt(machine.bootedAt()));
    }

    @Override
    public CompletionStage<HostLoad> load() {
        return CompletableFuture.completedStage(new HostLoad(
                hypervisor.memoryFree(),
                CPU_LOAD,
                Optional.of(hypervisor.definitions().switches()),
                Map.of()));
    }

    @Override
    public CompletionStage<List<GuestStatus>> poll() {
        CompletableFuture<List<GuestStatus>> found = new CompletableFuture<>();
        hypervisor.listings().poll(program, listing -> {
            if (listing.isWhole()) {
                found.complete(listing.guests());
            } else {
                found.completeExceptionally(new HypervisorException(
                        HypervisorException.Kind.FAILED, "the hypervisor does not list its guests", "ask it again"));
            }
        });
        return found;
    }

    @Override
    public CompletionStage<DiskAccess> access(DiskSpec disk) {
        return hypervisor.shares().poll(program, disk.path());
    }

    @Override
    public CompletionStage<Boolean> accepts(String host, int port) {
        // Simulated guests serve from their first moment.
        return CompletableFuture.completedStage(true);
    }

    @Override
    public CompletionStage<OptionalLong> freeSpace(String folder) {
        return CompletableFuture.completedStage(
                OptionalLong.of(hypervisor.localDisks().free()));
    }

    @Override
    public void learn(VmSpec vm) {
        // The simulator identifies guests by name only.
    }

    @Override
    public void learn(ProtectedGuests listed) {
        // An agent sees its VMs by their names in the cluster from the start.
    }

    @Override
    public CompletionStage<Void> start(VmSpec vm, Saver saver, Permit permit) {
        CompletableFuture<Void> denied = new CompletableFuture<>();
        TimedCall start = (at, done) -> {
            long begun = cluster.world().kernel().now();
            failovers.start(
                    vm,
                    (found, started) -> {
                        // The adapter checks the permit again after its work on the share, which may have stalled.
                        long now = cluster.world().kernel().now();
                        if (now == begun || permit.holds()) {
                            hypervisor.start(program, found, now == begun ? at : now, started);
                        } else {
                            denied.completeExceptionally(new Permit.GoneException());
                        }
                    },
                    done);
        };
        return call(permit, start).acceptEither(denied, _ -> {});
    }

    @Override
    public CompletionStage<Void> control(VmId vm, GuestControl action, Permit permit) {
        hypervisor.replicas().noteCall(vm, "controls");
        return switch (action) {
            case PAUSE -> call(permit, (at, done) -> hypervisor.leaseStops().pause(program, vm, done));
            case RESUME -> call(permit, (at, done) -> hypervisor.resume(program, vm, at, done));
            case SAVE -> call(permit, (at, done) -> hypervisor.saved().save(program, vm, at, done));
            case RESTORE -> restore(vm, permit);
            case RESUME_IF_CURRENT ->
                call(permit, (at, done) -> failovers.unlessSuperseded(vm, () -> done.accept(Optional.empty()), done))
                        .thenCompose(current -> control(vm, GuestControl.RESUME, permit));
            case DISCARD_SAVED_STATE ->
                call(permit, (at, done) -> hypervisor.saved().discard(program, vm, at, done));
        };
    }

    private CompletionStage<Void> restore(VmId vm, Permit permit) {
        boolean[] isDenied = {false};
        BooleanSupplier isPermitted = () -> {
            isDenied[0] = !permit.holds();
            return !isDenied[0];
        };
        return call(
                        permit,
                        (at, done) -> failovers.unlessSuperseded(
                                vm, () -> hypervisor.saved().restore(program, vm, at, isPermitted, done), done))
                .exceptionallyCompose(
                        failure -> CompletableFuture.failedStage(isDenied[0] ? new Permit.GoneException() : failure));
    }

    @Override
    public CompletionStage<ShutdownProgress> shutDown(VmId vm, Duration wait, Permit permit) {
        hypervisor.replicas().noteCall(vm, "shuts down");
        // A frozen agent learns that a stop was called off only after it has read the record again.
        long decidedAt = cluster.world().kernel().now();
        return call(done -> hypervisor.stops().shutDown(program, vm, wait.toNanos(), permit::holds, decidedAt, done))
                .thenApply(done -> hypervisor.stops().progress(vm));
    }

    @Override
    public CompletionStage<Void> turnOff(VmId vm, Permit permit) {
        hypervisor.replicas().noteCall(vm, "turns off");
        long decidedAt = cluster.world().kernel().now();
        return call(done -> hypervisor.stops().turnOff(program, vm, permit::holds, decidedAt, done));
    }

    @Override
    public ForcedStops forcedStops() {
        return new SimRestraint(machine, machine::call);
    }

    @Override
    public CompletionStage<Void> forget(VmId vm) {
        hypervisor.replicas().noteCall(vm, "forgets");
        return call(done -> hypervisor.forget(program, vm, done));
    }

    @Override
    public Optional<Management> management() {
        return hasRegistrations() ? Optional.of(new Managed()) : Optional.empty();
    }

    @Override
    public Optional<ReplicaCalls> replicas() {
        return cluster.world().replication().on(machine.id()).isEmpty()
                ? Optional.empty()
                : Optional.of(new Replicated());
    }

    @Override
    public Optional<PlannedFailoverCalls> plannedFailovers() {
        return replicas().map(_ -> new AgentPlannedFailovers(hypervisor.plannedFailovers(), program, this::call));
    }

    private final class Replicated implements ReplicaCalls {
        @Override
        public CompletionStage<Void> delayAutomaticStart(String guid, Optional<Duration> ownDelay) {
            return call(done -> hypervisor.replicas().delayAutomaticStart(program, guid, done));
        }

        @Override
        public CompletionStage<Void> disableAutomaticStart(String guid) {
            return call(done -> hypervisor.replicas().disableAutomaticStart(program, guid, done));
        }

        @Override
        public CompletionStage<Void> failOver(String guid) {
            return call(done -> hypervisor.replicas().failOver(program, guid, done));
        }

        @Override
        public CompletionStage<Void> saveOldCopy(String guid) {
            return call(done -> hypervisor.replicas().saveOldCopy(program, guid, done));
        }

        @Override
        public CompletionStage<Void> confirmOff(String guid) {
            return call(done -> hypervisor.replicas().confirmOff(program, guid, done));
        }

        @Override
        public CompletionStage<Boolean> runTestCopy(String guid) {
            return call(done -> hypervisor.replicas().runTestCopy(program, guid, done))
                    .thenApply(done -> hypervisor.replicas().hasTestHeartbeat(guid));
        }

        @Override
        public CompletionStage<Void> removeTestCopies(Announcer acts) {
            return call(done -> hypervisor.replicas().removeTestCopies(program, done));
        }
    }

    /** A host that describes its VMs.  */
    private final class Managed implements Management {
        @Override
        public CompletionStage<Survey> survey() {
            CompletableFuture<Survey> found = new CompletableFuture<>();
            hypervisor.listings().survey(program, found::complete);
            return found;
        }

        @Override
        public CompletionStage<ClosedHandles> closeHandles(
                VmSpec vm, ClosingOrder order, boolean overSmb, Permit permit) {
            if (!overSmb) {
                return CompletableFuture.completedStage(ClosedHandles.TURNED_OFF);
            }
            CompletableFuture<ClosedHandles> closed = new CompletableFuture<>();
            program.after(LISTING_OF_HANDLES, () -> {
                if (permit.holds()) {
                    closed.complete(hypervisor.registrations().closeHandles(vm, order));
                } else {
                    closed.completeExceptionally(new Permit.GoneException());
                }
            });
            return closed;
        }

        @Override
        public CompletionStage<DefinitionImport.Result> copyDefinition(DefinitionImport request) {
            CompletableFuture<DefinitionImport.Result> result = new CompletableFuture<>();
            return call(done -> failovers.copyDefinition(request, result::complete, done))
                    .thenCompose(done -> result);
        }

        @Override
        public CompletionStage<Void> prepareImport(VmSpec vm, Permit permit) {
            return call(permit, (at, done) -> failovers.prepareImport(vm, done));
        }

        @Override
        public CompletionStage<DefinitionImport.Result> locate(VmSpec vm) {
            CompletableFuture<DefinitionImport.Result> result = new CompletableFuture<>();
            return call(done -> failovers.locate(vm, result::complete, done)).thenCompose(done -> result);
        }

        @Override
        public CompletionStage<Void> retire(VmSpec vm, RemovalUrgency urgency, Announcer acts) {
            hypervisor.replicas().noteCall(vm.id(), "removes");
            return call(done -> failovers.retire(vm, urgency, acts, done));
        }

        @Override
        public CompletionStage<Long> noteEra(VmSpec vm, QuorumEra own) {
            return failovers.noteEra(vm, own);
        }

        @Override
        public CompletionStage<Void> undo(VmId vm, BootChange change) {
            return call(done -> hypervisor.replicas().undo(program, vm, change, done));
        }

        @Override
        public CompletionStage<Void> noteAgain(VmId vm, BootValues former) {
            return call(done -> hypervisor.replicas().noteAgain(program, vm, former, done));
        }

        @Override
        public CompletionStage<Void> separate(VmSpec vm, long generation) {
            return call(done -> failovers.separate(vm, generation, done));
        }

        @Override
        public CompletionStage<Void> tidy(VmSpec vm, long generation, Announcer acts) {
            // It must not use up a freeze that is meant for a hypervisor call.
            CompletableFuture<Void> ended = new CompletableFuture<>();
            failovers.tidy(vm, generation, acts, completing(ended));
            return ended;
        }

        @Override
        public CompletionStage<StorageFacts> inspectStorage(Set<String> shares) {
            return CompletableFuture.completedStage(StorageFacts.UNKNOWN);
        }

        @Override
        public CompletionStage<Optional<WindowsCluster>> windowsCluster() {
            SimWindowsCluster windows = cluster.world().windows();
            if (!windows.contains(machine.id())) {
                return CompletableFuture.completedStage(Optional.empty());
            }
            CompletableFuture<Optional<WindowsCluster>> found = new CompletableFuture<>();
            program.softly(CLUSTER_QUERIES, () -> found.complete(Optional.of(windows.seenBy(machine.id()))));
            return found;
        }

        @Override
        public CompletionStage<SignalReading> readSignal(Signal signal) {
            CompletableFuture<SignalReading> found = new CompletableFuture<>();
            cluster.world().windows().signals().read(machine.id(), program, signal, found::complete);
            return found;
        }

        @Override
        public CompletionStage<Void> migrateRole(String group, String node) {
            return call(done -> cluster.world().windows().migrateRole(machine.id(), program, group, node, done));
        }

        @Override
        public CompletionStage<PowerAnswer.Course> changeRolePower(PowerOrder order) {
            List<PowerAnswer.Course> said = new ArrayList<>();
            return call(done -> cluster.world().windows().power().change(machine.id(), program, order, said::add, done))
                    .thenApply(_ -> said.getLast());
        }

        @Override
        public CompletionStage<Optional<String>> roleMigrationError(String group) {
            CompletableFuture<Optional<String>> found = new CompletableFuture<>();
            program.after(
                    CLUSTER_QUERIES,
                    () -> found.complete(cluster.world().windows().roles().migrationError(machine.id(), group)));
            return found;
        }

        @Override
        public CompletionStage<Void> obey(WindowsOrder order) {
            return call(done -> cluster.world().windows().obey(machine.id(), program, order, done));
        }
    }

    @Override
    public boolean isAtomic() {
        return cluster.world().isAtomic();
    }

    @Override
    public boolean hasRegistrations() {
        return cluster.world().hasRegistrations();
    }

    @Override
    public CompletionStage<Incoming> receive(VmSpec vm, StoragePlan plan) {
        return call(done -> hypervisor.transfers().receive(program, vm.movedTo(plan), done))
                .thenApply(ready -> new Incoming() {
                    @Override
                    public String endpoint() {
                        return machine.id() + PORT;
                    }

                    @Override
                    public CompletionStage<Void> resume(Permit permit) {
                        return call(
                                permit,
                                (at, done) -> hypervisor.transfers().resumeArriving(program, vm.id(), at, done));
                    }

                    @Override
                    public CompletionStage<Void> discard() {
                        return call(done -> hypervisor.transfers().discard(program, vm.id(), done));
                    }
                });
    }

    @Override
    public CompletionStage<Outgoing> send(
            VmSpec vm, NodeId target, String endpoint, SendOptions options, SendListener listener) {
        Machine other = cluster.machine(target);
        return call(done -> hypervisor.transfers().send(program, vm.id(), other, options, listener, done))
                .thenApply(begun -> () -> abandonSending(vm.id()));
    }

    @Override
    public CompletionStage<Void> abandonSending(VmId vm) {
        return call(done -> hypervisor.transfers().cancelSending(program, vm, done));
    }

    @Override
    public CompletionStage<Outgoing> moveStorage(
            VmId vm, StoragePlan plan, Duration timeout, StorageListener listener) {
        return CompletableFuture.failedStage(new HypervisorException(
                HypervisorException.Kind.REFUSED, "files of VM '" + vm + "' stay where they are", ""));
    }

    @Override
    public CompletionStage<Void> handOver(VmSpec vm, NodeId owner) {
        hypervisor.replicas().noteCall(vm.id(), "hands over");
        return call(done -> hypervisor.transfers().handOver(program, vm.id(), cluster.machine(owner), done));
    }
}
