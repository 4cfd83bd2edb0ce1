package io.drover.runtime;

import io.drover.api.ClusterServiceServer;
import io.drover.api.notify.EventCopier;
import io.drover.api.notify.Notification;
import io.drover.api.notify.NotificationSender;
import io.drover.api.notify.NotifiedFaults;
import io.drover.api.notify.Notifier;
import io.drover.api.notify.NotifyingAgent;
import io.drover.api.notify.SystemLog;
import io.drover.cli.command.Services;
import io.drover.config.AgentConfig;
import io.drover.config.NotificationConfig;
import io.drover.config.NotificationConfig.Target;
import io.drover.fencing.FencingException;
import io.drover.fencing.PasswordFile;
import io.drover.metrics.DroverMetrics;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.problem.Fault;
import io.drover.model.problem.RequestException;
import io.drover.platform.messages.FaultMessages;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.GetStatusRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.ListEventsRequest;
import io.drover.runtime.process.Closing;
import io.drover.runtime.process.EventLoop;
import io.drover.runtime.process.Reasons;
import io.drover.transport.Channels;
import io.drover.zookeeper.ZooKeeperCoordination;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Connects notifiers to this agent.
 *
 * @param running the notifiers by their targets' names; a concurrent map, empty at first
 */
record Notifications(
        AgentConfig config,
        ClusterServiceServer service,
        AgentAccess access,
        Channels channels,
        DroverMetrics metrics,
        Reasons reasons,
        InstantSource clock,
        Map<String, Notifier> running)
        implements NotifyingAgent {
    private static final Duration POLL_EVERY_MAX = Duration.ofSeconds(5);
    private static final long PEER_SECONDS = 10;

    /** Returns what copies an event to the configured system logs. */
    static Consumer<Reason> copier(AgentConfig config, InstantSource clock, Closing closing) {
        List<EventCopier> copiers = new ArrayList<>();
        SystemLog.of(config.notifications().orElseThrow(), config.node())
                .forEach((name, log) -> copiers.add(closing.add(name, new EventCopier(name, log, clock))));
        return reason -> copiers.forEach(copier -> copier.accept(reason));
    }

    /** Returns why targets are not reached, by name. Thread-safe. */
    Map<String, String> troubles() {
        Map<String, String> troubles = new HashMap<>();
        running.forEach((target, notifier) -> notifier.trouble().ifPresent(why -> troubles.put(target, why)));
        return troubles;
    }

    /** Starts to notify the targets in agent.yaml. */
    void start(ZooKeeperCoordination coordination, Closing closing) {
        for (Target target :
                config.notifications().orElse(NotificationConfig.NONE).targets()) {
            closing.add(
                    "notifier " + target.name(),
                    start(coordination, target, NotificationSender.to(target, Notifications::secret))::run);
        }
    }

    /** Notifies a target until the result is run. Each has a thread, so that a slow one delays no other. */
    Runnable start(ZooKeeperCoordination coordination, Target target, NotificationSender sender) {
        Duration after = config.notifications().orElse(NotificationConfig.NONE).after();
        NotifiedFaults told = new NotifiedFaults(
                coordination.noticeBoard(target.name()), config.dataDirectory().resolve("notified." + target.name()));
        Notifier notifier = new Notifier(target, after, sender, told, this);
        EventLoop loop = new EventLoop("drover-notify-" + target.name(), clock, Thread.NORM_PRIORITY);
        loop.every(TimeOrder.shorter(after.dividedBy(3), POLL_EVERY_MAX), notifier::poll);
        running.put(target.name(), notifier);
        return () -> {
            running.remove(target.name(), notifier);
            loop.close();
        };
    }

    static Notification testMessage(AgentConfig config, Instant now) {
        return new Notification(config.cluster(), config.node(), now, List.of(), List.of());
    }

    /** Sends a test message to each target and system log. */
    static List<Services.TestMessage> test(AgentConfig config, Instant now) {
        List<Services.TestMessage> results = new ArrayList<>();
        config.notifications().ifPresent(settings -> {
            Notification notification = testMessage(config, now);
            for (Target target : settings.targets()) {
                NotificationSender courier = NotificationSender.to(target, Notifications::secret);
                results.add(attempt(target.name(), () -> courier.deliver(notification)));
            }
            Reason event = Reason.of(Severity.INFO, EventKind.NOTIFICATION, "notifications", "this is a test");
            SystemLog.of(settings, config.node())
                    .forEach((name, log) -> results.add(attempt(name, () -> log.write(now, event))));
        });
        return results;
    }

    private interface Delivery {
        void run() throws IOException;
    }

    private static Services.TestMessage attempt(String target, Delivery delivery) {
        try {
            delivery.run();
            return new Services.TestMessage(target, Optional.empty());
        } catch (IOException e) {
            return new Services.TestMessage(target, Optional.of(String.valueOf(e.getMessage())));
        }
    }

    private static String secret(Path file) throws IOException {
        try {
            return new PasswordFile(file).read().reveal();
        } catch (FencingException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public String cluster() {
        return config.cluster();
    }

    @Override
    public NodeId self() {
        return config.node();
    }

    @Override
    public String address() {
        return config.advertisedGrpc().toString();
    }

    @Override
    public Instant now() {
        return clock.instant();
    }

    @Override
    public Instant wallTime() {
        return AgentBasics.WALL.instant();
    }

    @Override
    public Optional<List<Fault>> problems() {
        // Every page lists the problems, and the VMs are not needed.
        GetStatusRequest request = GetStatusRequest.newBuilder().setPageSize(1).build();
        try {
            GetStatusResponse status = StatusPages.call(service, ClusterServiceGrpc.getGetStatusMethod(), request);
            return Optional.of(FaultMessages.all(status));
        } catch (RequestException | CompletionException | RejectedExecutionException e) {
            return Optional.empty();
        }
    }

    @Override
    public List<Fault> problemsAlone(Fault why) {
        return FaultMessages.all(access.withoutCoordinator(why));
    }

    @Override
    public boolean answers(String address) {
        try {
            var _ = ClusterServiceGrpc.newBlockingStub(channels.to(address))
                    .withDeadlineAfter(PEER_SECONDS, TimeUnit.SECONDS)
                    .listEvents(ListEventsRequest.newBuilder()
                            .setLocalOnly(true)
                            .setLimit(1)
                            .build());
            return true;
        } catch (StatusRuntimeException | IllegalArgumentException e) {
            return false;
        }
    }

    @Override
    public void attempted(boolean isDelivered) {
        metrics.notified(isDelivered);
    }

    @Override
    public void tell(Reason reason) {
        reasons.tell(reason);
    }
}
