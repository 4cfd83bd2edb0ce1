package io.drover.engine.coordinator;

import io.drover.engine.coordinator.view.VmIndex;
import io.drover.model.VmId;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.NodeReport;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Shares;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Derives the {@link NodeOrders} that concern storage. */
public final class StorageOrders {
    /** A host lacks a share only if it misses this many of its disks, or all that VMs use. */
    private static final int SAMPLES = 3;

    private static final int FOLDERS_MAX = 32;

    /** Each host looks at each of them every few seconds. Hyper-V's own check of a move covers the others. */
    private static final int PARENTS_MAX = 32;

    private StorageOrders() {}

    /**
     * Returns the shares that VMs use, each with a few of its disks. Those of VMs that run come first, because they are
     * sure to exist. The agents need no rights on the share of a Windows cluster's roles.
     */
    public static Map<String, List<String>> samples(VmIndex vms) {
        List<String> disks = vms.values().stream()
                .filter(vm -> hasBeenDescribed(vm) && !vm.spec().isRole())
                .sorted(Comparator.comparing(vm -> !(vm.phase() instanceof Phase.Placed)))
                .flatMap(vm -> Shares.disksOf(vm.spec()).stream())
                .toList();
        Set<String> shares = new HashSet<>(folders(disks));
        disks.forEach(disk -> Shares.of(disk).ifPresent(shares::add));
        Map<String, List<String>> samples = new TreeMap<>();
        disks.forEach(disk -> Shares.among(shares, disk)
                .map(share -> samples.computeIfAbsent(share, _ -> new ArrayList<>()))
                .filter(few -> few.size() < SAMPLES)
                .ifPresent(few -> few.add(disk)));
        return samples;
    }

    /** Returns the VMs' parent disks that a host needs on its own disks to take them, a limited number. */
    public static List<String> localParents(VmIndex vms) {
        return vms.values().stream()
                .filter(vm -> !vm.spec().isWatched())
                .flatMap(vm -> vm.spec().traits().localParents().stream())
                .distinct()
                .limit(PARENTS_MAX)
                .toList();
    }

    /** Until a host has described a VM, its paths may be mistyped. */
    private static boolean hasBeenDescribed(VmRecord vm) {
        return vm.spec().traits().isKnown() || vm.spec().disks().stream().anyMatch(disk -> disk.size() > 0);
    }

    /** Returns the folders of Linux disks. If there are too many to check, the deepest give way to their parents. */
    private static Set<String> folders(List<String> disks) {
        Set<String> folders = disks.stream()
                .filter(disk -> disk.startsWith("/"))
                .map(Shares::folderOf)
                .collect(Collectors.toSet());
        while (folders.size() > FOLDERS_MAX) {
            long deepest =
                    folders.stream().mapToLong(StorageOrders::depth).max().orElseThrow();
            folders = folders.stream()
                    .map(folder -> depth(folder) == deepest ? Shares.folderOf(folder) : folder)
                    .collect(Collectors.toSet());
        }
        return folders;
    }

    private static long depth(String folder) {
        return folder.chars().filter(character -> character == '/').count();
    }

    /**
     * Returns a node's VMs that may be cut off from their disks, those that ail first. A share's samples do not say
     * enough to turn one off: its own disks may be on another mount, or a sample may hang by itself.
     */
    public static List<VmSpec> suspects(NodeReport report, VmIndex vms) {
        HostAbilities host = report.abilities().host();
        List<VmId> ailing = report.guestsThat(guest -> guest.vitals().isAiling());
        if (ailing.isEmpty() && !host.hasLostAnyStorage()) {
            return List.of();
        }
        return vms.placedOn(report.node()).stream()
                .map(VmRecord::spec)
                .filter(vm -> ailing.contains(vm.id()) || host.lostStorage(vm).isPresent())
                .sorted(Comparator.comparing((VmSpec vm) -> !ailing.contains(vm.id()))
                        .thenComparing(VmSpec::priority))
                .toList();
    }
}
