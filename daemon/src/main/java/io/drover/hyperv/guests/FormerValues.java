package io.drover.hyperv.guests;

import io.drover.hyperv.wsman.CimInstance;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A VM's notes, with a line for each setting that Drover has changed. They follow the VM, and Uninstall-Drover.ps1 reads them. */
record FormerValues(List<String> lines) {
    static FormerValues of(CimInstance settings) {
        return new FormerValues(
                settings.texts("Notes").stream().flatMap(String::lines).toList());
    }

    /** Returns the number that a setting's line begins with. */
    Optional<Integer> value(String title) {
        Pattern line = Pattern.compile(Pattern.quote(start(title)) + "(\\d{1,9}) .*");
        return lines.stream()
                .map(line::matcher)
                .filter(Matcher::matches)
                .map(found -> Integer.valueOf(found.group(1)))
                .findFirst();
    }

    FormerValues with(String title, String value) {
        return new FormerValues(Stream.concat(without(title).lines.stream(), Stream.of(start(title) + value + "."))
                .toList());
    }

    FormerValues without(String title) {
        return new FormerValues(
                lines.stream().filter(line -> !line.startsWith(start(title))).toList());
    }

    /** Returns one text, because Hyper-V keeps only the first element of the notes. */
    String text() {
        return String.join("\n", lines);
    }

    private static String start(String title) {
        return "Drover: the " + title + " was ";
    }
}
