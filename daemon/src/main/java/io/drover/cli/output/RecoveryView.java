package io.drover.cli.output;

import io.drover.model.Labelled;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.text.NameOrder;
import io.drover.model.vm.StartAction;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.ReplicaRecovery;
import io.drover.proto.v1.VmStatus;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Renders what a failover to Hyper-V replicas, or a test of them, would do.
 *
 * @param now by the coordinator's clock
 */
public record RecoveryView(Instant now, ZoneId zone, boolean colours) {
    public static boolean isPossible(ReplicaRecovery replica) {
        return replica.getObstaclesCount() == 0;
    }

    /** Says how many of so many VMs are recoverable, and what that takes. */
    public static String summary(long recoverable, long all) {
        return recoverable + " of " + Quantities.count(all, "VM")
                + " could be recovered from replicas if one host failed now; an administrator must order that, and the"
                + " latest writes are lost";
    }

    /** Returns whether the replicas' hosts have the memory to start all of these VMs. */
    public static boolean fitTogether(List<ReplicaRecovery> replicas) {
        return replicas.stream()
                .flatMap(each -> each.getObstaclesList().stream())
                .noneMatch(obstacle -> obstacle.getKind().equals(ObstacleKind.NO_MEMORY.label()));
    }

    /** Groups the replicated VMs by the host of their primary copy. */
    public static Map<String, List<ReplicaRecovery>> byHost(List<VmStatus> vms) {
        return vms.stream()
                .filter(VmStatus::hasReplicaRecovery)
                .map(VmStatus::getReplicaRecovery)
                .collect(Collectors.groupingBy(
                        ReplicaRecovery::getSource, () -> new TreeMap<>(NameOrder::compare), Collectors.toList()));
    }

    /** Previews a failover, keeping the start order. */
    public List<String> failover(List<ReplicaRecovery> replicas) {
        Table table = new Table()
                .column("VM")
                .column("FAILS OVER")
                .column("FROM")
                .column("TO")
                .column("POSSIBLE DATA LOSS")
                .column("OLD COPY AT BOOT");
        for (ReplicaRecovery each : replicas) {
            boolean hasReplica = !each.getTarget().isEmpty();
            table.row(
                    each.getVm(),
                    verdict(each),
                    each.getSource(),
                    each.getTarget(),
                    hasReplica ? loss(each) : "",
                    hasReplica ? oldCopy(each) : "");
        }
        return section("replica failover of " + share(replicas), table, replicas);
    }

    /** Returns the replicas that a host without quorum could start once that is forced; none while there is quorum. */
    public static List<ReplicaRecovery> withoutQuorum(GetStatusResponse status) {
        return status.hasKnownAt() && !status.getQuorate()
                ? byHost(status.getVmsList()).values().stream()
                        .flatMap(List::stream)
                        .toList()
                : List.of();
    }

    /** Previews a test. */
    public List<String> test(List<ReplicaRecovery> replicas) {
        return section("replica test of " + share(replicas), copies("CAN BE TESTED", replicas), replicas);
    }

    /** Says for each host what could be recovered, after a blank line. */
    public List<String> hosts(List<VmStatus> vms) {
        List<String> lines = new ArrayList<>();
        byHost(vms).forEach((host, replicas) -> {
            String heading = "if " + (host.isEmpty() ? "their host" : host) + " is lost, " + share(replicas)
                    + " could be recovered from replicas" + fit(replicas);
            lines.add("");
            lines.addAll(section(heading, copies("RECOVERABLE", replicas), replicas));
        });
        return lines;
    }

    void addTo(Details details, ReplicaRecovery replica) {
        details.line("recovery", isPossible(replica) ? "from its replica on " + replica.getTarget() : "not possible");
        obstacles(replica).forEach(text -> details.line("  blocked", text));
        if (!replica.getTarget().isEmpty()) {
            details.line("  may lose", loss(replica));
            details.line("  old copy", oldCopy(replica));
            details.line("  last test", lastTest(replica));
        }
        replica.getWarningsList().forEach(text -> details.line("  warning", text));
    }

