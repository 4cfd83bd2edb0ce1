package io.drover.cli.setup;

import java.nio.file.Path;

/** The files in a data folder through which {@code node leave --for-good} and the agent tell each other how far it is. */
public record LeaveMarks(Path dataDirectory) {
    /** Asks the agent to give up its ZooKeeper server and end. Lists the other agents, one host:port a line. */
    public Path leaving() {
        return dataDirectory.resolve("leaving");
    }

    /** Keeps the agent from starting, which would make it join again. Empty. */
    public Path left() {
        return dataDirectory.resolve("left");
    }
}
