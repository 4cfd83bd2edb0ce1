package io.drover.node;

import io.drover.model.VmId;
import io.drover.model.report.LocalFolder;
import io.drover.model.report.LocalFolder.Volume;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.node.port.Guests;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** Measures the free space in the host's local folder. A hung disk delays no report. Runs on the node's loop. */
final class LocalCapacity {
    private static final Duration EVERY = Duration.ofSeconds(15);

    private static final Duration PATIENCE = Duration.ofSeconds(1);

    /** Guests stand still when their disk is full, so no move may fill it. */
    private static final long RESERVE = 1L << 30;

    private final Loop loop;
    private final Guests guests;
    private Optional<LocalFolder> folder;

    /** The guests whose files were complete when the last measurement began. */
    private Set<VmId> measuredWith = Set.of();

    private Instant dueAt = Instant.MIN;

    LocalCapacity(Loop loop, Guests guests, Optional<LocalFolder> folder) {
        this.loop = loop;
        this.guests = guests;
        this.folder = folder.map(named -> new LocalFolder(named.path(), 0, Volume.UNKNOWN));
    }

    /** Returns the folder as it was last measured. */
    Optional<LocalFolder> latest() {
        return folder;
    }

    /** Returns whether the figure may count files that have gone, or miss some that have come. */
    boolean isOutdatedBy(Collection<GuestStatus> guests) {
        return folder.isPresent() && !arrived(guests).equals(measuredWith);
    }

    /** Measures if that is due. Completes once the figure is fit for a report, or the disk has taken too long. */
    CompletionStage<Void> refresh(Collection<GuestStatus> guests) {
        CompletableFuture<Void> ready = new CompletableFuture<>();
        boolean isOutdated = isOutdatedBy(guests);
        if (isOutdated) {
            loop.after(PATIENCE, () -> ready.complete(null));
        } else {
            ready.complete(null);
        }
        if (folder.isPresent() && (isOutdated || !loop.instant().isBefore(dueAt))) {
            measuredWith = arrived(guests);
            measure(folder.get().path(), ready);
        }
        return ready;
    }

    private void measure(String path, CompletableFuture<Void> ready) {
        dueAt = Instant.MAX;
        loop.when(guests.freeSpace(path), (free, failure) -> {
            dueAt = loop.instant().plus(EVERY);
            folder = Optional.of(failure == null ? measured(path, free) : new LocalFolder(path, 0, Volume.UNKNOWN));
            ready.complete(null);
        });
    }

    private static LocalFolder measured(String path, OptionalLong free) {
        return free.isPresent()
                ? new LocalFolder(path, Math.max(0, free.getAsLong() - RESERVE))
                : new LocalFolder(path, 0, Volume.MISSING);
    }

    private static Set<VmId> arrived(Collection<GuestStatus> guests) {
        return guests.stream()
                .filter(guest -> guest.state() != GuestState.INCOMING)
                .map(GuestStatus::vm)
                .collect(Collectors.toSet());
    }
}
