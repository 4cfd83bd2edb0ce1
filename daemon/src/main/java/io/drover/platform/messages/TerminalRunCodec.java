package io.drover.platform.messages;

import io.drover.model.NodeId;
import io.drover.model.update.Ending;
import io.drover.model.update.RollingUpdateTask;
import io.drover.model.update.RollingUpdateTerms;
import io.drover.model.update.TerminalCommand;
import io.drover.model.update.TerminalRun;
import io.drover.proto.v1.TerminalCommandRecord;
import io.drover.proto.v1.TerminalCommandState;
import io.drover.proto.v1.TerminalRunRecord;
import io.drover.proto.v1.UpdateEnding;
import io.drover.proto.v1.UpdateReboots;

/** Converts what the coordinator and a terminal tell each other about a rolling update. */
public final class TerminalRunCodec {
    private static final EnumMapping<RollingUpdateTerms.Reboots, UpdateReboots> REBOOTS =
            new EnumMapping<>(RollingUpdateTerms.Reboots.class, UpdateReboots.class);
    private static final EnumMapping<Ending, UpdateEnding> ENDINGS =
            new EnumMapping<>(Ending.class, UpdateEnding.class);
    private static final EnumMapping<TerminalCommand.State, TerminalCommandState> STATES =
            new EnumMapping<>(TerminalCommand.State.class, TerminalCommandState.class);

    private TerminalRunCodec() {}

    public static TerminalRunRecord toProto(TerminalRun run) {
        TerminalRunRecord.Builder message = TerminalRunRecord.newBuilder()
                .setOrder(RollingUpdateCodec.toProto(run.order()))
                .setReboots(REBOOTS.toProto(run.reboots()));
        run.commands()
                .forEach(command -> message.addCommandsBuilder()
                        .setNode(command.node().value())
                        .setReboot(command.task() == RollingUpdateTask.REBOOT_COMMAND)
                        .setOfferedAt(Times.toProto(command.offeredAt()))
                        .setState(STATES.toProto(command.state()))
                        .setExitCode(command.code())
                        .setText(command.text()));
        run.ending().map(ENDINGS::toProto).ifPresent(message::setEnding);
        return message.build();
    }

    /**
     * Reads a run.
     *
     * @throws IllegalArgumentException if a node's name is invalid, or the kind of reboots or a command's state is missing
     */
    public static TerminalRun fromProto(TerminalRunRecord message) {
        return new TerminalRun(
                RollingUpdateCodec.fromProto(message.getOrder()),
                REBOOTS.fromProto(message.getReboots()),
                message.getCommandsList().stream()
                        .map(TerminalRunCodec::fromProto)
                        .toList(),
                ENDINGS.find(message.getEnding()));
    }

    private static TerminalCommand fromProto(TerminalCommandRecord message) {
        return new TerminalCommand(
                new NodeId(message.getNode()),
                message.getReboot() ? RollingUpdateTask.REBOOT_COMMAND : RollingUpdateTask.COMMAND,
                Times.fromProto(message.getOfferedAt()),
                STATES.fromProto(message.getState()),
                message.getExitCode(),
                message.getText());
    }
}
