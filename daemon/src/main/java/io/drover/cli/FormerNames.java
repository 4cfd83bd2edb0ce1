package io.drover.cli;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** The names that scripts may have from the manual of release 0.7.0. The help shows only today's. */
final class FormerNames {
    private static final Map<List<String>, List<String>> COMMANDS = Map.of(
            List.of("page"), List.of("web-ui"),
            List.of("maintenance"), List.of("rolling-update"),
            List.of("arm"), List.of("failover", "resume"),
            List.of("disarm"), List.of("failover", "suspend"),
            List.of("host", "rehearse"), List.of("host", "test-failover"),
            List.of("vm", "move"), List.of("vm", "migrate"));
    private static final Map<String, String> OF_VM_ADD = Map.of("--care", "--protection", "--take-over", "--adopt");

    private FormerNames() {}

    /** Takes the arguments from the command's name on. */
    static List<String> replaced(List<String> words) {
        List<String> today = new ArrayList<>(words);
        COMMANDS.forEach((former, name) -> {
            if (words.size() >= former.size() && words.subList(0, former.size()).equals(former)) {
                today.subList(0, former.size()).clear();
                today.addAll(0, name);
            }
        });
        if (Collections.indexOfSubList(today, List.of("vm", "add")) == 0) {
            int options = today.contains("--") ? today.indexOf("--") : today.size();
            today.subList(0, options).replaceAll(word -> {
                String option = word.split("=", 2)[0];
                return OF_VM_ADD.getOrDefault(option, option) + word.substring(option.length());
            });
        }
        return today;
    }
}
