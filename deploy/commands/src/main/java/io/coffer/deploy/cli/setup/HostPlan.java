package io.coffer.deploy.cli.setup;

import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import io.coffer.deploy.role.Ports;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The decisions about one host.
 *
 * @param address the name or address at which others reach it
 * @param listen the address that its ports are bound to
 * @param roles in the order of their rights, so the first one joins with the token
 * @param disks the disks that it takes
 */
record HostPlan(
        String name,
        String address,
        String location,
        String listen,
        Answers.PortNumbers ports,
        List<Node.Role> roles,
        List<DiskSurvey.Verdict> disks) {
    static final List<Node.Role> ALL_ROLES = List.of(Node.Role.METASERVER, Node.Role.GATEWAY, Node.Role.DATASERVER);

    HostPlan {
        roles = ALL_ROLES.stream().filter(roles::contains).toList();
    }

    HostPlan without(Node.Role role) {
        return new HostPlan(
                name,
                address,
                location,
                listen,
                ports,
                roles.stream().filter(other -> other != role).toList(),
                disks);
    }

    HostPlan withDisks(List<DiskSurvey.Verdict> taken) {
        return new HostPlan(name, address, location, listen, ports, roles, taken);
    }

    boolean runs(Node.Role role) {
        return roles.contains(role);
    }

    List<String> roleNames() {
        return roles.stream().map(Node.Role::word).toList();
    }

    List<Path> directories() {
        return disks.stream().flatMap(disk -> disk.directory().stream()).toList();
    }

    HostPort bound(int port) {
        return new HostPort(listen, port);
    }

    static HostPort loopback(int port) {
        return new HostPort("127.0.0.1", port);
    }

    HostPort reachedAt(int port) {
        return new HostPort(address, port);
    }

    /** The ports to which other nodes connect. */
    List<Integer> nodePorts() {
        List<Integer> all =
                new ArrayList<>(runs(Node.Role.METASERVER) ? List.of(ports.rpc(), ports.raft()) : List.of());
        if (runs(Node.Role.DATASERVER)) {
            all.add(ports.chunks());
        }
        return all;
    }

    List<Ports.Setting> listeners() {
        return roles.stream().flatMap(role -> listeners(role).stream()).toList();
    }

    private List<Ports.Setting> listeners(Node.Role role) {
        return switch (role) {
            case METASERVER ->
                List.of(
                        setting("rpc", bound(ports.rpc())),
                        setting("raft", bound(ports.raft())),
                        setting("metaserver-admin", loopback(ports.metaserverAdmin())));
            case GATEWAY -> List.of(setting("s3", bound(ports.s3())), setting("console", bound(ports.console())));
            case DATASERVER ->
                List.of(
                        setting("chunks", bound(ports.chunks())),
                        setting("dataserver-admin", loopback(ports.dataserverAdmin())));
        };
    }

    private static Ports.Setting setting(String name, HostPort address) {
        return new Ports.Setting("--port " + name + "=NUMBER", address);
    }
}
