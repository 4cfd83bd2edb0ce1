package io.drover.hyperv.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DomainControllersTest {
    private static final int HEADER = 12;

    @Test
    void theyAreReadFromTheServiceRecordsOfTheDomain() throws Exception {
        try (DatagramSocket server = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            server.setSoTimeout(30_000);
            CompletableFuture<List<String>> found = CompletableFuture.supplyAsync(
                    () -> DomainControllers.of("corp.example", "dns://127.0.0.1:" + server.getLocalPort()),
                    Thread::startVirtualThread);
            DatagramPacket question = new DatagramPacket(new byte[512], 512);
            server.receive(question);
            assertThat(new String(question.getData(), StandardCharsets.US_ASCII))
                    .contains("\11_kerberos\4_tcp\4corp\7example");

            ByteBuffer answer = ByteBuffer.allocate(512).put(question.getData(), 0, question.getLength());
            answer.putShort(2, (short) 0x8180).putShort(6, (short) 2);
            addRecord(answer, "\3dc2\4corp\7example\0");
            addRecord(answer, "\3dc1\4corp\7example\0");
            server.send(new DatagramPacket(answer.array(), answer.position(), question.getSocketAddress()));

            assertThat(found.get(30, TimeUnit.SECONDS)).containsExactly("dc1.corp.example", "dc2.corp.example");
        }
    }

    /** Adds an SRV record (RFC 2782) for the name of the question. */
    private static void addRecord(ByteBuffer answer, String target) {
        answer.putShort((short) (0xc000 + HEADER))
                .putShort((short) 33)
                .putShort((short) 1)
                .putInt(600);
        answer.putShort((short) (6 + target.length()))
                .putShort((short) 0)
                .putShort((short) 100)
                .putShort((short) 88);
        answer.put(target.getBytes(StandardCharsets.US_ASCII));
    }
}
