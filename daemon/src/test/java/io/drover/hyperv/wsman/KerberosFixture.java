package io.drover.hyperv.wsman;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.tls.SelfSigned;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** Starts a KDC and the probe processes. The KDC is held in static fields, so only one class may extend this. */
abstract class KerberosFixture {
    static final String CLIENT = "drover@" + Kdc.REALM;
    static final String SERVICE = "HTTP/hv1.drover.test@" + Kdc.REALM;

    @TempDir
    static Path folder;

    static Kdc kdc;
    static Path clientKeytab;
    static Path serviceKeytab;
    private static Path store;
    private static Path hosts;

    private final List<Probe> probes = new ArrayList<>();

    @BeforeAll
    static void realm() throws Exception {
        kdc = Kdc.start(folder);
        kdc.add(CLIENT);
        kdc.add(SERVICE);
        clientKeytab = kdc.keytab(CLIENT, "client.keytab");
        serviceKeytab = kdc.keytab(SERVICE, "service.keytab");
        List<String> names = List.of("hv1.drover.test", "hv2.drover.test", "hv3.drover.test", "hv4.drover.test");
        hosts = Files.write(
                folder.resolve("hosts"),
                Stream.concat(names.stream(), Stream.of("localhost"))
                        .map(each -> "127.0.0.1 " + each)
                        .toList());
        SelfSigned.of(folder, names.stream().map(each -> "dns:" + each).collect(Collectors.joining(",")));
        try (Stream<Path> found = Files.walk(folder)) {
            store = found.filter(each -> each.endsWith("store.p12")).findFirst().orElseThrow();
        }
    }

    @AfterAll
    static void end() throws InterruptedException {
        kdc.stop();
    }

    @AfterEach
    void endProbes() throws InterruptedException, IOException {
        for (Probe each : probes) {
            each.end();
        }
    }

    static int ticketsGiven() throws IOException {
        return Files.readString(folder.resolve("kdc.log")).split("ISSUE", -1).length;
    }

    static Path nativeLibrary() throws IOException {
        try (Stream<Path> found =
                Files.find(Path.of("/usr/lib"), 2, (path, attributes) -> path.endsWith("libgssapi_krb5.so.2"))) {
            return found.findFirst().orElseThrow();
        }
    }

    static List<String> keytab(String principal, Path file) {
        return List.of("keytab", principal, file.toString());
    }

    Probe probe(String name, List<String> ticket, String service, Path serviceKeytab, String mode) throws IOException {
        return probe(List.of(), folder.resolve("no-such"), name, ticket, service, serviceKeytab, mode);
    }

    Probe probe(
            List<String> flags,
            Path cache,
            String name,
            List<String> ticket,
            String service,
            Path serviceKeytab,
            String mode)
            throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(flags);
        command.addAll(List.of(
                "-XX:TieredStopAtLevel=1",
                "-Djava.security.krb5.conf=" + kdc.krb5Conf(),
                "-Djdk.net.hosts.file=" + hosts,
                "-Duser.language=ja",
                "-cp",
                System.getProperty("java.class.path"),
                KerberosProbe.class.getName(),
                name));
        command.addAll(ticket);
        command.addAll(List.of(service, serviceKeytab.toString(), store.toString(), mode));
        Probe probe = new Probe(
                command,
                Map.of(
                        "KRB5_CONFIG", kdc.krb5Conf().toString(),
                        "KRB5CCNAME", "FILE:" + cache,
                        "KRB5_KTNAME", "FILE:" + serviceKeytab));
        probes.add(probe);
        return probe;
    }

    /** The other process. */
    static final class Probe {
        private final Process process;
        private final BufferedReader out;
        private final Writer in;

        Probe(List<String> command, Map<String, String> environment) throws IOException {
            ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
            builder.environment().putAll(environment);
            process = builder.start();
            out = process.inputReader(StandardCharsets.UTF_8);
            in = process.outputWriter(StandardCharsets.UTF_8);
            assertThat(out.readLine()).isEqualTo("ready");
        }

        String call(String within) throws IOException {
            in.write(within + "\n");
            in.flush();
            return String.valueOf(out.readLine());
        }

        void end() throws IOException, InterruptedException {
            in.close();
            process.waitFor();
        }
    }
}
