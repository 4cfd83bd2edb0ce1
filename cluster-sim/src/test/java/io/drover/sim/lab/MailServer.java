package io.drover.sim.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.drover.fencing.redfish.FakeRedfish;
import io.drover.tls.AccessRole;
import io.drover.tls.Pem;
import io.drover.tls.TestPki;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;

/**
 * An SMTP server with TLS on loopback, which requires the password of {@link FakeRedfish}. Its refusal quotes a wrong
 * one, as a careless server might. Thread-safe.
 */
final class MailServer implements AutoCloseable {
    private final List<String> mails = new CopyOnWriteArrayList<>();
    private final String authority;
    private final ServerSocket server;

    MailServer(TestPki pki) throws IOException, GeneralSecurityException {
        authority = Pem.format(pki.authority().root().chain());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(new KeyManager[] {pki.keys("mail", AccessRole.AGENT).keyManager()}, null, null);
        server = tls.getServerSocketFactory().createServerSocket(0, 0, InetAddress.getLoopbackAddress());
        Thread.startVirtualThread(this::accept);
    }

    private void accept() {
        try {
            while (true) {
                Socket client = server.accept();
                Thread.startVirtualThread(() -> serve(client));
            }
        } catch (IOException _) {
            // The server is closed.
        }
    }

    private void serve(Socket client) {
        try (client) {
            BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
            OutputStream out = client.getOutputStream();
            boolean isLoggedIn = false;
            reply(out, "220 test");
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (line.startsWith("EHLO")) {
                    reply(out, "250-test\r\n250 AUTH PLAIN");
                } else if (line.startsWith("AUTH")) {
                    String login = new String(Base64.getDecoder().decode(line.split(" ", -1)[2]), UTF_8);
                    String password = login.split("\0", -1)[2];
                    isLoggedIn = password.equals(FakeRedfish.PASSWORD);
                    reply(out, isLoggedIn ? "235 ok" : "535 " + password + " is wrong");
                } else if (isLoggedIn && line.equals("DATA")) {
                    reply(out, "354 go on");
                    mails.add(in.lines().takeWhile(text -> !text.equals(".")).collect(Collectors.joining("\n")));
                    reply(out, "250 ok");
                } else {
                    reply(out, isLoggedIn ? "250 ok" : "530 log in first");
                }
            }
        } catch (IOException | UncheckedIOException _) {
            // The sender has gone.
        }
    }

    private static void reply(OutputStream out, String text) throws IOException {
        out.write((text + "\r\n").getBytes(UTF_8));
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    /** Returns the CA of its certificate, as PEM. */
    String authority() {
        return authority;
    }

    /** Returns each mail with its headers. */
    List<String> mails() {
        return List.copyOf(mails);
    }

    static String subjectOf(String mail) {
        return mail.replaceAll("\n(?=[ \t])", "")
                .lines()
                .filter(line -> line.startsWith("Subject: "))
                .findFirst()
                .orElseThrow();
    }

    void clear() {
        mails.clear();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
