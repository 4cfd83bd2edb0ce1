package io.drover.api.notify;

import io.drover.api.notify.FaultTracker.News;
import io.drover.coordination.NoticeBoard;
import io.drover.model.Labelled;
import io.drover.model.NodeId;
import io.drover.model.problem.Cause;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultRemedy;
import io.drover.model.problem.LegacyMessages;
import io.drover.platform.files.PrivateFiles;
import io.drover.platform.files.SmallFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What one target was notified of, and which agents notify it. Both are on the notice board. For outages of the board, a
 * file keeps the agents and what has been sent meanwhile. Blocks; for one thread.
 *
 * <p>The board has one fault on each line: its text, kind, subject, cause, nodes and remedy, with tabs between them. Earlier
 * releases stored fewer of these. A line that begins with a tab is a recipient that the server refuses. The file has a line
 * with the agents, then the faults.
 */
public final class NotifiedFaults {
    private static final Logger LOG = LoggerFactory.getLogger(NotifiedFaults.class);
    private static final String RECIPIENT = "\t";

    private final NoticeBoard board;
    private final Path file;
    private final Map<String, Fault> unsharedBegun = new TreeMap<>();
    private final Set<String> unsharedOver = new HashSet<>();
    private Optional<List<String>> unsharedRefused = Optional.empty();
    private String shared = "";
    private String saved = "";
    private List<String> agents = List.of();

    /** Reads the file. Without a usable one, a message may be sent twice. */
    public NotifiedFaults(NoticeBoard board, Path file) {
        this.board = board;
        this.file = file;
        try {
            saved = SmallFiles.text(file);
            saved.lines()
                    .findFirst()
                    .filter(line -> !line.isEmpty())
                    .ifPresent(line -> agents = List.of(line.split(" ", -1)));
            saved.lines().skip(1).map(NotifiedFaults::fault).forEach(fault -> unsharedBegun.put(fault.key(), fault));
        } catch (IOException e) {
            LOG.debug("{} is not read", file, e);
        }
    }

    /** Enrols the agent and exchanges what has been told. Returns false if the board does not answer. */
    boolean refresh(String agent) {
        try {
            agents = board.enrol(agent);
            shared = board.update(before -> lines(withUnshared(before))
                    + unsharedRefused.orElseGet(() -> refused(before)).stream()
                            .map(recipient -> RECIPIENT + recipient + "\n")
                            .collect(Collectors.joining()));
            unsharedRefused = Optional.empty();
            unsharedBegun.clear();
            unsharedOver.clear();
            return true;
        } catch (IOException e) {
            LOG.debug("the cluster database does not answer", e);
            return false;
        } finally {
            save();
        }
    }

    /** Returns the agents that were last seen on the board, sorted; none if it has never answered. */
    List<String> agents() {
        return agents;
    }

    /** Returns the faults that the target takes to be present, by key. */
    Map<String, Fault> faults() {
        return withUnshared(shared);
    }

    /** Returns the recipients that the first sender, whoever that was, has not reached. */
    List<String> refused() {
        return refused(shared);
    }

    private static List<String> refused(String text) {
        return text.lines()
                .filter(line -> line.startsWith(RECIPIENT))
                .map(String::strip)
                .toList();
    }

    /** Replaces the refused recipients. The next {@link #refresh} stores them. */
    void refuse(List<String> recipients) {
        unsharedRefused = Optional.of(recipients);
    }

    /** Notes a delivery. The next {@link #refresh} stores it. */
    void add(News news) {
        for (Fault fault : news.begun()) {
            unsharedBegun.put(fault.key(), fault);
            unsharedOver.remove(fault.key());
        }
        for (Fault fault : news.over()) {
            unsharedBegun.remove(fault.key());
            unsharedOver.add(fault.key());
        }
    }

    private Map<String, Fault> withUnshared(String text) {
        Map<String, Fault> faults = new TreeMap<>();
        text.lines()
                .filter(line -> !line.startsWith(RECIPIENT))
                .map(NotifiedFaults::fault)
                .forEach(fault -> faults.put(fault.key(), fault));
        faults.keySet().removeAll(unsharedOver);
        faults.putAll(unsharedBegun);
        return faults;
    }

    private static String lines(Map<String, Fault> faults) {
        return faults.values().stream().map(fault -> line(fault) + "\n").collect(Collectors.joining());
    }

    private static String line(Fault fault) {
        String nodes = fault.nodes().stream().map(NodeId::value).collect(Collectors.joining(" "));
        return String.join(
                "\t",
                fault.line(),
                fault.kind().label(),
                fault.subject(),
                fault.cause().label(),
                nodes,
                fault.remedy().label());
    }

    private static Fault fault(String line) {
        String[] parts = line.split("\t", -1);
        Fault fault = parts.length < 3 ? LegacyMessages.fault(line) : Fault.labelled(parts[1], parts[2], parts[0]);
        if (parts.length < 5) {
            return fault;
        }
        try {
            List<NodeId> nodes = Stream.of(parts[4].split(" ", -1))
                    .filter(name -> !name.isEmpty())
                    .map(NodeId::new)
                    .toList();
            return fault.because(Labelled.find(Cause.class, parts[3]).orElse(Cause.NONE))
                    .affecting(nodes, List.of())
                    .withRemedy(
                            parts.length < 6
                                    ? fault.remedy()
                                    : Labelled.find(FaultRemedy.class, parts[5]).orElse(fault.remedy()));
        } catch (IllegalArgumentException damaged) {
            return fault;
        }
    }

    private void save() {
        String text = String.join(" ", agents) + "\n" + lines(unsharedBegun);
        if (!text.equals(saved)) {
            saved = text;
            try {
                PrivateFiles.write(file, text);
            } catch (IOException e) {
                LOG.warn("{} is not written, so a notification may be sent twice: {}", file, e.toString());
            }
        }
    }
}
