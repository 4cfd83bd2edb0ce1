package io.drover.sim.hypervadapter;

import io.drover.hyperv.assumptions.Assumption;
import io.drover.hyperv.assumptions.AssumptionResult;
import io.drover.hyperv.assumptions.AssumptionResult.Status;
import io.drover.hyperv.assumptions.AssumptionTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * What a records.jsonl shows of a host, without the values that differ from run to run.
 *
 * @param answers for each kind of request, the parts of its answers: HTTP statuses, return and fault codes, and the
 *     names of the properties that had a value
 */
record HostRecording(AssumptionTable table, Map<String, Set<String>> answers) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern SUBJECT =
            Pattern.compile("<(?:\\w+:)?(?:Action|ResourceURI)\\b[^>]*>[^<]*/(\\w+)<|\\bFROM (\\w+)");
    private static final Pattern VALUE = Pattern.compile("<(?:\\w+:)?(\\w+)(?:\\s[^<>]*)?(?<!/)>\\s*([^<\\s][^<]*)</");
    private static final Set<String> CODES = Set.of("ReturnValue", "error_Code", "CIMStatusCode", "ErrorCode");

    static HostRecording read(Path file) throws IOException {
        List<AssumptionResult> results = new ArrayList<>();
        Map<String, Set<String>> answers = new TreeMap<>();
        for (String line : Files.readAllLines(file)) {
            JsonNode record = JSON.readTree(line);
            String kind = record.at("/request/kind").asString();
            if (kind.equals("assumption")) {
                results.add(new AssumptionResult(
                        Assumption.valueOf(record.path("assumption").asString()),
                        Status.valueOf(record.path("status").asString()),
                        ""));
            } else if (kind.equals("wsman")
                    && !Set.of("AGENT", "CLEANUP").contains(record.path("test").asString())) {
                Set<String> parts = answers.computeIfAbsent(
                        subject(record.at("/request/xml").asString()), key -> new TreeSet<>());
                parts.add("HTTP " + record.path("status").asInt());
                VALUE.matcher(record.path("xml").asString())
                        .results()
                        // It has a value only if a read happens to meet a VM between two states.
                        .filter(value -> !value.group(1).equals("OtherEnabledState"))
                        .forEach(value -> parts.add(
                                value.group(1) + (CODES.contains(value.group(1)) ? "=" + value.group(2) : "")));
            }
        }
        return new HostRecording(AssumptionTable.of(results), answers);
    }

    private static String subject(String request) {
        return SUBJECT.matcher(request)
                .results()
                .map(match -> Objects.requireNonNullElse(match.group(1), match.group(2)))
                .collect(Collectors.joining(" "));
    }

    /** Lists the contradicted assumptions, and the differences in the answers to the requests that both have seen. */
    List<String> differencesFrom(HostRecording emulator) {
        List<String> differences = new ArrayList<>();
        table.with(Status.CONTRADICTED).stream()
                .filter(each -> !emulator.table.with(Status.CONTRADICTED).contains(each))
                .forEach(each -> differences.add(each + ": only the host contradicts it"));
        answers.forEach((request, own) -> {
            Set<String> emulated = emulator.answers.getOrDefault(request, own);
            own.stream()
                    .filter(part -> !emulated.contains(part))
                    .forEach(part -> differences.add(request + ": only the host answers " + part));
            emulated.stream()
                    .filter(part -> !own.contains(part))
                    .forEach(part -> differences.add(request + ": only the emulator answers " + part));
        });
        return differences;
    }
}
