package io.drover.config;

import io.drover.config.YamlNode.Entry;
import io.drover.config.YamlNode.Mapping;
import io.drover.config.YamlNode.Place;
import io.drover.config.YamlNode.Scalar;
import io.drover.config.YamlNode.Sequence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLParser;

/**
 * Parses YAML into nodes with positions. Uses the parser's events directly, because reflective binding would lose the
 * positions, stop at the first error and slow every startup.
 */
public final class YamlReader {
    private static final int NESTING_MAX = 50;

    /** The most keys of a mapping, and columns of a table. */
    static final int KEYS_MAX = 1000;

    /** The most documents of a file, items of a list, and rows of a table. */
    static final int ITEMS_MAX = 40_000;

    /** One in the indentation or after a key looks like a blank, and YAML's own message would not tell. */
    private static final Pattern NON_BREAKING_SPACE = Pattern.compile("(?m)^[ -]*+(?:[\\w.-]++:)?\u00a0");

    private static final Pattern PLACE = Pattern.compile("line (\\d{1,9}), column (\\d{1,9})");

    private final ConfigProblems problems;
    private final YAMLParser parser;

    private YamlReader(ConfigProblems problems, YAMLParser parser) {
        this.problems = problems;
        this.parser = parser;
    }

    /** Parses a single document and reports syntax errors. Empty text yields an empty mapping. */
    public static YamlNode read(String text, ConfigProblems problems) {
        List<YamlNode> documents = readAll(text, problems);
        if (documents.size() > 1) {
            problems.add(documents.get(1).place(), "", "a second document begins", "one document");
        }
        return documents.isEmpty() ? Mapping.EMPTY : documents.get(0);
    }

    /** Parses any number of documents. After a syntax error, which it reports, there are none. */
    static List<YamlNode> readAll(String text, ConfigProblems problems) {
        Matcher pasted = NON_BREAKING_SPACE.matcher(text);
        if (pasted.find()) {
            int line = text.substring(0, pasted.end()).split("\n", -1).length;
            problems.add(
                    new Place(line, pasted.group().length()),
                    "",
                    "is a non-breaking space, as from a web page",
                    "a plain space");
            return List.of();
        }
        YAMLFactory factory = YAMLFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(NESTING_MAX)
                        .build())
                .build();
        try (YAMLParser parser = (YAMLParser) factory.createParser(ObjectReadContext.empty(), text)) {
            return new YamlReader(problems, parser).documents();
        } catch (JacksonException e) {
            problems.add(place(e), "", "malformed YAML: " + message(e), "YAML");
            return List.of();
        }
    }

    private List<YamlNode> documents() {
        List<YamlNode> documents = new ArrayList<>();
        for (JsonToken first = parser.nextToken(); first != null; first = parser.nextToken()) {
            problems.stopAt(ITEMS_MAX, documents.size(), place(), "documents");
            documents.add(node(first, ""));
        }
        return documents;
    }

    private YamlNode node(JsonToken token, String path) {
        return switch (token) {
            case START_OBJECT -> mapping(path);
            case START_ARRAY -> sequence(path);
            default -> scalar(path);
        };
    }

    private YamlNode scalar(String path) {
        if (parser.isCurrentAlias()) {
            problems.add(place(), path, "an alias is not supported", "the value itself");
        }
        return new Scalar(place(), parser.getString());
    }

    private YamlNode sequence(String path) {
        Place place = place();
        List<YamlNode> items = new ArrayList<>();
        for (JsonToken token = parser.nextToken(); token != JsonToken.END_ARRAY; token = parser.nextToken()) {
            problems.stopAt(ITEMS_MAX, items.size(), place(), "items");
            items.add(node(token, path + "[" + items.size() + "]"));
        }
        return new Sequence(place, items);
    }

    private YamlNode mapping(String path) {
        Place place = place();
        Map<String, Entry> entries = new LinkedHashMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            problems.stopAt(KEYS_MAX, entries.size(), place(), "keys");
            String key = parser.currentName();
            Place keyPlace = place();
            String keyPath = path.isEmpty() ? key : path + "." + key;
            Entry entry = new Entry(keyPlace, node(parser.nextToken(), keyPath));
            Entry earlier = entries.putIfAbsent(key, entry);
            if (earlier != null) {
                String where = "line " + earlier.key().line();
                problems.add(keyPlace, keyPath, "duplicate key, first in " + where, "each key once");
            }
        }
        return new Mapping(place, entries);
    }

    private Place place() {
        TokenStreamLocation location = parser.currentTokenLocation();
        return new Place(location.getLineNr(), location.getColumnNr());
    }

    /** Uses the last position in the message, where the error surfaced. The exception's location may lag. */
    private static Place place(JacksonException e) {
        TokenStreamLocation location = e.getLocation();
        Place place = location == null ? Place.START : new Place(location.getLineNr(), location.getColumnNr());
        Matcher matcher = PLACE.matcher(e.getOriginalMessage());
        while (matcher.find()) {
            place = new Place(Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2)));
        }
        return place;
    }

    /** Returns the message without the lines that it quotes from the file. */
    private static String message(JacksonException e) {
        return e.getOriginalMessage()
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith(" "))
                .collect(Collectors.joining(", "));
    }
}
