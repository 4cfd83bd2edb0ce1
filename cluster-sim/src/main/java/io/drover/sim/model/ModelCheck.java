package io.drover.sim.model;

import java.util.Set;

/** The model's public entry point: searches one setting. */
public final class ModelCheck {
    private ModelCheck() {}

    /**
     * Searches a setting's reachable states breadth first.
     *
     * @param without the rules to omit; empty for the intended protocol
     * @param most the number of states at which to give up
     * @param progress notified periodically on the caller's thread
     * @throws OutOfMemoryError if the states do not fit in the heap
     */
    public static SearchResult run(ModelSetting setting, Set<Mutant> without, int most, Progress progress) {
        return new Search(Protocol.model(setting, without), progress).run(most);
    }
}
