package io.coffer.deploy.cli.cluster;

import io.coffer.common.cluster.Node;
import io.coffer.common.config.ConfigKey;
import io.coffer.common.config.ConfigSchema;
import io.coffer.deploy.config.DataserverConfig;
import io.coffer.deploy.config.GatewayConfig;
import io.coffer.deploy.config.MetaserverConfig;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Filters the environment for each process of a cluster. All start from the same environment, but a process refuses
 * variables that it does not know, so it must not get those of other roles.
 */
final class RoleVariables {
    private RoleVariables() {}

    /**
     * Removes the variables that only other roles know. Variables that no role knows stay, and the process refuses
     * them.
     */
    static void narrow(Map<String, String> environment, Node.Role role) {
        Set<String> own = known(role);
        Set<String> others = Stream.of(Node.Role.values())
                .flatMap(other -> known(other).stream())
                .filter(variable -> !own.contains(variable))
                .collect(Collectors.toSet());
        environment.keySet().removeAll(others);
    }

    private static Set<String> known(Node.Role role) {
        Class<? extends Record> configuration = switch (role) {
            case METASERVER -> MetaserverConfig.class;
            case DATASERVER -> DataserverConfig.class;
            case GATEWAY -> GatewayConfig.class;
        };
        return ConfigSchema.of(configuration).keys().stream()
                .map(ConfigKey::variable)
                .collect(Collectors.toSet());
    }
}
