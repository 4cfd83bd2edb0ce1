package io.drover.hyperv.host;

import io.drover.config.WantedSettings;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.guests.AutomaticAction;
import io.drover.hyperv.guests.Endings;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.HostFinding;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds problems on a host with clustered VMs. The number of calls does not grow with the VM count. */
public final class HostInspection {
    private static final Logger LOG = LoggerFactory.getLogger(HostInspection.class);
    private static final Duration CERTIFICATE_NOTICE = Duration.ofDays(30);

    private final Corrections corrections = new Corrections();
    private final HostCalls calls;
    private final Inventory inventory;
    private final Endings endings;
    private final Optional<WantedSettings> wanted;
    private final InstantSource clock;
    private final UnreadableRegistrations unreadable = new UnreadableRegistrations();

    /**
     * Creates an inspection of one host.
     *
     * @param wanted the desired migration settings; empty if unspecified
     */
    public HostInspection(
            HostCalls calls,
            Inventory inventory,
            Endings endings,
            Optional<WantedSettings> wanted,
            InstantSource clock) {
        this.calls = calls;
        this.inventory = inventory;
        this.endings = endings;
        this.wanted = wanted;
        this.clock = clock;
    }

    /** Reports deviations from the desired settings and clustered VMs that would start automatically. */
    public List<HostFinding> settings(Predicate<SystemFacts> clustered) {
        List<HostFinding> findings = new ArrayList<>();
        wanted.ifPresent(settings -> findings.addAll(PartialChecks.orWarning(() -> migration(settings))));
        List<SystemFacts> settled = inventory.systems().stream()
                .filter(each -> clustered.test(each) && !each.isMigrating() && !each.isPassing())
                .toList();
        findings.addAll(putRight(AutomaticAction.START, settled, clustered));
        findings.addAll(PartialChecks.orWarning(() -> recoveryActions(
                settled.stream().filter(HostInspection::mayBeRecovered).toList(), clustered)));
        calls.certificateEnd()
                .flatMap(end -> ofCertificate(end, clock.instant()))
                .ifPresent(findings::add);
        calls.kerberosOutage()
                .map(HostInspection::ofLocalLogin)
                .or(() -> calls.unrenewedTicketEnd().map(HostInspection::ofUnrenewedTicket))
                .ifPresent(findings::add);
        // A lower health level would make placement avoid the host.
        calls.features().warnings().forEach(text -> findings.add(new HostFinding(HealthLevel.HEALTHY, text)));
        return findings;
    }

    private List<HostFinding> migration(WantedSettings settings) {
        return settings.differences(new MigrationServiceSettings(calls).read()).stream()
                .map(each -> new HostFinding(HealthLevel.WARNING, "live migration: " + each.text()))
                .toList();
    }

    private static HostFinding ofLocalLogin(String why) {
        return new HostFinding(
                HealthLevel.WARNING,
                "Drover reaches this host only with a local login, so migrations and shares may fail: " + why);
    }

    private static HostFinding ofUnrenewedTicket(Instant end) {
        return new HostFinding(
                HealthLevel.WARNING,
                "the Kerberos ticket cannot be renewed, and expires at " + end
                        + "; check the domain controllers, and the keytab or ticket cache");
    }

    /** Agent and watchdog process both lose Hyper-V when WinRM's certificate expires. */
    static Optional<HostFinding> ofCertificate(Instant end, Instant now) {
        return now.plus(CERTIFICATE_NOTICE).isBefore(end)
                ? Optional.empty()
                : Optional.of(
                        new HostFinding(
                                HealthLevel.WARNING,
                                "WinRM's certificate expires on " + LocalDate.ofInstant(end, ZoneOffset.UTC)
                                        + ", and Drover cannot reach Hyper-V after that; run Install-Drover.ps1 again on this host"));
    }

    /**
     * A VM that starts automatically could run twice, since its registration may be left over from a VM now running
     * elsewhere. So each is either fixed immediately or reported.
     */
    private List<HostFinding> putRight(
            AutomaticAction action, List<SystemFacts> vms, Predicate<SystemFacts> clustered) {
        Map<String, Integer> values = action.ofAll(calls);
        List<SystemFacts> wrong = vms.stream()
                .filter(each -> values.getOrDefault(each.guid(), 0) != AutomaticAction.NOTHING)
                // A configuration that Hyper-V cannot open may have no values. The check of the guests reports that.
                .filter(each -> values.getOrDefault(each.guid(), 0) != 0 || !UnreadableRegistrations.isUnreadable(each))
                .toList();
        // A VM may leave the cluster while others are put right.
        return corrections.of(
                action,
                wrong.size(),
                () -> wrong.stream()
                        .filter(clustered)
                        .map(each -> putRight(action, each, values.getOrDefault(each.guid(), 0)))
                        .toList());
    }

    private List<HostFinding> recoveryActions(List<SystemFacts> vms, Predicate<SystemFacts> clustered) {
        if (vms.isEmpty()) {
            return List.of();
        } else if (endings.seesCrashes()) {
            return putRight(AutomaticAction.RECOVERY, vms, clustered);
        }
        Map<String, Integer> values = AutomaticAction.RECOVERY.ofAll(calls);
        return vms.stream()
                .filter(each -> values.getOrDefault(each.guid(), 0) == AutomaticAction.NOTHING)
                .map(each -> new HostFinding(
                        HealthLevel.WARNING,
                        "VM '" + each.vm() + "' would stay off after a crash, because WMI does not show Hyper-V's"
                                + " log; run Install-Drover.ps1 again on this host"))
                .toList();
    }

    /** Only a worker process can fail, and Drover sets the action before it starts one. A backup is left in peace. */
    private static boolean mayBeRecovered(SystemFacts vm) {
        return vm.hasMemory() && vm.busyWith().isEmpty();
    }

    private HostFinding putRight(AutomaticAction action, SystemFacts here, int value) {
        try {
            action.disable(calls, here);
        } catch (HypervisorException e) {
            return new HostFinding(
                    HealthLevel.WARNING,
                    "the host would start VM '" + here.vm() + "' itself (" + action.title() + " " + action.text(value)
                            + "): " + e.getMessage());
        }
        String news = "the " + action.title() + " of VM '" + here.vm() + "' was " + action.text(value)
                + ", and has been set to nothing";
        LOG.info("{}", news);
        return new HostFinding(HealthLevel.HEALTHY, news);
    }

    /** Reports unhealthy clustered VMs from the last listing, without calling the host. */
    public List<HostFinding> guests(List<SystemFacts> listed, Predicate<SystemFacts> clustered) {
        return illnesses(listed.stream()
                .filter(unreadable.toCheck(listed, clock.instant()))
                .filter(clustered));
    }

    /** Reports those of the VMs that are unhealthy. */
    public static List<HostFinding> illnesses(Stream<SystemFacts> vms) {
        return vms.filter(each -> !each.illness().isEmpty())
                .map(each -> new HostFinding(HealthLevel.WARNING, "VM '" + each.vm() + "': " + each.illness()))
                .toList();
    }
}
