package io.drover.fencing.redfish;

import io.drover.fencing.FencingException;
import io.drover.fencing.Secret;
import io.drover.fencing.redfish.ServiceConnection.Answer;
import io.drover.platform.polling.Deadline;
import java.net.HttpURLConnection;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The requests of one reading, order or health check, which share a login and a deadline. Used by one thread. */
record Session(ServiceConnection connection, Login login, Secret password, Deadline deadline) {
    /**
     * Reads a resource.
     *
     * @throws FencingException if the service does not answer with one
     */
    JsonNode get(String path) {
        Answer answer = ask(path);
        if (!answer.isResource()) {
            throw new FencingException("GET " + path + ": " + answer.words() + " (expected: a resource)");
        }
        return answer.body();
    }

    /**
     * Asks for a resource that the service may lack or refuse.
     *
     * @throws FencingException if it does not answer at all
     */
    Answer ask(String path) {
        return send("GET", path, null);
    }

    /**
     * Calls an action.
     *
     * @throws FencingException if the service does not confirm it
     */
    void post(String path, JsonNode body) {
        Answer answer = send("POST", path, body);
        if (!answer.isSuccess()) {
            throw new FencingException("POST " + path + " " + body + ": " + answer.words());
        }
    }

    private Answer send(String method, String path, @Nullable JsonNode body) {
        String token = login.token(password, deadline);
        Answer answer = connection.send(method, path, token, body, deadline);
        if (answer.status() != HttpURLConnection.HTTP_UNAUTHORIZED) {
            return answer;
        }
        // The controller has restarted, or has ended the login. It has not carried the request out.
        login.end(token);
        return connection.send(method, path, login.token(password, deadline), body, deadline);
    }
}
