package io.drover.cli.vm;

import io.drover.cli.command.BaseCommand;
import io.drover.cli.output.ExplanationView;
import io.drover.cli.output.Printer;
import io.drover.client.ClusterClient;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.ExplainVmRequest;
import io.drover.proto.v1.ExplainVmResponse;
import io.drover.shell.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code drover vm explain}. */
@Command(
        name = "explain",
        description = "Explains why a VM is on its current host or what it is waiting for, and which"
                + " hosts could run it.")
final class VmExplainCommand extends BaseCommand.Client {
    @Parameters(paramLabel = "VM", description = "Name of the VM.")
    private String name = "";

    @Override
    protected ExitCode run(ClusterClient client) {
        ExplainVmRequest request = ExplainVmRequest.newBuilder().setVm(name).build();
        ExplainVmResponse answer = client.read(stub -> stub.explainVm(request));
        Printer printer = program().printer();
        printer.print(
                () -> ProtoJson.tree(answer),
                () -> program().inLocalTime(ExplanationView.show(answer, printer.colours())));
        return ExitCode.DONE;
    }
}
