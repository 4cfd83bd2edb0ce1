package io.drover.sim.hyperv.misbehaviour;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The misbehaviours enabled on a host. Thread-safe. */
public final class Misbehaviours {
    private final Set<Misbehaviour> on = ConcurrentHashMap.newKeySet();

    /** Starts with none enabled. */
    public Misbehaviours() {}

    public void set(Misbehaviour which, boolean isOn) {
        if (isOn) {
            on.add(which);
        } else {
            on.remove(which);
        }
    }

    public boolean has(Misbehaviour which) {
        return on.contains(which);
    }

    public void clear() {
        on.clear();
    }
}
