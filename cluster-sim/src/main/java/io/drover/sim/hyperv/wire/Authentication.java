package io.drover.sim.hyperv.wire;

import com.sun.net.httpserver.HttpExchange;
import java.util.List;

/** An authentication scheme. Thread-safe. */
public interface Authentication {
    /** Returns whether the caller has authenticated as a permitted user. May add response headers. */
    boolean isGood(HttpExchange exchange);

    /** Returns the WWW-Authenticate header values for an unauthenticated caller; may be empty. */
    List<String> challenges();
}
