package io.drover.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A YAML node and its position in the file. */
public sealed interface YamlNode {
    Place place();

    /** Describes the node's type, for error messages. */
    String kind();

    /** A 1-based line and column in a file. */
    record Place(int line, int column) {
        /** Used for the file as a whole. */
        public static final Place START = new Place(1, 1);
    }

    /** A value; its text without quotes. */
    record Scalar(Place place, String text) implements YamlNode {
        @Override
        public String kind() {
            return "a single value";
        }
    }

    /** A list. */
    record Sequence(Place place, List<YamlNode> items) implements YamlNode {
        @Override
        public String kind() {
            return "a list";
        }
    }

    /** Keys and their values, in file order. */
    record Mapping(Place place, Map<String, Entry> entries) implements YamlNode {
        public static final Mapping EMPTY = new Mapping(Place.START, new LinkedHashMap<>());

        @Override
        public String kind() {
            return "a mapping";
        }
    }

    /** A key's position and its value. */
    record Entry(Place key, YamlNode value) {}
}
