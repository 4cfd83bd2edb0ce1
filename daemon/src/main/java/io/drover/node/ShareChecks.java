package io.drover.node;

import io.drover.model.report.DiskAccess;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.ShareReach;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.GuestWork;
import io.drover.model.vm.Shares;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmSpec;
import io.drover.node.port.Guests;
import io.drover.node.port.Loop;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Finds out how this host reaches the shares that VMs use, before a VM depends on it, and the single disks that the
 * coordinator asks about. Runs on the node's loop.
 */
final class ShareChecks {
    /** Single disks can be many, and the hypervisor has other calls to answer. */
    private static final int BEGUN_AT_ONCE = 16;

    private static final int UNDER_WAY_MAX = 128;

    private final DiskPolls looks;
    private final Map<String, ShareReach> shares = new HashMap<>();
    private Map<String, List<String>> samples = Map.of();
    private List<String> disks = List.of();

    ShareChecks(Loop loop, Guests guests) {
        this.looks = new DiskPolls(loop, guests);
    }

    /**
     * Begins the looks that are due.
     *
     * @param samples a few disks of each share. The others are asked only if the first falters, which it may do for
     *     reasons of its own
     * @param disks those of VMs that may be cut off from their storage. Only these are opened
     */
    void check(Map<String, List<String>> samples, List<String> disks) {
        this.samples = samples;
        this.disks = disks;
        Set<String> wanted = new HashSet<>(disks);
        for (List<String> few : samples.values()) {
            if (!few.isEmpty()) {
                List<String> asked = looks.falters(few.get(0)) ? few : few.subList(0, 1);
                asked.forEach(disk -> looks.poll(disk, disks.contains(disk)));
                wanted.addAll(asked);
            }
        }
        long room = disks.isEmpty() ? 0 : Math.min(BEGUN_AT_ONCE, UNDER_WAY_MAX - looks.underWay());
        for (int i = 0; i < disks.size() && room > 0; i++) {
            room -= looks.poll(disks.get(i), true) ? 1 : 0;
        }
        looks.keepOnly(wanted);
    }

    /** Makes the next {@link #check} look at every share, without the usual pause. */
    void checkAgain() {
        looks.makeAllDue();
    }

    /** Returns the shares that have not answered a check begun at this time or later, or have stopped answering. */
    Set<String> notReachedSince(Instant since) {
        Set<String> unreached = new HashSet<>();
        samples.forEach((share, few) -> {
            boolean hasWorked = few.stream().anyMatch(looks::wasRead);
            if (few.stream().noneMatch(disk -> looks.answersSince(disk, since, hasWorked))) {
                unreached.add(share);
            }
        });
        return unreached;
    }

    /** Returns the host's abilities with what is known now. */
    HostAbilities addTo(HostAbilities host) {
        shares.keySet().retainAll(samples.keySet());
        Map<String, DiskAccess> found = new HashMap<>();
        samples.forEach((share, few) -> {
            shares.put(share, reach(few).orElse(shares.getOrDefault(share, ShareReach.UNKNOWN)));
            // A disk that hangs by itself stops its guest, of which its share says nothing.
            few.stream()
                    .filter(disk -> looks.proved(disk) == DiskAccess.HUNG)
                    .forEach(disk -> found.put(disk, DiskAccess.HUNG));
        });
        disks.forEach(disk -> found.put(disk, looks.proved(disk)));
        return host.withShares(shares).withDisks(found);
    }

    /** Returns how to correct the status of this host's guests for their disks. It is valid only at this moment. */
    BiFunction<VmSpec, GuestStatus, GuestStatus> diskEffects() {
        return looks.mayAnyHang() ? this::withDisks : (vm, guest) -> guest;
    }

    /** Proving that a disk hangs takes long, and that time must not count as uptime. */
    private GuestStatus withDisks(VmSpec vm, GuestStatus guest) {
        if (GuestWork.waitsForDisks(vm, guest.state(), guest.vitals(), disk -> looks.proved(disk) == DiskAccess.HUNG)) {
            return guest.withVitals(Vitals.STALLED);
        }
        return GuestWork.waitsForDisks(vm, guest.state(), guest.vitals(), this::mayHang)
                ? guest.withVitals(Vitals.DOUBTFUL)
                : guest;
    }

    /** A disk without an answer of its own is judged by its share's samples. */
    private boolean mayHang(String disk) {
        List<String> few =
                Shares.among(samples.keySet(), disk).map(samples::get).orElse(List.of());
        return looks.mayHang(disk)
                || (!answers(disk)
                        && few.stream().anyMatch(looks::mayHang)
                        && few.stream().noneMatch(this::answers));
    }

    private boolean answers(String disk) {
        return looks.settled(disk).isPresent() && !looks.mayHang(disk);
    }

    /** Judges a share by its samples. Empty while that takes more answers. */
    private Optional<ShareReach> reach(List<String> few) {
        for (String disk : few) {
            if (looks.settled(disk).filter(DiskAccess::isReached).isPresent()) {
                return Optional.of(ShareReach.reachedIn(looks.time(disk)));
            }
        }
        List<DiskAccess> found =
                few.stream().flatMap(disk -> looks.settled(disk).stream()).toList();
        if (found.isEmpty() || found.size() < few.size()) {
            return Optional.empty();
        } else if (found.stream().allMatch(DiskAccess::isLost)) {
            return Optional.of(found.contains(DiskAccess.HUNG) ? ShareReach.HUNG : ShareReach.MISSING);
        }
        return Optional.of(found.contains(DiskAccess.DENIED) ? ShareReach.DENIED : ShareReach.UNKNOWN);
    }
}
