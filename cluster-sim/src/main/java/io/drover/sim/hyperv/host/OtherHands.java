package io.drover.sim.hyperv.host;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.repository.Methods;
import io.drover.sim.hyperv.repository.ProviderFault;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * What people, the guest and its storage do to a VM. Methods throw {@link IllegalArgumentException} where Hyper-V
 * refuses. Thread-safe.
 */
public final class OtherHands {

    private static final long RECOVER_NOTHING = 2;

    /** A second registration of a VM, with files of its own. */
    public enum Copy {
        /** It has the same GUID, and can be started. */
        RESTORED,
        /** It has the same GUID, and refuses to start until it is failed over to. */
        REPLICA,
        /** It has a new GUID, and another name. */
        TEST_REPLICA
    }

    private final EmulatedHost host;
    private final Vm vm;

    public OtherHands(EmulatedHost host, Vm vm) {
        this.host = host;
        this.vm = vm;
    }

    /** Begins to start, pause, save or turn off the VM. */
    public void request(EnabledState state) {
        synchronized (host.site().lock()) {
            Object code =
                    new PowerMethods(host).request(vm, state.enabledState()).get(Methods.RETURN_VALUE);
            require(Objects.equals(code, ReturnCode.JOB_STARTED), "is " + vm.state + ", and the host returns " + code);
        }
    }

    /** Ends its worker process. Hyper-V starts it again, unless its recovery action is none. */
    public void endWorker() {
        synchronized (host.site().lock()) {
            require(vm.state.isInMemory(), "has no worker process");
            if (!host.has(Misbehaviour.WORKER_END_UNLOGGED)) {
                host.healthRecords().addCrash(vm);
            }
            vm.operation = 0;
            new PowerMethods(host).settle(vm, EnabledState.OFF);
            if (vm.settings.number("AutomaticRecoveryAction") != RECOVER_NOTHING) {
                request(EnabledState.RUNNING);
            }
        }
    }

    /** Sets its recovery action to none, as Drover does for a protected VM. */
    public void disableRecovery() {
        synchronized (host.site().lock()) {
            vm.settings.with("AutomaticRecoveryAction", RECOVER_NOTHING);
            host.save(vm);
        }
    }

    /** Changes its name, as Rename-VM does. */
    public void rename(String name) {
        synchronized (host.site().lock()) {
            vm.settings.with("ElementName", name);
            host.save(vm);
        }
    }

    /** Begins a migration, as Move-VM does. */
    public void moveTo(EmulatedHost target) {
        synchronized (host.site().lock()) {
            require(vm.state.isSettled() && vm.operation == 0, "is busy");
            MigrationRequest request = MigrationRequest.live(vm, target);
            List<MsvmError> problems = MigrationChecks.of(host, request);
            require(
                    problems.isEmpty(),
                    "cannot move: " + problems.stream().map(MsvmError::message).toList());
            var _ = Migration.begin(host, request);
        }
    }

    /** Begins a live migration of the VM's role, as Move-ClusterVirtualMachineRole does. */
    public void moveRoleTo(EmulatedHost target) {
        synchronized (host.site().lock()) {
            Optional<ClusterRole> role = host.site().cluster().role(host, vm);
            require(role.isPresent(), "is no role");
            try {
                new RoleMigrationMethods(host).queue(role.get(), target.hostName());
            } catch (ProviderFault refusal) {
                throw new IllegalArgumentException(vm.name() + " cannot move: " + refusal.getMessage(), refusal);
            }
        }
    }

    /** Changes what a running guest with dynamic memory takes, and otherwise the VM's configured memory. */
    public void setMemory(long mib) {
        synchronized (host.site().lock()) {
            require(
                    mib > 0 && (!vm.state.isInMemory() || mib - vm.memory() <= host.freeMemory()),
                    "cannot have " + mib + " MiB");
            if (vm.hasDynamicMemory() && vm.guest.isPresent()) {
                vm.guest.get().assigned = mib;
            } else {
                vm.resources("Msvm_MemorySettingData").forEach(memory -> memory.with("VirtualQuantity", mib));
                host.save(vm);
            }
        }
    }

    /** Has the guest report a key-value item, such as FullyQualifiedDomainName, until it stops. */
    public void report(String item, String data) {
        synchronized (host.site().lock()) {
            require(vm.guest.isPresent(), "is off");
            vm.guest.get().items.put(item, data);
        }
    }

