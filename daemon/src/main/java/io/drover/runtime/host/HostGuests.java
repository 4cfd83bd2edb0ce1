package io.drover.runtime.host;

import io.drover.hypervisor.Announcer;
import io.drover.hypervisor.DiskRequests;
import io.drover.hypervisor.FileMoveChecks;
import io.drover.hypervisor.HostFacts;
import io.drover.hypervisor.HostLoad;
import io.drover.hypervisor.HostManagement;
import io.drover.hypervisor.Hypervisor;
import io.drover.hypervisor.LiveMigration;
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
import io.drover.runtime.process.Workers;
import io.drover.transport.TargetInquiries;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;

/** Runs a hypervisor's blocking calls on workers. */
public final class HostGuests implements Guests, GuestMoves {
    private static final int CONNECT_MILLIS = 1000;

    private final Hypervisor hypervisor;
    private final FileMoveChecks files;
    private final TargetInquiries targets;
    private final Workers workers;
    private final Workers urgent;
    private final Workers checks;
    private final WantedDisks disks;
    private final ForcedStops forcedStops;

    /**
     * Wraps this host's hypervisor.
     *
     * @param targets asks other hosts what a move needs there
     * @param urgent runs the calls that must not queue behind others: pause and turn off
     * @param checks runs the calls that hang with a share or a guest, and must not hold up others
     */
    public HostGuests(
            Hypervisor hypervisor,
            ForcedStops forcedStops,
            FileMoveChecks files,
            TargetInquiries targets,
            Workers workers,
            Workers urgent,
            Workers checks) {
        this.hypervisor = hypervisor;
        this.forcedStops = forcedStops;
        this.files = files;
        this.targets = targets;
        this.workers = workers;
        this.urgent = urgent;
        this.checks = checks;
        this.disks = new WantedDisks(new DiskRequests(hypervisor::localPath), checks);
    }

    private interface Call {
        void run();
    }

    private static CompletionStage<Void> on(Workers by, Permit permit, Call call) {
        return by.call(() -> {
            permit.check();
            call.run();
            return null;
        });
    }

    private CompletionStage<Void> call(Call call) {
        return on(workers, Permit.NOT_NEEDED, call);
    }

    @Override
    public CompletionStage<HostFacts> facts() {
        return workers.call(hypervisor::facts);
    }

    @Override
    public CompletionStage<HostLoad> load() {
        return workers.call(hypervisor::load);
    }

    @Override
    public CompletionStage<List<GuestStatus>> poll() {
        return workers.call(hypervisor::guests);
    }

    @Override
    public CompletionStage<DiskAccess> access(DiskSpec disk) {
        return checks.call(() -> hypervisor.access(disk));
    }

    @Override
    public CompletionStage<DiskAccess> reach(DiskSpec disk) {
        return checks.call(() -> hypervisor.reach(disk));
    }

