package io.drover.sim.model;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Visits every state of a model breadth first, so the first violation found has a shortest trace. States are stored in
 * full, so none is lost to a hash collision.
 */
final class Search {
    /** Number of states between progress reports. */
    private static final int REPORT_EVERY = 1 << 16;

    private final Model model;
    private final StateLayout.Packer packer;
    private final StateStore store;
    private final Progress progress;
    private final State state;
    private final State next;
    private final long[] packed;

    Search(Model model, Progress progress) {
        this.model = model;
        this.progress = progress;
        packer = model.layout().packer();
        store = new StateStore(packer.words);
        state = model.layout().newState();
        next = model.layout().newState();
        packed = new long[packer.words];
    }

    /**
     * Runs the search.
     *
     * @param most the number of states at which to give up
     */
    SearchResult run(int most) {
        next.become(model.initial());
        add(-1);
        int depth = 0;
        int levelEnd = store.size();
        for (int number = 0; number < store.size(); number++) {
            if (number % REPORT_EVERY == 0 && !progress.reached(store.size(), store.size() - number, depth)) {
                return new SearchResult(store.size(), depth, false, Optional.empty());
            }
            if (number == levelEnd) {
                depth++;
                levelEnd = store.size();
            }
            load(number);
            for (Command command : model.commands()) {
                if (!command.watchdog().test(state)) {
                    continue;
                }
                next.become(state);
                command.effect().accept(next);
                Optional<String> broken = add(number);
                if (broken.isPresent()) {
                    SearchResult.Violation violation =
                            new SearchResult.Violation(broken.get(), trace(store.size() - 1));
                    return new SearchResult(store.size(), depth + 1, false, Optional.of(violation));
                }
                if (store.size() >= most) {
                    return new SearchResult(store.size(), depth, false, Optional.empty());
                }
            }
        }
        return new SearchResult(store.size(), depth, true, Optional.empty());
    }

    private void load(int number) {
        store.read(number, packed);
        packer.unpack(packed, state);
    }

    /** Stores {@link #next}. If the state is new, returns the invariant it breaks, if any. */
    private Optional<String> add(int parent) {
        model.normalise().accept(next);
        packer.pack(next, packed);
        if (!store.add(packed, parent)) {
            return Optional.empty();
        }
        for (StateInvariant invariant : model.invariants()) {
            if (!invariant.holds().test(next)) {
                return Optional.of(invariant.name());
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the path to a state. The store holds only representatives, so the path is replayed from the start to keep
     * names consistent across steps.
     */
    private List<SearchResult.Step> trace(int last) {
        Deque<Integer> way = new ArrayDeque<>();
        for (int number = last; number > 0; number = store.parent(number)) {
            way.push(number);
        }
        List<SearchResult.Step> steps = new ArrayList<>();
        State at = model.layout().newState();
        at.become(model.initial());
        for (int number : way) {
            steps.add(step(at, number));
        }
        return steps;
    }

    private SearchResult.Step step(State at, int to) {
        State tried = model.layout().newState();
        for (Command command : model.commands()) {
            if (!command.watchdog().test(at)) {
                continue;
            }
            tried.become(at);
            command.effect().accept(tried);
            next.become(tried);
            model.normalise().accept(next);
            packer.pack(next, packed);
            if (store.find(packed) == to) {
                List<String> changes = model.layout().difference(at, tried);
                at.become(tried);
                return new SearchResult.Step(command.name(), changes);
            }
        }
        throw new IllegalStateException("the way to state " + to + " is lost (expected: a command that leads there)");
    }
}
