package io.coffer.deploy.cli.setup;

import io.coffer.common.config.ConfigException;
import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.deploy.cli.admin.client.HostDefaults;
import io.coffer.deploy.config.CombinedConfig;
import io.coffer.deploy.config.DataserverConfig;
import io.coffer.deploy.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The systemd service that uses the disks of this host, with its files.
 *
 * @param role {@code node}, {@code dataserver} or {@code server}
 */
record DiskUnit(Machine machine, String role) {
    /**
     * The states in which the service counts as running. A dataserver whose only disk has failed is restarted again and
     * again, until it gets another.
     */
    private static final List<String> RUNNING = List.of("running", "start", "auto-restart");

    private static final Pattern VARIABLE = Pattern.compile("(?m)^\\s*(\\w+)=[\"']?(.*?)[\"']?\\s*$");

    static DiskUnit find(Machine machine) throws SetupException, IOException, InterruptedException {
        List<DiskUnit> configured = Stream.of("node", "dataserver", "server")
                .map(role -> new DiskUnit(machine, role))
                .filter(unit -> Files.exists(unit.configuration()))
                .toList();
        if (configured.isEmpty()) {
            throw new SetupException(
                    "this host is not set up for any of the package's services coffer-node, coffer-dataserver and coffer-server");
        }
        for (DiskUnit unit : configured) {
            if (RUNNING.contains(unit.property("SubState"))) {
                String variable = unit.isSingle() ? "COFFER_DIRECTORIES" : "COFFER_DISKS";
                if (unit.variables().containsKey(variable)) {
                    throw new SetupException("%s gets its disks from %s: move them into %s first"
                            .formatted(unit.name(), variable, unit.configuration()));
                }
                return unit;
            }
        }
        throw new SetupException(
                "none of the services coffer-node, coffer-dataserver and coffer-server runs on this host: start it first");
    }

    String name() {
        return "coffer-" + role + ".service";
    }

    /** Whether it is a single-node deployment. */
    boolean isSingle() {
        return role.equals("server");
    }

    Path configuration() {
        return machine.path(HostDefaults.DIRECTORY + "/" + role + ".yaml");
    }

    private String property(String property) throws SetupException, InterruptedException {
        return machine.programs().run("systemctl", "show", "--property=" + property, "--value", name());
    }

    /** The variables in the service's file. Only root may be able to read it. */
    Map<String, String> variables() throws IOException {
        String file = HostDefaults.DIRECTORY + "/" + role + ".env";
        Map<String, String> variables = new HashMap<>();
        if (Files.isReadable(machine.path(file))) {
            VARIABLE.matcher(machine.read(file)).results().forEach(line -> variables.put(line.group(1), line.group(2)));
        }
        return variables;
    }

    ServerConfig server() throws ConfigException {
        return ConfigLoader.load(ServerConfig.class, source(configuration()));
    }

    DataserverConfig dataserver() throws ConfigException {
        return dataserver(configuration());
    }

    private DataserverConfig dataserver(Path file) throws ConfigException {
        return role.equals("node")
                ? CombinedConfig.load(source(file)).dataserver()
                : ConfigLoader.load(DataserverConfig.class, source(file));
    }

    private static ConfigSource source(Path file) throws ConfigException {
        return ConfigSource.ofFile(file.toString(), Map.of(), Set.of());
    }

    /** The disks as the configuration writes them. */
    List<String> paths() throws ConfigException {
        return paths(configuration());
    }

    private List<String> paths(Path file) throws ConfigException {
        return isSingle()
                ? ConfigLoader.load(ServerConfig.class, source(file)).directories()
                : dataserver(file).disks();
    }

    /**
     * The text of the configuration with more and fewer disks. It changes nothing.
     *
     * @throws SetupException if that text would not have exactly those disks
     */
    String edited(List<String> added, List<String> removed) throws SetupException, ConfigException, IOException {
        List<String> wanted = new ArrayList<>(paths());
        DiskList list = new DiskList(isSingle() ? "directories" : "disks", Files.readString(configuration()));
        for (String path : added) {
            if (!wanted.contains(path)) {
                wanted.add(path);
                list = list.with(path);
            }
        }
        for (String path : removed) {
            wanted.remove(path);
            list = list.without(path);
        }
        if (wanted.isEmpty()) {
            throw new SetupException("this is the last disk of the host, so name a new one too");
        }
        if (!isReadAs(list.text(), wanted)) {
            throw new SetupException("can't edit '%s' in %s: write it as a list, such as %s: %s"
                    .formatted(list.key(), configuration(), list.key(), paths()));
        }
        return list.text();
    }

    private boolean isReadAs(String text, List<String> wanted) throws IOException {
        Path draft = Files.createTempFile("coffer-", ".yaml");
        try {
            return paths(Files.writeString(draft, text)).equals(wanted);
        } catch (ConfigException | IllegalArgumentException e) {
            return false;
        } finally {
            Files.delete(draft);
        }
    }

    /** Returns whether the file has changed. The service notices it within seconds. */
    boolean edit(List<String> added, List<String> removed) throws SetupException, ConfigException, IOException {
        String text = edited(added, removed);
        boolean changes = !text.equals(Files.readString(configuration()));
        if (changes) {
            HostFiles.rewrite(configuration(), text);
        }
        return changes;
    }

    /** Makes the next start wait for a disk, and lets the service write to it. */
    void allow(Path disk) throws SetupException, IOException, InterruptedException {
        new DiskDropIn(machine, name()).add(List.of(disk));
        machine.programs().run("systemctl", "daemon-reload");
    }

    void disallow(Path disk) throws SetupException, IOException, InterruptedException {
        new DiskDropIn(machine, name()).remove(disk);
        machine.programs().run("systemctl", "daemon-reload");
    }

    /**
     * Fails unless the directory is writable in the service's own mount namespace. New mounts reach that namespace, but
     * a mount that existed at the service's start is read-only unless the unit allowed it then.
     */
    void requireInReach(Path directory) throws SetupException, IOException, InterruptedException {
        Path root = machine.path("/proc/" + property("MainPID") + "/root");
        Path seen = root.resolve(directory.toString().substring(1));
        if (Files.isDirectory(root)
                && !(Files.isWritable(seen)
                        && Files.getAttribute(seen, "unix:dev").equals(Files.getAttribute(directory, "unix:dev")))) {
            throw new SetupException(
                    "the sandbox of the running service cannot write to %s. Its unit allows that now: run 'systemctl restart %s' when the store can do without this host, and then this command again"
                            .formatted(directory, name()));
        }
    }

    void restart() throws SetupException, InterruptedException {
        machine.programs().run("systemctl", "restart", name());
    }

    /** The service's last message about a path. */
    Optional<String> lastWordOn(Path path) throws InterruptedException {
        Pattern named = Pattern.compile(Pattern.quote(path.toString()) + "\\b");
        return machine.programs()
                .attempt(List.of("journalctl", "--unit", name(), "--lines", "2000", "--output", "cat", "--no-pager"))
                .output()
                .lines()
                .filter(named.asPredicate())
                .reduce((_, later) -> later);
    }
}
