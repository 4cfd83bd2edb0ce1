package io.drover.model.windows;

import io.drover.model.text.Printable;

/**
 * Something in a Windows failover cluster that speaks against a drain, a reboot or a healthy status.
 *
 * @param part names it for as long as it lasts; one of {@link PartLabels}
 * @param why for people, worded to follow "because"
 * @param isLasting whether it has been seen for long enough to be a problem of the status
 * @param exempt the node that it does not hold up, because that node is its cause; empty if there is none
 */
public record Concern(ConcernKind kind, String part, String why, boolean isLasting, String exempt) {
    public Concern {
        why = Printable.line(why);
    }

    public Concern(ConcernKind kind, String part, String why, boolean isLasting) {
        this(kind, part, why, isLasting, "");
    }

    public Concern exempting(String node) {
        return new Concern(kind, part, why, isLasting, node);
    }
}
