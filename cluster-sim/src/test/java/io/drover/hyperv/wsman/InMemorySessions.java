package io.drover.hyperv.wsman;

import io.drover.sim.hyperv.wire.WsmanService;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Function;

/** Sessions that hand their envelopes straight to an emulated host, without a socket, a login or a wait. */
public final class InMemorySessions {
    private static final WsmanSettings SETTINGS = new WsmanSettings(
            URI.create("https://in-memory" + WsmanSettings.PATH),
            new WsmanAuthentication.Basic("", () -> new char[0]),
            Optional.empty(),
            false,
            WsmanLimits.USUAL);

    private InMemorySessions() {}

    /**
     * Opens a session.
     *
     * @param lock the lock of the host's site
     * @param failure says how the request with this envelope fails, if it does
     */
    public static CimSession open(
            WsmanService host, Object lock, Function<String, Optional<CimException.Kind>> failure) {
        Answers answers = (request, _, _) -> {
            failure.apply(request.document()).ifPresent(kind -> {
                throw CimException.of(kind, request.what() + " failed").build();
            });
            synchronized (lock) {
                WsmanService.Answer answer = host.answer(request.document().getBytes(StandardCharsets.UTF_8));
                return new HttpExchanges.Answer(
                        answer.status(), answer.envelope().getBytes(StandardCharsets.UTF_8));
            }
        };
        return new WsmanSession(SETTINGS, Prover.of(SETTINGS), answers, _ -> {});
    }
}
