package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** What backup programs have a host do with a VM. Each step lasts until the next is asked for. Thread-safe. */
public final class Backups {
    /** The steps of a backup by checkpoint, with their second value of OperationalStatus. */
    public enum Step {
        /** The checkpoint is being made. */
        CHECKPOINT(32768),
        /** The program reads the disks below the checkpoint. */
        READ(32776),
        /** The checkpoint is deleted, and its disks are being merged. */
        MERGE(32772),
        DONE(0);

        private final int operation;

        Step(int operation) {
            this.operation = operation;
        }
    }

    private static final Duration STEP = Duration.ofSeconds(2);

    private final EmulatedHost host;
    private final Vm vm;

    public Backups(EmulatedHost host, Vm vm) {
        this.host = host;
        this.vm = vm;
    }

    static boolean isAtWork(Vm vm) {
        return vm.operation != 0 && Stream.of(Step.values()).anyMatch(step -> step.operation == vm.operation);
    }

    static boolean isInterruptible(EmulatedHost host, Vm vm) {
        return (vm.operation == Step.READ.operation || vm.operation == Step.MERGE.operation)
                && !host.misbehaviours().has(Misbehaviour.BUSY_VMS_DO_NOT_PAUSE);
    }

    /**
     * Takes a backup by checkpoint to a step, and leaves it there.
     *
     * @throws IllegalArgumentException if the host is doing something else with the VM
     */
    public void goTo(Step step) {
        synchronized (host.site().lock()) {
            if (vm.operation != 0 && !isAtWork(vm)) {
                throw new IllegalArgumentException(vm.name() + " is being moved");
            }
            if (step == Step.DONE && isAtWork(vm)) {
                new Checkpoints(host).dropNewest(vm);
            } else if (step != Step.DONE && !isAtWork(vm)) {
                new Checkpoints(host).take(vm, "Recovery");
            }
            vm.operation = step.operation;
        }
    }

    /**
     * Begins a whole backup by checkpoint, which reads for the given time. The death of the host leaves the checkpoint.
     */
    public void byCheckpoint(Duration reading) {
        goTo(Step.CHECKPOINT);
        then(STEP, Step.READ);
        then(STEP.plus(reading), Step.MERGE);
        then(STEP.multipliedBy(2).plus(reading), Step.DONE);
    }

    private void then(Duration delay, Step step) {
        host.timeline().after(delay, () -> {
            if (isAtWork(vm)) {
                goTo(step);
            }
        });
    }

    /** Saves the VM, and restores it after the given time. */
    public void bySavedState(Duration saved) {
        synchronized (host.site().lock()) {
            new OtherHands(host, vm).request(EnabledState.SAVED);
            host.timeline().after(PowerMethods.SAVE.plus(saved), () -> {
                if (isHere() && vm.state == EnabledState.SAVED) {
                    var unused = new PowerMethods(host).request(vm, EnabledState.RUNNING.enabledState());
                }
            });
        }
    }

    /** Restores the VM in place: it is turned off and deleted, and is registered again after the given time. */
    public void restore(Duration writing) {
        synchronized (host.site().lock()) {
            new PowerMethods(host).settle(vm, EnabledState.OFF);
            host.remove(vm);
            Path file = host.file(vm.configuration());
            host.storage().delete(file);
            host.storage().unlock(host.hostName(), file);
            host.timeline().after(writing, () -> {
                if (host.isUp()) {
                    host.register(vm);
                }
            });
        }
    }

    private boolean isHere() {
        return host.isUp() && host.vms.containsValue(vm);
    }
}
