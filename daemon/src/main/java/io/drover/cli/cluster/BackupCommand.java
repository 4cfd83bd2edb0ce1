package io.drover.cli.cluster;

import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.RequiredPath;
import io.drover.cli.output.Quantities;
import io.drover.client.ClusterClient;
import io.drover.model.problem.Cause;
import io.drover.platform.backup.BackupFile;
import io.drover.platform.messages.FaultMessages;
import io.drover.proto.v1.Backup;
import io.drover.proto.v1.GetConfigRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.JsonNodeFactory;

/** {@code drover backup}. */
@Command(
        name = "backup",
        description = "Backs up the cluster database to a text file, and verifies the file."
                + " The backup lists the VMs, rules and settings. It does not contain the VMs' files.")
public final class BackupCommand extends BaseCommand.Client {
    @Parameters(paramLabel = "FILE", description = "The file to write or replace.")
    private @Nullable Path file;

    /** Reads what the cluster holds now. Fails without a coordinator, because the status may then be old. */
    static Backup current(ClusterClient client, GetStatusResponse status) {
        if (status.getCoordinator().isEmpty()) {
            throw CommandException.of(
                    ExitCode.NO_COORDINATOR,
                    "the cluster database cannot be read now",
                    "there is no coordinator",
                    "drover status");
        }
        return BackupFile.of(
                status,
                client.read(stub -> stub.getConfig(
                        GetConfigRequest.newBuilder().setForBackup(true).build())));
    }

    static boolean isInSafeMode(GetStatusResponse status) {
        return FaultMessages.problems(status).anyMatch(problem -> problem.cause() == Cause.SAFE_MODE);
    }

    @Override
    protected ExitCode run(ClusterClient client) {
        Path target = RequiredPath.of(file);
        GetStatusResponse status = client.status();
        Backup backup = current(client, status);
        if (isInSafeMode(status) && Files.exists(target)) {
            throw CommandException.of(
                    ExitCode.REFUSED,
                    target + " was not overwritten",
                    "the cluster database has lost data, and this backup may still contain that data",
                    "drover restore " + target,
                    "or specify a new file");
        }
        // A record that the coordinator cannot read is missing from the backup, and shows only here.
        status.getProblemsList().forEach(problem -> program().note("problem: " + problem));
        try {
            BackupFile.write(target, backup);
        } catch (IOException e) {
            throw CommandException.of(
                    ExitCode.FAILED, target + " was not written", e.toString(), "specify another file");
        }
        program()
                .printer()
                .print(
                        () -> JsonNodeFactory.instance
                                .objectNode()
                                .put("file", target.toString())
                                .put("vms", backup.getVmsCount()),
                        () -> List.of("wrote " + target + " with " + Quantities.count(backup.getVmsCount(), "VM")));
        return ExitCode.DONE;
    }
}
