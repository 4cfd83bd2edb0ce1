package io.drover.zookeeper.ensemble;

import io.drover.config.ZooKeeperConfig.ServerAddress;
import io.drover.engine.ensemble.ServerCondition;
import io.drover.tls.AccessRole;
import io.drover.tls.NodeTls;
import io.drover.zookeeper.ServerList;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.SocketFactory;
import org.apache.zookeeper.server.command.FourLetterCommands;

/**
 * Asks servers how they are, with ZooKeeper's four-letter words. Methods block. Thread-safe.
 *
 * @param timeout how long a server may take to connect, and then to answer
 */
public record ServerProbe(Optional<NodeTls> tls, Duration timeout) {
    /** Returns whether a server leads or follows. One that is not a member yet follows without a vote. */
    public boolean isServing(ServerAddress address) {
        return ask(address, "srvr").contains("Mode: ");
    }

    /**
     * Asks several servers at once, and returns the membership of each that answers. It is empty for one that has no
     * majority, or is too old to tell.
     */
    <K> Map<K, ServerList> memberships(Map<K, ServerAddress> servers) {
        Map<K, ServerList> found = new LinkedHashMap<>();
        askAll(servers, "conf").forEach((key, answer) -> {
            if (!answer.isEmpty()) {
                found.put(key, ServerList.parse(answer));
            }
        });
        return found;
    }

    /** Asks several servers at once, and returns the condition of each. */
    <K> Map<K, ServerCondition> conditions(Map<K, ServerAddress> servers) {
        Map<K, ServerCondition> found = new LinkedHashMap<>();
        askAll(servers, "ruok").forEach((key, answer) -> found.put(key, conditionOf(answer)));
        return found;
    }

    private static ServerCondition conditionOf(String answer) {
        if (answer.startsWith("imok")) {
            return ServerCondition.INTACT;
        }
        // A refusal repeats the word. Anything else is not from ZooKeeper.
        return answer.startsWith("ruok") ? ServerCondition.DAMAGED : ServerCondition.SILENT;
    }

    /** Sets what the server in this process answers. A damaged one refuses {@code ruok}. */
    static void answerAs(ServerCondition condition) {
        System.setProperty(
                "zookeeper.4lw.commands.whitelist",
                "srvr,mntr,conf" + (condition == ServerCondition.INTACT ? ",ruok" : ""));
        FourLetterCommands.resetWhiteList();
    }

    private <K> Map<K, String> askAll(Map<K, ServerAddress> servers, String word) {
        Map<K, CompletableFuture<String>> answers = new LinkedHashMap<>();
        servers.forEach((key, address) -> answers.put(
                key,
                CompletableFuture.supplyAsync(
                        () -> ask(address, word), task -> new Thread(task, "drover-zookeeper-probe").start())));
        Map<K, String> found = new LinkedHashMap<>();
        answers.forEach((key, answer) -> found.put(key, answer.join()));
        return found;
    }

    private String ask(ServerAddress address, String word) {
        SocketFactory sockets = tls.filter(own -> own.mode().connectsWithTls())
                .<SocketFactory>map(own -> own.keys().context(AccessRole.AGENT).getSocketFactory())
                .orElseGet(SocketFactory::getDefault);
        try (Socket socket = sockets.createSocket()) {
            socket.connect(new InetSocketAddress(address.host(), address.clientPort()), (int) timeout.toMillis());
            socket.setSoTimeout((int) timeout.toMillis());
            socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }
}
