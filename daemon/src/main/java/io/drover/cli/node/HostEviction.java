package io.drover.cli.node;

import io.drover.cli.command.AgentFile;
import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.RootCommand;
import io.drover.cli.setup.LeaveMarks;
import io.drover.client.AgentAddress;
import io.drover.client.AgentList;
import io.drover.client.ClusterClient;
import io.drover.platform.files.PrivateFiles;
import io.drover.platform.files.SmallFiles;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.PlanEvictionResponse;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import io.drover.tls.CertificateLedger;
import io.drover.tls.CertifiedKey;
import io.drover.tls.TlsFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** {@code drover node leave --for-good}. It calls the other agents with this node's keys, because its own agent ends. */
final class HostEviction {
    private final BaseCommand command;
    private final RootCommand program;
    private final AgentFile file;
    private final LeaveMarks marks;
    private final String name;

    /**
     * Checks this host.
     *
     * @throws CommandException if it cannot leave
     */
    HostEviction(BaseCommand command, AgentFile file) {
        Path data = file.content().dataDirectory();
        this.command = command;
        this.program = command.program();
        this.file = file;
        this.marks = new LeaveMarks(data);
        this.name = file.content()
                .node()
                .filter(found -> Files.isWritable(data))
                .orElseThrow(() -> CommandException.of(
                        ExitCode.USAGE,
                        "this host was not evicted",
                        data + " contains no node data, or this account cannot write there",
                        "run this on the node's host, as an administrator"));
        if (file.content().hasFixedServer()) {
            throw refused(
                    "its ZooKeeper server is a fixed member of the ensemble",
                    "add zookeeper.embedded.replaceAfter to " + file.file() + ", and restart the agent");
        }
    }

    ExitCode run(boolean isDryRun, Duration limit) {
        AgentList own = file.agent(program.surroundings().clock());
        boolean isOver = Files.exists(marks.left()) && !Files.exists(marks.leaving());
        List<String> others = isOver ? List.of() : others(own);
        String origin = "the other nodes of " + name;
        List<AgentAddress> addresses =
                others.stream().map(each -> AgentAddress.parse(each, origin)).toList();
        try (ClusterClient client = program.client(new AgentList(addresses, origin, own.credentials()))) {
            PlanEvictionResponse plan =
                    isOver ? PlanEvictionResponse.getDefaultInstance() : NodeRemoval.ask(client, name, true);
            NodeRemoval removal = new NodeRemoval(command, client, plan, limit);
            if (!isOver) {
                plan(removal, others);
            }
            if (!removal.carryOut(isDryRun)) {
                return ExitCode.FAILED;
            }
            program.printer()
                    .print(
                            removal::effects,
                            () -> isDryRun && !isOver
                                    ? List.of()
                                    : List.of(name + " was evicted; uninstall Drover here, or disable its services"));
            return ExitCode.DONE;
        }
    }

    private List<String> others(AgentList own) {
        if (Files.exists(marks.leaving())) {
            try {
                return SmallFiles.lines(marks.leaving());
            } catch (IOException e) {
                throw refused(e.toString(), "run this command again under the account that started the eviction");
            }
        }
        try (ClusterClient client = program.client(own)) {
            List<String> others = client.status().getNodesList().stream()
                    .filter(node -> !node.getName().equals(name)
                            && !node.getWitness()
                            && !node.getGrpcAddress().isEmpty())
                    .map(NodeStatus::getGrpcAddress)
                    .toList();
            if (others.isEmpty()) {
                throw refused("no other host is running", "start or add another host first");
            }
            return others;
        }
    }

    private void plan(NodeRemoval removal, List<String> others) {
        removal.node().ifPresent(node -> {
            removal.planDrain(node);
            removal.planVote();
            removal.plan("hand over the node's ZooKeeper server, if any, and stop its agent", () -> {
                removal.awaitNoVote();
                removal.notePause();
                PrivateFiles.write(marks.leaving(), String.join("\n", others));
                removal.awaitDown("the node's agent is still running; ZooKeeper may have no quorum without this node");
                PrivateFiles.write(marks.left(), "");
                removal.awaitNoVms();
            });
            removal.planRemoval(node);
        });
        file.content().tls().ifPresent(tls -> planKeys(removal, tls));
        removal.plan("record the eviction on this host", () -> {
            PrivateFiles.write(marks.left(), "");
            Files.deleteIfExists(marks.leaving());
        });
    }

    /** The node's own certificate comes last, because no call succeeds after that. */
    private void planKeys(NodeRemoval removal, TlsFolder tls) {
        if (Files.exists(tls.secretKeys())) {
            removal.plan("delete this host's keys to the stored secrets", () -> Files.delete(tls.secretKeys()));
        }
        if (Files.exists(tls.authority())) {
            removal.plan("delete this host's copy of the cluster's certificate authority", () -> {
                Files.deleteIfExists(tls.nextAuthority());
                Files.delete(tls.authority());
            });
        }
        removal.planAdministratorRevocation();
        if (!removal.planAgentRevocation()) {
            removal.plan(
                    "revoke the certificate in " + tls.identity(),
                    () -> removal.revoke(CertificateLedger.serialOf(
                            CertifiedKey.read(tls.identity()).certificate())));
        }
    }

    private CommandException refused(String why, String remedy) {
        return CommandException.of(ExitCode.REFUSED, "node " + name + " was not evicted", why, remedy);
    }
}
