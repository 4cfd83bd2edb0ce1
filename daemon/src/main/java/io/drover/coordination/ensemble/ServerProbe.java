package io.drover.coordination.ensemble;

import io.drover.config.ZooKeeperConfig.ServerAddress;
import io.drover.coordination.zookeeper.ServerList;
import io.drover.tls.AccessRole;
import io.drover.tls.NodeTls;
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
        Map<K, CompletableFuture<String>> answers = new LinkedHashMap<>();
        servers.forEach((key, address) -> answers.put(
                key,
                CompletableFuture.supplyAsync(
                        () -> ask(address, "conf"), task -> new Thread(task, "drover-zookeeper-probe").start())));
        Map<K, ServerList> found = new LinkedHashMap<>();
        answers.forEach((key, answer) -> {
            if (!answer.join().isEmpty()) {
                found.put(key, ServerList.parse(answer.join()));
            }
        });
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
