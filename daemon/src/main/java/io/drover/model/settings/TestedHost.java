package io.drover.model.settings;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * The host that a BMC was tested for.
 *
 * @param folder the ID of its data folder
 * @param cards its MAC addresses; empty if unknown
 */
public record TestedHost(String folder, Set<String> cards) {
    public static final TestedHost NONE = new TestedHost("", Set.of());

    public TestedHost {
        cards = Collections.unmodifiableSet(new TreeSet<>(cards));
    }
}
