package io.drover.sim.shell;

import io.drover.hyperv.failover.StartSequence;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.VmSpec;
import io.drover.sim.world.FileTask;
import io.drover.sim.world.SimHypervisor.Done;
import io.drover.sim.world.SimRegistrations;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The calls of one start on a simulated Hyper-V host, which imports and powers on a VM in a single call. */
final class SimStart implements StartSequence.Host {
    private final FileTask task;
    private final SimRegistrations registrations;
    private final BiConsumer<VmSpec, Done> call;
    private VmSpec vm;

    SimStart(FileTask task, VmSpec vm, SimRegistrations registrations, BiConsumer<VmSpec, Done> call) {
        this.task = task;
        this.vm = vm;
        this.registrations = registrations;
        this.call = call;
    }

    @Override
    public Optional<String> registeredDefinition() {
        Optional<String> found =
                task.once(() -> registrations.registered(vm.id()).map(VmSpec::definition));
        if (vm.definition().isEmpty()) {
            vm = vm.withDefinition(found.orElse(""));
        }
        return found;
    }

    @Override
    public void excludingHandOver(Runnable importing) {
        importing.run();
    }

    @Override
    public void importInPlace(UnaryOperator<String> latest) {
        if (vm.definition().isEmpty()) {
            vm = vm.withDefinition(latest.apply(task.vm().definition()));
        }
    }

    @Override
    public void importCopy(DefinitionPath copy, Predicate<String> fetchCheckpoints) {
        var _ = task.once(() -> registrations.separateCheckpoints(task.vm())).filter(fetchCheckpoints);
    }

    @Override
    public void disableAutomaticActions() {
        // A simulated host starts no VM by itself.
    }

    @Override
    public Map<String, String> dataRoots() {
        return Map.of(
                "ConfigurationDataRoot",
                DefinitionPath.of(vm.definition()).orElseThrow().folder());
    }

    @Override
    public void powerOn() {
        task.await(done -> call.accept(vm, done));
    }
}
