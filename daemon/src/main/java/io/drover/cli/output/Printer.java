package io.drover.cli.output;

import io.drover.model.text.Printable;
import io.drover.platform.json.ProtoJson;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;

/** Prints data in the requested format. */
public final class Printer {
    private static final Pattern BREAK = Pattern.compile("\r?\n");
    private static final Pattern BREAK_OR_COLOUR = Pattern.compile("\r?\n|\\e\\[(?:0|1|3[123])m");

    private final PrintStream out;
    private final Format format;
    private final boolean colours;
    private final @Nullable ArrayNode list;
    private @Nullable YAMLMapper yaml;

    public Printer(PrintStream out, Format format, boolean colours) {
        this(out, format, colours, null);
    }

    /** Creates a printer that adds the answers for programs to a list, if one is given, instead of printing them. */
    public Printer(PrintStream out, Format format, boolean colours, @Nullable ArrayNode list) {
        this.list = list;
        this.out = out;
        this.format = format;
        this.colours = colours;
    }

    /** Whether output is human-readable. */
    public boolean forPeople() {
        return format == Format.TABLE;
    }

    /** Whether tables are coloured. */
    public boolean colours() {
        return colours;
    }

    /** Prints one whole answer: the lines for people, or the tree for programs. */
    public void print(Supplier<JsonNode> tree, Supplier<List<String>> lines) {
        if (list != null && !forPeople()) {
            list.add(tree.get());
            return;
        }
        switch (format) {
            case TABLE -> lines.get().forEach(line -> out.println(harmless(line, colours)));
            case JSON -> printJson(ProtoJson.pretty(tree.get()));
            case YAML -> printUtf8(yaml(tree.get(), false));
        }
        out.flush();
    }

    /** Prints one item of a stream: JSON as a single line, YAML as a separate document. */
    public void printNext(Supplier<JsonNode> tree, Supplier<List<String>> lines) {
        switch (format) {
            case TABLE -> lines.get().forEach(line -> out.println(harmless(line, colours)));
            case JSON -> printJson(ProtoJson.compact(tree.get()));
            case YAML -> printUtf8(yaml(tree.get(), true));
        }
        out.flush();
    }

    /** Returns the text without control characters, except for its line breaks and, if allowed, our own colours. */
    public static String harmless(String text, boolean colours) {
        StringBuilder safe = new StringBuilder(text.length());
        Matcher kept = (colours ? BREAK_OR_COLOUR : BREAK).matcher(text);
        int from = 0;
        while (kept.find()) {
            safe.append(Printable.line(text.substring(from, kept.start()))).append(kept.group());
            from = kept.end();
        }
        return safe.append(Printable.line(text.substring(from))).toString();
    }

    /** Prints only ASCII, so that no terminal obeys a character and no code page garbles one. */
    private void printJson(String json) {
        StringBuilder safe = new StringBuilder(json.length());
        for (int i = 0; i < json.length(); i++) {
            char each = json.charAt(i);
            if (each > '~') {
                safe.append("\\u").append(HexFormat.of().toHexDigits(each));
            } else {
                safe.append(each);
            }
        }
        printUtf8(safe.append(System.lineSeparator()).toString());
    }

    /** Programs expect UTF-8, whereas the stream has the console's code page on Windows. */
    private void printUtf8(String text) {
        out.writeBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    private String yaml(JsonNode tree, boolean marked) {
        YAMLMapper mapper = yaml;
        if (mapper == null) {
            mapper = new YAMLMapper(YAMLFactory.builder()
                    .disable(YAMLWriteFeature.WRITE_DOC_START_MARKER)
                    .enable(YAMLWriteFeature.MINIMIZE_QUOTES)
                    .enable(YAMLWriteFeature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
                    .disable(YAMLWriteFeature.SPLIT_LINES)
                    .build());
            yaml = mapper;
        }
        return (marked ? "---\n" : "") + mapper.writeValueAsString(tree);
    }
}
