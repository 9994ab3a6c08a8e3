package io.coffer.deploy.cli.admin;

import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Follows the answers of the admin API through the sources of its clients, and compares the names that they look up with the OpenAPI document.
 * A name that is looked up in the answers of several routes must be in one of them. An array stands for its elements.
 */
final class FieldCheck extends SourceFlow {
    private static final Object FOREIGN = "a document without a schema";

    /** The keys under which the changes of a document are stored, beside the names of its members. */
    private enum Change {
        ELEMENTS,
        MERGED,
        WRITERS
    }

    /** A part of a route's answer. */
    private record Answer(String name, String schema) {}

    /** A document that a command has created. */
    private record Own(Tree creation, Frame frame) {}

    private record LookUp(Tree site, Text name) {}

    private final JsonNode openApi;
    private final Map<LookUp, Set<Object>> searched = new HashMap<>();
    private final Map<LookUp, Set<Object>> found = new HashMap<>();
    private final Map<String, Set<Object>> byRequest = new HashMap<>();
    private final Set<Tree> sites = new HashSet<>();
    private final Set<String> unanswered = new HashSet<>();

    FieldCheck(List<Path> sources, JsonNode openApi) throws IOException {
        super(sources);
        this.openApi = openApi;
        evaluate();
    }

    /** One line for each name that no answer has, for each call that waits in vain for an answer, and for each look-up that could not be followed. */
    SortedSet<String> faults() {
        SortedSet<String> faults = new TreeSet<>(unanswered);
        Set<Tree> nameless = new HashSet<>(sites);
        searched.forEach((lookUp, documents) -> {
            nameless.remove(lookUp.site);
            List<String> answers = only(Answer.class, documents).stream()
                    .map(Answer::name)
                    .sorted()
                    .toList();
            Set<Object> holders = found.getOrDefault(lookUp, Set.of());
            String name = place(lookUp.name.origin()) + " '" + lookUp.name.value() + "'";
            if (documents.isEmpty()) {
                faults.add(name + " is looked up in a document of unknown origin at " + place(lookUp.site));
            } else if (answers.isEmpty()
                    ? holders.isEmpty()
                    : only(Answer.class, holders).isEmpty()) {
                faults.add(name + " is not in " + (answers.isEmpty() ? "the command's own document" : answers));
            }
        });
        nameless.forEach(site -> faults.add(place(site) + " looks up a name of unknown origin"));
        return faults;
    }

    @Override
    void beginRound() {
        searched.clear();
        found.clear();
        unanswered.clear();
    }

    @Override
    Optional<Set<Object>> intercept(Call call) {
        List<Set<Object>> arguments = call.arguments();
        return switch (call.owner() + "." + call.name()) {
            case "AdminClient.call", "StoreClient.api" -> Optional.of(answers(arguments.get(0), arguments.get(1)));
            case "AdminClient.post" -> {
                only(Text.class, arguments.get(1)).stream()
                        .filter(path ->
                                !path.value().contains(UNKNOWN) || path.value().matches("\\w.*\\w"))
                        .filter(path -> answers("POST", path.value()).isEmpty())
                        .forEach(path -> unanswered.add(place(call.site()) + " requires an answer that POST "
                                + path.value() + " does not give"));
                yield Optional.empty();
            }
            case "StoreClient.whoAmI" -> Optional.of(answers("GET", "whoami"));
            case "StoreClient.json" -> Optional.of(arguments.getFirst());
            // It parses the output of 'coffer admin host show --json'.
            case "JsonReader.tree" ->
                Optional.of(
                        place(call.site()).startsWith("RestartCommand") ? answers("GET", "hosts/*") : Set.of(FOREIGN));
            default ->
                call.name().matches("\\w+Tree|unseal")
                        ? Optional.of(Set.of(FOREIGN))
                        : call.method().getEnclosingElement().toString().startsWith("tools.jackson.")
                                ? jackson(call)
                                : Optional.empty();
        };
    }

    private Set<Object> answers(Set<Object> methods, Set<Object> paths) {
        Set<Object> answers = new HashSet<>();
        for (Text method : only(Text.class, methods)) {
            only(Text.class, paths).forEach(path -> answers.addAll(answers(method.value(), path.value())));
        }
        return answers;
    }

    private Set<Object> answers(String method, String path) {
        return byRequest.computeIfAbsent(method + " " + path, _ -> match(method, path));
    }

    private Set<Object> match(String method, String path) {
        Set<Object> answers = new HashSet<>();
        for (String route : openApi.path("paths").propertyNames()) {
            String schema = "/paths/" + route.replace("/", "~1") + "/" + method.toLowerCase(Locale.ROOT)
                    + "/responses/200/content/application~1json/schema";
            if (("/v1/" + path).matches(route.replaceAll("\\{\\w+}", "[^/]+"))
                    && openApi.at(schema).isObject()) {
                answers.add(part(method + " " + route, schema));
            }
        }
        return answers;
    }

