package io.drover.cli.node;

import io.drover.cli.command.AgentFile;
import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.Quiet;
import io.drover.cli.command.RequiredPath;
import io.drover.client.ClusterClient;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import io.drover.proto.v1.HostServiceGrpc;
import io.drover.proto.v1.LeaveRequest;
import io.drover.proto.v1.LeaveResponse;
import io.drover.shell.CommandException;
import io.drover.shell.Durations;
import io.drover.shell.ExitCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code drover node leave}. */
@Command(
        name = "leave",
        description = {
            "Prepares this host for a shutdown, or evicts it with --for-good."
                    + " Shutdown scripts use this command to notify the local agent and wait until the"
                    + " host is drained and has handed over its vote and its ZooKeeper server.",
            "Exit code 0: the host is drained; 5: VMs remain at the time limit; 6: the agent" + " is unreachable."
        })
final class NodeLeaveCommand extends BaseCommand {
    private static final Duration ASK_EVERY = Duration.ofMillis(500);

    /** An agent that has been silent this long is unlikely to return soon. */
    private static final Duration SILENCE = Duration.ofSeconds(20);

    @Option(
            names = "--config",
            required = true,
            paramLabel = "FILE",
            description = "The configuration file of this host's agent.")
    private @Nullable Path config;

    @Option(
            names = "--limit",
            paramLabel = "DURATION",
            converter = Durations.class,
            description = "The maximum time to wait. Default: 10m.")
    private Duration limit = Duration.ofMinutes(10);

    @Option(names = "--stay", description = "Return the node to service after a cancelled shutdown.")
    private boolean stay;

    @Option(
            names = "--for-good",
            description = "Evict this node: drain it, hand over its vote and its ZooKeeper server, stop its"
                    + " agent, remove it from the cluster and revoke its certificates."
                    + " Safe to run again after an interruption.")
    private boolean forGood;

    @Option(names = "--dry-run", description = "With --for-good: show what would be done, without changing anything.")
    private boolean dryRun;

    @Override
    protected ExitCode run() {
        Quiet.libraries(program().surroundings());
        if (forGood ? stay : dryRun) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    forGood ? "--stay cannot be combined with --for-good" : "--dry-run needs --for-good",
                    "",
                    "drover node leave --help");
        } else if (forGood) {
            return new HostEviction(this, AgentFile.read(RequiredPath.of(config))).run(dryRun, limit);
        }
        try (ClusterClient client = program()
                .client(AgentFile.read(RequiredPath.of(config))
                        .agent(program().surroundings().clock()))) {
            return stay ? stay(client) : leave(client);
        }
    }

    private ExitCode stay(ClusterClient client) {
        LeaveResponse answer = ask(client);
        program().note(answer.getNode() + " is in service again");
        return ExitCode.DONE;
    }

    private ExitCode leave(ClusterClient client) {
        Deadline end = MonotonicClock.SYSTEM.in(limit);
        Deadline silence = MonotonicClock.SYSTEM.in(SILENCE);
        LeaveResponse last = LeaveResponse.getDefaultInstance();
        while (true) {
            Optional<LeaveResponse> answer = tryAsk(client, silence);
            if (answer.isPresent()) {
                silence = MonotonicClock.SYSTEM.in(SILENCE);
                tellChange(last, answer.get());
                last = answer.get();
                if (last.getVmsCount() == 0 && last.getNoted()) {
                    program().note(last.getNode() + ": the host is drained");
                    return ExitCode.DONE;
                }
            }
            if (end.isOver()) {
                throw tooLate(last);
            }
            pause();
        }
    }

    /** Tolerates an agent that is restarting. */
    private Optional<LeaveResponse> tryAsk(ClusterClient client, Deadline silence) {
        try {
            return Optional.of(ask(client));
        } catch (CommandException e) {
            if (e.code() != ExitCode.UNREACHABLE || silence.isOver()) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private void tellChange(LeaveResponse before, LeaveResponse now) {
        if (now.getVmsCount() > 0 && !now.getVmsList().equals(before.getVmsList())) {
            program().note(now.getNode() + ": " + now.getVmsCount() + " left: " + String.join(", ", now.getVmsList()));
        }
    }

    private CommandException tooLate(LeaveResponse last) {
        String why = last.getVmsCount() > 0
                ? "VMs still on this host: " + String.join(", ", last.getVmsList())
                : "no coordinator has recorded the shutdown, or the other nodes still need this one for quorum";
        boolean isHeard = !last.getNode().isEmpty();
        return CommandException.of(
                ExitCode.DEADLINE,
                (isHeard ? last.getNode() : "this host") + " is not drained after " + limit.toSeconds() + " s",
                isHeard ? why : "its agent has not answered",
                "drover status");
    }

    private LeaveResponse ask(ClusterClient client) {
        LeaveRequest request = LeaveRequest.newBuilder().setStays(stay).build();
        // Only this host's agent is called, but the usual client rules apply.
        return client.write(stub -> HostServiceGrpc.newBlockingStub(stub.getChannel())
                .withDeadline(stub.getCallOptions().getDeadline())
                .leave(request));
    }

    private static void pause() {
        if (!MonotonicClock.SYSTEM.sleep(ASK_EVERY)) {
            throw CommandException.of(ExitCode.FAILED, "interrupted; the node keeps draining", "");
        }
    }
}
