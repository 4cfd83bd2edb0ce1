package io.drover.model.update;

import io.drover.model.TimeOrder;
import io.drover.model.text.DurationText;
import io.drover.model.text.Summaries;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * What a host's check command has found.
 *
 * @param at when it ended, on the host's clock
 * @param why for people; empty unless the need is unknown or the update is refused
 */
public record PendingUpdates(Instant at, Need need, UpdateList updates, boolean needsReboot, String why) {
    private static final int WHY_MAX = 180;

    /** Whether the host needs its update command. */
    public enum Need {
        /** The check has failed, or there is none. The host is updated. */
        NOT_CHECKED,
        NONE,
        /** Updates or a reboot are pending. */
        SOME,
        /** The update command would refuse this host. */
        REFUSED
    }

    public PendingUpdates {
        why = Summaries.cut(why, WHY_MAX);
    }

    public static PendingUpdates found(Instant at, UpdateList updates, boolean needsReboot) {
        return new PendingUpdates(
                at, updates.count() > 0 || needsReboot ? Need.SOME : Need.NONE, updates, needsReboot, "");
    }

    public static PendingUpdates notChecked(Instant at, String why) {
        return new PendingUpdates(at, Need.NOT_CHECKED, UpdateList.EMPTY, false, why);
    }

    public static PendingUpdates refused(Instant at, String why) {
        return new PendingUpdates(at, Need.REFUSED, UpdateList.EMPTY, false, why);
    }

    /** Returns the same finding with the count alone. */
    public PendingUpdates withoutTitles() {
        return new PendingUpdates(at, need, updates.cut(0), needsReboot, why);
    }

    /** Words the finding and its age, with up to this many titles. */
    public String text(Instant now, int titles) {
        Duration age = TimeOrder.longer(Duration.between(at, now), Duration.ZERO);
        String checked = ", checked "
                + DurationText.format(age.truncatedTo(age.toMinutes() > 0 ? ChronoUnit.MINUTES : ChronoUnit.SECONDS))
                + " ago";
        return switch (need) {
            case NOT_CHECKED -> "not checked, because " + why;
            case NONE -> "none" + checked;
            case SOME ->
                (updates.count() == 0 ? "a reboot" : updates.text(titles) + (needsReboot ? " and a reboot" : ""))
                        + checked;
            case REFUSED -> "refused: " + why;
        };
    }
}