    private Table copies(String question, List<ReplicaRecovery> replicas) {
        Table table = new Table()
                .column("VM")
                .column(question)
                .column("REPLICA ON")
                .numbers("MEMORY")
                .column("LAST COPY")
                .column("LAST TEST");
        for (ReplicaRecovery each : replicas) {
            table.row(
                    each.getVm(),
                    verdict(each),
                    each.getTarget(),
                    Quantities.bytes(each.getMemory()),
                    each.hasCopyAge() ? Quantities.duration(each.getCopyAge()) + " ago" : "unknown",
                    lastTest(each));
        }
        return table;
    }

    private List<String> section(String heading, Table table, List<ReplicaRecovery> replicas) {
        List<String> lines = new ArrayList<>(List.of(heading));
        lines.addAll(table.lines(colours));
        lines.addAll(grouped(Colour.RED.paint("blocked", colours), replicas, RecoveryView::obstacles));
        lines.addAll(grouped(Colour.YELLOW.paint("warning", colours), replicas, ReplicaRecovery::getWarningsList));
        return lines;
    }

    /** Gives each text once, with all the VMs that it is about. */
    private static List<String> grouped(
            String label, List<ReplicaRecovery> replicas, Function<ReplicaRecovery, List<String>> texts) {
        Map<String, List<String>> vmsByText = new LinkedHashMap<>();
        for (ReplicaRecovery each : replicas) {
            for (String text : texts.apply(each)) {
                vmsByText.computeIfAbsent(text, _ -> new ArrayList<>()).add(each.getVm());
            }
        }
        return vmsByText.entrySet().stream()
                .map(entry -> label + ": " + String.join(", ", entry.getValue()) + ": " + entry.getKey())
                .toList();
    }

    private static List<String> obstacles(ReplicaRecovery replica) {
        return replica.getObstaclesList().stream()
                .map(obstacle -> OperationView.withRemedy(obstacle.getWhy(), obstacle.getRemedy()))
                .toList();
    }

    private static String share(List<ReplicaRecovery> replicas) {
        long possible = replicas.stream().filter(RecoveryView::isPossible).count();
        return (possible == replicas.size() ? "" : possible + " of ") + Quantities.count(replicas.size(), "VM");
    }

    private static String fit(List<ReplicaRecovery> replicas) {
        if (!fitTogether(replicas)) {
            return "; there is not enough memory for all";
        }
        return replicas.stream().filter(RecoveryView::isPossible).count() > 1 ? "; they fit together" : "";
    }

    private static Table.Cell verdict(ReplicaRecovery replica) {
        return isPossible(replica) ? new Table.Cell("yes", Colour.GREEN) : new Table.Cell("no", Colour.RED);
    }

    private String loss(ReplicaRecovery replica) {
        if (replica.hasSafeUntil()) {
            return "writes after " + Quantities.date(replica.getSafeUntil(), zone) + " ("
                    + Quantities.duration(Quantities.between(replica.getSafeUntil(), now)) + " ago)";
        }
        return "unknown"
                + (replica.hasCopyAge() ? " (last copy " + Quantities.duration(replica.getCopyAge()) + " ago)" : "");
    }

    private static String oldCopy(ReplicaRecovery replica) {
        return switch (Labelled.find(StartAction.class, replica.getStartAction())
                .orElse(StartAction.UNKNOWN)) {
            case NOTHING -> "stays off";
            case START_IF_RUNNING -> "starts if it was running";
            case START -> "starts";
            case DELAYED -> "stays off if its host rejoins";
            case UNKNOWN -> "may start";
        };
    }

    private String lastTest(ReplicaRecovery replica) {
        return replica.hasLastTest()
                ? (replica.getLastTest().getPassed() ? "passed " : "failed ")
                        + Quantities.date(replica.getLastTest().getAt(), zone)
                : "never";
    }
}
