package io.drover.cli.placement;

import io.drover.api.json.ProtoJson;
import io.drover.cli.client.ClusterClient;
import io.drover.cli.command.BaseCommand;
import io.drover.cli.output.Quantities;
import io.drover.cli.output.Table;
import io.drover.cli.shell.ExitCode;
import io.drover.model.text.Summaries;
import io.drover.proto.v1.GetCapacityRequest;
import io.drover.proto.v1.GetCapacityResponse;
import io.drover.proto.v1.HostLoss;
import io.drover.proto.v1.PlaceLoss;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code drover capacity}. */
@Command(
        name = "capacity",
        description = {
            "Shows how many simultaneous host failures the cluster can tolerate."
                    + " Also shows the worst combinations of failures, and the effect of losing a rack or a site.",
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
                    + ", by its own quorum and placement; Drover does not check that they would fit");
        }
        if (answer.getQuorumUnneeded() && answer.getSpareHosts() == 0) {
            lines.add("no VM depends on Drover's quorum or spare capacity");
            return lines;
        }
        lines.add(Quantities.count(answer.getTolerated(), "host") + " may fail at once: the spare capacity covers "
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
