package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.storage.GuestTicks;
import io.drover.sim.hyperv.storage.Tick;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Knows what data each VM should have, whatever the hosts believe, and tells what is lost. A VM's owner is the
 * registration that last started it, received it by migration, or was realized while it did not run. Only the owner may
 * change disks and delete checkpoints. Callers of all but the public methods must hold the site lock.
 */
public final class LossLedger {
    private static final int INCIDENTS_MAX = 10_000;

    private final Site site;
    private final Map<String, DataAccount> accounts = new LinkedHashMap<>();
    private final Set<String> incidents = new LinkedHashSet<>();
    private final Set<String> risks = new LinkedHashSet<>();
    private final Map<String, Long> writesById = new LinkedHashMap<>();

    LossLedger(Site site) {
        this.site = site;
    }

    /** Describes what has been lost, one sentence each. Empty if nothing is. */
    public List<String> losses() {
        synchronized (site.lock()) {
            List<String> all = new ArrayList<>(incidents);
            GuestTicks ticks = GuestTicks.read(site.storage());
            accounts.values()
                    .forEach(account -> account.missing(ticks).forEach(what -> all.add(about(account.owner, what))));
            return all;
        }
    }

    /** Describes what was done against Microsoft's advice, and may lose data on a real host. */
    public List<String> risks() {
        synchronized (site.lock()) {
            return List.copyOf(risks);
        }
    }

    void noteRisk(String risk) {
        risks.add(risk);
    }

    /** Returns how many of the ticks that any copy of a VM has ever written are not on this copy's disk. */
    public long lacking(EmulatedHost host, Vm vm) {
        synchronized (site.lock()) {
            return writesById.getOrDefault(vm.id(), 0L)
                    - host.ticksOf(vm).stream().distinct().count();
        }
    }

    private static String about(Vm vm, String what) {
        return "VM " + vm.id() + " (" + vm.name() + "): " + what;
    }

    void note(Vm vm, String what) {
        note(about(vm, what));
    }

    void note(String loss) {
        if (incidents.size() < INCIDENTS_MAX) {
            incidents.add(loss);
        }
    }

    private Optional<DataAccount> account(Vm vm) {
        return Optional.ofNullable(accounts.get(vm.lineage));
    }

    private Optional<DataAccount> owned(Vm vm) {
        return account(vm).filter(account -> account.owner == vm);
    }

    void own(EmulatedHost host, Vm vm) {
        DataAccount account = accounts.computeIfAbsent(vm.lineage, _ -> new DataAccount(host, vm));
        account.host = host;
        account.owner = vm;
    }

    void registered(EmulatedHost host, Vm vm) {
        if (account(vm).filter(DataAccount::isInUse).isEmpty()) {
            own(host, vm);
        }
    }

    /** Stops watching a VM whose owner is meant to delete it. */
    void forget(Vm vm) {
        owned(vm).ifPresent(_ -> accounts.remove(vm.lineage));
    }

    /** Notes that a guest boots or leaves its saved state, and finds these ticks on its disk. */
    void started(EmulatedHost host, Vm vm, List<Tick> found) {
        own(host, vm);
        if (owned(vm)
                .flatMap(account -> account.lastTick)
                .filter(last -> !found.contains(last))
                .isPresent()) {
            note(vm, host.hostName() + " started it from a disk that lacks its last writes");
        }
    }

    /** Returns the highest number of a boot that has written, even if a checkpoint has undone it. */
    long lastBoot(Vm vm) {
        return account(vm).map(DataAccount::lastBoot).orElse(0L);
    }

    void tpmUsed(EmulatedHost host, Vm vm, long found) {
        owned(vm).ifPresent(account -> {
            if (found < account.tpmCount) {
                note(vm, host.hostName() + " booted it with TPM count " + found + " after " + account.tpmCount);
            }
            account.tpmCount = found + 1;
        });
    }

    void wrote(EmulatedHost host, Vm vm, Tick tick) {
        writesById.merge(vm.id(), 1L, Long::sum);
        account(vm).ifPresent(account -> account.add(tick));
        changed(host, vm, "wrote to its disk");
    }

    /** Notes a change of a VM's disks. */
    void changed(EmulatedHost host, Vm vm, String what) {
        account(vm)
                .filter(account -> account.owner != vm)
                .ifPresent(account ->
                        note(vm, host.hostName() + " " + what + ", but it belongs to " + account.host.hostName()));
    }

    void discarded(EmulatedHost host, Vm vm, String disk, List<Tick> ticks) {
        owned(vm).ifPresent(account -> ticks.forEach(account::remove));
        changed(host, vm, "deleted " + disk);
    }

    /** Notes that a definition or state was deleted, which is a loss if the owner uses it. */
    void deleted(EmulatedHost host, Vm vm, String path) {
        Path file = host.file(path);
        account(vm).ifPresent(account -> {
            Vm owner = account.owner;
            if (Stream.concat(owner.files().stream(), owner.checkpoints.stream().flatMap(each -> each.files().stream()))
                    .anyMatch(each -> account.host.file(each).equals(file))) {
                changed(host, vm, "deleted " + path);
            }
        });
    }

    void checkpointTaken(Vm vm, String id) {
        owned(vm).ifPresent(account -> account.checkpoints.add(id));
    }

    void checkpointDeleted(Vm vm, String id) {
        owned(vm).ifPresent(account -> account.checkpoints.remove(id));
    }

    void reverted(Vm vm, long tpmCount) {
        owned(vm).ifPresent(account -> {
            account.lastTick = Optional.empty();
            account.tpmCount = tpmCount;
        });
    }
}
