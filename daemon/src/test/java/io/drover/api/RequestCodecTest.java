package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.proto.v1.RequestContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestCodecTest {
    @ParameterizedTest
    @CsvSource({"ada, ada", "'', unknown", "drover, drover (user)"})
    void noCallerIsTakenForTheCluster(String caller, String actor) {
        RequestContext context = RequestContext.newBuilder().setActor(caller).build();

        assertThat(RequestCodec.context(context).actor()).isEqualTo(actor);
    }
}
