package io.drover.sim.bench;

import io.drover.sim.lab.TestCluster;
import io.drover.sim.lab.Waits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how long a person waits for a command. */
@Command(
        name = "command",
        description =
                "Time of 'drover vm list' and 'drover status' from start to exit, beside a Java hello world. They take turns, and every run counts.",
        mixinStandardHelpOptions = true)
final class CommandBench extends Bench {
    @Option(names = "--runs", defaultValue = "30", description = "Runs of each. Default: 30.")
    private int runs;

    @Option(names = "--tls", description = "Measure a closed cluster.")
    private boolean tls;

    /** The least that a Java program does. */
    public static final class Hello {
        private Hello() {}

        /** Prints a word. */
        public static void main(String[] args) {
            System.out.println("hello");
        }
    }

    @Override
    void measure(Path folder, RawFile figures) throws IOException, InterruptedException {
        require(runs > 0, "--runs", runs, "> 0");
        String[] options = tls ? new String[] {"--tls"} : new String[0];
        try (TestCluster cluster = Bench.startCluster(program(), folder, 3, "sim", 6, options)) {
            Map<String, ProcessBuilder> commands = new LinkedHashMap<>();
            commands.put("hello", hello(folder));
            commands.put("vm list", cluster.command("vm", "list"));
            commands.put("status -o table", cluster.command("status", "-o", "table"));
            Map<String, Sample> samples = new LinkedHashMap<>();
            for (int run = 0; run < runs; run++) {
                for (Map.Entry<String, ProcessBuilder> command : commands.entrySet()) {
                    double millis = time(command.getValue());
                    samples.computeIfAbsent(command.getKey(), unused -> new Sample())
                            .add(millis);
                    figures.write(figures.line("command")
                            .put("command", command.getKey())
                            .put("ms", millis));
                }
            }
            double hello = samples.values().iterator().next().median();
            out().printf("%-16s %9s %9s %8s%n", "COMMAND", "P50 ms", "MAX ms", "x HELLO");
            samples.forEach((name, sample) -> out().printf(
                            "%-16s %9.1f %9.1f %8.2f%n", name, sample.median(), sample.max(), sample.median() / hello));
        }
    }

    /** Copies the class into a folder, so that the yardstick does not pay for opening a jar. */
    private static ProcessBuilder hello(Path folder) throws IOException {
        String name = Hello.class.getName().replace('.', '/') + ".class";
        Files.createDirectories(folder.resolve(name).getParent());
        try (InputStream bytes = Hello.class.getResourceAsStream("/" + name)) {
            Files.copy(bytes, folder.resolve(name));
        }
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return new ProcessBuilder(java, "-cp", folder.toString(), Hello.class.getName());
    }

    private static double time(ProcessBuilder command) throws IOException, InterruptedException {
        command.redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(ProcessBuilder.Redirect.INHERIT);
        long begun = System.nanoTime();
        int exit = command.start().waitFor();
        // A slow machine may make the cluster degraded, which is an answer too.
        if (exit > 1) {
            throw new IOException(command.command() + " ended with " + exit);
        }
        return Waits.millisSince(begun);
    }
}