    @Override
    public CompletionStage<Boolean> accepts(String host, int port) {
        return checks.call(() -> {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(host, port), CONNECT_MILLIS);
                return true;
            } catch (IOException e) {
                return false;
            }
        });
    }

    @Override
    public CompletionStage<OptionalLong> freeSpace(String folder) {
        return workers.call(() -> hypervisor.freeSpace(folder));
    }

    @Override
    public void learn(VmSpec vm) {
        hypervisor.learn(vm);
    }

    @Override
    public void learn(ProtectedGuests listed) {
        hypervisor.learn(listed);
    }

    @Override
    public CompletionStage<Void> start(VmSpec vm, Saver saver, Permit permit) {
        return workers.call(() -> disks.wanting(vm, () -> {
            permit.check();
            hypervisor.start(vm, saver, permit::check);
            disks.areOpen(vm);
            return null;
        }));
    }

    @Override
    public CompletionStage<Void> control(VmId vm, GuestControl action, Permit permit) {
        return switch (action) {
            case PAUSE -> on(urgent, permit, () -> hypervisor.control(vm, action));
            case RESUME_IF_CURRENT -> on(workers, permit, () -> hypervisor.resumeIfCurrent(vm, permit::check));
            case RESUME, SAVE, DISCARD_SAVED_STATE -> on(workers, permit, () -> hypervisor.control(vm, action));
            case RESTORE -> on(workers, permit, () -> hypervisor.restore(vm, permit::check));
        };
    }

    @Override
    public CompletionStage<ShutdownProgress> shutDown(VmId vm, Duration wait, Permit permit) {
        return workers.call(() -> hypervisor.shutDown(vm, wait, permit::holds));
    }

    @Override
    public CompletionStage<Void> turnOff(VmId vm, Permit permit) {
        return on(urgent, permit, () -> hypervisor.turnOff(vm, permit::holds));
    }

    @Override
    public ForcedStops forcedStops() {
        return forcedStops;
    }

    @Override
    public CompletionStage<Void> forget(VmId vm) {
        return call(() -> hypervisor.forget(vm));
    }

    @Override
    public Optional<Management> management() {
        return hypervisor.management().map(Managed::new);
    }

    @Override
    public Optional<ReplicaCalls> replicas() {
        return hypervisor.replicas().map(host -> new WorkerReplicaCalls(host, workers));
    }

    @Override
    public Optional<PlannedFailoverCalls> plannedFailovers() {
        return hypervisor.plannedFailovers().map(host -> new WorkerPlannedFailoverCalls(host, workers));
    }

    @Override
    public boolean isAtomic() {
        return hypervisor.migration().handOver() == LiveMigration.HandOver.ATOMIC;
    }

    @Override
    public boolean hasRegistrations() {
        return hypervisor.migration().hasRegistrations();
    }

    @Override
    public CompletionStage<Incoming> receive(VmSpec vm, StoragePlan plan) {
        return workers.call(() -> {
            files.require(vm.id(), plan, FileMoveChecks.Part.TARGET);
            return new Received(hypervisor.migration().receive(vm, plan));
        });
    }

    @Override
    public CompletionStage<Outgoing> send(
            VmSpec vm, NodeId target, String endpoint, SendOptions options, SendListener listener) {
        SendOptions fitted = new SendOptions(
                options.bandwidth(),
                options.downtimeLimit(),
                options.timeout(),
                options.storage(),
                () -> targets.fit(vm, target));
        return begun(() -> {
            files.require(vm.id(), options.storage(), FileMoveChecks.Part.SOURCE);
            return hypervisor.migration().send(vm.id(), endpoint, fitted, listener);
        });
    }

    private CompletionStage<Outgoing> begun(Callable<LiveMigration.Outgoing> call) {
        return workers.call(call).thenApply(sending -> () -> call(sending::cancel));
    }

    @Override
    public CompletionStage<Void> abandonSending(VmId vm) {
        return call(() -> hypervisor.migration().abandonSending(vm));
    }

    @Override
    public CompletionStage<Outgoing> moveStorage(
            VmId vm, StoragePlan plan, Duration timeout, StorageListener listener) {
        return begun(() -> {
            files.require(vm, plan, FileMoveChecks.Part.BOTH);
            return hypervisor.migration().moveStorage(vm, plan, timeout, listener);
        });
    }

    @Override
    public CompletionStage<Void> handOver(VmSpec vm, NodeId owner) {
        return call(() -> targets.handOver(vm, owner));
    }

    /** The management calls of the host. */
    private final class Managed implements Management {
        private final HostManagement host;

        Managed(HostManagement host) {
            this.host = host;
        }

        @Override
        public CompletionStage<Survey> survey() {
            return workers.call(() -> {
                host.surveyCloser();
                return host.survey(false);
            });
        }

        @Override
        public CompletionStage<ClosedHandles> closeHandles(
                VmSpec vm, ClosingOrder order, boolean overSmb, Permit permit) {
            return checks.call(() -> host.closeHandles(vm, order, overSmb, permit::holds));
        }

        @Override
        public CompletionStage<DefinitionImport.Result> copyDefinition(DefinitionImport request) {
            return checks.call(() -> disks.wanting(request.vm(), () -> host.copyDefinition(request)));
        }

        @Override
        public CompletionStage<Void> prepareImport(VmSpec vm, Permit permit) {
            return on(checks, permit, () -> host.prepareImport(vm));
        }

        @Override
        public CompletionStage<DefinitionImport.Result> locate(VmSpec vm) {
            return checks.call(() -> host.locate(vm));
        }

        @Override
        public CompletionStage<Void> retire(VmSpec vm, RemovalUrgency urgency, Announcer acts) {
            return call(() -> host.retire(vm, urgency, acts));
        }

        @Override
        public CompletionStage<Long> noteEra(VmSpec vm, QuorumEra own) {
            return checks.call(() -> host.noteEra(vm, own));
        }

        @Override
        public CompletionStage<Void> undo(VmId vm, BootChange change) {
            return on(checks, Permit.NOT_NEEDED, () -> host.undo(vm, change));
        }

        @Override
        public CompletionStage<Void> noteAgain(VmId vm, BootValues former) {
            return on(checks, Permit.NOT_NEEDED, () -> host.noteAgain(vm, former));
        }

        @Override
        public CompletionStage<Void> separate(VmSpec vm, long generation) {
            return call(() -> host.separate(vm, generation));
        }

        @Override
        public CompletionStage<Void> tidy(VmSpec vm, long generation, Announcer acts) {
            return on(checks, Permit.NOT_NEEDED, () -> host.tidy(vm, generation, acts));
        }

        @Override
        public CompletionStage<StorageFacts> inspectStorage(Set<String> shares) {
            return workers.call(() -> host.inspectStorage(shares));
        }

        @Override
        public CompletionStage<Optional<WindowsCluster>> windowsCluster() {
            return workers.call(host::windowsCluster);
        }

        @Override
        public CompletionStage<Void> obey(WindowsOrder order) {
            return call(() -> host.obey(order));
        }

        @Override
        public CompletionStage<SignalReading> readSignal(Signal signal) {
            return checks.call(() -> host.readSignal(signal));
        }

        @Override
        public CompletionStage<Void> migrateRole(String group, String node) {
            return call(() -> host.migrateRole(group, node));
        }

        @Override
        public CompletionStage<PowerAnswer.Course> changeRolePower(PowerOrder order) {
            return workers.call(() -> host.changeRolePower(order));
        }

        @Override
        public CompletionStage<Optional<String>> roleMigrationError(String group) {
            return workers.call(() -> host.roleMigrationError(group));
        }
    }

    /** A guest that is being received. */
    private final class Received implements Incoming {
        private final LiveMigration.Incoming guest;

        Received(LiveMigration.Incoming guest) {
            this.guest = guest;
        }

        @Override
        public String endpoint() {
            return guest.endpoint();
        }

        @Override
        public CompletionStage<Void> resume(Permit permit) {
            return on(workers, permit, guest::resume);
        }

        @Override
        public CompletionStage<Void> discard() {
            return call(guest::discard);
        }
    }
}
