package io.drover.hyperv.management;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.settings.Signal;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.RoleFacts;
import io.drover.model.windows.SignalReading;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * One reading of a signal while it is made. Whatever cannot be read or understood becomes its trouble, so that it never
 * passes for good. Blocks; not thread-safe.
 */
final class SignalQueries {

    private static final Map<Long, Boolean> BITS = Map.of(0L, false, 1L, true);
    private static final int TROUBLES_SHOWN = 3;

    private final HostCalls calls;
    private final BiConsumer<String, CimInstance> onRow;
    private final List<ObservedPart> parts = new ArrayList<>();
    private final Map<String, RoleFacts> roles = new HashMap<>();
    private final Set<String> troubles = new LinkedHashSet<>();

    /** The listener gets each row with the name of its class. */
    SignalQueries(HostCalls calls, BiConsumer<String, CimInstance> onRow) {
        this.calls = calls;
        this.onRow = onRow;
    }

    /** Runs a step. If it fails, the other steps still count. */
    void attempt(Runnable step) {
        try {
            step.run();
        } catch (HypervisorException | CimException e) {
            doubt(String.valueOf(e.getMessage()));
        }
    }

    /** Lists a class. The text after its name may hold a condition. */
    List<CimInstance> list(CimNamespace namespace, String properties, String from) {
        String type = from.split(" ", 2)[0];
        List<CimInstance> rows = calls.list(type, CimQuery.of(namespace, "SELECT " + properties + " FROM " + from));
        rows.forEach(row -> onRow.accept(type, row));
        return rows;
    }

    /** Like {@link #list}, for a list that cannot be empty. */
    List<CimInstance> some(CimNamespace namespace, String properties, String from) {
        List<CimInstance> rows = list(namespace, properties, from);
        if (rows.isEmpty()) {
            doubt("Windows lists no " + from.split(" ", 2)[0]);
        }
        return rows;
    }

    /** Returns what a number means, or nothing if it is missing or not in the table. */
    <T> Optional<T> meaning(String subject, CimInstance row, String property, Map<Long, T> table) {
        long value = ClusterCodes.of(row, property);
        if (!table.containsKey(value)) {
            doubt(subject
                    + (ClusterCodes.isUnknown(value)
                            ? " has no " + property
                            : " has the unknown " + property + " " + value));
        }
        return Optional.ofNullable(table.get(value));
    }

    /** Returns whether a number is 1. Any other than 0 is trouble. */
    boolean isSet(String subject, CimInstance row, String property) {
        return meaning(subject, row, property, BITS).orElse(false);
    }

    void add(ObservedPart part) {
        parts.add(part);
    }

    void add(String group, RoleFacts facts) {
        roles.put(group, facts);
    }

    void doubt(String why) {
        troubles.add(why);
    }

    SignalReading reading(Signal signal) {
        return new SignalReading(
                signal,
                parts,
                String.join("; ", troubles.stream().limit(TROUBLES_SHOWN).toList()),
                roles);
    }
}
