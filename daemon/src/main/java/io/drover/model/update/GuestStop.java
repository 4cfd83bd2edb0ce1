package io.drover.model.update;

import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.text.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * A guest that a host's turn has saved, shut down or restarted.
 *
 * @param length the sum of its stops that have ended
 * @param since present until the guest works again
 */
public record GuestStop(VmId vm, Duration length, Optional<Instant> since) {
    /** Returns the stop as it stands after a look at the guest. */
    public GuestStop seen(boolean isWorking, Instant now) {
        if (!isWorking) {
            return new GuestStop(vm, length, since.or(() -> Optional.of(now)));
        }
        Duration last = TimeOrder.longer(Duration.between(since.orElse(now), now), Duration.ZERO);
        return new GuestStop(vm, length.plus(last), Optional.empty());
    }

    /** Returns a text such as "db for 4m10s". */
    String text() {
        return vm
                + (since.isPresent()
                        ? " until after the turn"
                        : " for " + DurationText.format(length.plusMillis(999).truncatedTo(ChronoUnit.SECONDS)));
    }
}
