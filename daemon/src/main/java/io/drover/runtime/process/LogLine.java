package io.drover.runtime.process;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.classic.util.LevelToSyslogSeverity;
import ch.qos.logback.core.LayoutBase;
import io.drover.model.text.Printable;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.event.KeyValuePair;

/**
 * Formats a message as one line: {@code time level logger message key=value}. The time is local, with its offset. Line
 * breaks are written as {@code \n}, so that a VM name cannot forge a log line. Only stack traces span lines.
 */
final class LogLine extends LayoutBase<ILoggingEvent> {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSSxxx", Locale.ROOT)
            .withZone(ZoneId.systemDefault());
    private static final Pattern BARE = Pattern.compile("[^\\s\"=\\p{Cntrl}]+");

    private final boolean isForJournal;

    /** For the journal, each line begins with its syslog priority, such as {@code <4>}, which journald takes off. */
    LogLine(boolean isForJournal) {
        this.isForJournal = isForJournal;
    }

    @Override
    public String doLayout(ILoggingEvent event) {
        StringBuilder line = new StringBuilder(160);
        TIME.formatTo(event.getInstant(), line);
        line.append(' ').append(padded(event.getLevel().toString()));
        line.append(' ').append(shortened(event.getLoggerName()));
        line.append(' ').append(oneLine(String.valueOf(event.getFormattedMessage())));
        Optional.ofNullable(event.getKeyValuePairs()).orElse(List.of()).forEach(pair -> append(pair, line));
        line.append('\n');
        IThrowableProxy thrown = event.getThrowableProxy();
        if (thrown != null) {
            ThrowableProxyUtil.asString(thrown).lines().forEach(part -> line.append(traceLine(part)));
        }
        if (!isForJournal) {
            return line.toString();
        }
        String priority = "<" + LevelToSyslogSeverity.convert(event) + ">";
        return line.toString().lines().map(each -> priority + each + "\n").collect(Collectors.joining());
    }

    /** Indents what would look like a line of the log: an exception's message may quote foreign text. */
    private static String traceLine(String part) {
        String text = part.stripLeading();
        boolean isIndented = text.length() < part.length() || (!text.isEmpty() && Character.isDigit(text.charAt(0)));
        return (isIndented ? "\t" : "") + oneLine(text) + "\n";
    }

    private static void append(KeyValuePair pair, StringBuilder line) {
        String value = oneLine(String.valueOf(pair.value));
        line.append(' ').append(oneLine(String.valueOf(pair.key))).append('=');
        if (BARE.matcher(value).matches()) {
            line.append(value);
        } else {
            line.append('"').append(value.replace("\"", "\\\"")).append('"');
        }
    }

    private static String padded(String level) {
        return level.length() < 5 ? level + " " : level;
    }

    /** Drops the package name, which means nothing to an operator. */
    private static String shortened(String logger) {
        return logger.substring(logger.lastIndexOf('.') + 1);
    }

    private static String oneLine(String text) {
        return Printable.line(text.replace("\n", "\\n").replace("\r", "\\r"));
    }
}
