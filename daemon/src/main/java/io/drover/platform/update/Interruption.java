package io.drover.platform.update;

import io.drover.platform.messages.RollingUpdateCodec;
import io.drover.proto.v1.MaintenanceRecord;

/**
 * The pause or the end of a rolling update, the same for the command and the API.
 *
 * @param effect what it does, as a phrase
 * @param next the record afterwards, still with its former revision
 */
public record Interruption(String effect, MaintenanceRecord next) {
    /** Makes a run stop once its current host is back. */
    public static Interruption pause(MaintenanceRecord run) {
        return new Interruption(
                "pause the rolling update before its next host",
                run.toBuilder().setPaused(true).build());
    }

    /** Ends a run that has hosts left. A host on which a command has begun counts as failed. */
    public static Interruption cancel(MaintenanceRecord run) {
        MaintenanceRecord.Builder next =
                run.toBuilder().clearPending().clearRunner().clearPaused();
        String effect = "end the rolling update without " + String.join(", ", run.getPendingList());
        if (!RollingUpdateCodec.fromProto(run).isBeforeCommand()) {
            next.putFailed(run.getPending(0), "the rolling update was cancelled; the host stays drained");
            effect += "; a command that is running on " + run.getPending(0)
                    + " goes on, and the host stays drained unless it is back in service already";
        }
        return new Interruption(effect, next.build());
    }
}
