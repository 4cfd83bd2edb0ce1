package io.drover.model.report;

import io.drover.model.VmId;
import io.drover.model.problem.Doubt;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.vm.GuestWork;
import io.drover.model.vm.Need;
import io.drover.model.vm.Replication;
import io.drover.model.vm.Shares;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmSpec;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a host has to offer to VMs. What is unknown rules nothing out, because the hosts check again at every start
 * and move, and it earns no yes.
 *
 * @param computer its computer name; empty if unknown
 * @param offers what it has of each kind; a kind that is missing is unknown
 * @param shares how it reaches the {@link Shares} that VMs use
 * @param disks by path, how it reaches the disks that the coordinator asks about, and those that it has found to hang
 * @param unread the identifiers of its VMs of which it cannot tell all that they need
 * @param copies the VMs of which it has a replica or another copy, so that it cannot register the real one
 * @param copyReports what it knows about those of the copies that are not retired
 * @param retired those of the copies that a failover has left behind, each with what keeps it from being removed; that is
 *     an empty string until the removal is overdue
 * @param localFolder empty if it takes no VMs with local files
 * @param replications its replicated VMs and its replicas, by upper-case GUID
 * @param lostConfigurations its VMs whose configuration file is gone
 * @param replicaResults the last result of each standing order
 * @param hasTestedPlannedFailover whether a test of a planned failover has passed on it; false if unknown
 */
