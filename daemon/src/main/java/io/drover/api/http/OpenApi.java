package io.drover.api.http;

import io.drover.platform.json.JsonSchemas;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.Problem;
import io.drover.tls.AccessRole;
import java.util.List;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Generates the OpenAPI document from the gRPC service, so that the two cannot differ. */
final class OpenApi {

    private OpenApi() {}

    static Page document(List<ApiMethod> methods) {
        JsonSchemas schemas = new JsonSchemas();
        ObjectNode document = JsonNodeFactory.instance.objectNode().put("openapi", "3.1.0");
        document.putObject("info").put("title", "Drover").put("version", "1");
        ObjectNode paths = document.putObject("paths");
        methods.forEach(
                method -> describe(method, paths.putObject(method.path()).putObject("post"), schemas));
        ObjectNode components = document.putObject("components");
        components.set("schemas", schemas.all());
        components.putObject("securitySchemes").putObject("certificate").put("type", "mutualTLS");
        document.putArray("security").addObject().putArray("certificate");
        return Page.json(200, ProtoJson.pretty(document));
    }

    private static void describe(ApiMethod method, ObjectNode operation, JsonSchemas schemas) {
        operation.put("operationId", method.name()).put("description", "Needs the role " + method.role() + ".");
        if (method.role() != AccessRole.VIEWER) {
            operation
                    .putArray("parameters")
                    .addObject()
                    .put("name", ApiCalls.IDEMPOTENCY_KEY)
                    .put("in", "header")
                    .put("description", "A repeated request with the same key starts no second operation.")
                    .putObject("schema")
                    .put("type", "string");
        }
        content(
                operation.putObject("requestBody"),
                Page.JSON,
                schemas.reference(method.emptyRequest().getDescriptorForType()));
        ObjectNode responses = operation.putObject("responses");
        content(
                responses
                        .putObject("200")
                        .put("description", method.isStream() ? "One answer in each event." : "The answer."),
                method.isStream() ? Page.EVENTS : Page.JSON,
                schemas.reference(method.emptyAnswer().getDescriptorForType()));
        content(
                responses
                        .putObject("default")
                        .put("description", "Why it was not done. After 503, try again or ask another agent."),
                Page.JSON,
                schemas.reference(Problem.getDescriptor()));
    }

    private static void content(ObjectNode owner, String type, ObjectNode schema) {
        owner.putObject("content").putObject(type).set("schema", schema);
    }
}
