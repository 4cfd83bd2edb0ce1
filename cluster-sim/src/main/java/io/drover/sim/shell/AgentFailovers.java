package io.drover.sim.shell;

import io.drover.hyperv.failover.CopyQueue;
import io.drover.hyperv.failover.RemovalSequence;
import io.drover.hyperv.failover.RetirementFindings;
import io.drover.hyperv.failover.StaleRegistration;
import io.drover.hyperv.failover.StartSequence;
import io.drover.hyperv.failover.TestedAbility;
import io.drover.hyperv.files.CopyMonitor;
import io.drover.hypervisor.Announcer;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.hypervisor.RemovalUrgency;
import io.drover.model.VmId;
import io.drover.model.node.QuorumEra;
import io.drover.model.vm.DefinitionImport;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.VmSpec;
import io.drover.node.port.Permit;
import io.drover.sim.world.FileTask;
import io.drover.sim.world.Machine;
import io.drover.sim.world.SimHypervisor.Done;
import io.drover.sim.world.SimRegistrations;
import io.drover.sim.world.World;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs the production code of a failover on a simulated Hyper-V host. It lives as long as its agent.
 */
final class AgentFailovers {
    /** How long a background copy of memory-sized files takes, in nanoseconds. */
    private static final long COPY_TIME = 800_000_000L;

    private final World world;
    private final Machine machine;
    private final SimRegistrations registrations;
    private final CopyQueue<DefinitionImport.Result> failoverCopies;
    private final CopyQueue<RetirementFindings> retirementCopies;

    /** The VMs that are being tidied, or whose definitions are being moved. */
    private final Set<VmId> busy = new HashSet<>();

    AgentFailovers(World world, Machine machine) {
        this.world = world;
        this.machine = machine;
        this.registrations = machine.hypervisor().registrations();
        Consumer<Runnable> worker = copy -> machine.agent().after(COPY_TIME, copy);
        this.failoverCopies = new CopyQueue<>(machine.clock()::read, worker);
        this.retirementCopies = new CopyQueue<>(machine.clock()::read, worker);
    }

    void copyDefinition(DefinitionImport request, Consumer<DefinitionImport.Result> result, Done done) {
        VmSpec vm = request.vm();
        Done requesting = failed -> {
            if (failed.filter(why -> why.kind() == Kind.STORAGE_LOCKED).isPresent()) {
                world.storage().request(vm.id());
            }
            done.accept(failed);
        };
        Function<FileTask, DefinitionImport.Result> work =
                queued(failoverCopies, vm, request.generation(), (task, monitor) -> {
                    DefinitionImport withDisk =
                            new DefinitionImport(task.vm(), request.generation(), request.awaitsHandOver());
                    DefinitionImport.Result found = task.files()
                            .copyDefinition(withDisk, machine.id().value(), TestedAbility.UNTESTED, monitor);
                    task.check(found);
                    return found;
                });
        registrations.query(
                machine.agent(), then(done, () -> run(vm, work, requesting, result.andThen(succeed(done)))));
    }

    void prepareImport(VmSpec vm, Done done) {
        perform(vm, task -> task.files().prepareImport(task.vm(), CopyMonitor.FORBID), done);
    }

    void locate(VmSpec vm, Consumer<DefinitionImport.Result> result, Done done) {
        run(vm, task -> task.files().locate(task.vm()), done, result.andThen(succeed(done)));
    }

    CompletionStage<Long> noteEra(VmSpec vm, QuorumEra own) {
        if (!registrations.isOnShare(vm)) {
            return CompletableFuture.completedStage(own.number());
        }
        CompletableFuture<Long> found = new CompletableFuture<>();
        run(
                vm,
                task -> task.files().noteEra(task.vm(), own),
                failed -> failed.ifPresent(found::completeExceptionally),
                found::complete);
        return found;
    }

    /** Does the work on the share before and after a start, which is given the definition to use. */
    void start(VmSpec vm, BiConsumer<VmSpec, Done> start, Done done) {
        if (!registrations.isOnShare(vm) || machine.hypervisor().isExecuting(vm.id())) {
            start.accept(vm, done);
        } else {
            perform(
                    vm,
                    task -> new StartSequence(task.files())
                            .start(task.vm(), new SimStart(task, vm, registrations, start)),
                    done);
        }
    }

    /** Makes a call that runs a registered VM, unless its definition has been replaced. */
    void unlessSuperseded(VmId vm, Runnable call, Done done) {
        registrations
                .registered(vm)
                .filter(registrations::isOnShare)
                .ifPresentOrElse(
                        here -> perform(
                                here,
                                task -> new StartSequence(task.files()).requireCurrent(vm, here.definition()),
                                then(done, call)),
                        call);
    }

