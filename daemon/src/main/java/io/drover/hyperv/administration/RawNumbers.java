package io.drover.hyperv.administration;

import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimValue;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The numbers of some rows as Windows has sent them, without any name. Equal rows are counted. Not thread-safe. */
final class RawNumbers {
    /** A name may consist of digits. */
    private static final Pattern NAMING = Pattern.compile(".*(Name|Node|Network|Group|Id)");

    private final Map<String, Integer> counts = new LinkedHashMap<>();

    void add(String type, CimInstance row) {
        String numbers = row.names().stream()
                .filter(name -> !NAMING.matcher(name).matches() && isNumeric(row, name))
                .sorted()
                .map(name -> " " + name + "=" + String.join(",", row.texts(name)))
                .collect(Collectors.joining());
        counts.merge(type + numbers, 1, Integer::sum);
    }

    private static boolean isNumeric(CimInstance row, String name) {
        return row.values(name).stream()
                .allMatch(value -> value instanceof CimValue.Nil
                        || (value instanceof CimValue.Text text && text.text().matches("-?\\d+")));
    }

    @Override
    public String toString() {
        return counts.entrySet().stream()
                .map(row -> row.getValue() + " " + row.getKey())
                .collect(Collectors.joining("; "));
    }
}
