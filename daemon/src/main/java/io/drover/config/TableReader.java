package io.drover.config;

import io.drover.config.YamlNode.Entry;
import io.drover.config.YamlNode.Mapping;
import io.drover.config.YamlNode.Place;
import io.drover.config.YamlNode.Scalar;
import io.drover.config.YamlNode.Sequence;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.dataformat.csv.CsvMapper;
import tools.jackson.dataformat.csv.CsvReadFeature;
import tools.jackson.dataformat.csv.CsvSchema;

/** Reads a table as spreadsheets and Export-Csv save it. Its first row has the keys, and each other becomes a mapping. */
final class TableReader {
    /** What Excel and Windows PowerShell may put before the keys. */
    private static final Pattern PREAMBLE = Pattern.compile("(?i)\\A(?:(?:\"?sep=.\"?|#.*|[ \\t,;]*)\\n)*+");

    private static final String SEPARATORS = ",;\t|";

    private TableReader() {}

    /** Returns whether a file is a table and not YAML. Excel saves one with tabs as .txt. */
    static boolean isTable(Path file, String text) {
        String keys = firstRow(text);
        return file.toString().toLowerCase(Locale.ROOT).matches(".*\\.[ct]sv")
                || (keys.strip().contains("\t") && !keys.contains(":"));
    }

    private static String firstRow(String text) {
        return PREAMBLE.matcher(text).replaceFirst("").lines().findFirst().orElse("");
    }

    /** Returns the rows that are not empty. A key that several columns have gets the list of their values. */
    static List<YamlNode> read(String text, ConfigProblems problems) {
        String table = PREAMBLE.matcher(text).replaceFirst("");
        int skipped =
                (int) text.substring(0, text.length() - table.length()).lines().count();
        char separator = (char) firstRow(text)
                .chars()
                .filter(each -> SEPARATORS.indexOf(each) >= 0)
                .findFirst()
                .orElse(',');
        List<List<Scalar>> rows = new ArrayList<>();
        try (JsonParser parser = new CsvMapper()
                .reader(CsvSchema.emptySchema().withColumnSeparator(separator))
                .with(CsvReadFeature.TRIM_SPACES)
                .createParser(table)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.START_ARRAY) {
                    problems.stopAt(
                            YamlReader.ITEMS_MAX, rows.size() - 1, new Place(skipped + rows.size() + 1, 1), "rows");
                    rows.add(new ArrayList<>());
                } else if (token == JsonToken.VALUE_STRING) {
                    List<Scalar> row = rows.getLast();
                    Place place = new Place(skipped + rows.size(), row.size() + 1);
                    problems.stopAt(YamlReader.KEYS_MAX, row.size(), place, "columns");
                    row.add(new Scalar(place, parser.getString().replaceAll("^\\h+|(?<!\\h)\\h++$", "")));
                }
            }
        } catch (JacksonException e) {
            problems.add(new Place(skipped + rows.size(), 1), "", "a quotation mark is missing or out of place", "CSV");
            return List.of();
        }
        if (rows.stream().anyMatch(row -> filled(row) > 1) && filled(rows.get(0)) == 1) {
            problems.add(
                    rows.get(0).get(0).place(),
                    "",
                    "this row does not name all columns",
                    "their names in the first row, with no title above it");
            return List.of();
        }
        return rows.stream()
                .skip(1)
                .filter(row -> filled(row) > 0)
                .<YamlNode>map(row -> mapping(rows.get(0), row, problems))
                .toList();
    }

    private static long filled(List<Scalar> row) {
        return row.stream().filter(cell -> !cell.text().isEmpty()).count();
    }

    private static Mapping mapping(List<Scalar> keys, List<Scalar> row, ConfigProblems problems) {
        Map<String, List<YamlNode>> cells = new LinkedHashMap<>();
        for (int i = 0; i < row.size(); i++) {
            Scalar cell = row.get(i);
            String key = i < keys.size() ? keys.get(i).text() : "";
            if (cell.text().isEmpty()) {
                continue;
            }
            if (key.isEmpty()) {
                problems.add(
                        cell.place(),
                        "",
                        "'" + cell.text() + "' is in a column without a name",
                        "quotation marks around a value that has the separator");
            } else {
                cells.computeIfAbsent(key, _ -> new ArrayList<>()).add(cell);
            }
        }
        Map<String, Entry> entries = new LinkedHashMap<>();
        for (Scalar key : keys) {
            List<YamlNode> values = cells.get(key.text());
            if (values != null) {
                entries.putIfAbsent(
                        key.text(),
                        new Entry(
                                key.place(),
                                values.size() == 1
                                        ? values.get(0)
                                        : new Sequence(values.get(0).place(), values)));
            }
        }
        return new Mapping(row.get(0).place(), entries);
    }
}
