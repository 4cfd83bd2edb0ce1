package io.drover.sim.hyperv;

import io.drover.sim.hyperv.misbehaviour.ClassFaults;
import io.drover.sim.hyperv.misbehaviour.Misbehaviours;
import java.util.Set;
import java.util.TreeSet;

/** The request of the {@link ControlEndpoint} that gives one class or property of a host a fault. */
final class ClassControls {
    private enum Fault {
        NONE,
        SLOW,
        DENIED,
        ABSENT,
        EMPTY,
        FIXED
    }

    private ClassControls() {}

    /** Replaces the fault that the class or property had. */
    static void apply(ControlQuery query, Misbehaviours host) {
        String name = query.text("name");
        Fault fault = ControlQuery.choice("fault", query.text("fault"), Fault.values());
        ClassFaults classes = host.classes();
        Set<String> missing = new TreeSet<>(host.missing());
        missing.remove(name);
        classes.end(name);
        switch (fault) {
            case NONE -> {}
            case SLOW -> classes.slow(name, query.seconds());
            case DENIED -> classes.deny(name);
            case ABSENT -> missing.add(name);
            case EMPTY -> classes.empty(name);
            case FIXED -> classes.fix(name, Long.parseLong(query.text("value")));
        }
        host.setMissing(missing);
    }
}