    /** Mounts an ISO file, which is made if it is missing. */
    public void mountImage(String path) {
        synchronized (host.site().lock()) {
            Fittings.mountImage(host, vm, path);
            host.save(vm);
        }
    }

    /** Attaches a new virtual hard disk. */
    public void addDisk(String path) {
        synchronized (host.site().lock()) {
            require(!host.storage().exists(host.file(path)), "cannot have '" + path + "', which exists");
            Fittings.addDisk(host, vm, path);
            host.disks.update(vm);
            host.save(vm);
        }
    }

    /** Puts the VM on differencing disks in a folder, whose parents stay where they are. */
    public void branchDisks(String folder) {
        synchronized (host.site().lock()) {
            host.disks.branch(vm, Optional.of(folder));
        }
    }

    /** Has the VM's later checkpoints include its memory, as Set-VM -CheckpointType Standard does. */
    public void useStandardCheckpoints() {
        synchronized (host.site().lock()) {
            vm.settings.with(Checkpoints.USER_TYPE, Checkpoints.STANDARD);
            host.save(vm);
        }
    }

    /** Takes a lasting checkpoint, as Checkpoint-VM does. */
    public void checkpoint() {
        checkpoint(Duration.ZERO);
    }

    /** Takes a checkpoint that seems to be this old. */
    public void checkpoint(Duration age) {
        synchronized (host.site().lock()) {
            require(vm.state.isSettled() && vm.operation == 0, "is busy");
            new Checkpoints(host).take(vm, Checkpoints.LASTING);
            vm.checkpoints
                    .get(vm.checkpoints.size() - 1)
                    .settings()
                    .with("CreationTime", host.now().minus(age));
        }
    }

    /** Registers a copy that is off on a host, with its files in a folder. Only a replica gets the VM's data. */
    @CanIgnoreReturnValue
    public Vm copyTo(EmulatedHost target, Copy kind, String folder) {
        synchronized (host.site().lock()) {
            boolean isTest = kind == Copy.TEST_REPLICA;
            require(isTest || target.vm(vm.id()).isEmpty(), "is on " + target.hostName() + " already");
            String id = isTest ? VmForms.newGuid() : vm.id();
            String name = isTest ? vm.name() + " - Test" : vm.name();
            Vm copy = target.create(new VmTemplate(
                    id,
                    name,
                    vm.memory(),
                    (int) vm.processors(),
                    folder,
                    isTest ? vm.replication.testSwitch : "",
                    true));
            copy.settings.with("AutomaticStartupAction", vm.settings.number("AutomaticStartupAction"));
            copy.isDefinedByCaller = isTest;
            target.save(copy);
            if (isTest) {
                copy.replication.mode = Relationship.TEST_REPLICA;
                copy.replication.testOf = vm.id();
            } else if (kind == Copy.REPLICA) {
                new EmulatedReplication(host, vm).enable(target, copy);
            }
            return copy;
        }
    }

    /** Sets how long the VM stays paused without its storage before Hyper-V turns it off. */
    public void setCriticalErrorTimeout(Duration timeout) {
        synchronized (host.site().lock()) {
            vm.settings.with("AutomaticCriticalErrorActionTimeout", timeout);
            host.save(vm);
        }
    }

    /** Has the VM's storage stop answering. Hyper-V pauses the VM, and turns it off when its timeout ends. */
    public void stallStorage() {
        synchronized (host.site().lock()) {
            Optional<Instant> since = Optional.of(host.now());
            vm.stalledSince = since;
            if (vm.state == EnabledState.RUNNING) {
                vm.become(EnabledState.PAUSED, host.now());
            }
            host.follow();
            Duration timeout = (Duration)
                    vm.settings.value("AutomaticCriticalErrorActionTimeout").orElse(Duration.ZERO);
            host.timeline().after(timeout, () -> {
                if (vm.stalledSince.equals(since) && vm.state.isInMemory()) {
                    new PowerMethods(host).settle(vm, EnabledState.OFF);
                }
            });
        }
    }

    /** Brings the VM's storage back. A VM that is still paused goes on, unless another host has opened its files. */
    public void returnStorage() {
        synchronized (host.site().lock()) {
            boolean wasStalled = vm.stalledSince.isPresent();
            vm.stalledSince = Optional.empty();
            host.follow();
            if (wasStalled && vm.state == EnabledState.PAUSED && !vm.isBroken && host.disks.regain(vm)) {
                vm.become(EnabledState.RUNNING, host.now());
            }
        }
    }

    private void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(vm.name() + " " + otherwise);
        }
    }
}
