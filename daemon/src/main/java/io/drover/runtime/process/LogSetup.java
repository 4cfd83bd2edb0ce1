package io.drover.runtime.process;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import io.drover.platform.files.LogFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * Configures logging in code, because finding and parsing an XML file would take much of the agent's startup time.
 * Logback loads this class as a service. Each message is one line on standard error, where service managers collect it.
 * Standard output is reserved for command results.
 *
 * <p>{@code DROVER_LOG=json} writes each line as JSON. {@code DROVER_LOG_LEVEL} (error, warn, info, debug, trace;
 * default info) sets the level of Drover's own messages. {@code DROVER_LOG_FILE} names a file that replaces standard
 * error, and whose size the agent limits. {@code DROVER_LOG=journal} gives each line its priority for journald.
 */
@ConfiguratorRank(ConfiguratorRank.CUSTOM_HIGH_PRIORITY)
public final class LogSetup extends ContextAwareBase implements Configurator {
    private static final String QUEUED = "queued";
    private static final int QUEUED_LINES = 4096;

    /** Libraries that stay quiet unless something is wrong. */
    private static final Map<String, Level> LIBRARIES = Map.ofEntries(
            Map.entry("org.apache.zookeeper", Level.WARN),
            Map.entry("org.apache.curator", Level.WARN),
            Map.entry("io.netty", Level.WARN),
            // It logs several stack traces for each lost connection, which the caller reports anyway.
            Map.entry("com.hierynomus", Level.OFF),
            Map.entry("io.grpc", Level.WARN),
            Map.entry("io.grpc.netty.shaded", Level.WARN),
            // These log several stack traces per connection attempt, every second while the service is down. The agent
            // logs once when the connection is lost and once when it returns.
            Map.entry("org.apache.zookeeper.ClientCnxn", Level.ERROR),
            Map.entry("org.apache.zookeeper.ClientCnxnSocket", Level.ERROR),
            Map.entry("org.apache.zookeeper.ClientCnxnSocketNIO", Level.ERROR),
            Map.entry("org.apache.zookeeper.ClientCnxnSocketNetty", Level.OFF),
            // These log a stack trace for each failed operation and connection attempt during an outage, and are off
            // for the same reason. The caller still sees the failure.
            Map.entry("org.apache.curator.framework.imps.CuratorFrameworkImpl", Level.OFF),
            Map.entry("org.apache.curator.ConnectionState", Level.OFF));

    private final Map<String, String> environment;

    /** Called by Logback. */
    public LogSetup() {
        this(System.getenv());
    }

    LogSetup(Map<String, String> environment) {
        this.environment = environment;
    }

    @Override
    public ExecutionStatus configure(LoggerContext logging) {

        ch.qos.logback.classic.Logger root = logging.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.INFO);
        root.addAppender(appender(logging));
        LIBRARIES.forEach((name, level) -> logging.getLogger(name).setLevel(level));
        Level own = Level.toLevel(environment.getOrDefault("DROVER_LOG_LEVEL", ""), Level.INFO);
        logging.getLogger("io.drover").setLevel(own);
        logging.getLogger("drover").setLevel(own);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /**
     * Makes this process write its log on a thread of its own, so that a disk that hangs holds up nothing else. Lines are
     * dropped while too many wait. Call {@link #flush} before the process ends.
     */
    public static void inBackground() {
        LibraryLog.takeOver();
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logging) {
            ch.qos.logback.classic.Logger root = logging.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
            Optional.ofNullable(root.getAppender("file"))
                    .or(() -> Optional.ofNullable(root.getAppender("console")))
                    .ifPresent(direct -> {
                        AsyncAppender queued = new AsyncAppender();
                        queued.setContext(logging);
                        queued.setName(QUEUED);
                        queued.setQueueSize(QUEUED_LINES);
                        queued.setDiscardingThreshold(0);
                        queued.setNeverBlock(true);
                        queued.addAppender(direct);
                        queued.start();
                        root.addAppender(queued);
                        root.detachAppender(direct);
                    });
        }
    }

    /** Turns off the log of a class, for a command that tells the same in its own words. */
    public static void silence(Class<?> source) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logging) {
            logging.getLogger(source).setLevel(Level.OFF);
        }
    }

    /** Waits up to a second for the lines that {@link #inBackground} has not written yet. Later ones are lost. */
    public static void flush() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logging) {
            Optional.ofNullable(
                            logging.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).getAppender(QUEUED))
                    .ifPresent(Appender::stop);
        }
    }

    private Appender<ILoggingEvent> appender(LoggerContext logging) {
        Optional<Path> path = LogFile.namedIn(environment);
        if (path.isPresent()) {
            FileAppender<ILoggingEvent> file = new FileAppender<>();
            file.setFile(path.get().toString());
            start(file, "file", logging);
            // Otherwise Logback prints why the file cannot be opened.
            if (file.isStarted()) {
                return file;
            }
        }
        ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
        console.setTarget("System.err");
        start(console, "console", logging);
        return console;
    }

    private void start(OutputStreamAppender<ILoggingEvent> appender, String name, LoggerContext logging) {
        appender.setContext(logging);
        appender.setName(name);
        appender.setEncoder(encoder(logging));
        appender.start();
    }

    private Encoder<ILoggingEvent> encoder(LoggerContext logging) {
        if ("json".equals(environment.get("DROVER_LOG"))) {
            JsonEncoder json = new JsonEncoder();
            json.setContext(logging);
            json.setWithFormattedMessage(true);
            json.setWithMessage(false);
            json.setWithArguments(false);
            json.setWithContext(false);
            json.setWithSequenceNumber(false);
            json.setWithNanoseconds(false);
            json.start();
            return json;
        }
        LogLine line = new LogLine("journal".equals(environment.get("DROVER_LOG"))
                && LogFile.namedIn(environment).isEmpty());
        line.setContext(logging);
        line.start();
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setContext(logging);
        encoder.setCharset(StandardCharsets.UTF_8);
        encoder.setLayout(line);
        encoder.start();
        return encoder;
    }
}
