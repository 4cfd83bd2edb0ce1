package io.drover.sim.hyperv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.cli.Drover;
import io.drover.hyperv.wsman.Kdc;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Commands against hosts that have only HTTP, with the tickets of a real KDC. Their messages are decrypted by the
 * emulator, or by a front with MIT's library and pywinrm.
 */
@Tag("integration")
@Tag("extended")
class EncryptedWinRmTest {
    private static final String CLIENT = "drover@" + Kdc.REALM;

    /** The session keys of hv1, hv2 and hv3. */
    private static final List<String> KEY_TYPES =
            List.of("aes128-cts-hmac-sha1-96", "aes256-cts-hmac-sha1-96", "aes256-cts-hmac-sha384-192");

    private static final List<Process> FRONTS = new CopyOnWriteArrayList<>();

    @TempDir
    static Path folder;

    private static Kdc kdc;
    private static Path keytab;
    private static Path hostKeys;
    private static Path tickets;
    private static Path names;

    /** Hosts that take Basic, for the fronts. */
    private static EmulatedHosts behind;

    private record Ended(int code, String out, String err) {
        JsonNode json() throws IOException {
            return new ObjectMapper().readTree(out);
        }

        List<String> notChecked() throws IOException {
            return json().get("notChecked").findValuesAsString("text");
        }
    }

    private record Front(String host, Path log) {
        String address() throws IOException {
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> Files.readString(log).contains("\n"));
            assertThat(lines().getFirst()).as(Files.readString(log)).startsWith("listening ");
            return "http://" + host + ":" + lines().getFirst().substring("listening ".length());
        }

