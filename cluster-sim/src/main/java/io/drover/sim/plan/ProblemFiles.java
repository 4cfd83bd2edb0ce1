package io.drover.sim.plan;

import io.drover.model.NodeId;
import io.drover.model.settings.Rack;
import io.drover.model.text.Words;
import io.drover.platform.files.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reads a problem from {@code nodes.tsv} and {@code vms.tsv}. Blank lines and those that begin with # are skipped. */
public final class ProblemFiles {

    private static final String NODE_COLUMNS = "name, memory in MiB, processors, rack, 1 or 0 for evacuated";
    private static final String VM_COLUMNS = "name, memory in MiB, processors, node, group or -";
    private static final int COLUMNS = 5;

    /** Ten times the VMs of the largest cluster. */
    private static final int MEBIBYTES_MAX = 16;

    private ProblemFiles() {}

    /**
     * Reads a problem.
     *
     * @param evacuated the nodes to empty; if there are none, the file says which
     * @throws IllegalArgumentException if the files cannot be used; the message names the place and the cause
     */
    public static PlanningProblem read(Path folder, Set<String> evacuated) {
        Map<String, PlanningProblem.Node> nodes = new LinkedHashMap<>();
        rows(folder.resolve("nodes.tsv"), NODE_COLUMNS, row -> {
            boolean isMarked = Words.truth(row[4].equals("1") ? "true" : row[4].equals("0") ? "false" : row[4]);
            Rack rack = new Rack(row[3], "", List.of(new NodeId(row[0])), 0, 0);
            PlanningProblem.Node node = new PlanningProblem.Node(
                    rack.nodes().get(0),
                    (long) number(row[1]) << 20,
                    number(row[2]),
                    rack.name(),
                    evacuated.isEmpty() ? isMarked : evacuated.contains(row[0]));
            require(nodes.put(row[0], node) == null, () -> "node '" + row[0] + "' appears twice");
        });
        require(!nodes.isEmpty(), () -> folder.resolve("nodes.tsv") + ": there is no node");
        evacuated.forEach(
                name -> require(nodes.containsKey(name), () -> "--evacuate: there is no node '" + name + "'"));
        Map<String, PlanningProblem.Vm> vms = new LinkedHashMap<>();
        rows(folder.resolve("vms.tsv"), VM_COLUMNS, row -> {
            require(nodes.containsKey(row[3]), () -> "there is no node '" + row[3] + "'");
            NodeId node = Objects.requireNonNull(nodes.get(row[3])).id();
            PlanningProblem.Vm vm = PlanningProblem.Vm.of(
                    row[0], (long) number(row[1]) << 20, number(row[2]), node, row[4].equals("-") ? "" : row[4]);
            require(vms.put(row[0], vm) == null, () -> "VM '" + row[0] + "' appears twice");
        });
        return PlanningProblem.of(List.copyOf(nodes.values()), List.copyOf(vms.values()));
    }

    private static void rows(Path file, String columns, Consumer<String[]> reader) {
        List<String> lines = text(file).lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            try {
                String[] row = line.split("\t", -1);
                if (row.length != COLUMNS) {
                    row = line.split("\\s+", -1);
                }
                int found = row.length;
                require(found == COLUMNS, () -> found + " columns");
                Arrays.asList(row).replaceAll(ProblemFiles::unquoted);
                reader.accept(row);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        file + ":" + (i + 1) + ": " + e.getMessage() + " (expected, with tabs between: " + columns
                                + ")",
                        e);
            }
        }
    }

    /** Spreadsheets may quote every cell. */
    private static String unquoted(String cell) {
        String text = cell.strip();
        boolean isQuoted = text.length() > 1 && text.startsWith("\"") && text.endsWith("\"");
        return isQuoted ? text.substring(1, text.length() - 1) : text;
    }

    private static String text(Path file) {
        try {
            return TextFiles.read(file, MEBIBYTES_MAX);
        } catch (IOException e) {
            throw new IllegalArgumentException(file + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static int number(String text) {
        int number;
        try {
            number = Integer.parseInt(text);
        } catch (NumberFormatException e) {
            number = 0;
        }
        require(number > 0, () -> "'" + text + "' is not a whole number from 1");
        return number;
    }

    private static void require(boolean holds, Supplier<String> otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise.get());
        }
    }
}
