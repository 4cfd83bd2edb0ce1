package io.drover.model.inspection;

import io.drover.model.inspection.EstateFinding.Level;
import java.util.List;

/** What an inspection says of an estate, or of all. From the best to the worst. */
public enum EstateVerdict {
    HEALTHY,
    INCOMPLETE,
    DEGRADED,
    NO_CLUSTER,
    UNREACHABLE;

    /** Returns the verdict of the worst finding that counts. */
    public static EstateVerdict of(List<EstateFinding> findings) {
        if (findings.stream().anyMatch(each -> each.countsAs(Level.CRITICAL, Level.WARNING))) {
            return DEGRADED;
        }
        return findings.stream().anyMatch(each -> each.countsAs(Level.NOT_CHECKED)) ? INCOMPLETE : HEALTHY;
    }
}
