package io.drover.sim.contract;

import io.drover.hypervisor.Counterpart;
import io.drover.hypervisor.HostFacts;
import io.drover.hypervisor.HostLoad;
import io.drover.hypervisor.Hypervisor;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.hypervisor.LiveMigration;
import io.drover.hypervisor.MigrationPrecheck;
import io.drover.hypervisor.Reception;
import io.drover.hypervisor.SendListener;
import io.drover.hypervisor.SendOptions;
import io.drover.model.Finding;
import io.drover.model.VmId;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.ShutdownProgress;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import io.drover.sim.kernel.Program;
import io.drover.sim.world.Machine;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The port, by a host of the simulated world. A call blocks its caller while virtual time goes on. */
final class WorldHypervisor implements Hypervisor {
    private static final String PORT = ":49152";

    private final VirtualHosts hosts;
    private final Machine machine;
    private final io.drover.sim.world.SimHypervisor hypervisor;
    private final Program agent;
    private final Migration migration = new Migration();

    /** As a new process of a host's agent has it. */
    WorldHypervisor(VirtualHosts hosts, Machine machine) {
        this.hosts = hosts;
        this.machine = machine;
        this.hypervisor = machine.hypervisor();
        this.agent = machine.agent();
        agent.start();
    }

    private void call(Consumer<io.drover.sim.world.SimHypervisor.Done> call) {
        AtomicReference<Optional<HypervisorException>> end = new AtomicReference<>();
        call.accept(end::set);
        hosts.await("the end of a call", () -> end.get() != null);
        if (end.get().isPresent()) {
            throw end.get().get();
        }
    }

    private long now() {
        return hosts.now();
    }

    @Override
    public HostFacts facts() {
        return new HostFacts(
                machine.memory(), machine.cpus(), List.of("simulated"), "simulated-1", "simulated", List.of(), "1");
    }

    @Override
    public HostLoad load() {
        return new HostLoad(hypervisor.memoryFree(), 0);
    }

    @Override
    public List<GuestStatus> guests() {
        AtomicReference<List<GuestStatus>> found = new AtomicReference<>();
        hypervisor.listings().poll(agent, listing -> found.set(listing.guests()));
        hosts.await("a look at all guests", () -> found.get() != null);
        return found.get();
    }

    @Override
    public void start(VmSpec vm) {
        call(done -> hypervisor.start(agent, vm, now(), done));
    }

    @Override
    public void control(VmId vm, GuestControl action) {
        call(done -> {
            switch (action) {
                case PAUSE -> hypervisor.leaseStops().pause(agent, vm, done);
                case RESUME, RESUME_IF_CURRENT -> hypervisor.resume(agent, vm, now(), done);
                case SAVE -> hypervisor.saved().save(agent, vm, now(), done);
                case DISCARD_SAVED_STATE -> hypervisor.saved().discard(agent, vm, now(), done);
                case RESTORE -> hypervisor.saved().restore(agent, vm, now(), () -> true, done);
            }
        });
    }

    @Override
    public ShutdownProgress shutDown(VmId vm, Duration wait, BooleanSupplier isWanted) {
        call(done -> hypervisor.stops().shutDown(agent, vm, wait.toNanos(), isWanted, now(), done));
        return hypervisor.stops().progress(vm);
    }

    @Override
    public void turnOff(VmId vm, BooleanSupplier isWanted) {
        call(done -> hypervisor.stops().turnOff(agent, vm, isWanted, now(), done));
    }

    @Override
    public void forget(VmId vm) {
        call(done -> hypervisor.forget(agent, vm, done));
    }

    @Override
    public LiveMigration migration() {
        return migration;
    }

    @Override
    public void close() {
        agent.kill();
    }

    private final class Migration implements LiveMigration {
        @Override
        public HandOver handOver() {
            return HandOver.EXPLICIT;
        }

        @Override
        public Incoming receive(VmSpec vm) {
            call(done -> hypervisor.transfers().receive(agent, vm, done));
            return new Incoming() {
                @Override
                public String endpoint() {
                    return machine.id() + PORT;
                }

                @Override
                public void resume() {
                    call(done -> hypervisor.transfers().resumeArriving(agent, vm.id(), now(), done));
                }

                @Override
                public void discard() {
                    call(done -> hypervisor.transfers().discard(agent, vm.id(), done));
                }
            };
        }

        @Override
        public Reception examine(VmSpec vm, StoragePlan plan) {
            return new MigrationPrecheck(WorldHypervisor.this).examine(machine.id() + PORT, vm, plan);
        }

        @Override
        public List<Finding<String>> check(
                VmSpec vm, Optional<Reception> target, StoragePlan plan, Counterpart counterpart, Duration within) {
            return new MigrationPrecheck(WorldHypervisor.this).check(vm, plan);
        }

        @Override
        public Outgoing send(VmId vm, String endpoint, SendOptions options, SendListener listener) {
            Machine target = hosts.machines().stream()
                    .filter(each -> endpoint.equals(each.id() + PORT))
                    .findFirst()
                    .orElseThrow(() -> new HypervisorException(
                            Kind.REFUSED, "endpoint '" + endpoint + "'", "use the endpoint that the target gave"));
            call(done -> hypervisor.transfers().send(agent, vm, target, options, listener, done));
            return () -> hypervisor.transfers().cancelSending(agent, vm, ended -> {});
        }

        @Override
        public void abandonSending(VmId vm) {
            call(done -> hypervisor.transfers().cancelSending(agent, vm, done));
        }
    }
}
