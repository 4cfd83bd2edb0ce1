package io.drover.fencing.fenceagent;

import io.drover.config.FencingConfig;
import io.drover.fencing.FencingDeadline;
import io.drover.fencing.FencingDevice;
import io.drover.fencing.FencingException;
import io.drover.fencing.PasswordFile;
import io.drover.fencing.PowerReading;
import io.drover.fencing.Secret;
import io.drover.fencing.fenceagent.AgentRun.Result;
import io.drover.model.PowerState;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's power by a program of the fence-agents project, or one like it: it reads lines {@code name=value} from its
 * standard input, {@code action} among them, and ends with 0 when it has done what it should (or the power is on). When it
 * is asked for the status and the power is off, it writes {@code Status: OFF} and ends with 2. Anything else means that it
 * does not know.
 */
public final class FenceAgentDevice implements FencingDevice {
    private static final Logger LOG = LoggerFactory.getLogger(FenceAgentDevice.class);
    private static final int INPUT_MAX = 3072;
    private static final int WORDS_MAX = 300;
    private static final int OFF = 2;
    private static final String EXPECTED = " (expected: exit code 0, or the line 'Status: OFF' and exit code 2)";

    /** A whole line: the word alone also stands in the list of options that an agent writes when it is called wrongly. */
    private static final Pattern STATUS = Pattern.compile("(?im)^[ \\t]*status:[ \\t]*(.*?)[ \\t\\r]*$");

    /** Has agents take a machine that they do not find for one that is off. */
    private static final String MISSING_AS_OFF = "missing_as_off";

    private final FencingConfig.FenceAgent config;
    private final Optional<PasswordFile> password;
    private final String address;
    private final SpareAgent spare;

    /** A device of the configuration; nothing is run yet. */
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
    public PowerReading read(FencingDeadline deadline) {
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
     * The exit code of off is also that of an agent that was called wrongly, and of a shell that does not understand its
     * script; either may be silent. So it counts only together with the words.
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
    public void requestOff(FencingDeadline deadline) {
        order("off", deadline);
    }

    @Override
    public void requestOn(FencingDeadline deadline) {
        order("on", deadline);
    }

    private void order(String action, FencingDeadline deadline) {
        Answer answer = run(action, deadline);
        if (answer.result().code() != 0) {
            throw new FencingException(answer.words() + " (expected: exit code 0)");
        }
    }

    /** How a run ended, and the same in words. */
    private record Answer(Result result, String words) {}

    private Answer run(String action, FencingDeadline deadline) {
        Optional<Secret> secret = password.map(PasswordFile::read);
        try {
            // Bad options are found before anything runs.
            String input = input(action, secret);
            Result result = AgentRun.of(spare.take(), input, deadline);
            // The errors come first: they say why, and the output, if there is any, only that.
            String said = hide(secret, oneLine(result.errors() + "\n" + result.output()));
            String words = "action " + action + " ended with exit code " + result.code();
            return new Answer(result, said.isEmpty() ? words : words + ": " + said);
        } catch (FencingException e) {
            // Without its cause, whose words may hold what is hidden here.
            throw new FencingException("action " + action + ": " + hide(secret, oneLine(e.getMessage() + "")));
        }
    }

    /** What the program reads. Nothing of it stands in the list of processes. */
    private String input(String action, Optional<Secret> secret) {
        String options = config.options().entrySet().stream()
                .filter(option -> !isMissingAsOff(option.getKey()))
                .map(option -> line(option.getKey(), option.getValue()))
                .collect(Collectors.joining());
        String input = options
                + secret.map(each -> line("password", each.reveal())).orElse("")
                // Last, so that no option could have the last word.
                + line("action", action);
        if (input.length() > INPUT_MAX) {
            throw new FencingException(
                    "its options are " + input.length() + " characters (expected: at most " + INPUT_MAX + ")");
        }
        return input;
    }

    /** Agents take either dash, and the option for set whatever its value is. */
    private static boolean isMissingAsOff(String option) {
        return option.replace('-', '_').equals(MISSING_AS_OFF);
    }

    /** A line break in a value would be an option more. */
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

    private static String hide(Optional<Secret> secret, String text) {
        String hidden = secret.map(each -> each.hideIn(text)).orElse(text);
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
        // Each run has ended with its request.
        spare.close();
    }

    @Override
    public String toString() {
        return name();
    }
}
