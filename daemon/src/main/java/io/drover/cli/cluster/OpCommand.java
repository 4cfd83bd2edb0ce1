package io.drover.cli.cluster;

import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.OperationProgress;
import io.drover.cli.command.RootCommand;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.OperationView;
import io.drover.cli.output.Printer;
import io.drover.client.ClusterClient;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.CancelOperationRequest;
import io.drover.proto.v1.GetOperationRequest;
import io.drover.proto.v1.ListOperationsRequest;
import io.drover.proto.v1.OperationRecord;
import io.drover.shell.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code drover op}. */
@Command(
        name = "op",
        description = "Lists, watches and cancels operations, such as drains and migrations.",
        subcommands = {
            OpCommand.ListOperations.class,
            OpCommand.Show.class,
            OpCommand.Watch.class,
            OpCommand.Cancel.class
        })
public final class OpCommand {
    /** {@code drover op list}. */
    @Command(name = "list", description = "Lists the operations, newest first.")
    static final class ListOperations extends BaseCommand.Client {
        @Option(names = "--running", description = "List only running operations.")
        private boolean running;

        @Override
        protected ExitCode run(ClusterClient client) {
            ListOperationsRequest request =
                    ListOperationsRequest.newBuilder().setRunningOnly(running).build();
            List<OperationRecord> operations =
                    client.read(stub -> stub.listOperations(request)).getOperationsList();
            Printer printer = program().printer();
            printer.print(
                    () -> ProtoJson.array(operations),
                    () -> OperationView.list(
                            operations, program().surroundings().clock().instant(), printer.colours()));
            return ExitCode.DONE;
        }
    }

    /** {@code drover op show}. */
    @Command(name = "show", description = "Shows one operation, with its result for each VM.")
    static final class Show extends BaseCommand.Client {
        @Parameters(paramLabel = "OPERATION", description = "ID of the operation.")
        private String id = "";

        @Override
        protected ExitCode run(ClusterClient client) {
            GetOperationRequest request =
                    GetOperationRequest.newBuilder().setId(id).build();
            print(program(), client.read(stub -> stub.getOperation(request)).getOperation());
            return ExitCode.DONE;
        }

        static void print(RootCommand program, OperationRecord operation) {
            Printer printer = program.printer();
            printer.print(
                    () -> ProtoJson.tree(operation),
                    () -> OperationView.show(operation, program.surroundings().zone(), printer.colours()));
        }
    }

    /** {@code drover op watch}. */
    @Command(
            name = "watch",
            description = {
                "Shows the progress of an operation until it ends."
                        + " Ctrl-C stops this command, but the operation continues.",
                "Exit code 0: the operation completed; 1: it failed or was cancelled; 5: it was"
                        + " unfinished at its deadline."
            })
    static final class Watch extends BaseCommand.Client {
        @Parameters(paramLabel = "OPERATION", description = "ID of the operation.")
        private String id = "";

        @Override
        protected ExitCode run(ClusterClient client) {
            OperationRecord ended = new OperationProgress(program(), client).untilEnd(id);
            Printer printer = program().printer();
            printer.print(() -> ProtoJson.tree(ended), () -> OperationView.steps(ended, printer.colours()));
            return OperationProgress.verdict(program(), ended);
        }
    }

    /** {@code drover op cancel}. */
    @Command(name = "cancel", description = "Cancels an operation. VMs that have already moved are not moved back.")
    static final class Cancel extends WriteCommand {
        @Parameters(paramLabel = "OPERATION", description = "ID of the operation.")
        private String id = "";

        @Override
        protected ExitCode run(ClusterClient client) {
            return carryOutOperation(
                    client,
                    "cancel operation " + id,
                    false,
                    (stub, context) -> stub.cancelOperation(CancelOperationRequest.newBuilder()
                            .setContext(context)
                            .setId(id)
                            .build()));
        }
    }
}
