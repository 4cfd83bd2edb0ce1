package io.drover.hyperv.administration;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.ReadAhead;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.host.HardwareRecords;
import io.drover.hyperv.host.HostInspection;
import io.drover.hyperv.host.SwitchHealth;
import io.drover.hyperv.management.HostCheckpoints;
import io.drover.hyperv.management.LocalVolumes;
import io.drover.hyperv.wsman.CimException;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.node.HostAspect;
import io.drover.model.node.HostFinding;
import io.drover.model.report.GuestReport;
import io.drover.model.report.GuestReportBuilder;
import io.drover.model.report.GuestWait;
import io.drover.model.report.HostReading.Gap;
import io.drover.model.report.HostReading.Part;
import io.drover.model.report.HostedVm;
import io.drover.model.report.StorageFacts;
import io.drover.model.vm.Vitals;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs an agent's health checks and measurements once on a host, as if all its VMs had been added. The queries begin with
 * its creation, side by side. Blocks.
 */
final class HostChecks {
    private final HostCalls calls;
    private final Consumer<Gap> onGap;
    private final Map<HostAspect, Supplier<Optional<List<HostFinding>>>> running = new EnumMap<>(HostAspect.class);
    private final Supplier<Optional<HostCheckpoints>> checkpoints;

    /** The listener is called from several threads. */
    HostChecks(HostCalls calls, Consumer<Gap> onGap) {
        this.calls = calls;
        this.onGap = onGap;
        HardwareRecords records = new HardwareRecords(calls);
        SwitchHealth switches = new SwitchHealth(calls, new Inventory(calls), Set::of);
        running.put(HostAspect.HARDWARE, ahead(Part.HARDWARE, records::hardware));
        running.put(HostAspect.DISKS, ahead(Part.HARDWARE, records::disks));
        running.put(HostAspect.SWITCHES, ahead(Part.SWITCHES, () -> switches.poll(vm -> !vm.isReplica())));
        checkpoints = ahead(Part.CHECKPOINTS, () -> new HostCheckpoints(calls));
    }

    /** Describes a guest. One look does not show whether a guest without a heartbeat still uses its disks. */
    static GuestReport report(SystemFacts vm) {
        return GuestReportBuilder.builder(
                        new GuestReport(vm.vm(), vm.state(), vm.memory(), vm.trouble(), Optional.empty()))
                .identifier(vm.guid())
                .nameOnHost(vm.name())
                .awaited(GuestWait.onHost(vm.busyWith()))
                .vitals(vm.vitals() == Vitals.SILENT ? Vitals.DOUBTFUL : vm.vitals())
                .build();
    }

    /** Waits for the checks. The {@link #report} of a stalled guest already tells its illness. */
    Map<HostAspect, List<HostFinding>> findings(List<SystemFacts> guests) {
        Map<HostAspect, List<HostFinding>> found = new EnumMap<>(HostAspect.class);
        running.forEach((aspect, check) -> check.get().ifPresent(findings -> found.put(aspect, findings)));
        found.put(
                HostAspect.GUESTS,
                HostInspection.illnesses(guests.stream().filter(vm -> vm.vitals() != Vitals.STALLED)));
        return found;
    }

    StorageFacts storage(List<HostedVm> vms, List<SystemFacts> guests) {
        StorageFacts measured = StorageFacts.UNKNOWN.withVolumes(
                attempt(Part.VOLUMES, () -> new LocalVolumes(calls).of(vms)).orElse(List.of()));
        return checkpoints.get().map(all -> all.addedTo(measured, vms, guests)).orElse(measured);
    }

    private <T> Supplier<Optional<T>> ahead(Part part, Supplier<T> read) {
        return ReadAhead.of(() -> attempt(part, read));
    }

    private <T> Optional<T> attempt(Part part, Supplier<T> read) {
        try {
            return Optional.of(read.get());
        } catch (HypervisorException | CimException e) {
            onGap.accept(HostReader.gap(part, e));
            return Optional.empty();
        }
    }
}
