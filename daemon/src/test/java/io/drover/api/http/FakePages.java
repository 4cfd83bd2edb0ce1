package io.drover.api.http;

import io.drover.proto.v1.GetStatusResponse;
import io.grpc.Channel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/** Pages whose content a test sets. */
final class FakePages implements Pages {
    final CountDownLatch release = new CountDownLatch(1);
    final AtomicInteger waiting = new AtomicInteger();
    volatile Condition alive = new Condition(true, "turning");
    volatile Condition ready = new Condition(true, "joined");
    volatile String failure = "";
    volatile boolean blocking;
    volatile String status = "{\"cluster\":\"größe\"}";

    volatile GetStatusResponse whole = GetStatusResponse.getDefaultInstance();
    volatile Channel agent;

    @Override
    public GetStatusResponse status() {
        return whole;
    }

    @Override
    public Channel agent() {
        return agent;
    }

    @Override
    public String metrics() {
        return "drover_epoch 1\n";
    }

    @Override
    public byte[] operationsJson(Query query) {
        return ("operations " + query).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public byte[] eventsJson(Query query) {
        return ("events " + query).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public byte[] statusJson(Query query) {
        if (!failure.isEmpty()) {
            throw new IllegalStateException(failure);
        }
        if (blocking) {
            waiting.incrementAndGet();
            try {
                release.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        return status.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public Condition alive() {
        return alive;
    }

    @Override
    public Condition ready() {
        return ready;
    }
}
