package io.coffer.deploy.config;

import io.coffer.common.cluster.Node;
import io.coffer.common.config.ConfigException;
import io.coffer.common.config.ConfigKey;
import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSchema;
import io.coffer.common.config.ConfigSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The configuration of {@code coffer node}, divided among the roles. Each setting goes to every role that knows it, whether that role runs or not.
 *
 * @param file the path of its file
 */
public record CombinedConfig(
        RolesConfig process,
        MetaserverConfig metaserver,
        DataserverConfig dataserver,
        GatewayConfig gateway,
        String file) {
    private static final List<ConfigKey> KEYS = Stream.of(
                    RolesConfig.class, MetaserverConfig.class, DataserverConfig.class, GatewayConfig.class)
            .flatMap(type -> ConfigSchema.of(type).keys().stream())
            .toList();

    public static CombinedConfig load(ConfigSource source) throws ConfigException {
        RolesConfig process = ConfigLoader.load(RolesConfig.class, source, KEYS);
        RolesConfig.Gateway gateway = process.gateway();
        return new CombinedConfig(
                process,
                load(MetaserverConfig.class, source, overrides(process, Node.Role.METASERVER, process.metaserver())),
                load(DataserverConfig.class, source, overrides(process, Node.Role.DATASERVER, process.dataserver())),
                load(
                        GatewayConfig.class,
                        source,
                        overrides(process, Node.Role.GATEWAY, gateway.name(), gateway.directory())),
                source.name());
    }

    private static <R extends Record> R load(Class<R> type, ConfigSource source, Map<String, String> overrides)
            throws ConfigException {
        return ConfigLoader.load(type, source, KEYS, overrides);
    }

    private static Map<String, String> overrides(RolesConfig process, Node.Role role, RolesConfig.Server own) {
        Map<String, String> variables = overrides(process, role, own.name(), own.directory());
        variables.put("COFFER_ADMIN_ADDRESS", own.admin().toString());
        return variables;
    }

    /** The settings in which a role differs from the shared ones, as variables. */
    private static Map<String, String> overrides(RolesConfig process, Node.Role role, String name, String directory) {
        String suffix = role.word();
        Map<String, String> variables = new HashMap<>();
        variables.put(
                "COFFER_NODE_NAME",
                NodeConfig.checkName(
                        suffix + ".name", name.isEmpty() ? process.node().name() + "-" + suffix : name));
        variables.put(
                "COFFER_NODE_DIRECTORY", directory.isEmpty() ? process.node().directory() + "/" + suffix : directory);
        // The process has one tracer for all roles.
        variables.put("COFFER_TRACING_ENDPOINT", "");
        return variables;
    }

    public NodeConfig node(Node.Role role) {
        return switch (role) {
            case METASERVER -> metaserver.node();
            case DATASERVER -> dataserver.node();
            case GATEWAY -> gateway.node();
        };
    }
}
