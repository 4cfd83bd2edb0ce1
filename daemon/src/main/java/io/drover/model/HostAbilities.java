package io.drover.model;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a host has to offer to VMs. What is unknown rules nothing out, because the hosts check again at every start
 * and move.
 *
 * @param computer its computer name; empty if unknown
 * @param offers what it has of each kind; a kind that is missing is unknown
 * @param shares how it reaches the {@link Shares} that VMs use
 * @param copies the VMs of which it has a replica or another copy, so that it cannot register the real one
 * @param localFolder empty if it takes no VMs with local files
 */
@RecordBuilder
public record HostAbilities(
        String computer,
        Map<Need.Kind, Set<String>> offers,
        Map<String, ShareReach> shares,
        Set<VmId> copies,
        Optional<LocalFolder> localFolder)
        implements HostAbilitiesBuilder.With {
    public static final HostAbilities UNKNOWN = new HostAbilities("", Map.of(), Map.of(), Set.of(), Optional.empty());

    public HostAbilities {
        offers = Map.copyOf(offers);
        shares = Map.copyOf(shares);
        copies = Set.copyOf(copies);
    }

    /** Returns why the host cannot run a VM, or empty if it can as far as is known. */
    public Optional<Obstacle> lack(VmSpec vm) {
        if (copies.contains(vm.id())) {
            return Optional.of(Obstacles.otherCopy());
        }
        VmTraits traits = vm.traits();
        Optional<Obstacle> noRoom = traits.carriedBytes() > 0 ? lackOfRoom(traits.carriedBytes()) : Optional.empty();
        if (noRoom.isPresent()) {
            return noRoom;
        } else if (!traits.isKnown()) {
            return storage(vm);
        }
        Optional<Tie> pin = traits.pin();
        if (pin.isPresent() && !traits.host().equalsIgnoreCase(computer)) {
            return Optional.of(Obstacles.pinned(pin.get(), traits.host()));
        }
        return traits.needs().stream()
                .filter(need -> !has(need))
                .map(Obstacles::unmet)
                .findFirst()
                .or(() -> storage(vm));
    }

    /** Returns what the host offers after this many bytes have come into its local folder. */
    public HostAbilities after(long bytes) {
        return bytes == 0 ? this : withLocalFolder(localFolder.map(folder -> folder.after(bytes)));
    }

    private Optional<Obstacle> lackOfRoom(long bytes) {
        if (localFolder.isEmpty()) {
            return Optional.of(Obstacles.noLocalFolder());
        }
        return localFolder
                .filter(folder -> folder.free() < bytes)
                .map(folder -> Obstacles.noDiskSpace(folder.path(), bytes));
    }

    private boolean has(Need need) {
        Set<String> offered = offers.get(need.kind());
        return offered == null || need.anyOf().stream().anyMatch(offered::contains);
    }

    private Optional<Obstacle> storage(VmSpec vm) {
        return lostShare(vm).map(Obstacles::noStorage);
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
}
