package io.drover.sim.hyperv.misbehaviour;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The misbehaviours enabled on a host. Thread-safe. */
public final class Misbehaviours {
    private final Set<Misbehaviour> on = ConcurrentHashMap.newKeySet();
    private final ClassFaults classes = new ClassFaults();
    private volatile Set<String> missing = Set.of();

    /** Starts with only what real hosts are reported to do. */
    public Misbehaviours() {
        clear();
    }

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

    /** Sets what the host lacks: namespaces, classes, {@code Class.Property} and {@code Class.Method}. */
    public void setMissing(Set<String> names) {
        missing = Set.copyOf(names);
    }

    public Set<String> missing() {
        return missing;
    }

    public ClassFaults classes() {
        return classes;
    }

    public void clear() {
        classes.clear();
        missing = Set.of();
        on.clear();
        on.add(Misbehaviour.COPIED_KEYS_UNLISTED);
        on.add(Misbehaviour.CLUSTER_MOVE_FAILS_FALSELY);
    }
}
