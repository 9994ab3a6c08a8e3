package io.coffer.deploy.cli.setup;

import io.coffer.common.io.AlreadyLockedException;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.deploy.cli.admin.client.CodeOption;
import io.coffer.deploy.cli.admin.client.HostDefaults;
import java.io.BufferedInputStream;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a set-up uses of its host.
 *
 * @param root the directory that stands for {@code /}
 * @param terminal empty if no person can be asked
 */
record Machine(
        Path root,
        Programs programs,
        Addresses addresses,
        WallClock clock,
        Map<String, String> environment,
        Optional<Terminal> terminal) {
    /**
     * The directories that the units hide from the services. A service's private temporary directories would accept
     * data, but are deleted at every stop.
     */
    private static final List<String> HIDDEN = List.of("/tmp", "/var/tmp", "/home", "/root", "/run/user");

    static final String HIDDEN_REASON = "the service cannot see anything below " + String.join(", ", HIDDEN);

    /** Lists the addresses at which other hosts might reach this one. */
    @FunctionalInterface
    interface Addresses {
        List<InetAddress> list() throws SocketException;
    }

    /** Shows a question and returns the reply, or null at the end of the input. */
    @FunctionalInterface
    interface Terminal {
        @Nullable
        String ask(String question);
    }

    static Machine local() {
        return new Machine(
                Path.of("/"),
                Programs::execute,
                Machine::interfaceAddresses,
                WallClock.SYSTEM,
                System.getenv(),
                Optional.ofNullable(System.console())
                        .filter(Console::isTerminal)
                        .map(console -> question -> console.readLine("%s", question)));
    }

    private static List<InetAddress> interfaceAddresses() throws SocketException {
        List<InetAddress> all = new ArrayList<>();
        for (NetworkInterface device : NetworkInterface.networkInterfaces().toList()) {
            if (device.isUp()) {
                device.inetAddresses()
                        .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                        .forEach(all::add);
            }
        }
        return all;
    }

    /** Leaves out the variables whose names begin with the prefix. */
    Machine without(String prefix) {
        Map<String, String> variables = new HashMap<>(environment);
        variables.keySet().removeIf(name -> name.startsWith(prefix));
        return new Machine(root, programs, addresses, clock, variables, terminal);
    }

    Machine with(CodeOption code) {
        return new Machine(root, programs, addresses, clock, code.over(environment), terminal);
    }

    /** {@code coffer admin} with the key of this host. */
    AdminCommand admin() {
        // A key for S3 in root's shell would displace the key of the host.

        AdminCommand admin = new AdminCommand(
                        without("AWS_").environment,
                        root.toFile(),
                        path(HostDefaults.DIRECTORY).toFile())
                .on(new BackupDirectory(this));
        return terminal.isPresent() ? admin.attended() : admin;
    }

    Path path(String absolute) {
        return root.resolve(absolute.substring(1));
    }

    /** Whether the path, or the target of its links, is hidden from the services. */
    boolean hidesFromServices(Path path) throws IOException {
        Path target = Files.exists(path) ? path.toRealPath() : path;
        return HIDDEN.stream().map(this::path).anyMatch(hidden -> path.startsWith(hidden) || target.startsWith(hidden));
    }

    /** The content of a small file of the system; empty if it does not exist. */
    String read(String absolute) throws IOException {
        Path file = path(absolute);
        if (Files.notExists(file)) {
            return "";
        }
        // A number in /proc/sys ends after the first read, which Files.readAllBytes makes for a single byte.
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    String hostName() throws IOException {
        return read("/proc/sys/kernel/hostname").strip();
    }

    /** Keeps the other commands that change this host away. A dry run takes no lock. */
    FileSystem.Lock lock(boolean dryRun) throws SetupException, IOException {
        if (dryRun) {
            return () -> {};
        }
        if (!Files.isWritable(path("/etc"))) {
            throw new SetupException("run this command as root, or try it with --dry-run");
        }
        try {
            return RealFileSystem.at(path("/run")).lock("coffer-setup.lock");
        } catch (AlreadyLockedException e) {
            throw new SetupException(
                    "another 'coffer setup', 'coffer join', 'coffer recover' or 'coffer disk' is running on this host");
        }
    }
}
