package io.drover.api.http;

import com.google.common.collect.Sets;
import java.util.LinkedHashSet;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Says how one tree becomes another, for {@code live.js}. Pure. */
final class JsonChanges {
    private JsonChanges() {}

    /** Returns a list of {@code [path, value]}, where a path lists names and indices. Without a value, it is removed. */
    static ArrayNode between(JsonNode before, JsonNode after) {
        ArrayNode changes = JsonNodeFactory.instance.arrayNode();
        collect(before, after, changes.arrayNode(), changes);
        return changes;
    }

    private static void collect(JsonNode before, JsonNode after, ArrayNode path, ArrayNode changes) {
        if (before.equals(after)) {
            return;
        }
        if (before.isObject() && after.isObject()) {
            for (String name : Sets.union(namesOf(after), namesOf(before))) {
                collect(before.path(name), after.path(name), path.deepCopy().add(name), changes);
            }
        } else if (before.isArray() && after.isArray() && before.size() == after.size()) {
            for (int i = 0; i < after.size(); i++) {
                collect(before.get(i), after.get(i), path.deepCopy().add(i), changes);
            }
        } else if (after.isMissingNode()) {
            changes.addArray().add(path);
        } else {
            changes.addArray().add(path).add(after);
        }
    }

    private static Set<String> namesOf(JsonNode object) {
        return new LinkedHashSet<>(object.propertyNames());
    }
}
