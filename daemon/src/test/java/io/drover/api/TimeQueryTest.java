package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestException;
import io.drover.platform.json.JsonMessages;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.ParseTimeRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Uses the JSON that PowerShell and the web UI send. */
class TimeQueryTest {
    private static CompletableFuture<JsonNode> ask(String json) {
        ParseTimeRequest.Builder request = ParseTimeRequest.newBuilder();
        JsonMessages.merge(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), request);
        return TimeQuery.answer(request.build(), Instant.parse("2027-01-05T16:57:00Z"))
                .thenApply(ProtoJson::tree);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'text':'02:00','kind':'Future','timeZone':'Central Standard Time'}   | 2027-01-06T08:00:00Z
            {'text':'4am','kind':'Future','after':'2027-01-09T22:00:00.0000000Z'} | 2027-01-10T04:00:00Z
            {'text':'02:00','kind':'Past','timeZone':'UTC+00:00'}                 | 2027-01-05T02:00:00Z
            """)
    void aTimeIsParsedInTheClientsZone(String json, Instant expected) {
        JsonNode answer = ask(json).join();

        assertThat(Instant.parse(answer.path("time").asString())).isEqualTo(expected);
        assertThat(answer.path("now").asBoolean()).isFalse();
    }

    @Test
    void nowAndDurationsHaveTheirOwnFields() {
        assertThat(ask("{'text':'now','kind':'Future'}").join().path("now").asBoolean())
                .isTrue();
        assertThat(ask("{'text':'2h','kind':'Duration'}")
                        .join()
                        .path("duration")
                        .asInt())
                .isEqualTo(7200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{'text':'today 2am','kind':'Future'}",
                "{'text':'2am','timeZone':'Mars'}",
                "{'text':'30','kind':'Duration'}"
            })
    void aMistakeIsAUsageError(String json) {
        assertThat(ask(json))
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .havingCause()
                .isInstanceOfSatisfying(
                        RequestException.class,
                        e -> assertThat(e.problem().kind()).isEqualTo(ErrorKind.USAGE));
    }
}
