package io.drover.api;

import io.drover.api.events.EventFollower;
import io.drover.api.events.EventJournal;
import io.drover.model.problem.RequestException;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.WatchEventsRequest;
import io.drover.proto.v1.WatchEventsResponse;
import io.grpc.Channel;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Feeds one event watcher from this node's journal and a stream from each other agent. Events are pulled only as the
 * watcher reads them, so a stalled watcher costs almost nothing on any node. Thread-safe.
 */
final class EventSubscription {
    /** How many events each other agent may send ahead of the watcher. */
    private static final int AHEAD = 16;

    private final PacedStream<WatchEventsResponse> out;
    private final LongFunction<Event> missing;
    private final List<ClientCallStreamObserver<WatchEventsRequest>> streams = new ArrayList<>();
    private final ArrayDeque<Theirs> theirs = new ArrayDeque<>();
    private volatile @Nullable EventFollower own;
    private boolean ended;

    /** An event from another agent, and the stream it arrived on. */
    private record Theirs(Event event, ClientCallStreamObserver<WatchEventsRequest> from) {}

    /**
     * Creates a watch that has sent nothing yet.
     *
     * @param missing builds the placeholder for a number of dropped events
     */
    EventSubscription(PacedStream<WatchEventsResponse> out, LongFunction<Event> missing) {
        this.out = out;
        this.missing = missing;
        out.onReady(this::drain);
        out.onEnd(this::end);
    }

    /** Subscribes to another agent's events. */
    void add(Channel peer, int backlog) {
        WatchEventsRequest question = WatchEventsRequest.newBuilder()
                .setBacklog(backlog)
                .setLocalOnly(true)
                .build();
        ClusterServiceGrpc.newStub(peer).watchEvents(question, new Peer());
    }

    /** Starts following this node's journal. */
    void begin(EventJournal journal, int backlog) {
        try {
            own = journal.follow(backlog, this::happened);
        } catch (RequestException e) {
            out.fail(e);
            end();
            return;
        }
        drain();
    }

    /** Runs on the thread that records the event, which must not wait for the disk, even indirectly. */
    private void happened() {
        EventFollower follower = own;
        if (follower != null && follower.isInMemory()) {
            drain();
        }
    }

    private synchronized void drain() {
        while (!ended && out.isReady()) {
            Optional<Event> next = next();
            if (next.isEmpty()) {
                return;
            }
            out.send(WatchEventsResponse.newBuilder().setEvent(next.get()).build());
        }
    }

    private Optional<Event> next() {
        Optional<EventFollower.Notice> notice = Optional.ofNullable(own).flatMap(EventFollower::poll);
        if (notice.isPresent()) {
            return notice.map(found -> found instanceof EventFollower.Notice.Lost lost
                    ? missing.apply(lost.events())
                    : EventCodec.toProto(((EventFollower.Notice.Happened) found).event()));
        }
        Optional<Theirs> first = Optional.ofNullable(theirs.poll());
        first.ifPresent(taken -> taken.from.request(1));
        return first.map(Theirs::event);
    }

    private synchronized void end() {
        ended = true;
        Optional.ofNullable(own).ifPresent(EventFollower::close);
        theirs.clear();
        streams.forEach(stream -> stream.cancel("the watcher has gone", null));
    }

    private final class Peer implements ClientResponseObserver<WatchEventsRequest, WatchEventsResponse> {
        private @Nullable ClientCallStreamObserver<WatchEventsRequest> stream;

        @Override
        public void beforeStart(ClientCallStreamObserver<WatchEventsRequest> opened) {
            stream = opened;
            opened.disableAutoRequestWithInitial(AHEAD);
            synchronized (EventSubscription.this) {
                streams.add(opened);
            }
        }

        @Override
        public void onNext(WatchEventsResponse value) {
            synchronized (EventSubscription.this) {
                if (stream != null && !ended) {
                    theirs.add(new Theirs(value.getEvent(), stream));
                }
            }
            drain();
        }

        @Override
        public void onError(Throwable failure) {
            // If one node goes silent, keep streaming from the others.
        }

        @Override
        public void onCompleted() {}
    }
}
