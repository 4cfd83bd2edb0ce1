package io.drover.cli;

import io.drover.api.json.ProtoJson;
import io.drover.cli.client.ClusterClient;
import io.drover.cli.output.Quantities;
import io.drover.cli.output.Table;
import io.drover.cli.shell.ExitCode;
import io.drover.model.text.Summaries;
import io.drover.proto.v1.GetCapacityRequest;
import io.drover.proto.v1.GetCapacityResponse;
import io.drover.proto.v1.HostLoss;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code drover capacity}. */
@Command(
        name = "capacity",
        description = {
            "Shows how many hosts may fail at once, and which failures would be the worst.",
            "Exit code 1: fewer than placement.spareHosts have room."
        })
final class CapacityCommand extends BaseCommand.Client {

    @Override
    ExitCode run(ClusterClient client) {
        GetCapacityResponse answer = client.read(stub -> stub.getCapacity(GetCapacityRequest.getDefaultInstance()));
        program().printer().print(() -> ProtoJson.tree(answer), () -> lines(answer));
        return answer.getToleratedByRoom() < answer.getSpareHosts() ? ExitCode.FAILED : ExitCode.DONE;
    }

    private List<String> lines(GetCapacityResponse answer) {
        Table table = new Table()
                .column("WORST LOSS")
                .numbers("FREE AFTERWARDS")
                .column("WITHOUT ROOM")
                .column("NO OTHER HOST SUITS");
        for (HostLoss loss : answer.getWorstList()) {
            table.row(
                    String.join(", ", loss.getNodesList()) + (loss.getExhaustive() ? "" : " (of those tried)"),
                    Quantities.bytes(loss.getMemoryFree()),
                    loss.getHomelessCount() == 0
                            ? ""
                            : Summaries.names(loss.getHomelessList()) + " ("
                                    + Quantities.bytes(loss.getHomelessMemory()) + ")",
                    Summaries.names(loss.getBarredList()));
        }
        List<String> lines = new ArrayList<>();
        lines.add(Quantities.count(answer.getTolerated(), "host") + " may fail at once: there is room for the VMs of "
                + answer.getToleratedByRoom() + ", and the quorum survives " + answer.getToleratedByQuorum()
                + "; placement.spareHosts is " + answer.getSpareHosts());
        lines.add("");
        lines.addAll(table.lines(program().printer().colours()));
        return lines;
    }
}
