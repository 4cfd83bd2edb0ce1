package io.drover.sim.contract;

import io.drover.hypervisor.Restraint;
import io.drover.hypervisor.RestraintContract;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.VmSpec;
import io.drover.node.port.Permit;
import io.drover.sim.world.Machine;
import io.drover.sim.world.SimDefinitions;
import io.drover.sim.world.SimRestraint;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

class WorldRestraintContractTest extends RestraintContract.WithIdentifiers {
    private static final NodeId NODE = new NodeId("a");

    private final VirtualHosts hosts = new VirtualHosts(1, List.of(NODE), new Machine.Size(1L << 30, 4, 0));
    private final Machine host = hosts.machine(NODE);

    WorldRestraintContractTest() {
        hosts.world().registers();
    }

    @Override
    protected Guest start(VmId name) {
        if (host.hypervisor().state(name).isEmpty()) {
            host.hypervisor().place(VmSpec.of(name, 1L << 20));
            return guest(name);
        }
        hosts.world().outsider().bystanders().addNamesake(name);
        return guest(new VmId("bystander1"));
    }

    private Guest guest(VmId vm) {
        return new Guest(
                SimDefinitions.identifierOf(vm), () -> host.hypervisor().state(vm));
    }

    @Override
    protected void awaitThat(String what, BooleanSupplier condition) {
        hosts.await(what, condition);
    }

    private <T> T outcome(CompletionStage<T> call) {
        CompletableFuture<T> ended = call.toCompletableFuture();
        hosts.await("the call ends", ended::isDone);
        return ended.join();
    }

    @Override
    protected Restraint restraint() {
        SimRestraint watchdog = new SimRestraint(host, Runnable::run);
        return new Restraint() {
            @Override
            public Map<VmId, CompletionStage<Boolean>> guests(ProtectedGuests listed) {
                host.disk().keep(listed);
                return outcome(watchdog.guests());
            }

            @Override
            public void hold(VmId vm, Runnable checkPermit) {
                outcome(watchdog.hold(vm, Permit.NOT_NEEDED));
            }

            @Override
            public void save(VmId vm) {
                outcome(watchdog.save(vm));
            }

            @Override
            public boolean endProcess(VmId vm) {
                return outcome(watchdog.endProcess(vm, () -> true));
            }

            @Override
            public boolean turnOff(VmId vm, boolean evenIfPaused, BooleanSupplier isWanted) {
                return outcome(watchdog.turnOff(vm, evenIfPaused, isWanted::getAsBoolean));
            }

            @Override
            public void close() {}
        };
    }
}
