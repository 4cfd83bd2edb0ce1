package io.drover.cli.status;

import io.drover.cli.command.PeriodOptions;
import io.drover.proto.v1.ListEventsRequest;
import io.drover.proto.v1.Severity;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.time.ZonedDateTime;
import java.util.Locale;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that choose events. */
final class EventOptions {
    @Option(names = "--vm", paramLabel = "VM", description = "Show only events about this VM.")
    private String vm = "";

    @Option(names = "--node", paramLabel = "NODE", description = "Show only events about this node.")
    private String node = "";

    @Option(
            names = "--search",
            paramLabel = "WORDS",
            description = "Show only events with all of these words in their subject, text or user. Ignores case.")
    private String search = "";

    @Mixin
    private final PeriodOptions period = new PeriodOptions();

    @Option(
            names = "--severity",
            paramLabel = "LEVEL",
            description = "The minimum severity to show: info, warning or error.")
    private String severity = "";

    /**
     * Returns a request with these filters.
     *
     * @param now in the time zone that the operator means
     * @throws CommandException if an option is malformed, or the period is empty
     */
    ListEventsRequest.Builder request(ZonedDateTime now) {
        ListEventsRequest.Builder request = ListEventsRequest.newBuilder()
                .setVm(vm)
                .setNode(node)
                .setWords(search)
                .setLeastSeverity(severity());
        period.read(now, request::setSince, request::setUntil);
        return request;
    }

    private Severity severity() {
        return switch (severity.toLowerCase(Locale.ROOT)) {
            case "" -> Severity.SEVERITY_UNSPECIFIED;
            case "info" -> Severity.SEVERITY_INFO;
            case "warning" -> Severity.SEVERITY_WARNING;
            case "error" -> Severity.SEVERITY_ERROR;
            default ->
                throw CommandException.of(
                        ExitCode.USAGE,
                        "--severity: '" + severity + "' is unknown",
                        "",
                        "choose info, warning or error");
        };
    }
}
