package io.drover.cli.vm;

import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.Choices;
import io.drover.cli.command.Lookup;
import io.drover.cli.output.Printer;
import io.drover.cli.output.Quantities;
import io.drover.cli.output.StatusView;
import io.drover.cli.output.VmDetails;
import io.drover.client.ClusterClient;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.CancelVmRequest;
import io.drover.proto.v1.DiskPlace;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.MigrateVmRequest;
import io.drover.proto.v1.MigrateVmsRequest;
import io.drover.proto.v1.MoveKind;
import io.drover.proto.v1.RemoveVmRequest;
import io.drover.proto.v1.RemoveVmsRequest;
import io.drover.proto.v1.RestartVmRequest;
import io.drover.proto.v1.RestartVmsRequest;
import io.drover.proto.v1.StartVmRequest;
import io.drover.proto.v1.StartVmsRequest;
import io.drover.proto.v1.StopVmRequest;
import io.drover.proto.v1.StopVmsRequest;
import io.drover.proto.v1.StoragePlan;
import io.drover.proto.v1.VmStatus;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code drover vm}. */
@Command(
        name = "vm",
        description = "Lists, adds, configures, starts, stops and migrates VMs.",
        subcommands = {
            VmCommand.ListVms.class,
            VmCommand.Show.class,
            VmDiscoverCommand.class,
            VmAddCommand.class,
            VmCommand.Remove.class,
            VmSetCommand.class,
            VmKeepCommand.class,
            VmRepairCommand.class,
            VmExplainCommand.class,
            VmConsoleCommand.class,
            VmCommand.Start.class,
            VmCommand.Stop.class,
            VmCommand.Restart.class,
            VmCommand.Migrate.class,
            VmCommand.Cancel.class
        })
public final class VmCommand {
    /** {@code drover vm list}. */
    @Command(name = "list", description = "Lists the clustered VMs.")
    static final class ListVms extends BaseCommand.Client {
        @Override
        protected ExitCode run(ClusterClient client) {
            GetStatusResponse status = Lookup.shown(client.status(), program());
            Printer printer = program().printer();
            printer.print(
                    () -> ProtoJson.array(status.getVmsList()), () -> new StatusView(status, printer.colours()).vms());
            return ExitCode.DONE;
        }
    }

    /** {@code drover vm show}. */
    @Command(name = "show", description = "Shows one VM with its last migration and its failures.")
    static final class Show extends BaseCommand.Client {
        @Parameters(paramLabel = "VM", description = "Name of the VM.")
        private String name = "";

        @Override
        protected ExitCode run(ClusterClient client) {
            GetStatusResponse status = Lookup.shown(Lookup.statusWith(client, name), program());
            VmStatus vm = Lookup.vm(status, name);
            Printer printer = program().printer();
            printer.print(
                    () -> ProtoJson.tree(vm),
                    () -> VmDetails.show(
                            vm,
                            Quantities.instant(status.getAt()),
                            program().surroundings().zone(),
                            printer.colours()));
            return ExitCode.DONE;
        }
    }

    /** {@code drover vm remove}. */
    @Command(name = "remove", description = "Removes a VM from the cluster. The VM is not stopped or deleted.")
    static final class Remove extends VmsCommand {
        private static String title(String name) {
            return "remove VM " + name + " from the cluster; the VM is not stopped or deleted";
        }

        @Override
        ExitCode runForOne(ClusterClient client, String name) {
            return carryOutAtOnce(
                    client,
                    title(name),
                    (stub, context) -> stub.removeVm(RemoveVmRequest.newBuilder()
                            .setContext(context)
                            .setVm(name)
                            .build()),
                    _ -> List.of("removed VM " + name));
        }

        @Override
        ExitCode runForSeveral(ClusterClient client, List<String> names) {
            return new VmWish(
                            this,
                            client,
                            names,
                            Remove::title,
                            (stub, context, skip) -> stub.removeVms(RemoveVmsRequest.newBuilder()
                                    .setContext(context)
                                    .addAllVms(names)
                                    .setSkip(skip)
                                    .build()))
                    .carryOut(result -> List.of("removed VM " + result.getVm()));
        }
    }

