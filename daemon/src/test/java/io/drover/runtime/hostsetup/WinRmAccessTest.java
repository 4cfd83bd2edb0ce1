package io.drover.runtime.hostsetup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.drover.cli.command.HostLogin;
import io.drover.config.HypervisorConfig.Hyperv.Login;
import io.drover.hyperv.administration.HostReader;
import io.drover.hyperv.calls.ReadAhead;
import io.drover.hyperv.wsman.CimException;
import io.drover.model.report.HostReading.Gap;
import io.drover.model.report.HostReading.Part;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(
        value = OS.WINDOWS,
        disabledReason = "A password over HTTP means Negotiate there, and these hosts have Basic.")
class WinRmAccessTest {
    private static final String IDENTIFIED = """
            <s:Envelope xmlns:s="http://www.w3.org/2003/05/soap-envelope"><s:Body>
            <IdentifyResponse xmlns="http://schemas.dmtf.org/wbem/wsman/identity/1/wsmanidentity.xsd"/>
            </s:Body></s:Envelope>""";

    private final List<AutoCloseable> opened = new ArrayList<>();

    /** The credentials that all hosts have been sent. */
    private final List<String> tried = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    private static WinRmAccess access(Login login) {
        return new WinRmAccess(new HostLogin(login, Optional.empty()), Duration.ofMinutes(1));
    }

    private static WinRmAccess withPassword(String password) {
        return access(new Login.Account("admin", password, true));
    }

    private URI host(String challenge, String password) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> serve(exchange, challenge, password));
        server.start();
        opened.add(() -> server.stop(0));
        return at(server.getAddress().getPort());
    }

    private void serve(HttpExchange exchange, String challenge, String password) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            Optional<String> given = Optional.ofNullable(
                            exchange.getRequestHeaders().getFirst("Authorization"))
                    .map(header -> new String(Base64.getDecoder().decode(header.split(" ", 2)[1]), UTF_8));
            given.ifPresent(tried::add);
            if (given.equals(Optional.of("admin:" + password))) {
                exchange.sendResponseHeaders(200, IDENTIFIED.length());
                exchange.getResponseBody().write(IDENTIFIED.getBytes(UTF_8));
            } else {
                exchange.getResponseHeaders().add("WWW-Authenticate", challenge);
                exchange.sendResponseHeaders(401, -1);
            }
        }
    }

    /** Returns a port that refuses connections, and that no other test can take. */
    private URI closedPort() throws IOException {
        Socket holder = new Socket();
        opened.add(holder);
        holder.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        return at(holder.getLocalPort());
    }

    private static URI at(int port) {
        return URI.create("http://localhost:" + port + "/wsman");
    }

    private static String outcome(WinRmAccess access, URI... addresses) {
        try {
            return access.reach(List.of(addresses)).address().toString();
        } catch (CimException e) {
            Gap gap = HostReader.gap(Part.HOST, e);
            return gap.why() + "; " + gap.remedy();
        }
    }

    private static String ports(List<URI> addresses) {
        return addresses.stream()
                .map(each -> each.getScheme() + ":" + each.getPort())
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "hv1, http:5985 https:5986, https:5986",
        "hv1:5985, http:5985, https:5985",
        "hv1:5986, https:5986, https:5986",
        "hv1:443, https:443, https:443",
        "https://hv1, https:5986, https:5986",
        "http://hv1, http:5985, http:5985",
        "http://hv1:80/wsman, http:80, http:80"
    })
    void anAddressMeansThesePorts(String given, String withoutOptions, String withCertificates) {
        HostLogin trusting = new HostLogin(new Login.OwnTickets(), Optional.of(Path.of("ca.pem")));

        assertThat(ports(access(new Login.OwnTickets()).addresses(given))).isEqualTo(withoutOptions);
        assertThat(ports(new WinRmAccess(trusting, Duration.ZERO).addresses(given)))
                .isEqualTo(withCertificates);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://hv1", "hv1:5985", "localhost:5985"})
    void withoutWindowsAPasswordNeedsHttps(String given) {
        assertThat(ports(withPassword("secret").addresses("hv1"))).isEqualTo("https:5986");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> withPassword("secret").addresses(given))
                .withMessageContaining("only Windows");
    }

    @Test
    void theFirstPortThatOffersTheLoginIsTaken() throws IOException {
        URI basic = host("Basic realm=\"WSMAN\"", "secret");
        URI negotiate = host("Negotiate, Kerberos", "");

        assertThat(outcome(access(new Login.OwnTickets()), closedPort(), basic, negotiate))
                .isEqualTo(negotiate.toString());
        assertThat(outcome(withPassword("secret"), negotiate, basic)).isEqualTo(basic.toString());
        assertThat(tried).containsExactly("admin:secret");
    }

    @Test
    void aPortThatNamesNoLoginIsTried() throws IOException {
        URI silent = host("", "secret");

        assertThat(outcome(withPassword("secret"), silent)).isEqualTo(silent.toString());
    }

    @Test
    void aFailureNamesWhatThePortsHaveSaid() throws IOException {
        URI one = closedPort();
        URI other = closedPort();

        assertThat(outcome(withPassword("secret"), one, other))
                .contains("Connection refused (port " + one.getPort() + " and port " + other.getPort() + ")");
        assertThat(outcome(withPassword("secret"), one, host("Negotiate, Kerberos", "")))
                .contains("does not allow Basic authentication, only Negotiate and Kerberos");
        assertThat(tried).isEmpty();
    }

    @Test
    void aWrongPasswordIsTriedOnceInAll() throws IOException {
        WinRmAccess access = withPassword("typo");

        List<Supplier<String>> outcomes = Stream.of(
                        host("Basic", "secret"), host("Basic", "secret"), host("Basic", "secret"))
                .map(host -> ReadAhead.of(() -> outcome(access, host)))
                .toList();

        assertThat(outcomes.stream().map(Supplier::get))
                .allMatch(text -> text.startsWith("the login failed") && !text.contains("typo"))
                .filteredOn(text -> text.contains("it was not tried here"))
                .hasSize(2);
        assertThat(tried).containsExactly("admin:typo");
    }

    @Test
    void aHostWithAnotherPasswordStopsNoOtherOnceOneHasTakenIt() throws IOException {
        WinRmAccess access = withPassword("secret");
        URI same = host("Basic", "secret");

        assertThat(outcome(access, same)).isEqualTo(same.toString());
        assertThat(outcome(access, host("Basic", "other"))).contains("HTTP 401");
        assertThat(outcome(access, same)).isEqualTo(same.toString());
        assertThat(tried).hasSize(3);
    }
}
