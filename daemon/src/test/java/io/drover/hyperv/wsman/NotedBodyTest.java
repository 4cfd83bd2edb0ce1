package io.drover.hyperv.wsman;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Flow;
import org.junit.jupiter.api.Test;

class NotedBodyTest {
    private final NotedBody body = new NotedBody("start");
    private final List<ByteBuffer> sent = new ArrayList<>();

    @Test
    void aWithdrawnBodyIsNeverSent() {
        assertThat(body.withdraw()).isTrue();
        body.subscribe(new Wire());
        assertThat(sent).isEmpty();
    }

    @Test
    void aSentBodyCannotBeWithdrawn() {
        body.subscribe(new Wire());
        assertThat(sent).hasSize(1);
        assertThat(body.withdraw()).isFalse();
    }

    private final class Wire implements Flow.Subscriber<ByteBuffer> {
        @Override
        public void onSubscribe(Flow.Subscription source) {
            source.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(ByteBuffer bytes) {
            sent.add(bytes);
        }

        @Override
        public void onError(Throwable failure) {
            throw new AssertionError(failure);
        }

        @Override
        public void onComplete() {}
    }
}
