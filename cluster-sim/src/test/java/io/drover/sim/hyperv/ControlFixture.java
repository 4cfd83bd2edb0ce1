package io.drover.sim.hyperv;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Three hosts with one VM each, and their control endpoint. */
abstract class ControlFixture extends HostsFixture {
    private final HttpClient client = HttpClient.newHttpClient();
    private ControlEndpoint control;

    @Override
    EmulatedHostsSettings settings() {
        return EmulatedHostsSettingsBuilder.builder(super.settings().of(3, 3))
                .tickEvery(Duration.ofSeconds(1))
                .build();
    }

    @BeforeEach
    void open() throws IOException {
        control = new ControlEndpoint(hosts, 0);
    }

    @AfterEach
    void closeControl() {
        control.close();
    }

    HttpResponse<String> send(String method, String request) throws Exception {
        HttpRequest call = HttpRequest.newBuilder(control.address().resolve(request))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        return client.send(call, HttpResponse.BodyHandlers.ofString());
    }

    void post(String... requests) throws Exception {
        for (String request : requests) {
            assertThat(send("POST", request).body()).as(request).isEqualTo("done\n");
        }
    }

    String get(String report) throws Exception {
        return send("GET", report).body();
    }
}
