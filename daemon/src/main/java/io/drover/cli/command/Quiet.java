package io.drover.cli.command;

import io.drover.client.AgentList;
import io.drover.client.ClientWarmUp;
import io.drover.shell.CommandException;
import io.drover.shell.Surroundings;
import io.grpc.netty.shaded.io.netty.util.internal.logging.InternalLoggerFactory;
import io.grpc.netty.shaded.io.netty.util.internal.logging.JdkLoggerFactory;
import java.util.concurrent.Semaphore;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Keeps a client command's libraries quiet and fast. The command reports errors itself, and neither a logging system
 * nor a native transport is worth loading for one call.
 */
public final class Quiet {
    private static final Semaphore LOADING = new Semaphore(1);

    /** A class of its own, so that the thread that loads ahead starts the logging. */
    private static final class Log {
        // Keep a strong reference, or the logger is garbage collected along with its level.
        static final Logger GRPC = Logger.getLogger("io.grpc");
    }

    private Quiet() {}

    /** Has another thread initialize the libraries while the command line is parsed. */
    public static void loadAhead(Surroundings surroundings) {
        Thread loading = new Thread(
                () -> {
                    try {
                        configure(surroundings);
                        ClientWarmUp.grpc();
                        AgentList.credentialsFile(surroundings).ifPresent(_ -> ClientWarmUp.tls());
                    } catch (CommandException e) {
                        // The command meets the same error in the client file, and reports it.
                    } finally {
                        LOADING.release();
                    }
                },
                "drover-warm-up");
        loading.setDaemon(true);
        LOADING.acquireUninterruptibly();
        loading.start();
    }

    /** Call before the first use of gRPC. The environment variable {@code DROVER_DEBUG} enables library logs. */
    public static void libraries(Surroundings surroundings) {
        // Two threads that initialize classes which depend on each other can block each other for good.
        LOADING.acquireUninterruptibly();
        LOADING.release();
        configure(surroundings);
    }

    private static void configure(Surroundings surroundings) {
        InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
        System.setProperty("io.grpc.netty.shaded.io.netty.transport.noNative", "true");
        if (surroundings.variable("DROVER_DEBUG").isEmpty()) {
            Log.GRPC.setLevel(Level.OFF);
        }
    }
}
