package io.drover.sim.shell;

import io.drover.coordination.Change;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.sim.world.FileRule;
import io.drover.sim.world.GuestEvent;
import io.drover.sim.world.Truth;
import io.drover.sim.world.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Tracks the ground truth for each VM: where it runs, how often it started, and how long it was down. */
public final class Ledger implements Truth {
    private final Map<VmId, Account> accounts = new TreeMap<>();
    private final List<Truth> others = new ArrayList<>();
    private final List<BiConsumer<VmId, NodeId>> lossListeners = new ArrayList<>();
    private @Nullable World world;

    /** The history of one VM. */
    public static final class Account {
        private final Set<NodeId> hosts = new TreeSet<>();
        private boolean isWanted;
        private long stillSince = -1;
        private long longestOutage;
        private int restarts;
        private boolean hasRun;
        private int migrations;
        private int executions;
        private @Nullable NodeId last;
        private final Set<NodeId> handledOn = new TreeSet<>();
        private boolean wasEverHandled;
        private long downtime;

        /** Returns whether somebody has changed the guest by hand since it last ran. */
        public boolean isHandled() {
            return !handledOn.isEmpty();
        }

        public boolean wasEverHandled() {
            return wasEverHandled;
        }

        /** Returns the hosts running the VM now. */
        public Set<NodeId> hosts() {
            return Collections.unmodifiableSet(hosts);
        }

        /** Returns the host that ran the VM last. */
        Optional<NodeId> last() {
            return Optional.ofNullable(last);
        }

        /** Returns how often the VM booted from disk when it had run before and should have kept running. */
        public int restarts() {
            return restarts;
        }

        /** Returns how often the VM began to run, whether it was started, resumed or moved. */
        public int executions() {
            return executions;
        }

        /** Returns how often the VM continued running on another host. */
        public int migrations() {
            return migrations;
        }
    }

    Ledger() {}

    void of(World of) {
        world = of;
    }

    private long now() {
        return world == null ? 0 : world.kernel().now();
    }

    /** Forwards events to another observer. */
    public void observe(Truth other) {
        others.add(other);
    }

    /** Adds a listener for the guests that are running when their host halts. */
    public void onHostLost(BiConsumer<VmId, NodeId> listener) {
        lossListeners.add(listener);
    }

    /** Records that a VM joined the cluster. */
    public void added(VmId vm, boolean isWanted) {
        Account account = account(vm);
        account.isWanted = isWanted;
        account.stillSince = isWanted && account.hosts.isEmpty() ? now() : -1;
    }

    /** Sets whether a VM should be running. */
    public void wanted(VmId vm, boolean isWanted) {
        Account account = account(vm);
        if (account.isWanted == isWanted) {
            return;
        }
        close(account);
        account.isWanted = isWanted;
        account.hasRun = !account.hosts.isEmpty();
        account.stillSince = isWanted && account.hosts.isEmpty() ? now() : -1;
    }

    private static void closeAt(Account account, long now) {
        if (account.stillSince >= 0) {
            account.longestOutage = Math.max(account.longestOutage, now - account.stillSince);
        }
    }

    private void close(Account account) {
        closeAt(account, now());
        account.downtime += account.stillSince < 0 ? 0 : now() - account.stillSince;
        account.stillSince = -1;
    }

    /** Returns a VM's longest downtime so far while it should have been running, in nanoseconds. */
    public long longestOutage(VmId vm) {
        Account account = account(vm);
        closeAt(account, now());
        return account.longestOutage;
    }

    /** Returns how long a VM has not run so far while it should have, in nanoseconds. */
    public long downtime(VmId vm) {
        Account account = account(vm);
        return account.downtime + (account.stillSince < 0 ? 0 : now() - account.stillSince);
    }

    public Account account(VmId vm) {
        return accounts.computeIfAbsent(vm, _ -> new Account());
    }

    public Map<VmId, Account> accounts() {
        return Collections.unmodifiableMap(accounts);
    }

