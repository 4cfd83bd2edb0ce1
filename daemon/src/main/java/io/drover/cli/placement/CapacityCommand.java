package io.drover.cli.placement;

import io.drover.cli.command.BaseCommand;
import io.drover.cli.output.Quantities;
import io.drover.cli.output.RecoveryView;
import io.drover.cli.output.Table;
import io.drover.cli.output.WindowsView;
import io.drover.client.ClusterClient;
import io.drover.model.text.Summaries;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.GetCapacityRequest;
import io.drover.proto.v1.GetCapacityResponse;
import io.drover.proto.v1.HostLoss;
import io.drover.proto.v1.ManualRecovery;
import io.drover.proto.v1.PlaceLoss;
import io.drover.shell.ExitCode;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code drover capacity}. */
@Command(
        name = "capacity",
        description = {
            "Shows how many simultaneous host failures the cluster can tolerate. Also shows the worst combinations of"
                    + " failures, the effect of losing a rack or a site, and which VMs are recoverable from replicas. For each node of a Windows failover cluster,"
                    + " shows whether its roles would fit on the others.",
            "Exit code 1: the spare capacity covers fewer host failures than" + " placement.spareHosts requires."
        })
public final class CapacityCommand extends BaseCommand.Client {

    @Override
    protected ExitCode run(ClusterClient client) {
        GetCapacityResponse answer = client.read(stub -> stub.getCapacity(GetCapacityRequest.getDefaultInstance()));
        program().printer().print(() -> ProtoJson.tree(answer), () -> lines(answer));
        return answer.getToleratedByRoom() < answer.getSpareHosts() ? ExitCode.FAILED : ExitCode.DONE;
    }

    private List<String> lines(GetCapacityResponse answer) {
        boolean colours = program().printer().colours();
        List<String> lines = new ArrayList<>();
        if (answer.getWindowsRoles() > 0) {
            lines.add("Windows fails over " + Quantities.count(answer.getWindowsRoles(), "role")
                    + ", by its own quorum and placement");
            lines.add("");
            lines.addAll(WindowsView.losses(answer.getWindowsLossesList(), colours));
            lines.add("");
        }
        if (answer.getQuorumUnneeded() && answer.getSpareHosts() == 0) {
            lines.add("no VM depends on Drover's quorum or spare capacity");
            return lines;
        }
        if (answer.getNoAutomaticFailover()) {
            lines.add("no VM fails over automatically");
            lines.addAll(manualRecoveries(answer.getManualRecoveriesList(), colours));
            if (answer.getToleratedByRoom() < answer.getSpareHosts()) {
                lines.addAll(List.of(
                        "",
                        "the spare capacity covers fewer host failures than placement.spareHosts, which is "
                                + answer.getSpareHosts()));
            }
            return lines;
        }
        lines.addAll(automaticFailovers(answer, colours));
        if (answer.getManualRecoveriesCount() > 0) {
            lines.addAll(List.of("", "the other VMs do not fail over automatically"));
            lines.addAll(manualRecoveries(answer.getManualRecoveriesList(), colours));
        }
        return lines;
    }

    private static List<String> manualRecoveries(List<ManualRecovery> hosts, boolean colours) {
        int recoverable =
                hosts.stream().mapToInt(ManualRecovery::getRecoverableCount).sum();
        int all = recoverable
                + hosts.stream().mapToInt(ManualRecovery::getUnrecoverableCount).sum();
        Table table = new Table()
                .column("LOSS OF")
                .column("RECOVERABLE FROM REPLICAS")
                .column("STAYS DOWN");
        for (ManualRecovery host : hosts) {
            boolean needsForce = !host.getKeepsQuorum() && host.getRecoverableCount() > 0;
            table.row(
                    host.getNode(),
                    Summaries.names(host.getRecoverableList()) + (needsForce ? " (after: drover quorum force)" : ""),
                    Summaries.names(host.getUnrecoverableList()));
        }
        List<String> lines = new ArrayList<>();
        if (recoverable > 0) {
            lines.add(RecoveryView.summary(recoverable, all));
        }
        lines.add("");
        lines.addAll(table.lines(colours));
        return lines;
    }

    private static List<String> automaticFailovers(GetCapacityResponse answer, boolean colours) {
        List<String> lines = new ArrayList<>();
        lines.add(Quantities.count(answer.getTolerated(), "host") + " may fail at once"
                + (answer.getManualRecoveriesCount() > 0 ? " for the highly available VMs" : "")
                + ": the spare capacity covers "
                + answer.getToleratedByRoom() + ", and the quorum tolerates " + answer.getToleratedByQuorum()
                + "; placement.spareHosts is " + answer.getSpareHosts());
        Table worst = table("WORST LOSS");
        for (HostLoss loss : answer.getWorstList()) {
            addRow(
                    worst,
                    String.join(", ", loss.getNodesList())
                            + (loss.getExhaustive() ? "" : " (worst of the combinations checked)"),
                    loss);
        }
        lines.add("");
        lines.addAll(worst.lines(colours));
        Table places = table("LOSS OF");
        for (PlaceLoss place : answer.getPlacesList()) {
            addRow(places, place.getPlace() + (place.getKeepsQuorum() ? "" : " (quorum is lost)"), place.getLoss());
        }
        if (!places.isEmpty()) {
            lines.add("");
            lines.addAll(places.lines(colours));
        }
        return lines;
    }

    private static Table table(String firstColumn) {
        return new Table()
                .column(firstColumn)
                .numbers("FREE AFTERWARDS")
                .column("WITHOUT ROOM")
                .column("NO OTHER HOST SUITS");
    }

    private static void addRow(Table table, String lost, HostLoss loss) {
        table.row(
                lost,
                Quantities.bytes(loss.getMemoryFree()),
                loss.getHomelessCount() == 0
                        ? ""
                        : Summaries.names(loss.getHomelessList()) + " (" + Quantities.bytes(loss.getHomelessMemory())
                                + ")",
                Summaries.names(loss.getBarredList()));
    }
}
