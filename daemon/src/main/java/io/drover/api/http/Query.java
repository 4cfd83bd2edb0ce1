package io.drover.api.http;

import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The parameters of a request for JSON. Unknown parameters are ignored.
 *
 * @param pageSize items in a page; 0 if not given
 * @param pageToken from the previous page; empty if not given
 * @param limit how many of the newest events; 0 if not given
 */
public record Query(int pageSize, String pageToken, int limit) {
    /** Throws {@link RequestException} if a number is malformed. */
    static Query of(URI uri) {
        Map<String, String> values = values(uri);
        return new Query(number(values, "pageSize"), values.getOrDefault("pageToken", ""), number(values, "limit"));
    }

    /** Reads what a page wants to be sent. Throws {@link RequestException} if a number is malformed. */
    static Selection selection(URI uri) {
        Map<String, String> values = values(uri);
        return new Selection(
                values.getOrDefault("view", ""),
                values.getOrDefault("name", values.getOrDefault("filter", "")),
                values.getOrDefault("sort", ""),
                number(values, "page"));
    }

    private static Map<String, String> values(URI uri) {
        Map<String, String> values = new HashMap<>();
        for (String pair : Objects.requireNonNullElse(uri.getRawQuery(), "").split("&", -1)) {
            String[] parts = pair.split("=", 2);
            values.put(parts[0], parts.length == 2 ? URLDecoder.decode(parts[1], StandardCharsets.UTF_8) : "");
        }
        return values;
    }

    private static int number(Map<String, String> values, String name) {
        String text = values.getOrDefault(name, "0");
        if (!text.matches("[0-9]{1,9}")) {
            throw new RequestException(RequestError.of(
                    ErrorKind.USAGE, name + " is not valid", "expected a number of at most nine digits"));
        }
        return Integer.parseInt(text);
    }
}
