package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What an installer changes on a host, as its local PowerShell sees it. Usually an emulated host is set up well. After
 * {@link #makeFresh} it has Windows' own defaults, and works only as far as somebody sets it up. Thread-safe.
 */
public record WindowsSetup(EmulatedHost host) {
    private static final long START_NEVER = 2;
    private static final long START_IF_IT_RAN = 3;
    private static final String START = "AutomaticStartupAction";
    private static final String RECOVERY = "AutomaticRecoveryAction";

    /** Something outside Hyper-V that a fresh host lacks. */
    public enum Part {
        /** WinRM listens for HTTPS, with a certificate that the host trusts. */
        LISTENER(Misbehaviour.CONNECTIONS_RESET),
        /** The agents' account is a local administrator. */
        ADMINISTRATOR(Misbehaviour.UNAUTHORIZED),
        /** That account and the computer's have full control of the share and of its folder. */
        SHARE(Misbehaviour.SHARES_DENIED),
        DELEGATION(Misbehaviour.DELEGATION_MISSING),
        /** The firewall lets migrations in, in every profile. */
        FIREWALL(Misbehaviour.MIGRATION_PORT_CLOSED);

        private final Misbehaviour lack;

        Part(Misbehaviour lack) {
            this.lack = lack;
        }
    }

    public void makeFresh() {
        synchronized (host.site().lock()) {
            for (Part part : Part.values()) {
                set(part, false);
            }
            showLog(false);
            enableMigration(false);
            useKerberos(false);
            setNetworks(List.of());
            host.vms().forEach(vm -> change(vm.id(), Optional.of(START_IF_IT_RAN), Optional.empty(), Optional.empty()));
        }
    }

    public void set(Part part, boolean isThere) {
        synchronized (host.site().lock()) {
            host.misbehaviours().set(part.lack, !isThere);
        }
    }

    /** Lets WMI show Hyper-V's event log, or not. */
    public void showLog(boolean isShown) {
        synchronized (host.site().lock()) {
            host.healthRecords().showVmmsLog(isShown);
        }
    }

    public void enableMigration(boolean isEnabled) {
        synchronized (host.site().lock()) {
            host.settings.migration.with("EnableVirtualSystemMigration", isEnabled);
        }
    }

    /** Chooses between Kerberos and CredSSP. */
    public void useKerberos(boolean isUsed) {
        synchronized (host.site().lock()) {
            host.settings.migration.with("AuthenticationType", isUsed ? 1L : 0L);
        }
    }

    /** Replaces the migration networks by these, each such as {@code 192.0.2.0/24}. */
    public void setNetworks(List<String> subnets) {
        synchronized (host.site().lock()) {
            host.settings.setNetworks(subnets);
        }
    }

    /** Sets the automatic start action of the VM with this GUID to Nothing. A new VM starts with its host if it was running. */
    public void clearStartAction(String id) {
        change(id, Optional.of(START_NEVER), Optional.empty(), Optional.empty());
    }

    /** Changes those settings of the VM with this GUID that are given. */
    public void change(String id, Optional<Long> start, Optional<Long> recovery, Optional<String> notes) {
        synchronized (host.site().lock()) {
            Vm vm = host.vm(id).orElseThrow(() -> new IllegalArgumentException("no VM " + id));
            start.ifPresent(value -> vm.settings.with(START, value));
            recovery.ifPresent(value -> vm.settings.with(RECOVERY, value));
            notes.ifPresent(text -> vm.settings.with("Notes", List.of(text)));
            host.save(vm);
        }
    }

    /** Sets the automatic start delay of the VM with this GUID. */
    public void delayStart(String id, Duration delay) {
        synchronized (host.site().lock()) {
            Vm vm = host.vm(id).orElseThrow(() -> new IllegalArgumentException("no VM " + id));
            vm.settings.with("AutomaticStartupActionDelay", delay);
            host.save(vm);
        }
    }

    /** Describes the host's VMs, with the names of properties that PowerShell has for them. */
    public List<Map<String, Object>> vms() {
        synchronized (host.site().lock()) {
            return host.listed().stream()
                    .filter(vm -> !vm.isPlanned)
                    .map(vm -> Map.<String, Object>of(
                            "Id",
                            vm.id(),
                            "Name",
                            vm.name(),
                            "State",
                            vm.state + (VmObjects.isStorageGone(host, vm) ? "Critical" : ""),
                            "Path",
                            vm.settings.text("ConfigurationDataRoot"),
                            "Notes",
                            String.join("\n", vm.settings.texts("Notes")),
                            START,
                            vm.settings.number(START),
                            RECOVERY,
                            vm.settings.number(RECOVERY)))
                    .toList();
        }
    }
}
