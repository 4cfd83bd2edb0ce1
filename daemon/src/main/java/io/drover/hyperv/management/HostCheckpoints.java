package io.drover.hyperv.management;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.guests.AllSettings;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.model.report.HostedVm;
import io.drover.model.report.StorageFacts;
import io.drover.model.vm.DiskSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checkpoints on a host, at one moment. */
public final class HostCheckpoints {
    private static final String LASTING = HostCalls.CHECKPOINT + "Realized";
    private static final String OF_BACKUP = HostCalls.CHECKPOINT + "Recovery";
    private static final Pattern AUTOMATIC_DISK = Pattern.compile("(?i).*\\.avhdx?");

    private final Map<String, List<CimInstance>> byId;

    /** Reads them with one query. */
    public HostCheckpoints(HostCalls calls) {
        byId = AllSettings.byVm(
                calls,
                "Msvm_VirtualSystemSettingData",
                "VirtualSystemIdentifier,VirtualSystemType,CreationTime",
                "VirtualSystemType LIKE '" + HostCalls.CHECKPOINT + "%'");
    }

    /** Returns the identifiers of those that a failover takes along, by the GUID of their VM. */
    Map<String, List<String>> lasting() {
        Map<String, List<String>> byVm = new HashMap<>();
        byId.forEach((id, rows) -> {
            if (typeOf(rows).equals(LASTING)) {
                byVm.computeIfAbsent(vmOf(rows), _ -> new ArrayList<>()).add(id);
            }
        });
        return byVm;
    }

    /** Returns the facts with what the checkpoints say of these VMs. The listing tells which of them Hyper-V is busy with. */
    public StorageFacts addedTo(StorageFacts facts, List<HostedVm> vms, List<SystemFacts> listing) {
        Map<String, String> names =
                vms.stream().collect(Collectors.toMap(HostedVm::hypervisorId, HostedVm::name, (one, other) -> one));
        return facts.withOldestCheckpoints(oldest(names)).withUnmerged(unmerged(vms, listing));
    }

    /** A replica's recovery points and a merge that is under way also explain an automatic disk (.avhdx). */
    private List<String> unmerged(List<HostedVm> vms, List<SystemFacts> listing) {
        Set<String> explained = Stream.concat(
                        byId.values().stream().map(HostCheckpoints::vmOf),
                        listing.stream().filter(vm -> !vm.busyWith().isEmpty()).map(SystemFacts::guid))
                .collect(Collectors.toSet());
        return vms.stream()
                .filter(vm -> !vm.isReplica() && !explained.contains(vm.hypervisorId()))
                .filter(vm -> vm.disks().stream().map(DiskSpec::path).anyMatch(AUTOMATIC_DISK.asMatchPredicate()))
                .map(HostedVm::name)
                .toList();
    }

    /** Returns when a person or a backup made each VM's oldest, by its name. Takes the names of the VMs by GUID. */
    private Map<String, Instant> oldest(Map<String, String> names) {
        Map<String, Instant> oldest = new HashMap<>();
        for (List<CimInstance> rows : byId.values()) {
            String name = names.get(vmOf(rows));
            if (name != null && List.of(LASTING, OF_BACKUP).contains(typeOf(rows))) {
                rows.get(0)
                        .instant("CreationTime")
                        .ifPresent(at -> oldest.merge(name, at, BinaryOperator.minBy(Comparator.naturalOrder())));
            }
        }
        return oldest;
    }

    private static String typeOf(List<CimInstance> rows) {
        return rows.get(0).text("VirtualSystemType").orElse("");
    }

    private static String vmOf(List<CimInstance> rows) {
        return rows.get(0).text("VirtualSystemIdentifier").orElse("").toUpperCase(Locale.ROOT);
    }
}
