package io.drover.hyperv.setup;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Anonymises the XML of a recording. Keeps the markup and what {@link RecordedFields} allows, and replaces all other
 * text. The same word always gets the same placeholder, so references between objects still match. Works on the text
 * and not on a parsed tree, because a recording must show how a host writes its XML, even if that is malformed. Not
 * thread-safe.
 */
public final class Scrubber {
    /** Kept in names: a GUID, an error code, a CIM time, a class or a schema. */
    private static final String TECHNICAL =
            "[0-9A-Fa-f]{8}(?:-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12}|0x[0-9A-Fa-f]{8}\\b|\\d{14}\\.\\d{6}[-+]\\d{3}"
                    + "|(?:Msvm|Win32|MSFT)_[A-Za-z]+|http://schemas\\.xmlsoap\\.org/[\\w/]+";

    /** An IP address is one word, because its short numbers would otherwise be kept. */
    private static final String ADDRESS = "\\d+(?:\\.\\d+){3}|(?:[0-9A-Fa-f]{0,4}:){2,7}[0-9A-Fa-f]{1,4}\\b";

    private static final String LETTER = "[^\\x00-,./:-@\\[-`{-~]";

    /**
     * Group 1 is technical. Any other word ends at a blank, at ASCII punctuation other than the hyphen, or before the
     * ending by which a storage job is known as a repair.
     */
    static final Pattern WORD = Pattern.compile(
            "(" + TECHNICAL + ")|" + ADDRESS + "|" + LETTER + "{1,200}?(?=-(?:Repair|Regeneration)$)|" + LETTER + "+");

    /** A drive letter, or a position such as a controller's. */
    static final Pattern SHORT_WORD = Pattern.compile("[A-Za-z-]|\\d{1,2}");

    static final Pattern NOT_TEXT = Pattern.compile("(?i)-?\\d+(?:\\.\\d+)?|true|false|\\d{14}\\.\\d{6}[-+:]\\d{3}");
    static final Pattern LITERAL = Pattern.compile("'(?>[^'\\\\]+|\\\\.)*'|\"(?>[^\"\\\\]+|\\\\.)*\"");

    /** These elements hold the value of the element around them. */
    static final Pattern WRAPPER = Pattern.compile("VALUE|VALUE\\.ARRAY|KEYVALUE|Base64Binary");

    /** This answer has a number in the field in which others have bytes. */
    private static final String NUMBER_OF_REGISTRY = "GetDWORDValue_OUTPUT";

    private static final String CDATA = "<!\\[CDATA\\[(?<data>(?s:.*?))]]>";
    private static final Pattern TAG = Pattern.compile(
            CDATA + "|<[/?]?(?:[\\w-]+:)?(?<element>[\\w.-]+)(?:\\s+[\\w:.-]+=(?:\"[^\"]*\"|'[^']*'))*+\\s*[/?]?>");
    private static final Pattern ATTRIBUTE =
            Pattern.compile("((?:[\\w-]+:)?([\\w.-]+)=)([\"'])(.*?)\\3", Pattern.DOTALL);
    private static final Pattern FIELD_NAME = Pattern.compile("\\s(?:Name|NAME)=[\"'](\\w+)");
    private static final Pattern ESCAPE =
            Pattern.compile(CDATA + "|&(lt|gt|amp|quot|apos);|&#(\\d{1,6}|x\\p{XDigit}{1,5});");
    private static final Map<String, String> ENTITIES =
            Map.of("lt", "<", "gt", ">", "amp", "&", "quot", "\"", "apos", "'");

    private final Map<String, String> placeholders = new HashMap<>();

    /** Takes the name of the recorded host, with or without its domain. It becomes {@code host-1}. */
    public Scrubber(String host) {
        var _ = placeholder("host", host.split("\\.", 2)[0]);
    }

    /** Returns a request or an answer in anonymised form. */
    public String scrub(String xml) {
        StringBuilder result = new StringBuilder();
        Deque<String> fields = new ArrayDeque<>();
        Matcher tags = TAG.matcher(xml);
        int end = 0;
        while (tags.find()) {
            String element = tags.group("element");
            if (element == null) {
                continue; // CDATA is a part of the text.
            }
            String tag = tags.group();
            String field = Objects.requireNonNullElse(fields.peek(), "");
            result.append(escapedValue(field, xml.substring(end, tags.start())))
                    .append(xml, tags.start(), tags.end("element"))
                    .append(replace(ATTRIBUTE, xml.substring(tags.end("element"), tags.end()), this::attribute));
            end = tags.end();
            if (tag.startsWith("</")) {
                fields.poll();
            } else if (!tag.endsWith("/>")) {
                fields.push(
                        WRAPPER.matcher(element).matches() || field.equals(NUMBER_OF_REGISTRY)
                                ? field
                                : fieldOf(element, tag));
            }
        }
        return result.append(escapedValue(Objects.requireNonNullElse(fields.peek(), ""), xml.substring(end)))
                .toString();
    }

    /** A selector and a property of an embedded instance have their name in an attribute. */
    private static String fieldOf(String element, String tag) {
        Matcher name = FIELD_NAME.matcher(tag);
        return name.find() ? name.group(1) : element;
    }

    private String attribute(MatchResult attribute) {
        String name = attribute.group(2);
        String quote = attribute.group(3);
        return attribute.group().startsWith("xmlns:") || RecordedFields.keepsAttribute(name)
                ? attribute.group()
                : attribute.group(1) + quote + escapedValue(name, attribute.group(4)) + quote;
    }

    private String escapedValue(String field, String escaped) {
        if (escaped.isBlank()) {
            return escaped;
        }
        String text = replace(ESCAPE, escaped, Scrubber::unescaped);
        String shown = value(field, text);
        return shown.equals(text)
                ? escaped
                : shown.replace("&", "&amp;")
                        .replace("<", "&lt;")
                        .replace(">", "&gt;")
                        .replace("\"", "&quot;");
    }

    private static String unescaped(MatchResult escape) {
        String number = escape.group(3);
        if (number != null) {
            return Character.toString(Integer.parseInt(number.replace("x", ""), number.startsWith("x") ? 16 : 10));
        }
        return escape.group(1) != null ? escape.group(1) : ENTITIES.getOrDefault(escape.group(2), "");
    }

    private String value(String field, String text) {
        return switch (RecordedFields.kindOf(field)) {
            case SYSTEM -> text;
            case NAME -> name(text);
            case QUERY -> replace(LITERAL, text, literal -> name(literal.group()));
            case INSTANCE -> text.stripLeading().startsWith("<INSTANCE") ? scrub(text) : placeholder("text", text);
            case BYTES -> text.matches("\\d{1,3}") ? "0" : "AAAA";
            case TEXT -> placeholder("text", text);
            case UNLISTED -> NOT_TEXT.matcher(text.strip()).matches() ? text : placeholder("text", text);
        };
    }

    /** Returns a name or an address in anonymised form. */
    public String name(String text) {
        return replace(WORD, text, match -> {
            String word = match.group();
            boolean isKept =
                    match.group(1) != null || SHORT_WORD.matcher(word).matches() || RecordedFields.keepsWord(word);
            return isKept ? word : placeholder("name", word);
        });
    }

    private String placeholder(String kind, String text) {
        int number = placeholders.size() + 1;
        return placeholders.computeIfAbsent(text.toLowerCase(Locale.ROOT), key -> kind + "-" + number);
    }

    private static String replace(Pattern pattern, String text, Function<MatchResult, String> replacement) {
        return pattern.matcher(text).replaceAll(match -> Matcher.quoteReplacement(replacement.apply(match)));
    }
}
