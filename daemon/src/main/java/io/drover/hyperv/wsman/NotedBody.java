package io.drover.hyperv.wsman;

import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.ByteBuffer;
import java.util.concurrent.Flow;

/**
 * A request body that records whether the HTTP client has asked for it, which happens only once connected. A host does
 * nothing without the body, so until then the request has had no effect.
 */
final class NotedBody implements BodyPublisher {
    private final BodyPublisher bytes;
    private boolean asked;
    private boolean isWithdrawn;

    NotedBody(String document) {
        this.bytes = BodyPublishers.ofString(document);
    }

    NotedBody(byte[] body) {
        this.bytes = BodyPublishers.ofByteArray(body);
    }

    /** Keeps the body from being sent from now on. Returns false if it may have been sent already. */
    synchronized boolean withdraw() {
        isWithdrawn = true;
        return !asked;
    }

    @Override
    public long contentLength() {
        return bytes.contentLength();
    }

    @Override
    public void subscribe(Flow.Subscriber<? super ByteBuffer> subscriber) {
        synchronized (this) {
            if (isWithdrawn) {
                // The exchange is being cancelled, which closes its connection.
                return;
            }
            asked = true;
        }
        bytes.subscribe(subscriber);
    }
}