    /** {@code drover vm start}. */
    @Command(name = "start", description = "Starts a VM, or resumes one that is paused or saved.")
    static final class Start extends VmsCommand {
        @Option(names = "--wait", description = "Show progress until the VM is running.")
        private boolean wait;

        private static String title(String name) {
            return "start VM " + name;
        }

        @Override
        ExitCode runForOne(ClusterClient client, String name) {
            return carryOutOperation(
                    client,
                    title(name),
                    wait,
                    (stub, context) -> stub.startVm(StartVmRequest.newBuilder()
                            .setContext(context)
                            .setVm(name)
                            .build()));
        }

        @Override
        ExitCode runForSeveral(ClusterClient client, List<String> names) {
            return new VmWish(
                            this,
                            client,
                            names,
                            Start::title,
                            (stub, context, skip) -> stub.startVms(StartVmsRequest.newBuilder()
                                    .setContext(context)
                                    .addAllVms(names)
                                    .setSkip(skip)
                                    .build()))
                    .begin(wait);
        }
    }

    /** {@code drover vm stop}. */
    @Command(
            name = "stop",
            description = {
                "Shuts a VM down, or turns it off.",
                "A guest is turned off after shutdownTimeout. By default, one that has accepted the request and keeps"
                        + " using its disks gets up to an hour."
            })
    static final class Stop extends VmsCommand {
        @Option(
                names = "--off",
                description = "Turn the VM off immediately, without a guest shutdown. Any saved state is discarded.")
        private boolean off;

        @Option(names = "--wait", description = "Show progress until the VM is off.")
        private boolean wait;

        private String title(String name) {
            return off ? "turn VM " + name + " off immediately" : "ask the guest of VM " + name + " to shut down";
        }

        @Override
        ExitCode runForOne(ClusterClient client, String name) {
            return carryOutOperation(
                    client,
                    title(name),
                    wait,
                    (stub, context) -> stub.stopVm(StopVmRequest.newBuilder()
                            .setContext(context)
                            .setVm(name)
                            .setTurnOff(off)
                            .build()));
        }

        @Override
        ExitCode runForSeveral(ClusterClient client, List<String> names) {
            return new VmWish(
                            this,
                            client,
                            names,
                            this::title,
                            (stub, context, skip) -> stub.stopVms(StopVmsRequest.newBuilder()
                                    .setContext(context)
                                    .addAllVms(names)
                                    .setSkip(skip)
                                    .setTurnOff(off)
                                    .build()))
                    .begin(wait);
        }
    }

    /** {@code drover vm restart}. */
    @Command(
            name = "restart",
            description = {
                "Shuts a running VM down and starts it again on its host.",
                "The cluster finishes the restart even if this command is interrupted. A guest that does not shut down"
                        + " in time is turned off."
            })
    static final class Restart extends VmsCommand {
        @Option(names = "--wait", description = "Show progress until the VM is running again.")
        private boolean wait;

        private static String title(String name) {
            return "shut VM " + name + " down and start it again";
        }

        @Override
        ExitCode runForOne(ClusterClient client, String name) {
            return carryOutOperation(
                    client,
                    title(name),
                    wait,
                    (stub, context) -> stub.restartVm(RestartVmRequest.newBuilder()
                            .setContext(context)
                            .setVm(name)
                            .build()));
        }

        @Override
        ExitCode runForSeveral(ClusterClient client, List<String> names) {
            return new VmWish(
                            this,
                            client,
                            names,
                            Restart::title,
                            (stub, context, skip) -> stub.restartVms(RestartVmsRequest.newBuilder()
                                    .setContext(context)
                                    .addAllVms(names)
                                    .setSkip(skip)
                                    .build()))
                    .begin(wait);
        }
    }

    /** {@code drover vm migrate}. */
    @Command(
            name = "migrate",
            description = {
                "Moves a running VM to another host, by live migration unless you specify --type.",
                "VMs that share an enforced affinity rule with this VM move with it.",
                "For a role of a Windows failover cluster, Drover asks Windows for a live migration.",
                "--with-storage and --disk also move the VM's files."
                        + " Without --to, they move only the files (storage migration).",
                "--dry-run asks the hosts whether anything would block a live migration, and moves nothing."
            })
    static final class Migrate extends VmsCommand {
        @Option(
                names = "--to",
                paramLabel = "NODE",
                description = "The destination host. Default: the best available host.")
        private String target = "";

