package io.drover.hyperv.wsman;

import java.time.Duration;

/**
 * One request and its response as they went over the wire, without credentials.
 *
 * @param what a description of the request
 * @param request the envelope sent
 * @param status the HTTP status
 * @param answer the response body
 * @param took the time from sending to the end of the response
 */
public record WsmanExchange(String what, String request, int status, String answer, Duration took) {}
