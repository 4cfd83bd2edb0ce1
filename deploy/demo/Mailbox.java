import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Locale;

/** A mail server on loopback for deploy/quickstart. It prints its port, and then the subject of each message. */
final class Mailbox {
    public static void main(String[] arguments) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"))) {
            System.out.println(server.getLocalPort());
            while (true) {
                Socket client = server.accept();
                new Thread(() -> serve(client)).start();
            }
        }
    }

    private static void serve(Socket client) {
        try (client) {
            BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
            PrintWriter out = new PrintWriter(client.getOutputStream(), true, UTF_8);
            out.format("220 ready\r\n");
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                String command = line.toUpperCase(Locale.ROOT);
                if (command.equals("DATA")) {
                    out.format("354 go on\r\n");
                    printSubject(in);
                }
                out.format(command.equals("QUIT") ? "221 bye\r\n" : "250 ok\r\n");
            }
        } catch (IOException e) {
            System.err.println("a sender has gone: " + e.getMessage());
        }
    }

    private static void printSubject(BufferedReader in) throws IOException {
        StringBuilder message = new StringBuilder();
        for (String line = in.readLine(); line != null && !line.equals("."); line = in.readLine()) {
            // A long header continues on lines that begin with a blank.
            message.append(line.startsWith(" ") ? "" : "\n").append(line);
        }
        message.toString()
                .lines()
                .filter(line -> line.startsWith("Subject: "))
                .findFirst()
                .ifPresent(line -> System.out.println(line.substring("Subject: ".length())));
    }
}
