package io.drover.cli;

import io.drover.cli.client.AgentList;
import io.drover.cli.client.ClusterClient;
import io.drover.cli.output.Format;
import io.drover.cli.output.Printer;
import io.drover.cli.shell.ExitCode;
import io.drover.cli.shell.Surroundings;
import io.drover.platform.files.PrivateFiles;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs {@code drover status} inside an agent for {@link QuickStatus}. It calls the agents that the caller names with the
 * caller's credentials, and never uses its own. It reads the caller's files, so questions and answers lie in a folder that
 * only the agent's account and administrators can open. Whatever fails gets an empty answer, and the caller runs the
 * ordinary command. Serves one caller at a time, on a thread of its own.
 */
public final class StatusMailbox implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StatusMailbox.class);

    /** A caller has read its answer by then, or has given up. */
    private static final long KEPT_SECONDS = 5;

    private final Path folder;
    private final String build;
    private volatile @Nullable WatchService watch;

    /**
     * Prepares the mailbox of a data folder that this process has locked.
     *
     * @param jar what this process started from
     */
    public StatusMailbox(Path data, File jar) {
        this.folder = data.resolve(QuickStatus.MAILBOX);
        this.build = Long.toString(jar.lastModified());
    }

    /** Starts answering. If the folder cannot be watched, it only logs that. */
    public StatusMailbox start() {
        if (!canBePrivate()) {
            return this;
        }
        try {
            remove();
            PrivateFiles.createFolder(folder);
            WatchService opened = folder.getFileSystem().newWatchService();
            watch = opened;
            folder.register(opened, StandardWatchEventKinds.ENTRY_CREATE);
            Thread thread = new Thread(() -> serve(opened), "drover-status-mailbox");
            thread.setDaemon(true);
            thread.start();
        } catch (IOException e) {
            LOG.info("'drover status' takes its slower way on this host: {}", e.toString());
            close();
        }
        return this;
    }

    /** Without POSIX permissions a folder inherits its access list, and only the installer's is known to be strict. */
    private boolean canBePrivate() {
        String programData = System.getenv("ProgramData");
        return folder.getFileSystem().supportedFileAttributeViews().contains("posix")
                || (programData != null && folder.toAbsolutePath().startsWith(Path.of(programData, "Drover")));
    }

    private void serve(WatchService opened) {
        try {
            WatchKey key;
            do {
                key = opened.take();
                key.pollEvents().forEach(event -> take(String.valueOf(event.context())));
            } while (key.reset());
        } catch (InterruptedException | ClosedWatchServiceException e) {
            LOG.debug("the status mailbox is closed");
        }
    }

    private void take(String name) {
        String[] question = name.split(",", -1);
        // Answers appear here too, and a caller that has given up has deleted its question.
        if (question.length == 1 || !folder.resolve(name).toFile().delete()) {
            return;
        }
        Path answer = folder.resolve(question[0]);
        try {
            Files.move(Files.write(folder.resolve("next"), answer(question)), answer);
            CompletableFuture.delayedExecutor(KEPT_SECONDS, TimeUnit.SECONDS).execute(answer.toFile()::delete);
        } catch (IOException e) {
            LOG.debug("a status was not delivered: {}", e.toString());
        }
    }

    private byte[] answer(String[] question) {
        if (!question[1].equals(build)) {
            return new byte[0];
        }
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, false, StandardCharsets.UTF_8);
        try (ClusterClient client = new ClusterClient(agents(question, out), Duration.ZERO, note -> {})) {
            ExitCode code =
                    StatusCommand.once(client, new Printer(out, Format.TABLE, Boolean.parseBoolean(question[2])));
            return ByteBuffer.allocate(1 + text.size())
                    .put((byte) code.number())
                    .put(text.toByteArray())
                    .array();
        } catch (IOException | RuntimeException e) {
            LOG.debug("a caller runs the ordinary status command: {}", e.toString());
            return new byte[0];
        }
    }

    private AgentList agents(String[] question, PrintStream out) throws IOException {
        String clientFile = decoded(question[4]);
        if (!clientFile.isEmpty() && !Files.isReadable(Path.of(clientFile))) {
            throw new AccessDeniedException(clientFile);
        }
        Map<String, String> environment = Map.of(
                AgentList.AGENTS_VARIABLE,
                decoded(question[3]),
                AgentList.FILE_VARIABLE,
                clientFile,
                AgentList.CREDENTIALS_VARIABLE,
                decoded(question[5]));
        // The mailbox stands in for the home, so that the client files of the agent's account are not used.
        return AgentList.find(
                Optional.empty(),
                new Surroundings(
                        environment,
                        folder,
                        "",
                        out,
                        out,
                        Optional::empty,
                        false,
                        false,
                        InstantSource.system(),
                        ZoneOffset.UTC));
    }

    private static String decoded(String part) {
        return URLDecoder.decode(part, StandardCharsets.UTF_8);
    }

    private void remove() throws IOException {
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.toList()) {
                    Files.deleteIfExists(file);
                }
            }
            Files.delete(folder);
        }
    }

    /** Stops answering, and removes the folder so that no caller waits. */
    @Override
    public void close() {
        try (WatchService opened = watch) {
            if (opened != null) {
                remove();
            }
        } catch (IOException e) {
            LOG.debug("the status mailbox stays: {}", e.toString());
        }
    }
}