@RecordBuilder
public record HostAbilities(
        String computer,
        Map<Need.Kind, Set<String>> offers,
        Map<String, ShareReach> shares,
        Map<String, DiskAccess> disks,
        Set<String> unread,
        Set<VmId> copies,
        Map<VmId, CopyReport> copyReports,
        Map<VmId, String> retired,
        Optional<LocalFolder> localFolder,
        FailoverFacts failover,
        Map<String, Replication> replications,
        Set<VmId> lostConfigurations,
        List<ReplicaResult> replicaResults,
        boolean hasTestedPlannedFailover,
        MoveFacts moveFacts)
        implements HostAbilitiesBuilder.With {
    public static final HostAbilities UNKNOWN = new HostAbilities(
            "",
            Map.of(),
            Map.of(),
            Map.of(),
            Set.of(),
            Set.of(),
            Map.of(),
            Map.of(),
            Optional.empty(),
            FailoverFacts.UNKNOWN,
            Map.of(),
            Set.of(),
            List.of(),
            false,
            MoveFacts.UNREAD);

    public HostAbilities {
        offers = Map.copyOf(offers);
        shares = Map.copyOf(shares);
        disks = Map.copyOf(disks);
        unread = Set.copyOf(unread);
        copies = Set.copyOf(copies);
        copyReports = Map.copyOf(copyReports);
        retired = Map.copyOf(retired);
        replications = Map.copyOf(replications);
        lostConfigurations = Set.copyOf(lostConfigurations);
        replicaResults = List.copyOf(replicaResults);
    }

    /** Returns the host as if nothing were known about what it {@linkplain Need.Kind#mayBeUnlisted may not list}. */
    public HostAbilities withoutSuspicions() {
        Map<Need.Kind, Set<String>> certain = new HashMap<>(offers);
        certain.keySet().removeIf(Need.Kind::mayBeUnlisted);
        return withOffers(certain);
    }

    /** Returns what the host offers after this many bytes have come into its local folder. */
    public HostAbilities after(long bytes) {
        return bytes == 0 ? this : withLocalFolder(localFolder.map(folder -> folder.after(bytes)));
    }

    /** Returns why the host cannot take this many bytes of local files. */
    public Optional<Obstacle> lackOfRoom(long bytes) {
        return localFolder.isEmpty()
                ? Optional.of(Obstacles.noLocalFolder())
                : localFolder.get().lackOfRoom(bytes);
    }

    /** Returns false only if the host is known not to meet a need. */
    public boolean has(Need need) {
        Set<String> offered = offers.get(need.kind());
        return offered == null || need.anyOf().stream().anyMatch(offered::contains);
    }

    /** Returns a share of the VM that the host does not reach, or else such a disk. */
    public Optional<String> lostStorage(VmSpec vm) {
        Optional<String> share = lostShare(vm);
        return share.isPresent() || disks.isEmpty()
                ? share
                : lostDisks(vm).stream().findFirst();
    }

    /** Returns the VM's shared disks that the host does not reach. A look at the disk itself outranks its share. */
    public List<String> lostDisks(VmSpec vm) {
        return Shares.disksOf(vm).stream()
                .filter(disk -> access(disk).isLost() || (!access(disk).isReached() && hasLostShareOf(disk)))
                .toList();
    }

    public boolean hasLostShareOf(String disk) {
        return Shares.among(shares.keySet(), disk)
                .filter(share -> reach(share).isLost())
                .isPresent();
    }

    public boolean hasLostAnyStorage() {
        for (ShareReach share : shares.values()) {
            if (share.isLost()) {
                return true;
            }
        }
        return !disks.isEmpty() && disks.values().stream().anyMatch(DiskAccess::isLost);
    }

    /** Returns the vitals of a guest on this host, which are {@link Vitals#STALLED} also if its disks hang. */
    public Vitals vitalsOf(VmSpec vm, GuestReport guest) {
        boolean waits = !disks.isEmpty()
                && GuestWork.waitsForDisks(vm, guest.state(), guest.vitals(), disk -> access(disk) == DiskAccess.HUNG);
        return waits ? Vitals.STALLED : guest.vitals();
    }

    public DiskAccess access(String disk) {
        return disks.getOrDefault(disk, DiskAccess.UNKNOWN);
    }

    /** Returns all that the host could not find out, in a fixed order. */
    public List<Doubt> doubts() {
        List<Doubt> doubts = new ArrayList<>();
        shares.keySet().stream().sorted().forEach(share -> doubtOfShare(share).ifPresent(doubts::add));
        unread.stream().sorted().forEach(vm -> doubts.add(new Doubt(Doubt.Kind.NEEDS, vm)));
        if (!offers.containsKey(Need.Kind.GUARDIAN)) {
            doubts.add(Doubt.KEYS);
        }
        return doubts;
    }

    /** Returns a share of the VM of which the host cannot tell whether it reaches it. */
    public Optional<Doubt> doubtOfShares(VmSpec vm) {
        for (String share : shares.keySet()) {
            if (doubtOfShare(share).isPresent()) {
                return sharesOf(vm).stream()
                        .flatMap(used -> doubtOfShare(used).stream())
                        .findFirst();
            }
        }
        return Optional.empty();
    }

    /** Returns why it is not known that any other host can start a VM that this one has. */
    public Optional<Doubt> doubtAsOwner(VmSpec vm) {
        return unread.isEmpty()
                ? Optional.empty()
                : unread.stream()
                        .filter(vm.hypervisorId()::equalsIgnoreCase)
                        .findAny()
                        .map(own -> new Doubt(Doubt.Kind.NEEDS, own));
    }

    private Optional<Doubt> doubtOfShare(String share) {
        return switch (reach(share).state()) {
            case UNKNOWN -> Optional.of(new Doubt(Doubt.Kind.SHARE, share));
            case DENIED -> Optional.of(new Doubt(Doubt.Kind.ACCESS, share));
            case REACHED, MISSING, HUNG -> Optional.empty();
        };
    }

    /** Returns a share with a disk of the VM that the host does not reach. */
    public Optional<String> lostShare(VmSpec vm) {
        for (ShareReach reach : shares.values()) {
            if (reach.isLost()) {
                return sharesOf(vm).stream()
                        .filter(share -> reach(share).isLost())
                        .findFirst();
            }
        }
        return Optional.empty();
    }

    /** Returns the shares that hold a VM's disks, as far as the host has been told of them. */
    public List<String> sharesOf(VmSpec vm) {
        return Shares.disksOf(vm).stream()
                .flatMap(disk -> Shares.among(shares.keySet(), disk).stream())
                .distinct()
                .toList();
    }

    public ShareReach reach(String share) {
        return shares.getOrDefault(share, ShareReach.UNKNOWN);
    }

    /** Returns the host's copy of a VM, if that takes part in Hyper-V Replica. */
    public Optional<Replication> replicationOf(VmSpec vm) {
        return replications.isEmpty() ? Optional.empty() : Optional.ofNullable(replications.get(Replication.keyOf(vm)));
    }
}
