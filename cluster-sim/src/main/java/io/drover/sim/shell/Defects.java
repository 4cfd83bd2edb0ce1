package io.drover.sim.shell;

import java.util.EnumSet;
import java.util.Set;

/** The safeguards that are disabled in a run. */
public final class Defects {
    /** No defects, as in production. */
    public static final Defects NONE = new Defects(Set.of());

    private final EnumSet<Defect> present;

    public Defects(Set<Defect> present) {
        this.present = EnumSet.noneOf(Defect.class);
        this.present.addAll(present);
    }

    public boolean has(Defect defect) {
        return present.contains(defect);
    }

    boolean isEmpty() {
        return present.isEmpty();
    }
}
