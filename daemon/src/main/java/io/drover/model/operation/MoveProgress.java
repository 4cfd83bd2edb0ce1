package io.drover.model.operation;

/**
 * The progress of a move.
 *
 * @param percent 0 to 100
 * @param bytesSent bytes sent so far
 * @param bytesLeft the hypervisor's current estimate of the bytes remaining
 * @param passes passes over the memory so far
 * @param dirtyRate bytes dirtied by the guest per second
 * @param rate bytes sent per second
 */
public record MoveProgress(int percent, long bytesSent, long bytesLeft, int passes, long dirtyRate, long rate) {
    /** Nothing sent yet. */
    public static final MoveProgress NONE = new MoveProgress(0, 0, 0, 0, 0, 0);
}
