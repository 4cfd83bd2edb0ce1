package io.drover.model.report;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Which Windows a host runs, and how far it is patched. What was not read is empty.
 *
 * @param windows its product name, such as {@code Windows Server 2022 Datacenter}
 * @param build such as 20348
 * @param revision the number after the build, which each cumulative update raises
 * @param lastUpdate also empty if Windows lists none
 * @param isRebootPending whether an update waits for a reboot
 * @param processor the names of its processors, each once
 * @param troubles why something was not read
 */
public record PatchLevel(
        String windows,
        OptionalLong build,
        OptionalLong revision,
        Optional<Update> lastUpdate,
        Optional<Instant> bootedAt,
        Optional<Boolean> isRebootPending,
        String processor,
        List<String> troubles) {
    public static final PatchLevel UNREAD = new PatchLevel(
            "",
            OptionalLong.empty(),
            OptionalLong.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            "",
            List.of());

    /** The host that is patched furthest comes last. */
    public static final Comparator<PatchLevel> PROGRESS = Comparator.<PatchLevel>comparingLong(
                    each -> each.build.orElse(0))
            .thenComparingLong(each -> each.revision.orElse(0))
            .thenComparing(each -> each.lastUpdate.map(Update::installedOn).orElse(LocalDate.MIN));

    /** An installed update, such as {@code KB5044281}, with the day of its installation by the host's calendar. */
    public record Update(String id, LocalDate installedOn) {}

    public PatchLevel {
        troubles = List.copyOf(troubles);
    }

    /** Returns the build as far as it is known, such as {@code 20348.2762}. */
    public String buildText() {
        return build.isEmpty() ? "" : build.getAsLong() + (revision.isEmpty() ? "" : "." + revision.getAsLong());
    }

    /** Returns true only if this is known to be an earlier build than the other. */
    public boolean isOlderThan(PatchLevel other) {
        return isLess(build, other.build)
                || (build.isPresent() && build.equals(other.build) && isLess(revision, other.revision));
    }

    private static boolean isLess(OptionalLong one, OptionalLong other) {
        return one.isPresent() && other.isPresent() && one.getAsLong() < other.getAsLong();
    }

    /** Returns whether it can be compared with others, and tells whether the host has to reboot. */
    public boolean isKnown() {
        return build.isPresent() && revision.isPresent() && isRebootPending.isPresent();
    }
}
