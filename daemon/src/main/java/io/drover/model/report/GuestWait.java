package io.drover.model.report;

import io.drover.model.text.Printable;

/**
 * What has to end before a guest can be started or moved.
 *
 * @param text worded to follow "waiting for", such as "a backup"; only people read it
 */
public record GuestWait(Kind kind, String text) {
    public static final GuestWait NONE = new GuestWait(Kind.NONE, "");
    public static final GuestWait DEPENDENCIES = new GuestWait(Kind.DEPENDENCIES, "the VMs that it starts after");

    public static final GuestWait SHUTDOWN = new GuestWait(Kind.SHUTDOWN, "its guest to shut down");
    public static final GuestWait START_DELAY = new GuestWait(Kind.START_DELAY, "its automatic start delay");

    /** Who ends the wait. */
    public enum Kind {
        /** It does not wait. */
        NONE,
        /** The coordinator, by saying that the VMs in its {@code startAfter} are ready, and that no copy runs in its place. */
        DEPENDENCIES,
        /** The guest, which has accepted a request to shut down and still has time. */
        SHUTDOWN,
        /** The host that has its files open. Its start has kept finding them locked, and this node cannot free them. */
        LOCKED_OUT,
        /** Time, until the VM's own start delay has passed since its host's boot. */
        START_DELAY,
        /** Its host or its storage. */
        HOST
    }

    public GuestWait {
        text = Printable.line(text);
    }

    /** Returns a wait for the host or its storage, or {@link #NONE} if nothing is named. */
    public static GuestWait onHost(String what) {
        return what.isEmpty() ? NONE : new GuestWait(Kind.HOST, what);
    }

    public boolean isWaiting() {
        return kind != Kind.NONE;
    }
}
