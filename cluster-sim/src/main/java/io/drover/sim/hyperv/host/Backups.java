package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.time.Duration;
import java.util.List;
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
     * @throws IllegalArgumentException if the host is doing something else with the VM, or cannot use its files
     */
    public void goTo(Step step) {
        synchronized (host.site().lock()) {
            if (vm.operation != 0 && !isAtWork(vm)) {
                throw new IllegalArgumentException(vm.name() + " is being moved");
            }
            boolean isReading = isAtWork(vm) && vm.operation != Step.MERGE.operation;
            if (step != Step.DONE && !isAtWork(vm)) {
                new Checkpoints(host).take(vm, Checkpoints.RECOVERY);
                isReading = true;
            }
            if (isReading && (step == Step.MERGE || step == Step.DONE)) {
                deleteCheckpoint();
            }
            if (step == Step.DONE) {
                host.merging.resume(vm);
            }
            vm.operation = step.operation;
        }
    }

    private void deleteCheckpoint() {
        vm.checkpoints.stream()
                .filter(each -> each.settings().text("VirtualSystemType").equals(Checkpoints.RECOVERY))
                .reduce((older, newer) -> newer)
                .filter(_ -> !VmObjects.isStorageGone(host, vm))
                .ifPresent(each -> new Checkpoints(host).delete(vm, each));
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
            if (isAtWork(vm) && isHere()) {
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
                    var _ = new PowerMethods(host).request(vm, EnabledState.RUNNING.enabledState());
                }
            });
        }
    }

    /** Restores the VM in place: it is turned off and deleted, and is registered again after the given time. */
    public void restore(Duration writing) {
        synchronized (host.site().lock()) {
            new PowerMethods(host).settle(vm, EnabledState.OFF);
            host.remove(vm);
            host.ledger().forget(vm);
            host.definitions.close(vm);
            host.deleteFiles(vm, List.of(vm.configuration()));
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
