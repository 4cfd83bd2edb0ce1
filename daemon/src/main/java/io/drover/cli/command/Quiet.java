package io.drover.cli.command;

import io.drover.shell.Surroundings;
import io.grpc.netty.shaded.io.netty.util.internal.logging.InternalLoggerFactory;
import io.grpc.netty.shaded.io.netty.util.internal.logging.JdkLoggerFactory;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Keeps a client command's libraries quiet and fast. The command reports errors itself, and neither a logging system
 * nor a native transport is worth loading for one call.
 */
public final class Quiet {
    // Keep a strong reference, or the logger is garbage collected along with its level.
    private static final Logger GRPC = Logger.getLogger("io.grpc");

    private Quiet() {}

    /** Call before the first use of gRPC. The environment variable {@code DROVER_DEBUG} enables library logs. */
    public static void libraries(Surroundings surroundings) {
        InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
        System.setProperty("io.grpc.netty.shaded.io.netty.transport.noNative", "true");
        if (surroundings.variable("DROVER_DEBUG").isEmpty()) {
            GRPC.setLevel(Level.OFF);
        }
    }
}