    @Override
    public void executes(VmId vm, NodeId host, boolean isExecuting, GuestEvent why, boolean isLate) {
        Account account = account(vm);
        if (isExecuting) {
            close(account);
            if (isRestart(vm, why)) {
                account.restarts += account.hasRun && account.isWanted ? 1 : 0;
            } else if (account.last != null && !account.last.equals(host)) {
                account.migrations++;
            }
            account.last = host;
            account.hasRun = true;
            account.executions++;
            account.hosts.add(host);
        } else {
            account.hosts.remove(host);
            if (why == GuestEvent.LOSES_HOST) {
                lossListeners.forEach(listener -> listener.accept(vm, host));
            }
            if (account.hosts.isEmpty() && account.isWanted) {
                account.stillSince = now();
            }
        }
        others.forEach(other -> other.executes(vm, host, isExecuting, why, isLate));
    }

    @Override
    public void changes(Change change) {
        Account account = account(change.vm());
        if (change.after().isExecuting()) {
            // An outdated guest that runs for a moment leaves the one that a person has saved as it is.
            boolean isByHand = change.why().isBy(GuestEvent.Source.OUTSIDER);
            account.handledOn.removeIf(host -> host.equals(change.host()) || !isByHand || !isSaved(change.vm(), host));
        } else if (change.why().isBy(GuestEvent.Source.OUTSIDER)) {
            account.handledOn.add(change.host());
        }
        account.wasEverHandled |= account.isHandled();
        others.forEach(other -> other.changes(change));
    }

    /** Released scenario files do not count the start action of a replicated VM. */
    private boolean isRestart(VmId vm, GuestEvent why) {
        return why == GuestEvent.STARTS
                || why == GuestEvent.STARTED_BY_WINDOWS
                || (why == GuestEvent.STARTS_AT_BOOT
                        && world != null
                        && !world.replication().covers(vm));
    }

    private boolean isSaved(VmId vm, NodeId host) {
        return world != null && world.machine(host).hypervisor().state(vm).equals(Optional.of(GuestState.SAVED));
    }

    @Override
    public void refusedByLock(VmId vm, NodeId host, NodeId holder, GuestEvent what, boolean isLate) {
        others.forEach(other -> other.refusedByLock(vm, host, holder, what, isLate));
    }

    @Override
    public void goesOnFromOldMemory(VmId vm, NodeId host) {
        others.forEach(other -> other.goesOnFromOldMemory(vm, host));
    }

    @Override
    public void usesFiles(FileRule rule, Optional<String> violation, boolean isLate) {
        others.forEach(other -> other.usesFiles(rule, violation, isLate));
    }

    @Override
    public void closesHandles(VmId vm, NodeId holder) {
        others.forEach(other -> other.closesHandles(vm, holder));
    }

    @Override
    public void turnsOffForLease(TurnOff request) {
        others.forEach(other -> other.turnsOffForLease(request));
    }

    @Override
    public void cutsShutdown(Work shutdown) {
        others.forEach(other -> other.cutsShutdown(shutdown));
    }

    @Override
    public void cancelsMigration(Work migration, NodeId target) {
        others.forEach(other -> other.cancelsMigration(migration, target));
    }

    @Override
    public void promotesReplica(VmId vm, NodeId host) {
        others.forEach(other -> other.promotesReplica(vm, host));
    }

    @Override
    public void cancelsPreparation(VmId vm, NodeId host) {
        others.forEach(other -> other.cancelsPreparation(vm, host));
    }

    @Override
    public void reversesReplication(VmId vm, NodeId host) {
        others.forEach(other -> other.reversesReplication(vm, host));
    }

    @Override
    public void savesOldCopy(VmId vm, NodeId host) {
        others.forEach(other -> other.savesOldCopy(vm, host));
    }

    @Override
    public void touchesCopy(VmId vm, NodeId host, String call) {
        others.forEach(other -> other.touchesCopy(vm, host, call));
    }

    @Override
    public void ordersPowerOff(NodeId host) {
        others.forEach(other -> other.ordersPowerOff(host));
    }

    @Override
    public void deletesDefinition(VmId vm, NodeId host, String definition) {
        others.forEach(other -> other.deletesDefinition(vm, host, definition));
    }
}
