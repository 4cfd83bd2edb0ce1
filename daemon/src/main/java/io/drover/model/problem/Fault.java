package io.drover.model.problem;

import io.drover.model.Labelled;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.Severity;
import io.drover.model.remedy.Remedy;
import io.drover.model.text.Printable;
import io.drover.model.text.Summaries;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One problem of a status, or one piece of its news. {@link FaultKind#about} creates them.
 *
 * @param subject the node, VM, share, rule or record; empty for the whole cluster
 * @param nodes the nodes that it affects besides its subject; for a VM, its host, and the one that it went down with
 * @param vms the VMs that it affects besides its subject
 * @param text one sentence, which may change while the fault lasts; only people read it
 * @param isPlanned whether it is a normal part of a rolling update or a planned failover, of which nobody is notified
 * @param ownToDo what to do, if that is not what its remedy usually stands for
 */
@RecordBuilder
public record Fault(
        FaultKind kind,
        String subject,
        Cause cause,
        List<NodeId> nodes,
        List<VmId> vms,
        FaultRemedy remedy,
        String text,
        boolean isPlanned,
        Optional<Remedy> ownToDo)
        implements FaultBuilder.With {
    private static final int LINE_MAX = 500;
    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

    public Fault {
        subject = line(subject);
        nodes = List.copyOf(nodes);
        vms = List.copyOf(vms);
    }

    /** Creates a fault whose text is already worded, such as one that was stored or received. */
    public static Fault of(FaultKind kind, Object subject, String text) {
        return new Fault(
                kind,
                subject.toString(),
                Cause.NONE,
                List.of(),
                List.of(),
                kind.usualRemedy(),
                text,
                false,
                Optional.empty());
    }

    /** Creates a fault from the label of its kind. An unknown label joins the subject, so that such faults stay apart. */
    public static Fault labelled(String kind, String subject, String text) {
        String[] joined = subject.split("/", 2);
        if (kind.equals(FaultKind.OTHER.label()) && joined.length == 2) {
            // An older release has stored a kind that it did not know.
            return labelled(joined[0], joined[1], text);
        }
        return Labelled.find(FaultKind.class, kind)
                .map(known -> of(known, subject, text))
                .orElseGet(() -> of(FaultKind.OTHER, kind + "/" + subject, text));
    }

    public Fault because(Cause cause) {
        return withCause(cause);
    }

    public Fault affecting(List<NodeId> nodes, List<VmId> vms) {
        return with().nodes(nodes).vms(vms).build();
    }

    /** Also drops what {@link #withToDo} has said. */
    @Override
    public Fault withRemedy(FaultRemedy remedy) {
        return with().remedy(remedy).ownToDo(Optional.empty()).build();
    }

    /** Says what to do in this case. An empty remedy changes nothing. */
    public Fault withToDo(Remedy toDo) {
        return toDo.isEmpty() || toDo.equals(toDo())
                ? this
                : new Fault(kind, subject, cause, nodes, vms, remedy, text, isPlanned, Optional.of(toDo));
    }

    public Remedy toDo() {
        return ownToDo.orElseGet(() -> remedy.toDo(this));
    }

    public Fault planned(boolean isPlanned) {
        return withIsPlanned(isPlanned);
    }

    /** Returns the severity that the status, the web UI, events and notifications all show. */
    public Severity severity() {
        return switch (cause) {
            case HARDWARE_FAULT,
                    ROLE_FAILED,
                    VOLUME_WITHOUT_ACCESS,
                    STORAGE_INACCESSIBLE,
                    NEEDED_WITNESS_FAILED,
                    WINDOWS_STOPPED -> Severity.ERROR;
            case UPDATE_FAILED, HANDOVER -> Severity.WARNING;
            default -> kind.usualSeverity();
        };
    }

    /** Whether VMs are down, are about to be, or would not be restarted. */
    public boolean isCritical() {
        return severity() == Severity.ERROR;
    }

    /** Returns the word for the severity in notifications. A VM that has crashed is worth a warning. */
    public String severityWord() {
        if (kind == FaultKind.MAINTENANCE_ENDED && severity() == Severity.INFO) {
            return "info";
        }
        return isCritical() ? "critical" : "warning";
    }

    /** Returns what the text adds to the title, as lines. */
    public List<String> details() {
        return switch (kind) {
            case FAILOVER, MAINTENANCE_ENDED, OTHER ->
                clauses().stream().skip(1).toList();
            default -> List.of(Printable.line(text));
        };
    }

    List<String> clauses() {
        return List.of(Printable.line(text).split("; ", -1));
    }

    /** Returns the name of the host that a fault of a node, or the news of a failover, is about. */
    public String host() {
        return kind == FaultKind.FAILOVER ? Summaries.names(nodes) : subject;
    }

    /** Identifies the fault for as long as it lasts. Has no control characters. */
    public String key() {
        return kind.label() + "/" + subject;
    }

    /** Returns the text as one line of at most 500 characters. */
    public String line() {
        return line(text);
    }

    private static String line(String text) {
        return CONTROL.matcher(text.substring(0, Math.min(LINE_MAX, text.length())))
                .replaceAll(" ");
    }
}
