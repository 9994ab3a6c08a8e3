package io.coffer.deploy.node;

import io.coffer.common.config.ConfigKey;
import io.coffer.common.config.ConfigSchema;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.server.ServerCommand;
import io.coffer.deploy.cli.tree.CommandTree;
import io.coffer.deploy.config.DataserverConfig;
import io.coffer.deploy.config.GatewayConfig;
import io.coffer.deploy.config.HardwareConfig;
import io.coffer.deploy.config.MetaserverConfig;
import io.coffer.deploy.config.RolesConfig;
import io.coffer.deploy.config.ServerConfig;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import tools.jackson.databind.JsonNode;

/** Lists the names and forms that scripts and programs depend on, as this program offers them. */
public final class Surface {
    /** Begins the value of a command or route. The words that follow are its required options or fields. */
    static final String NEEDS = "needs:";

    /** The configuration record of each kind of process, by the name of its command. */
    static final List<Map.Entry<String, Class<? extends Record>>> CONFIGURATIONS = List.of(
            Map.entry("server", ServerConfig.class),
            Map.entry("gateway", GatewayConfig.class),
            Map.entry("metaserver", MetaserverConfig.class),
            Map.entry("dataserver", DataserverConfig.class),
            Map.entry("node", RolesConfig.class),
            Map.entry("hardware", HardwareConfig.class));

    private static final Pattern LABEL = Pattern.compile("[{,](\\w+)=\"");

    private final SortedMap<String, String> points = new TreeMap<>();

    private Surface() {}

    /** @param directory for the small cluster that serves the routes and metrics */
    static SortedMap<String, String> ofThisProgram(Path directory) throws Exception {
        Surface surface = new Surface();
        commands().forEach(surface::command);
        CONFIGURATIONS.forEach(role -> surface.settings(role.getKey(), role.getValue()));
        ServerCommand.OTHER_VARIABLES.forEach(name -> surface.points.put("variable " + name, "read"));
        surface.exitCodes();
        try (SmallCluster cluster = new SmallCluster(directory);
                AdminClient admin = cluster.admin()) {
            surface.routes(admin.get("openapi.json"));
            // Some metrics appear with the first request of their kind.
            cluster.request("PUT", "/bucket", new byte[0]);
            cluster.request("PUT", "/bucket/key", new byte[100_000]);
            cluster.request("GET", "/bucket/key", new byte[0]);
            cluster.request("GET", "/bucket/none", new byte[0]);
            surface.metrics(cluster.metrics("metaserver") + cluster.metrics("dataserver") + cluster.metrics("gateway"));
        }
        return surface.points;
    }

    /** Every command once, ordered by name, so that each is followed by its subcommands. */
    static List<CommandSpec> commands() throws ReflectiveOperationException {
        return withSubcommands(((CommandLine) callCoffer("commands")).getCommandSpec())
                .toList();
    }

    private static Stream<CommandSpec> withSubcommands(CommandSpec command) {
        return Stream.concat(
                Stream.of(command),
                command.subcommands().values().stream()
                        .map(CommandLine::getCommandSpec)
                        .distinct()
                        .sorted(Comparator.comparing(CommandSpec::name))
                        .flatMap(Surface::withSubcommands));
    }

    private static Object callCoffer(String name, String... arguments) throws ReflectiveOperationException {
        Method method = CommandTree.class.getDeclaredMethod(name, String[].class);
        method.setAccessible(true);
        return method.invoke(null, (Object) arguments);
    }

    private void command(CommandSpec command) {
        String name = command.qualifiedName();
        Set<String> needed = new TreeSet<>();
        for (OptionSpec option : command.options()) {
            // The options that the many admin commands share are listed once.
            if (!option.inherited() || !name.startsWith("coffer admin")) {
                if (option.required() && option.group() == null) {
                    needed.add(option.longestName());
                }
                for (String spelling : option.names()) {
                    if (command.parent() == null || !(option.usageHelp() || option.versionHelp())) {
                        argument("option " + name + " " + spelling, option);
                    }
                }
            }
        }
        for (PositionalParamSpec parameter : command.positionalParameters()) {
            String position = "#" + (parameter.index().min() + 1);
            if (parameter.arity().min() > 0) {
                needed.add(position);
            }
            argument("argument " + name + " " + position, parameter);
        }
        points.put("command " + name, needs(needed));
        command.usageMessage()
                .exitCodeList()
                .keySet()
                .forEach(code -> points.put("exit " + name + " " + code.strip(), "listed"));
    }

    private void argument(String name, ArgSpec argument) {
        String form = argument.arity().max() == 0 ? "flag" : argument.isMultiValue() ? "values" : "value";
        String preset = argument.defaultValue();
        points.put(name, preset == null || preset.isEmpty() ? form : form + ", default " + preset);
        if (argument.completionCandidates() != null) {
            argument.completionCandidates()
                    .forEach(word -> points.put(name + " " + word.toLowerCase(Locale.ROOT), "choice"));
        }
    }