    void retire(VmSpec vm, RemovalUrgency urgency, Announcer acts, Done done) {
        StaleRegistration stale =
                registrations.describe(vm.id(), urgency.isHostNeeded()).orElse(null);
        if (stale == null) {
            registrations.query(machine.agent(), done);
        } else if (!DefinitionPath.areRelated(stale.definition().file(), vm.definition())) {
            done.accept(Optional.of(new HypervisorException(Kind.REFUSED, "it is not of an earlier definition", "")));
        } else {
            perform(
                    vm,
                    task -> RemovalSequence.run(
                            task.vm(), stale, task.files(), new Removal(task, vm, urgency), announcer(task, acts)),
                    done);
        }
    }

    private final class Removal implements RemovalSequence.Host {
        private final FileTask task;
        private final VmSpec vm;
        private final RemovalUrgency urgency;

        Removal(FileTask task, VmSpec vm, RemovalUrgency urgency) {
            this.task = task;
            this.vm = vm;
            this.urgency = urgency;
        }

        @Override
        public void completeSuccessor(StaleRegistration stale) {
            task.await(done -> run(
                    vm,
                    queued(
                            retirementCopies,
                            vm,
                            0,
                            (own, monitor) -> own.files().examine(own.vm(), stale, monitor)),
                    done,
                    succeed(done)));
        }

        @Override
        public StaleRegistration releaseFiles(StaleRegistration stale) {
            if (task.once(() -> registrations.restartService(vm.id(), urgency))) {
                task.files().renameIfReplaced(stale.definition());
                task.await(done -> registrations.awaitService(machine.agent(), done));
            }
            return task.once(
                    () -> registrations.describe(vm.id(), stale.isHostNeeded()).orElse(stale));
        }

        @Override
        public void requestTest() {
            task.once(() -> registrations.trial().request(machine.agent(), urgency));
        }

        @Override
        public void destroy() {
            task.await(done -> registrations.remove(machine.agent(), vm.id(), done));
        }
    }

    void separate(VmSpec vm, long generation, Done done) {
        alone(
                vm,
                done,
                ended -> run(
                        vm,
                        task -> task.files()
                                .announceMove(
                                        task.vm(), generation, machine.id().value()),
                        ended,
                        target -> registrations.moveDefinition(machine.agent(), vm, target, ended)));
    }

    void tidy(VmSpec vm, long generation, Announcer acts, Done done) {
        String folder = DefinitionPath.of(vm.definition()).orElseThrow().folder();
        Consumer<FileTask> tidy = task -> {
            if (registrations.isOnShare(vm)
                    && task.files().hasFailedOver(task.vm())
                    && task.once(() -> registrations.has(vm))) {
                task.files().tidy(task.vm(), generation, folder::equalsIgnoreCase, announcer(task, acts));
            }
        };
        alone(vm, done, ended -> perform(vm, tidy, ended));
    }

    private void alone(VmSpec vm, Done done, Consumer<Done> work) {
        if (busy.add(vm.id())) {
            work.accept(failed -> {
                busy.remove(vm.id());
                done.accept(failed);
            });
        } else {
            done.accept(Optional.empty());
        }
    }

    private static Announcer announcer(FileTask task, Announcer acts) {
        return (act, grounds) -> task.once(() -> {
            try {
                acts.aboutTo(act, grounds);
                return act;
            } catch (Permit.GoneException e) {
                throw new HypervisorException(Kind.REFUSED, "no lease", "", e);
            }
        });
    }

    /** Returns work that the queue repeats as a task of its own, if it needs a long copy. */
    private <T> Function<FileTask, T> queued(
            CopyQueue<T> queue, VmSpec vm, long generation, BiFunction<FileTask, CopyMonitor, T> work) {
        return task -> queue.run(
                vm,
                generation,
                monitor -> work.apply(
                        monitor.equals(CopyMonitor.FORBID) ? task : new FileTask(machine.hypervisor(), vm), monitor));
    }

    /** Runs file work. Only a failure ends the call. */
    private <T> void run(VmSpec vm, Function<FileTask, T> work, Done done, Consumer<T> next) {
        FileTask task = new FileTask(machine.hypervisor(), vm);
        task.run(() -> work.apply(task), next, failure -> done.accept(Optional.of(failure)));
    }

    private void perform(VmSpec vm, Consumer<FileTask> work, Done done) {
        Function<FileTask, FileTask> returning = task -> {
            work.accept(task);
            return task;
        };
        run(vm, returning, done, succeed(done));
    }

    private static <T> Consumer<T> succeed(Done done) {
        return _ -> done.accept(Optional.empty());
    }

    /** Returns a callback that continues after a success, and ends the call after a failure. */
    private static Done then(Done done, Runnable next) {
        return failed -> failed.ifPresentOrElse(_ -> done.accept(failed), next);
    }
}
