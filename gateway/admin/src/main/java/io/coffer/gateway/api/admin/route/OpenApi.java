package io.coffer.gateway.api.admin.route;

import io.coffer.gateway.core.header.ExpectedRevision;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Writes the OpenAPI 3.0 document of the admin interface from its routes. */
public final class OpenApi {
    private static final String SIGNATURE = "signatureV4";

    private final Schemas schemas = new Schemas();

    private OpenApi() {}

    /** Returns the route that serves the document. It reads the list at each request, so it may be added to that list. */
    public static Route route(List<Route> all, String version) {
        return Route.route(
                        "GetOpenApi", "GET openapi.json", Access.UNSIGNED, "Returns the OpenAPI document of this API.")
                .answers(JsonNode.class, _ -> of(all, version));
    }

    /** @param version the version of this release */
    public static ObjectNode of(List<Route> routes, String version) {
        return new OpenApi().document(routes, version);
    }

    private ObjectNode document(List<Route> routes, String version) {
        ObjectNode document = JsonNodeFactory.instance.objectNode().put("openapi", "3.0.3");
        document.putObject("info")
                .put("title", "Coffer's admin interface")
                .put("version", version)
                .put(
                        "description",
                        "Times are ISO 8601 in UTC. A text that has no value is empty."
                                + " Tenants, accounts and nodes are named by their names or ids.");
        document.putArray("security").addObject().putArray(SIGNATURE);
        ObjectNode paths = document.putObject("paths");
        for (Route route : routes) {
            describe(
                    route,
                    paths.withObjectProperty(route.path())
                            .putObject(route.method().toLowerCase(Locale.ROOT)));
        }
        ObjectNode components = document.putObject("components");
        components
                .putObject("securitySchemes")
                .putObject(SIGNATURE)
                .put("type", "apiKey")
                .put("in", "header")
                .put("name", "Authorization")
                .put("description", "An AWS signature of version 4 for the service coffer-admin, in any region.")
                .put("x-amazon-apigateway-authtype", "awsSigv4");
        content(
                components.putObject("responses").putObject("Failure").put("description", "Refused, or failed."),
                schemas.of(Failure.class));
        components.set("schemas", schemas.named());
        return document;
    }

    private void describe(Route route, ObjectNode operation) {
        operation
                .put("operationId", route.name())
                .put("summary", route.summary())
                .put("description", "Allowed for: " + route.access().describe() + ".")
                .put("x-coffer-changes", route.changes())
                .putArray("tags")
                .add(route.pattern().getFirst());
        if (route.access().level() == Access.Level.UNSIGNED) {
            operation.putArray("security");
        }
        for (String name : route.parameters()) {
            parameter(operation, name, "path", true).set("schema", Schemas.typed("string"));
        }
        for (Field field : route.query()) {
            parameter(operation, field.name(), "query", field.required()).set("schema", Schemas.of(field));
        }
        if (route.takesRevision()) {
            parameter(operation, ExpectedRevision.HEADER, "header", false)
                    .put(
                            "description",
                            "The revision to replace, or none. 412 PreconditionFailed if another is stored.")
                    .set("schema", Schemas.typed("string"));
        }
        if (!route.body().isEmpty()) {
            content(operation.putObject("requestBody").put("required", true), body(route));
        }
        ObjectNode responses = operation.putObject("responses");
        Route.Shape shape = route.answer().shape();
        Class<?> type = route.answer().type();
        if (shape == Route.Shape.BYTES) {
            bytes(responses.putObject("200").put("description", "The object."));
            bytes(responses.putObject("206").put("description", "The range that was asked for."));
            responses.putObject("304").put("description", "Not modified.");
        } else if (shape == Route.Shape.ZIP) {
            bytes(responses.putObject("200").put("description", "The ZIP file."));
        } else if (shape == Route.Shape.CSV) {
            responses
                    .putObject("200")
                    .put("description", "The table.")
                    .putObject("content")
                    .putObject("text/csv")
                    .set("schema", Schemas.typed("string"));
        } else if (shape != Route.Shape.NOTHING) {
            content(
                    responses.putObject("200").put("description", "Done."),
                    shape == Route.Shape.PAGE ? schemas.page(type) : schemas.of(type));
        }
        if (shape == Route.Shape.NOTHING || shape == Route.Shape.ONE_OR_NOTHING) {
            responses.putObject("204").put("description", "Done.");
        }
        responses.putObject("default").put("$ref", "#/components/responses/Failure");
    }

    private static ObjectNode parameter(ObjectNode operation, String name, String place, boolean required) {
        return operation
                .withArrayProperty("parameters")
                .addObject()
                .put("name", name)
                .put("in", place)
                .put("required", required);
    }

    private static ObjectNode body(Route route) {
        ObjectNode schema = Schemas.typed("object").put("additionalProperties", false);
        ObjectNode properties = schema.putObject("properties");
        for (Field field : route.body()) {
            properties.set(field.name(), Schemas.of(field));
            if (field.required()) {
                schema.withArrayProperty("required").add(field.name());
            }
        }
        return schema;
    }

    private static void bytes(ObjectNode holder) {
        holder.putObject("content")
                .putObject("*/*")
                .set("schema", Schemas.typed("string").put("format", "binary"));
    }

    private static void content(ObjectNode holder, ObjectNode schema) {
        holder.putObject("content").putObject("application/json").set("schema", schema);
    }
}
