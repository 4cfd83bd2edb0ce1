package io.drover.model.settings;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.text.DurationText;
import io.drover.model.text.GlossaryTerm;
import io.drover.model.text.RateText;
import io.drover.model.text.SizeText;
import io.drover.model.text.Words;
import io.drover.model.update.MaintenanceWindow;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads, writes and checks the values of one {@link Setting}. A value has the boxed type of its record component.
 * Immutable.
 */
public final class SettingDefinition {
    private static final long BYTES_MAX = 1L << 50;

    /** A name in a list. One that has a comma stands in quotation marks, which no name has. */
    private static final Pattern LISTED = Pattern.compile(" *\"([^\"]*)\" *|[^,]+");

    /** The types whose values are texts of a certain form. The empty text is the default of each. */
    private static final Map<Class<?>, Form> FORMS = Map.of(
            ReadySign.class,
            new Form(ReadySign.FORMS, ReadySign::new),
            MaintenanceWindow.class,
            new Form(MaintenanceWindow.FORMS, MaintenanceWindow::parse),
            IgnoredSignals.class,
            new Form(IgnoredSignals.FORMS, IgnoredSignals::parse));

    private record Form(String expected, Function<String, Object> reader) {}

    private final String name;
    private final Setting entry;
    private final Class<?> type;
    private final boolean isList;
    private final boolean isDerived;
    private final Optional<Object> least;
    private final Optional<Object> most;
    private final Optional<Object> byDefault;

    SettingDefinition(String name, Method accessor, boolean isDerived) {
        this.isDerived = isDerived;
        this.name = name;
        this.entry = accessor.getAnnotation(Setting.class);
        this.isList = accessor.getReturnType() == List.class;
        this.type = isList
                ? (Class<?>) ((ParameterizedType) accessor.getGenericReturnType()).getActualTypeArguments()[0]
                : accessor.getReturnType();
        boolean hasRange = type == int.class || type == long.class || type == Duration.class;
        this.least = hasRange ? Optional.of(read(entry.least())) : Optional.empty();
        this.most = entry.most().isEmpty() ? Optional.empty() : Optional.of(read(entry.most()));
        this.byDefault = isList || FORMS.containsKey(type) || !entry.byDefault().isEmpty()
                ? Optional.of(read(entry.byDefault()))
                : Optional.empty();
    }

    /** Returns the name in messages to programs and in JSON, with its group's name before it. */
    public String name() {
        return name;
    }

    /** Returns the name that people are shown. It differs from {@link #name} only if the glossary has another. */
    public String term() {
        return entry.term().isEmpty() ? name : name.substring(0, name.lastIndexOf('.') + 1) + entry.term();
    }

    /** Returns a value as people are shown it. {@link #parse} reads that too. */
    public String show(Object value) {
        return value instanceof GlossaryTerm term ? term.word() : format(value);
    }

    /** Returns what a form calls it. */
    public String label() {
        return entry.label();
    }

    /** Returns the type of its value, or of the elements of a list. */
    public Class<?> type() {
        return type;
    }

    /** Returns whether its value is a list of nodes or VMs. */
    public boolean isList() {
        return isList;
    }

    /** Returns whether it is computed from other settings, and not stored itself. */
    public boolean isDerived() {
        return isDerived;
    }

    /** Returns the default; empty if a value must be given. */
    public Optional<Object> byDefault() {
        return byDefault;
    }

    /** Returns the default as text; empty if there is none, or it is an empty list. */
    public String defaultText() {
        return byDefault().map(this::format).orElse("");
    }

    /** Returns its help, followed by the values that it takes. */
    public String meaning() {
        boolean isAnyAmount = most.isEmpty() && entry.least().equals("0") && least.isPresent();
        return isAnyAmount ? entry.help() : entry.help() + "; " + expected();
    }

    /** Describes the values that it takes, such as "1 to 100". */
    public String expected() {
        if (least.isPresent()) {
            String from = format(least.get());
            return most.map(to -> from + " to " + format(to)).orElse("at least " + from);
        } else if (isList) {
            return listOf() + ", separated by commas";
        } else if (FORMS.containsKey(type)) {
            return FORMS.get(type).expected();
        }
        List<String> words = type.isEnum() ? shownChoices() : choices();
        return String.join(", ", words.subList(0, words.size() - 1)) + " or " + words.getLast();
    }