    private void settings(String role, Class<? extends Record> type) {
        for (ConfigKey key : ConfigSchema.of(type).keys()) {
            points.put(
                    "setting " + role + " " + key.path(), (key.variable() + " [" + key.defaultValue() + "]").strip());
        }
    }

    private void exitCodes() throws ReflectiveOperationException {
        points.put("exit done", callCoffer("run", "--version").toString());
        points.put(
                "exit failed",
                callCoffer("run", "admin", "status", "--access-key=a", "--secret-key=b", "--ca=missing.pem")
                        .toString());
        points.put("exit wrong usage", callCoffer("run", "nothing").toString());
        points.put("exit removed node", Integer.toString(RemovedNodeExit.EXIT_CODE));
        Field outOfMemory =
                Class.forName("io.coffer.deploy.observe.OutOfMemoryExit").getDeclaredField("EXIT_CODE");
        outOfMemory.setAccessible(true);
        points.put("exit out of memory", outOfMemory.get(null).toString());
    }

    private void routes(JsonNode openApi) {
        for (Map.Entry<String, JsonNode> path : openApi.path("paths").properties()) {
            String pattern = path.getKey().replaceAll("\\{[^}]*}", "*");
            path.getValue()
                    .forEachEntry((method, operation) ->
                            route(openApi, "route " + method.toUpperCase(Locale.ROOT) + " " + pattern, operation));
        }
    }

    private void route(JsonNode openApi, String name, JsonNode operation) {
        Set<String> needed = new TreeSet<>();
        for (JsonNode parameter : operation.path("parameters")) {
            if (parameter.path("in").asString().equals("query")) {
                String field = parameter.path("name").asString();
                points.put(name + " query " + field, type(parameter.path("schema")));
                if (parameter.path("required").asBoolean()) {
                    needed.add(field);
                }
            }
        }
        JsonNode body = schemaOf(operation.path("requestBody"));
        body.path("properties").forEachEntry((field, schema) -> points.put(name + " body " + field, type(schema)));
        body.path("required").forEach(field -> needed.add(field.asString()));
        points.put(name, needs(needed));
        operation.path("responses").forEachEntry((status, response) -> {
            if (!status.equals("default")) {
                points.put(name + " " + status, "status");
                members(openApi, name + " " + status + " ", schemaOf(response));
            }
        });
    }

    /** Adds the members of an answer at any depth, such as {@code items[].name}. */
    private void members(JsonNode openApi, String prefix, JsonNode given) {
        JsonNode schema = resolved(openApi, given);
        Set<String> required = new TreeSet<>();
        schema.path("required").forEach(field -> required.add(field.asString()));
        schema.path("properties").forEachEntry((field, member) -> {
            boolean always =
                    required.contains(field) && !member.path("nullable").asBoolean(false);
            String name = prefix + field;
            JsonNode inner = member;
            while (inner.has("items")) {
                name += "[]";
                inner = inner.path("items");
            }
            String at = name;
            points.put(at, type(resolved(openApi, inner)) + (always ? "" : " or none"));
            inner.path("enum").forEach(word -> points.put(at + " " + word.asString(), "choice"));
            members(openApi, at + ".", inner);
            if (inner.path("additionalProperties").isObject()) {
                members(openApi, at + ".*.", inner.path("additionalProperties"));
            }
        });
    }

    private static JsonNode schemaOf(JsonNode message) {
        return message.path("content").path("application/json").path("schema");
    }

    private static JsonNode resolved(JsonNode openApi, JsonNode schema) {
        return schema.has("$ref") ? openApi.at(schema.path("$ref").asString().substring(1)) : schema;
    }

    private static String type(JsonNode schema) {
        return schema.path("type").asString("document");
    }

    private void metrics(String scraped) {
        exported(scraped)
                .forEach((name, metric) ->
                        points.put("metric " + name, metric.type() + " {" + String.join(",", metric.labels()) + "}"));
    }

    record Metric(String type, String help, SortedSet<String> labels) {}

    /** Only Coffer's own metrics are listed, because those of the JVM depend on its collector. */
    static SortedMap<String, Metric> exported(String scraped) {
        SortedMap<String, Metric> metrics = new TreeMap<>();
        String help = "";
        Set<String> labels = new TreeSet<>();
        for (String line : scraped.lines().toList()) {
            String[] words = line.split(" ", 4);
            if (line.startsWith("# HELP ")) {
                help = words.length > 3 ? words[3] : "";
            } else if (line.startsWith("# TYPE ")) {
                metrics.putIfAbsent(words[2], new Metric(words[3], help, new TreeSet<>()));
                labels = metrics.get(words[2]).labels();
                help = "";
            } else if (!line.startsWith("#")) {
                labels.addAll(LABEL.matcher(line)
                        .results()
                        .map(label -> label.group(1))
                        .toList());
            }
        }
        metrics.keySet().removeIf(name -> !name.startsWith("coffer_"));
        return metrics;
    }

    private static String needs(Collection<String> needed) {
        return (NEEDS + " " + String.join(" ", needed)).strip();
    }
}
