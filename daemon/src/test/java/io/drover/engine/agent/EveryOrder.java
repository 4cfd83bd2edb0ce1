package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Holds a table of transitions against the events that move through it. */
final class EveryOrder {
    private static final int ORDERS_MAX = 20_000;

    private EveryOrder() {}

    /** Plays all orders of the events, as long as is affordable. They must make each transition, and no other. */
    static <T, S extends Enum<S> & CheckedState<S>> void keepsTheTable(
            Supplier<T> fresh, Function<T, S> state, List<Consumer<T>> events) {
        int length = (int) (Math.log(ORDERS_MAX) / Math.log(events.size()));
        Set<List<S>> made = new HashSet<>();
        for (int order = 0; order < Math.pow(events.size(), length); order++) {
            T subject = fresh.get();
            int digits = order;
            for (int i = 0; i < length; i++) {
                S before = state.apply(subject);
                events.get(digits % events.size()).accept(subject);
                digits /= events.size();
                if (state.apply(subject) != before) {
                    made.add(List.of(before, state.apply(subject)));
                }
            }
        }
        Set<List<S>> table = new HashSet<>();
        for (S from : state.apply(fresh.get()).getDeclaringClass().getEnumConstants()) {
            from.successors().forEach(to -> table.add(List.of(from, to)));
        }
        assertThat(made).containsExactlyInAnyOrderElementsOf(table);
    }
}
