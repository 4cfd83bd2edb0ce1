package io.drover.hyperv.failover;

import io.drover.hyperv.calls.HostRefusal;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.files.DefinitionChain;
import io.drover.hyperv.files.ShareFiles;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.VmId;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.Shares;
import io.drover.model.vm.VmSpec;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the VMs whose configuration file is gone although their disks are there. Hyper-V reports that like a storage outage, if at all. Thread-safe. */
public final class LostConfigurations {
    private static final Logger LOG = LoggerFactory.getLogger(LostConfigurations.class);

    private final ShareFiles files;
    private final Set<VmId> lost = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isChecking = new AtomicBoolean();

    /** A check may hang with its share, which a survey must not. */
    private final Executor checker = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("drover-configuration-check").daemon().factory());

    /** A file that was never seen may only be hidden from the agent's account. Used by one check at a time, like the turn. */
    private final Set<String> seen = new HashSet<>();

    private int turn;

    public LostConfigurations(ShareFiles files) {
        this.files = files;
    }

    /** Returns the result of the checks so far. Does not block. */
    public Set<VmId> vms() {
        return Set.copyOf(lost);
    }

    /** Returns whether a VM is among {@link #vms}. */
    public boolean contains(VmId vm) {
        return lost.contains(vm);
    }

    /**
     * Begins to check the suspects, and one of the other VMs in turn. Does not block.
     *
     * @param registered the records of this host's VMs
     * @param isUnreadable whether Hyper-V says that it cannot open a VM's files
     */
    public void check(List<VmSpec> registered, Predicate<VmSpec> isUnreadable) {
        lost.retainAll(registered.stream().map(VmSpec::id).collect(Collectors.toSet()));
        if (!registered.isEmpty() && isChecking.compareAndSet(false, true)) {
            checker.execute(() -> checkNow(registered, isUnreadable));
        }
    }

    private void checkNow(List<VmSpec> registered, Predicate<VmSpec> isUnreadable) {
        try {
            seen.retainAll(registered.stream().map(VmSpec::definition).collect(Collectors.toSet()));
            turn = (turn + 1) % registered.size();
            for (VmSpec vm : registered) {
                if (isUnreadable.test(vm)
                        || lost.contains(vm.id())
                        || vm.id().equals(registered.get(turn).id())) {
                    update(vm, isUnreadable.test(vm));
                }
            }
        } finally {
            isChecking.set(false);
        }
    }

    private void update(VmSpec vm, boolean isUnreadable) {
        try {
            if (!isLost(vm)) {
                lost.remove(vm.id());
                seen.add(vm.definition());
            } else if (isUnreadable || seen.contains(vm.definition())) {
                lost.add(vm.id());
            }
        } catch (IOException e) {
            LOG.debug("vm {}: cannot look for its configuration: {}", vm.id(), e.toString());
        }
    }

    private boolean isLost(VmSpec vm) throws IOException {
        Optional<DefinitionPath> recorded = DefinitionPath.of(vm.definition());
        List<String> disks = Shares.disksOf(vm);
        return recorded.isPresent()
                && Shares.isShared(vm.definition())
                && !disks.isEmpty()
                && new DefinitionChain(files).current(recorded.get()).isEmpty()
                && files.has(disks.get(0));
    }

    /** Returns the failure of a start, or one that names the lost configuration if that is its cause. Blocks. */
    public HypervisorException explain(VmSpec vm, HypervisorException failure) {
        boolean mayBeLost = failure.getCause() instanceof NoSuchFileException
                || HostRefusal.is(failure, HypervProblem.STORAGE)
                || HostRefusal.is(failure, HypervProblem.INVALID_STATE)
                || lost.contains(vm.id());
        try {
            if (mayBeLost && isLost(vm)) {
                Obstacle obstacle = Obstacles.configurationLost(vm);
                return new HypervisorException(
                        HypervisorException.Kind.CONFIGURATION_LOST,
                        "cannot start VM '" + vm.id() + "': " + obstacle.why(),
                        obstacle.remedy().withoutActions(),
                        failure);
            }
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
        return failure;
    }
}
