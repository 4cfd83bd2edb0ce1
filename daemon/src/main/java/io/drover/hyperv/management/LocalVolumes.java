package io.drover.hyperv.management;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.report.HostedVm;
import io.drover.model.report.Space;
import io.drover.model.report.StorageFacts;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.Shares;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Measures the host's own volumes that hold files of VMs. Blocks. */
public record LocalVolumes(HostCalls calls) {
    private static final CimQuery VOLUMES =
            CimQuery.of(CimNamespace.CIMV2, "SELECT Name,Capacity,FreeSpace FROM Win32_Volume");

    /**
     * Returns the volumes of these VMs by name. A host without local files is not asked.
     *
     * @throws HypervisorException if the host does not tell
     */
    public List<StorageFacts.LocalVolume> of(List<HostedVm> vms) {
        if (vms.stream().flatMap(LocalVolumes::localFiles).findAny().isEmpty()) {
            return List.of();
        }
        Map<String, Space> spaces = spaces();
        Map<String, Set<String>> users = new TreeMap<>();
        for (HostedVm vm : vms) {
            localFiles(vm)
                    .flatMap(file -> innermost(spaces.keySet(), file).stream())
                    .forEach(volume ->
                            users.computeIfAbsent(volume, _ -> new TreeSet<>()).add(vm.name()));
        }
        return users.entrySet().stream()
                .map(volume -> new StorageFacts.LocalVolume(
                        volume.getKey(),
                        Objects.requireNonNull(spaces.get(volume.getKey())),
                        List.copyOf(volume.getValue())))
                .toList();
    }

    /** An empty DVD drive has no sizes, but every host has a volume that does. */
    private Map<String, Space> spaces() {
        Map<String, Space> spaces = new HashMap<>();
        for (CimInstance row : calls.list("the volumes of the host", VOLUMES)) {
            long size = row.count("Capacity").orElse(0);
            row.count("FreeSpace")
                    .ifPresent(free -> row.text("Name")
                            .filter(_ -> size > 0)
                            .ifPresent(name -> spaces.put(name, new Space(Math.max(0, size - free), size))));
        }
        if (spaces.isEmpty()) {
            throw new HypervisorException(
                    HypervisorException.Kind.FAILED,
                    "the host does not say how full its volumes are",
                    "Run Get-Volume on the host.");
        }
        return spaces;
    }

    private static Stream<String> localFiles(HostedVm vm) {
        return Stream.concat(Stream.of(vm.definition()), vm.disks().stream().map(DiskSpec::path))
                .filter(file -> !file.isEmpty() && !Shares.isShared(file));
    }

    /** A volume may be mounted in a folder of another. */
    private static Optional<String> innermost(Set<String> volumes, String file) {
        return volumes.stream()
                .filter(volume -> file.regionMatches(true, 0, volume, 0, volume.length()))
                .max(Comparator.comparingInt(String::length));
    }
}