    /** Returns all values that it takes; empty if it is no choice among a few. */
    public List<String> choices() {
        if (type == boolean.class) {
            return List.of("true", "false");
        }
        return type.isEnum() ? Words.of(constants()) : List.of();
    }

    /** Returns "nodes" or "VMs" for a list of those; otherwise empty. */
    public String listOf() {
        if (!isList) {
            return "";
        }
        return type == NodeId.class ? "nodes" : "VMs";
    }

    /**
     * Parses what an operator has typed. Blank text means the default.
     *
     * @throws IllegalArgumentException if it is no value of this setting; the message says only why
     */
    public Object parse(String text) {
        Object value = text.isBlank()
                ? byDefault().orElseThrow(() -> new IllegalArgumentException("it has no default"))
                : read(text.strip());
        if (!nearest(value).equals(value)) {
            throw new IllegalArgumentException("'" + text + "' is out of range");
        }
        return value;
    }

    /** Returns the error for a wrong value, with the setting's name and the values that it takes. */
    IllegalArgumentException refusal(String why) {
        return new IllegalArgumentException(
                term() + ": " + why + (why.contains("(expected: ") ? "" : " (expected: " + expected() + ")"));
    }

    /** Returns text that {@link #parse} reads as exactly this value. */
    public String format(Object value) {
        return switch (value) {
            case Duration time -> DurationText.format(time);
            case Enum<?> constant -> Words.of(constant);
            case List<?> names ->
                names.stream()
                        .map(Object::toString)
                        .map(name -> name.contains(",") ? '"' + name + '"' : name)
                        .collect(Collectors.joining(","));
            case Long bytes when bytes > 0 -> SizeText.exact(bytes);
            default -> value.toString();
        };
    }

    void check(Object value) {
        if (!nearest(value).equals(value)) {
            throw refusal(format(value) + " is out of range");
        }
    }

    /** Returns the value if it is in range, and otherwise the limit that it exceeds. */
    Object nearest(Object value) {
        return least.filter(limit -> compare(value, limit) < 0)
                .or(() -> most.filter(limit -> compare(value, limit) > 0))
                .orElse(value);
    }

    private static int compare(Object value, Object limit) {
        return value instanceof Duration time
                ? time.compareTo((Duration) limit)
                : Long.compare(((Number) value).longValue(), ((Number) limit).longValue());
    }

    private Object read(String text) {
        if (isList) {
            return names(text);
        } else if (type == int.class) {
            return number(text);
        } else if (type == long.class) {
            return entry.isRate() ? RateText.parse(text) : size(text);
        } else if (type == Duration.class) {
            return DurationText.parse(text);
        } else if (type == boolean.class) {
            return Words.truth(text);
        } else if (FORMS.containsKey(type)) {
            return FORMS.get(type).reader().apply(text);
        }
        List<String> released = choices();
        List<String> shown = shownChoices();
        int index = Words.find(text, released)
                .map(released::indexOf)
                .orElseGet(() -> shown.indexOf(Words.oneOf(text, shown)));
        return constants()[index];
    }

    private List<String> shownChoices() {
        return Stream.of(constants()).map(this::show).toList();
    }

    private Enum<?>[] constants() {
        return (Enum<?>[]) type.getEnumConstants();
    }

    /** Two numbers of nine digits can still be added. */
    private static int number(String text) {
        if (!text.matches("[0-9]{1,9}")) {
            throw new IllegalArgumentException("'" + text + "' is not a whole number of up to nine digits");
        }
        return Integer.parseInt(text);
    }

    private static long size(String text) {
        long bytes = SizeText.parse(text, SizeText.Gb.BINARY);
        if (bytes > BYTES_MAX) {
            throw new IllegalArgumentException("'" + text + "' is too large (expected: at most 1024TiB)");
        }
        return bytes;
    }

    private List<?> names(String text) {
        Stream<String> names = LISTED.matcher(text)
                .results()
                .map(name -> (name.group(1) == null ? name.group() : name.group(1)).strip())
                .filter(each -> !each.isEmpty());
        if (type == VmId.class) {
            return names.map(VmId::new).distinct().toList();
        }
        List<NodeId> nodes = names.map(NodeId::typed).toList();
        if (Set.copyOf(nodes).size() < nodes.size()) {
            throw new IllegalArgumentException("'" + text + "' names a node twice");
        }
        return nodes;
    }
}
