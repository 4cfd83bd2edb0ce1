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

    /**
     * Why a host cannot run a VM.
     *
     * @param why worded to follow the host's name
     */
    public record Lack(String why, String remedy) {}

    /** Returns why the host cannot run a VM, or empty if it can as far as is known. */
    public Optional<Lack> lack(VmSpec vm) {
        if (copies.contains(vm.id())) {
            return Optional.of(new Lack("has a replica or another copy of it", "choose another host"));
        }
        VmTraits traits = vm.traits();
        Optional<Lack> noRoom = traits.carriedBytes() > 0 ? lackOfRoom(traits.carriedBytes()) : Optional.empty();
        if (noRoom.isPresent()) {
            return noRoom;
        } else if (!traits.isKnown()) {
            return storage(vm);
        }
        Optional<Tie> pin = traits.pin();
        if (pin.isPresent() && !traits.host().equalsIgnoreCase(computer)) {
            String remedy = pin.get() == Tie.LOCAL_FILES ? Tie.WITH_FILES : "run it on " + traits.host();
            return Optional.of(new Lack("is not its host, and " + pin.get().text(), remedy));
        }
        return traits.needs().stream()
                .filter(need -> !has(need))
                .map(need -> new Lack(need.lack(), need.remedy()))
                .findFirst()
                .or(() -> storage(vm));
    }

    /** Returns what the host offers after this many bytes have come into its local folder. */
    public HostAbilities after(long bytes) {
        return bytes == 0 ? this : withLocalFolder(localFolder.map(folder -> folder.after(bytes)));
    }

    /** The text leaves out how much is free, because it goes into records, which must not change every round. */
    private Optional<Lack> lackOfRoom(long bytes) {
        if (localFolder.isEmpty()) {
            return Optional.of(new Lack("names no folder for local disks", "set hypervisor.localFolder on that host"));
        }
        return localFolder
                .filter(folder -> folder.free() < bytes)
                .map(folder -> new Lack(
                        "has less than " + ByteCount.text(bytes) + " free in " + folder.path(),
                        "make room in that folder"));
    }

    private boolean has(Need need) {
        Set<String> offered = offers.get(need.kind());
        return offered == null || need.anyOf().stream().anyMatch(offered::contains);
    }

    private Optional<Lack> storage(VmSpec vm) {
        return lostShare(vm)
                .map(share -> new Lack("does not reach " + share, "repair the host's access to that storage"));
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