    private Object part(String name, String pointer) {
        JsonNode schema = openApi.at(pointer);
        if (schema.has("$ref")) {
            return part(name, schema.path("$ref").asString().substring(1));
        }
        if (schema.has("items")) {
            return part(name, pointer + "/items");
        }
        return schema.path("type").asString("").equals("object")
                        && !schema.has("properties")
                        && !schema.has("additionalProperties")
                ? FOREIGN
                : new Answer(name, pointer);
    }

    private Optional<Set<Object>> jackson(Call call) {
        boolean byName = !call.method().getParameters().isEmpty()
                && !call.method().getParameters().getFirst().asType().getKind().isPrimitive();
        Set<Object> names = call.arguments().stream().reduce(Set.of(), this::reduce);
        Set<Object> created = Set.of(new Own(call.site(), call.frame()));
        return Optional.ofNullable(
                switch (call.name()) {
                    case "path", "get", "at", "has", "hasNonNull", "optional", "required", "withArray", "withObject" ->
                        byName ? lookUp(call, names) : call.receiver();
                    case "remove", "retain", "without" -> {
                        Set<Object> removed = byName ? lookUp(call, names) : call.receiver();
                        yield call.method().getReturnType().toString().endsWith(".JsonNode")
                                ? removed
                                : call.receiver();
                    }
                    case "add", "addAll" -> {
                        only(Own.class, call.receiver()).forEach(array -> store(names, array, Change.ELEMENTS));
                        yield null;
                    }
                    case "propertyNames" ->
                        only(Answer.class, call.receiver()).stream()
                                .flatMap(answer -> openApi.at(answer.schema + "/properties").propertyNames().stream())
                                .<Object>map(name -> new Text(name, call.site()))
                                .collect(Collectors.toSet());
                    case "objectNode", "createObjectNode", "arrayNode", "createArrayNode" -> created;
                    case "putObject", "putArray", "withObjectProperty", "withArrayProperty" -> {
                        put(call, created);
                        yield created;
                    }
                    case "put", "set", "putNull", "replace" -> {
                        put(call, call.arguments().getLast());
                        yield call.receiver();
                    }
                    case "setAll" -> {
                        call.receiver().forEach(document -> store(names, document, Change.MERGED));
                        yield call.receiver();
                    }
                    default -> call.name().matches("as[A-Z]\\w+|toString") ? Set.of() : null;
                });
    }

    private void put(Call call, Set<Object> values) {
        for (Text name : only(Text.class, call.arguments().getFirst())) {
            for (Object document : call.receiver()) {
                store(Set.of(call.site()), document, name.value(), Change.WRITERS);
                store(values, document, name.value());
            }
        }
    }

    private Set<Object> lookUp(Call call, Set<Object> names) {
        sites.add(call.site());
        Set<Object> documents = call.receiver().stream()
                .map(array -> load(array, Change.ELEMENTS))
                .reduce(call.receiver(), this::reduce);
        Set<Object> results = new HashSet<>();
        for (Text name : only(Text.class, names)) {
            if (name.value().contains(UNKNOWN)) {
                continue;
            }
            LookUp lookUp = new LookUp(call.site(), name);
            searched.merge(lookUp, documents, this::reduce);
            // A column may end with a question mark.
            String[] steps = call.name().equals("at")
                    ? name.value().split("/", -1)
                    : new String[] {name.value().replace("?", "")};
            for (Object document : documents) {
                Set<Object> values = Set.of(document);
                for (String step : steps) {
                    if (!step.matches("\\d*")) {
                        values = values.stream()
                                .map(one -> member(one, step, call.site()))
                                .reduce(Set.of(), this::reduce);
                    }
                }
                if (!values.isEmpty()) {
                    found.merge(lookUp, Set.of(document), this::reduce);
                    results.addAll(values);
                }
            }
        }
        return results;
    }

    /** Empty if the document has no such member. */
    private Set<Object> member(Object document, String name, Tree site) {
        if (document.equals(FOREIGN)) {
            return Set.of(FOREIGN);
        }
        Set<Object> values = new HashSet<>();
        if (document instanceof Answer answer) {
            for (String member : List.of("/properties/" + name, "/additionalProperties")) {
                if (openApi.at(answer.schema + member).isObject()) {
                    values.add(part(answer.name + " " + name, answer.schema + member));
                }
            }
        }
        // In put(name, path(name) + 1), the write must not excuse a name that the answer lacks.
        if (only(Tree.class, load(document, name, Change.WRITERS)).stream()
                .anyMatch(writer -> !(document instanceof Answer) || !isArgumentOf(writer, site))) {
            values.add("a value that the command has written");
            values.addAll(load(document, name));
        }
        load(document, Change.MERGED).stream()
                .filter(merged -> !merged.equals(document))
                .forEach(merged -> values.addAll(member(merged, name, site)));
        return values;
    }

    private boolean isArgumentOf(Tree call, Tree inner) {
        for (Tree outer : path(inner)) {
            if (call instanceof MethodInvocationTree invocation
                    && invocation.getArguments().contains(outer)) {
                return true;
            }
        }
        return false;
    }
}
