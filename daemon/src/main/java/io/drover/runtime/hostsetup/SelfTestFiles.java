package io.drover.runtime.hostsetup;

import io.drover.hyperv.assumptions.AssumptionResult;
import io.drover.hyperv.assumptions.AssumptionTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The self-test's results in its output folder. The script appends to {@code logs/results.jsonl} too. */
record SelfTestFiles(Path folder) {
    private static final ObjectMapper JSON = new ObjectMapper();

    private Path results() throws IOException {
        return Files.createDirectories(folder.resolve("logs")).resolve("results.jsonl");
    }

    /** Writes at once, so that an interrupted test keeps what it has found. */
    void add(AssumptionResult result) {
        try {
            append(results(), verdict(result).put("detail", result.detail()).put("warning", result.warning()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes report.md and report.json. The recording gets the verdicts without their details, which may name the host. */
    AssumptionTable writeReport() throws IOException {
        List<AssumptionResult> observations = new ArrayList<>();
        for (String line : Files.exists(results()) ? Files.readAllLines(results()) : List.<String>of()) {
            observations.add(observation(line));
        }
        AssumptionTable table = AssumptionTable.of(observations);
        ObjectNode report = JSON.createObjectNode().put("passed", table.passed());
        ArrayNode rows = report.putArray("assumptions");
        for (AssumptionResult row : table.rows()) {
            rows.add(verdict(row)
                    .put("statement", row.assumption().statement())
                    .put("detail", row.detail())
                    .put("warning", row.warning())
                    .put("consequence", row.assumption().consequence()));
            ObjectNode record = verdict(row);
            record.putObject("request").put("kind", "assumption");
            append(folder.resolve(WireRecording.FILE), record);
        }
        Files.writeString(folder.resolve("report.json"), report.toPrettyString() + "\n");
        Files.writeString(folder.resolve("report.md"), table.markdown());
        return table;
    }

    private AssumptionResult observation(String line) throws IOException {
        try {
            return JSON.readValue(line, AssumptionResult.class);
        } catch (JacksonException e) {
            throw new IOException(results() + " is damaged: " + e.getOriginalMessage(), e);
        }
    }

    private static ObjectNode verdict(AssumptionResult result) {
        return JSON.createObjectNode()
                .put("assumption", result.assumption().name())
                .put("status", result.status().name());
    }

    private static void append(Path file, ObjectNode line) throws IOException {
        Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
