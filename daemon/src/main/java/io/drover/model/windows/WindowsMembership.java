package io.drover.model.windows;

import io.drover.model.text.Printable;
import java.util.Optional;

/**
 * What a node reports about the Windows failover cluster that its host is in.
 *
 * @param obeyed the last order that was carried out before the cluster was read
 * @param refusal why that order was refused; empty if it was not
 */
public record WindowsMembership(WindowsCluster cluster, Optional<WindowsOrder> obeyed, String refusal) {
    public WindowsMembership {
        refusal = Printable.line(refusal);
    }
}
