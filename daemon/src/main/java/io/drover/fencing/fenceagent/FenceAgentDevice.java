package io.drover.fencing.fenceagent;

import io.drover.config.FencingConfig;
import io.drover.fencing.FencingDevice;
import io.drover.fencing.FencingException;
import io.drover.fencing.PasswordFile;
import io.drover.fencing.PowerReading;
import io.drover.fencing.Secret;
import io.drover.fencing.fenceagent.AgentRun.Result;
import io.drover.model.node.PowerState;
import io.drover.model.text.KnownSecrets;
import io.drover.platform.polling.Deadline;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Controls a node's power through a fence-agents program or a compatible one. The program reads {@code name=value}
 * lines, including {@code action}, from standard input, and exits with 0 on success or if the power is on. If a status
 * request finds the power off, it prints {@code Status: OFF} and exits with 2. Anything else means unknown.
 */
public final class FenceAgentDevice implements FencingDevice {
    private static final Logger LOG = LoggerFactory.getLogger(FenceAgentDevice.class);
    private static final int INPUT_MAX = 3072;
    private static final int WORDS_MAX = 300;
    private static final int OFF = 2;
    private static final String EXPECTED = " (expected: exit code 0, or the line 'Status: OFF' and exit code 2)";

    /** Matches a whole line, because the word alone also appears in an agent's usage message. */
    private static final Pattern STATUS = Pattern.compile("(?im)^[ \\t]*status:[ \\t]*(.*?)[ \\t\\r]*$");

    /** This option makes agents report a machine they cannot find as off. */
    private static final String MISSING_AS_OFF = "missing_as_off";

    private final FencingConfig.FenceAgent config;
    private final Optional<PasswordFile> password;
    private final String address;
    private final SpareAgent spare;

    /** Creates the device without running anything. */
    public FenceAgentDevice(FencingConfig.FenceAgent config) {
        this.config = config;
        password = config.passwordFile().map(PasswordFile::new);
        address = Optional.ofNullable(config.options().get("ip"))
                .or(() -> Optional.ofNullable(config.options().get("ipaddr")))
                .map(ip -> " " + ip)
                .orElse("");
        spare = new SpareAgent(config.program());
        if (config.options().keySet().stream().anyMatch(FenceAgentDevice::isMissingAsOff)) {
            LOG.warn(
                    "{}: option {} is not passed on, because a machine that is not found may run (expected:"
                            + " without it)",
                    name(),
                    MISSING_AS_OFF);
        }
    }

    @Override
    public String name() {
        return config.program().getFileName() + address;
    }

    @Override
    public PowerReading read(Deadline deadline) {
        try {
            Answer answer = run("status", deadline);
            PowerState power = power(answer.result());
            if (power != PowerState.UNKNOWN) {
                spare.prepare();
            }
            return new PowerReading(power, answer.words() + (power == PowerState.UNKNOWN ? EXPECTED : ""));
        } catch (FencingException e) {
            return new PowerReading(PowerState.UNKNOWN, String.valueOf(e.getMessage()));
        }
    }

    /**
     * The exit code for off is also returned, possibly silently, on an agent's usage error or a shell's syntax error.
     * So it counts only together with the status line.
     */
    private static PowerState power(Result status) {
        List<String> said = STATUS.matcher(status.output())
                .results()
                .map(line -> line.group(1).toUpperCase(Locale.ROOT))
                .distinct()
                .toList();
        if (status.code() == OFF && said.equals(List.of("OFF"))) {
            return PowerState.OFF;
        }
        return status.code() == 0 && !said.contains("OFF") ? PowerState.ON : PowerState.UNKNOWN;
    }

    @Override
    public void requestOff(Deadline deadline) {
        order("off", deadline);
    }

    @Override
    public void requestOn(Deadline deadline) {
        order("on", deadline);
    }

    private void order(String action, Deadline deadline) {
        Answer answer = run(action, deadline);
        if (answer.result().code() != 0) {
            throw new FencingException(answer.words() + " (expected: exit code 0)");
        }
    }

    /** A run's result and its description. */
    private record Answer(Result result, String words) {}

    private Answer run(String action, Deadline deadline) {
        Optional<Secret> secret = password.map(PasswordFile::read);
        try {
            // Validate the options before anything runs.
            String input = input(action, secret);
            Result result = AgentRun.of(spare.take(), input, deadline);
            // Standard error goes first: it gives the cause, while any output gives only the outcome.
            String said = hide(secret, oneLine(result.errors() + "\n" + result.output()));
            String words = "action " + action + " ended with exit code " + result.code();
            return new Answer(result, said.isEmpty() ? words : words + ": " + said);
        } catch (FencingException e) {
            // Omit the cause, whose message may contain the secret.
            throw new FencingException("action " + action + ": " + hide(secret, oneLine(e.getMessage() + "")));
        }
    }

    /** Builds the program's standard input, which does not show in the process list. */
    private String input(String action, Optional<Secret> secret) {
        String options = config.options().entrySet().stream()
                .filter(option -> !isMissingAsOff(option.getKey()))
                .map(option -> line(option.getKey(), option.getValue()))
                .collect(Collectors.joining());
        String input = options
                + secret.map(each -> line("password", each.reveal())).orElse("")
                // Last, so that no option can override it.
                + line("action", action);
        if (input.length() > INPUT_MAX) {
            throw new FencingException(
                    "its options are " + input.length() + " characters (expected: at most " + INPUT_MAX + ")");
        }
        return input;
    }

    /** Agents accept a hyphen or an underscore, and treat the option as set whatever its value. */
    private static boolean isMissingAsOff(String option) {
        return option.replace('-', '_').equals(MISSING_AS_OFF);
    }

    /** A line break in a value would inject another option. */
    private static String line(String name, String value) {
        if (name.isEmpty()
                || name.contains("=")
                || name.chars().anyMatch(Character::isISOControl)
                || value.chars().anyMatch(Character::isISOControl)) {
            throw new FencingException(
                    "option '" + name.replaceAll("\\p{Cntrl}", "?") + "' is not one line name=value");
        }
        return name + "=" + value + "\n";
    }

    private String hide(Optional<Secret> secret, String text) {
        Stream<String> ofOptions = config.options().entrySet().stream()
                .filter(option -> FencingConfig.FenceAgent.isSecret(option.getKey(), option.getValue()))
                .map(Map.Entry::getValue);
        String hidden = new KnownSecrets(Stream.concat(ofOptions, secret.map(Secret::reveal).stream())
                        .toList())
                .hideIn(text);
        return hidden.length() > WORDS_MAX ? hidden.substring(0, WORDS_MAX) : hidden;
    }

    private static String oneLine(String text) {
        return text.lines()
                .map(line -> line.replaceAll("\\p{Cntrl}", " ").strip())
                .filter(line -> !line.isEmpty())
                .distinct()
                .collect(Collectors.joining(", "));
    }

    @Override
    public void close() {
        // Each run already ended with its request.
        spare.close();
    }

    @Override
    public String toString() {
        return name();
    }
}
