package io.drover.runtime;

import io.drover.api.events.EventJournal;
import io.drover.config.AgentConfig;
import io.drover.disk.DataDirectory;
import io.drover.metrics.DroverMetrics;
import io.drover.model.event.Reason;
import io.drover.node.Folder;
import io.drover.runtime.process.AgentClock;
import io.drover.runtime.process.Closing;
import io.drover.runtime.process.EventLoop;
import io.drover.runtime.process.Reasons;
import io.drover.runtime.process.Version;
import io.drover.tls.NodeTls;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What every part of an agent uses.
 *
 * @param config with the node's name as the data directory has it
 * @param closing each part adds itself when it is opened
 */
record AgentBasics(
        AgentConfig config,
        Path configFile,
        InstantSource clock,
        DataDirectory data,
        Folder folder,
        EventJournal journal,
        Reasons reasons,
        DroverMetrics metrics,
        Optional<AgentTls> security,
        Closing closing) {
    /** The clock for times that people read. It may jump, so no wait depends on it. */
    static final InstantSource WALL = InstantSource.system();

    static AgentBasics open(AgentConfig written, Path configFile, Closing closing) {
        InstantSource clock = new AgentClock();
        DataDirectory data = closing.add("data directory", DataDirectory.open(written));
        AgentConfig config = data.named(written);
        EventJournal journal =
                closing.add("events", EventJournal.open(config.dataDirectory().resolve("events"), config.node(), WALL));
        Consumer<Reason> events = journal::append;
        boolean notifies = config.notifications().isPresent();
        Reasons reasons = new Reasons(notifies ? events.andThen(Notifications.copier(config, WALL, closing)) : events);
        Folder folder = data.folder(written);
        data.otherName(written).ifPresent(reasons::tell);
        DroverMetrics metrics = new DroverMetrics(Version.text());
        Optional<AgentTls> security =
                config.tls().map(settings -> new AgentTls(config, settings, InstantSource.system(), reasons));
        return new AgentBasics(config, configFile, clock, data, folder, journal, reasons, metrics, security, closing);
    }

    Optional<NodeTls> tls() {
        return security.map(AgentTls::tls);
    }

    /** Starts a thread for periodic work, which is closed with the agent. */
    EventLoop newLoop(String name, String thread) {
        return closing.add(name, new EventLoop(thread, clock, Thread.NORM_PRIORITY));
    }
}
