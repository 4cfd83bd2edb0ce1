package io.drover.node;

import io.drover.model.event.Reason;
import io.drover.node.port.Log;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Keeps what people are told. Safe for any thread. */
public final class TestLog implements Log {
    private final List<Reason> reasons = new CopyOnWriteArrayList<>();
    private final List<String> details = new CopyOnWriteArrayList<>();
    private final List<String> defects = new CopyOnWriteArrayList<>();

    /** Nothing has been told. */
    public TestLog() {}

    @Override
    public void tell(Reason reason) {
        reasons.add(reason);
    }

    @Override
    public void detail(Supplier<String> text) {
        details.add(text.get());
    }

    @Override
    public void defect(String what, Throwable failure) {
        defects.add(what + ": " + failure);
    }

    /** What was told, in order. */
    public List<Reason> reasons() {
        return List.copyOf(reasons);
    }

    /** The sentences that were told, in order. */
    public List<String> texts() {
        return reasons.stream().map(Reason::text).toList();
    }

    /** Whether something with these words was told. */
    public boolean says(String words) {
        return texts().stream().anyMatch(text -> text.contains(words));
    }

    /** What was noted for whoever looks for the cause of trouble, in order. */
    public List<String> details() {
        return List.copyOf(details);
    }

    /** What should not have been able to fail. */
    public List<String> defects() {
        return List.copyOf(defects);
    }
}
