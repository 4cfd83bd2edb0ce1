package io.drover.sim.client;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs a {@link DatabaseClient} for a script, which asks it questions on its standard input. */
@Command(
        name = "client",
        description = {
            "Writes to the database of the guest from deploy/guest/build, over one connection, until its input ends.",
            "Answers each line of its input with one line:",
            "report: waits for 200 more writes, and says what it has seen since the last report.",
            "check: has the guest check its memory and disk. Silences up to its end count in no report.",
            "Exit code 1 if the guest stays silent for too long."
        },
        mixinStandardHelpOptions = true)
public final class ClientCommand implements Callable<Integer> {
    /** About a second's worth. A guest that has just moved may answer once and then stall. */
    private static final int WRITES_BEFORE_REPORT = 200;

    @Option(names = "--address", required = true, description = "The guest's address.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private InetAddress address;

    @Option(
            names = "--patience",
            paramLabel = "SECONDS",
            defaultValue = "300",
            description = "How long to wait for the guest. Default: ${DEFAULT-VALUE}.")
    private int timeoutSeconds;

    @CommandLine.Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandLine.Model.CommandSpec spec;

    /** Called by picocli. */
    public ClientCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException, TimeoutException {
        if (timeoutSeconds < 1) {
            throw new CommandLine.ParameterException(spec.commandLine(), "--patience must be at least 1 second");
        }
        Duration timeout = Duration.ofSeconds(timeoutSeconds);
        BufferedReader questions = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        PrintWriter out = spec.commandLine().getOut();
        try (DatabaseClient client = DatabaseClient.start(new InetSocketAddress(address, DatabaseClient.PORT))) {
            long since = System.nanoTime();
            DatabaseClient.Tally before = new DatabaseClient.Tally(0, 0, 0);
            for (String question = questions.readLine(); question != null; question = questions.readLine()) {
                String answer;
                switch (question.strip()) {
                    case "report" -> {
                        for (int i = 0; i < WRITES_BEFORE_REPORT; i++) {
                            client.awaitAnswerAfter(System.nanoTime(), timeout);
                        }
                        DatabaseClient.Tally now = client.tally();
                        answer = report(client.longestSilence(since, System.nanoTime()), before, now);
                        before = now;
                    }
                    case "check" -> {
                        answer = verdict(GuestChecks.ask(new InetSocketAddress(address, GuestChecks.PORT), timeout));
                        // The check holds writes up, and that silence is not to count in the next report.
                        client.awaitAnswerAfter(System.nanoTime(), timeout);
                    }
                    default -> throw new IOException("unknown question '" + question + "' (expected: report or check)");
                }
                since = System.nanoTime();
                out.println(answer);
                out.flush();
            }
        }
        return 0;
    }

    private static String report(Duration silence, DatabaseClient.Tally before, DatabaseClient.Tally now) {
        return String.format(
                Locale.ROOT,
                "silence_ms %d broken %d acknowledged %d lost %d",
                silence.toMillis(),
                now.connectionsBroken() - before.connectionsBroken(),
                now.acknowledged() - before.acknowledged(),
                now.lost() - before.lost());
    }

    private static String verdict(GuestChecks checks) {
        return checks.isClean()
                ? "clean (" + String.join(", ", checks.passed()) + ")"
                : "damaged (" + String.join("; ", checks.damage()) + ")";
    }
}