        List<String> lines() throws IOException {
            return Files.readAllLines(log);
        }
    }

    @BeforeAll
    static void start() throws Exception {
        kdc = Kdc.start(Files.createDirectory(folder.resolve("kdc")));
        kdc.add(CLIENT);
        keytab = kdc.keytab(CLIENT, "client.keytab");
        tickets = kdc.kinit(CLIENT, keytab, "1h", "tickets");
        for (int number = 1; number <= KEY_TYPES.size(); number++) {
            kdc.add("HTTP/" + name(number));
            kdc.kadmin("setstr HTTP/" + name(number) + " session_enctypes " + KEY_TYPES.get(number - 1));
            hostKeys = kdc.keytab("HTTP/" + name(number), "hosts.keytab");
        }
        behind = EmulatedHosts.start(settings("behind").build());
        names = Files.writeString(
                folder.resolve("names"),
                IntStream.rangeClosed(1, 4)
                        .mapToObj(number -> "127.0.0.1 " + name(number) + "\n")
                        .collect(Collectors.joining()));
    }

    @AfterAll
    static void end() throws Exception {
        FRONTS.forEach(Process::destroy);
        behind.close();
        kdc.stop();
    }

    private static String name(int number) {
        return "hv" + number + "." + EmulatedHosts.DOMAIN;
    }

    private static EmulatedHostsSettingsBuilder settings(String name) {
        return EmulatedHostsSettingsBuilder.builder(
                        EmulatedHostsSettings.usual(folder.resolve(name)).of(3, 0))
                .tickEvery(Duration.ofSeconds(1));
    }

    /** Returns hosts that take only Kerberos and encrypted bodies, as new servers do. */
    private static EmulatedHostsSettingsBuilder unchanged(String name) {
        return settings(name).basicPassword(Optional.empty()).keytab(Optional.of(hostKeys));
    }

    private static Front front(int number, String... options) throws IOException {
        Path log = Files.createTempFile(folder, "front", ".log");
        List<String> command = new ArrayList<>(List.of(
                "../deploy/testing/winrm_front.py",
                behind.endpoint("hv" + number).toString()));
        command.addAll(List.of(options));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment()
                .putAll(Map.of(
                        "KRB5_CONFIG", kdc.krb5Conf().toString(),
                        "KRB5_KTNAME", hostKeys.toString(),
                        "KRB5RCACHEDIR", folder.toString()));
        FRONTS.add(builder.start());
        return new Front(name(number), log);
    }

    private static Ended drover(Path names, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djava.security.krb5.conf=" + kdc.krb5Conf(),
                "-Djdk.net.hosts.file=" + names,
                Drover.class.getName(),
                "-o=json"));
        command.addAll(List.of(arguments));
        Path out = Files.createTempFile(folder, "drover", ".out");
        Path err = Files.createTempFile(folder, "drover", ".err");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        builder.environment().put("KRB5CCNAME", "FILE:" + tickets);
        return new Ended(builder.start().waitFor(), Files.readString(out), Files.readString(err));
    }

    @Test
    void mitsLibraryDecryptsTheMessagesOfThreeAesTypes() throws Exception {
        List<Front> fronts = List.of(front(1), front(2), front(3));

        Ended ended = drover(
                names,
                "inspect",
                fronts.get(0).address(),
                fronts.get(1).address(),
                fronts.get(2).address());

        assertThat(ended.code()).as(ended.toString()).isZero();
        assertThat(ended.json().get("hosts")).hasSize(3);
        List<String> headerBytes = List.of("60", "60", "72");
        for (int i = 0; i < fronts.size(); i++) {
            assertThat(fronts.get(i).lines())
                    .hasSizeGreaterThan(10)
                    .allMatch(line -> line.startsWith("listening ")
                            || line.equals("login " + CLIENT)
                            || line.startsWith("unsealed "))
                    .filteredOn(line -> line.startsWith("unsealed "))
                    .extracting(line -> line.split(" ", -1)[1])
                    .containsOnly(headerBytes.get(i));
            assertThat(Files.readString(folder.resolve("kdc/kdc.log")))
                    .containsPattern("ses=" + KEY_TYPES.get(i) + ".* for HTTP/" + name(i + 1));
        }
    }

    @Test
    void aClearAChangedAndAReplayedAnswerAreRefused() throws Exception {
        List<Front> fronts = List.of(front(1, "--spoil=clear"), front(2, "--spoil=change"), front(3, "--spoil=replay"));

        Ended ended = drover(
                names,
                "inspect",
                fronts.get(0).address(),
                fronts.get(1).address(),
                fronts.get(2).address(),
                "http://" + name(4) + ":" + behind.endpoint("hv1").getPort(),
                name(5));

        assertThat(ended.code()).as(ended.toString()).isEqualTo(6);
        assertThat(ended.notChecked())
                .satisfiesExactly(
                        text -> assertThat(text).contains("hv1", "the answer is refused: it is not encrypted"),
                        text -> assertThat(text).contains("hv2", "the answer is refused: it was changed on its way"),
                        text -> assertThat(text)
                                .contains("hv3", "the answer is refused: it belongs to another request"),
                        text -> assertThat(text).contains("hv4", "the login failed", "Kerberos code 7"),
                        text -> assertThat(text).contains("hv5", "its name is not known"));
        assertThat(ended.json().get("notChecked").findValuesAsString("remedy").getLast())
                .startsWith("check its name");
    }

    @Test
    void theEmulatorUnderstandsMitsLibraryAndRefusesAClearBodyAfterTheLogin() throws Exception {
        try (EmulatedHosts hosts = EmulatedHosts.start(unchanged("called").build())) {
            ProcessBuilder caller = new ProcessBuilder(
                            "../deploy/testing/winrm_caller.py",
                            name(2),
                            hosts.endpoint("hv2").getAuthority())
                    .redirectErrorStream(true);
            caller.environment()
                    .putAll(Map.of("KRB5_CONFIG", kdc.krb5Conf().toString(), "KRB5CCNAME", "FILE:" + tickets));

            assertThat(caller.start().getInputStream())
                    .asString(StandardCharsets.UTF_8)
                    .containsSubsequence("login 200", "encrypted 200", "IdentifyResponse", "clear 401");
            assertThat(hosts.calls("hv2")).isOne();
        }
    }

    @Test
    void oneNodeLeadsToTheOthersAndTheSmokeTestReadsItToo() throws Exception {
        try (EmulatedHosts hosts =
                EmulatedHosts.start(unchanged("cluster").hasOwnAddresses(true).build())) {
            hosts.formWindowsCluster(3);
            String first = hosts.endpoint("hv1").toString();

            Ended inspected = drover(hosts.writeNames(), "inspect", first, "--user=" + CLIENT, "--keytab=" + keytab);
            Ended tested = drover(hosts.writeNames(), "host", "smoke-test", first, "--output-folder=" + folder);

            assertThat(inspected.code()).as(inspected.toString()).isZero();
            assertThat(inspected.json().get("hosts")).hasSize(3);
            assertThat(tested.code()).as(tested.toString()).isZero();
            assertThat(folder.resolve("records.jsonl")).content().contains("IdentifyResponse", "Msvm_ComputerSystem");
        }
    }
}