        @Option(
                names = "--type",
                paramLabel = "TYPE",
                converter = Choices.MoveType.class,
                completionCandidates = Choices.MoveTypes.class,
                description = "live: the VM keeps running. quick: the VM is saved, and restored on the destination"
                        + " (on QEMU, it is restarted instead)."
                        + " restart: the VM is shut down, and started on the destination."
                        + " auto: live migration if the hosts' compatibility check passes, or else the type in"
                        + " --otherwise. Default: live; but with --to the host of the VM's replica, restart, as a"
                        + " planned failover.")
        private Optional<MoveKind> type = Optional.empty();

        @Option(
                names = "--otherwise",
                paramLabel = "TYPE",
                converter = Choices.OtherwiseType.class,
                completionCandidates = Choices.OtherwiseTypes.class,
                description = "With --type auto: how to move a VM that cannot be live migrated, quick or restart."
                        + " Default: do not move the VM.")
        private MoveKind otherwise = MoveKind.MOVE_KIND_UNSPECIFIED;

        @Option(
                names = "--with-storage",
                paramLabel = "PATH",
                description = "The destination folder for the VM configuration and disks, as a path on the hosts.")
        private String folder = "";

        @Option(
                names = "--disk",
                paramLabel = "DISK=PATH",
                converter = Choices.DiskPlaceOption.class,
                description =
                        "The new path for one disk. DISK is the disk's current path or file name. May be repeated.")
        private List<DiskPlace> disks = new ArrayList<>();

        @Option(names = "--wait", description = "Show progress until the VM has moved.")
        private boolean wait;

        /** Returns the request without its context and its VM. */
        private MigrateVmRequest move() {
            boolean isAuto = type.equals(Optional.of(Choices.AUTO));
            if (otherwise != MoveKind.MOVE_KIND_UNSPECIFIED && !isAuto) {
                throw CommandException.of(
                        ExitCode.USAGE,
                        "no VM was migrated",
                        "--otherwise applies only to --type auto",
                        "add --type auto, or omit --otherwise");
            }
            return MigrateVmRequest.newBuilder()
                    .setTarget(target)
                    .setKind(type.orElse(MoveKind.MOVE_KIND_UNSPECIFIED))
                    .setAutomatic(isAuto)
                    .setOtherwise(otherwise)
                    .setStorage(StoragePlan.newBuilder().setFolder(folder).addAllDisks(disks))
                    .build();
        }

        @Override
        ExitCode runForOne(ClusterClient client, String name) {
            MigrateVmRequest move = move();
            return carryOut(
                    client,
                    "migrate VM " + name,
                    WITH_HOSTS,
                    wait,
                    (stub, context) -> stub.migrateVm(
                            move.toBuilder().setContext(context).setVm(name).build()));
        }

        @Override
        ExitCode runForSeveral(ClusterClient client, List<String> names) {
            MigrateVmRequest move = move();
            return new VmWish(
                            this,
                            client,
                            names,
                            name -> "migrate VM " + name,
                            (stub, context, skip) -> stub.migrateVms(MigrateVmsRequest.newBuilder()
                                    .setContext(context)
                                    .addAllVms(names)
                                    .setSkip(skip)
                                    .setMove(move)
                                    .build()))
                    .begin(wait);
        }
    }

    /** {@code drover vm cancel}. */
    @Command(name = "cancel", description = "Cancels a VM's migration. The VM stays on its current host.")
    static final class Cancel extends VmsCommand {
        @Override
        ExitCode runForSeveral(ClusterClient client, List<String> names) {
            return VmNames.eachOf(names, program(), name -> runForOne(client, name));
        }

        @Override
        ExitCode runForOne(ClusterClient client, String name) {
            return carryOutOperation(
                    client,
                    "cancel the migration of VM " + name,
                    false,
                    (stub, context) -> stub.cancelVm(CancelVmRequest.newBuilder()
                            .setContext(context)
                            .setVm(name)
                            .build()));
        }
    }
}
