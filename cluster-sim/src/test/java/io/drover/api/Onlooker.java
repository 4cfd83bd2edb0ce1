package io.drover.api;

import io.drover.api.notify.Notification;
import io.drover.api.notify.NotifiedFaults;
import io.drover.api.notify.Notifier;
import io.drover.api.notify.NotifyingAgent;
import io.drover.api.notify.ProblemEvents;
import io.drover.config.NotificationConfig.Target;
import io.drover.config.NotificationConfig.Webhook;
import io.drover.coordination.NoticeBoard;
import io.drover.engine.history.Incidents;
import io.drover.engine.history.OpenIncidents;
import io.drover.metrics.DroverMetrics;
import io.drover.model.NodeId;
import io.drover.model.event.Event;
import io.drover.model.event.Reason;
import io.drover.model.history.RecordedOutages;
import io.drover.model.problem.Fault;
import io.drover.platform.messages.FaultMessages;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.Incident;
import io.drover.sim.scenario.Play;
import io.drover.sim.scenario.ScenarioReader;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plays a history, and notes by subject what programs get to see of it. Only {@code sentences} has any wording. */
public final class Onlooker implements Function<String, Map<String, List<String>>> {
    private static final Duration POLL_EVERY = Duration.ofSeconds(2);
    private static final int LOOKS = 150;
    private static final NodeId SELF = new NodeId("onlooker");

    private final Map<String, List<String>> seen = new TreeMap<>();
    private final List<Event> events = new ArrayList<>();
    private final Map<NodeId, OpenIncidents> incidents = new HashMap<>();
    private final List<Notification> sent = new ArrayList<>();
    private final List<Reason> logged = new ArrayList<>();
    private final DroverMetrics metrics = new DroverMetrics("test");
    private final StateChanges states = new StateChanges(reason -> record(SELF, reason));
    private final Notifier notifier;
    private GetStatusResponse status = GetStatusResponse.getDefaultInstance();
    private Play play;
    private final ProblemEvents problems = new ProblemEvents(() -> Optional.of(status), reason -> {
        record(SELF, reason);
        logged.add(reason);
    });

    /** Takes an empty folder for the notifier's file. */
    public Onlooker(Path folder) {
        Sender sender = new Sender();
        Target target = new Target(
                "chat",
                false,
                Optional.empty(),
                Optional.empty(),
                new Webhook(Optional.empty(), Optional.empty(), Optional.empty(), true));
        notifier = new Notifier(
                target,
                Duration.ofSeconds(15),
                this::notified,
                new NotifiedFaults(sender, folder.resolve("notified")),
                sender);
        metrics.statusFrom(() -> status);
        metrics.electionWon(1);
    }

    /** Takes the text of a scenario. */
    @Override
    public Map<String, List<String>> apply(String scenario) {
        play = new Play(ScenarioReader.read(scenario, Path.of("history.yaml")), 0);
        play.cluster().onEvent(this::record);
        for (int poll = 1; poll <= LOOKS; poll++) {
            play.cluster().world().kernel().plan(POLL_EVERY.toNanos() * poll, this::poll);
        }
        play.run().forEach(broken -> note("violations", broken.invariant()));
        play.cluster()
                .ledger()
                .accounts()
                .forEach((vm, account) ->
                        note("decisions", vm, account.hosts(), account.restarts(), account.migrations()));
        Incidents.find(events, RecordedOutages.NONE).stream()
                .findFirst()
                .map(incident -> IncidentResponses.of(incident, events, GetStatusResponse.getDefaultInstance()))
                .ifPresent(this::noteIncident);
        return seen;
    }

    private void record(NodeId origin, Reason reason) {
        events.add(incidents
                .computeIfAbsent(origin, _ -> new OpenIncidents())
                .place(new Event(now(), origin, events.size(), reason)));
        note("decisions", now(), origin, reason.kind(), reason.severity(), reason.subject(), reason.operation());
    }

    private void poll() {
        play.cluster()
                .coordinator()
                .flatMap(agent -> agent.node().seat().view())
                .ifPresent(view -> {
                    states.poll(view);
                    status = StatusResponses.of(view, states::since).build();
                    FaultMessages.problems(status).forEach(fault -> {
                        note("problems", now(), fault.key(), fault.cause(), fault.remedy(), fault.nodes(), fault.vms());
                        note("sentences", fault.text());
                    });
                    metrics.prometheusText()
                            .lines()
                            .filter(line -> line.matches("drover_(problem|node|vm|operation).*"))
                            .forEach(line -> note("metrics", line));
                    notifier.poll();
                    problems.poll(now());
                });
    }

    List<Notification> sent() {
        return sent;
    }

    List<Reason> loggedProblems() {
        return logged;
    }

    private void notified(Notification notification) {
        sent.add(notification);
        notification.begun().forEach(fault -> note("notifications", "begun", fault.key()));
        notification.over().forEach(fault -> note("notifications", "over", fault.key()));
    }

    private void noteIncident(Incident incident) {
        note("incident", "first sign", incident.getFirstSign().getSequence());
        incident.getProofsList().forEach(proof -> note("incident", "proof", proof.getSubject()));
        incident.getOutagesList()
                .forEach(outage -> note(
                        "incident",
                        "outage",
                        outage.getVm(),
                        outage.getSource(),
                        outage.getTarget(),
                        outage.getLength().getSeconds()));
    }

    private void note(String subject, Object... facts) {
        seen.computeIfAbsent(subject, _ -> new ArrayList<>())
                .add(Stream.of(facts).map(Object::toString).collect(Collectors.joining(" ")));
    }

    private Instant now() {
        return Instant.EPOCH.plusNanos(play == null ? 0 : play.now());
    }

    /** The only agent that notifies, with a notice board that always answers. */
    private final class Sender implements NotifyingAgent, NoticeBoard {
        private String board = "";

        @Override
        public List<String> enrol(String agent) {
            return List.of(agent);
        }

        @Override
        public String update(UnaryOperator<String> change) {
            board = change.apply(board);
            return board;
        }

        @Override
        public String cluster() {
            return "test";
        }

        @Override
        public NodeId self() {
            return SELF;
        }

        @Override
        public String address() {
            return "onlooker:1";
        }

        @Override
        public Instant now() {
            return Onlooker.this.now();
        }

        @Override
        public Optional<List<Fault>> problems() {
            return Optional.of(FaultMessages.all(status));
        }

        @Override
        public List<Fault> problemsAlone(Fault why) {
            return List.of(why);
        }

        @Override
        public boolean answers(String address) {
            return false;
        }

        @Override
        public void attempted(boolean isDelivered) {}

        @Override
        public void tell(Reason reason) {}
    }
}
