package io.coffer.deploy.cli.setup;

import io.coffer.common.cluster.Node;
import io.coffer.common.config.ConfigException;
import io.coffer.deploy.cli.admin.shared.BackupHost;
import io.coffer.deploy.config.CombinedConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Opens a directory for metadata backups to the service {@code coffer-node}, now and at every later start. It needs no restart. */
public final class BackupDirectory implements BackupHost {
    private static final List<String> OF_THE_SYSTEM =
            List.of("/boot", "/dev", "/efi", "/etc", "/proc", "/run", "/sys", "/usr");

    /** The write permissions of the group and of others. */
    private static final int OTHERS_WRITE = 0b000_010_010;

    private final Machine machine;
    private final Programs programs;

    BackupDirectory(Machine machine) {
        this.machine = machine;
        this.programs = machine.programs();
    }

    public static BackupHost local() {
        return new BackupDirectory(Machine.local());
    }

    @Override
    public Optional<String> prepare(String directory, String writer) throws IOException, InterruptedException {
        HostFiles files = new HostFiles(machine);
        if (!Files.isWritable(machine.path("/etc")) || Files.notExists(files.configuration())) {
            return Optional.empty();
        }
        try {
            CombinedConfig config = files.load();
            String own = config.node(Node.Role.METASERVER).name();
            if (!config.process().roles().contains(Node.Role.METASERVER) || !(writer.isEmpty() || writer.equals(own))) {
                return Optional.empty();
            }
            String process = new NodeService(programs).processId();
            if (process.equals("0")) {
                return Optional.empty();
            }
            Path typed = Path.of(directory).normalize();
            // A file or a path in the state directory is left to the server, which refuses it with its own message.
            if (!typed.startsWith(files.state()) && !Files.isRegularFile(typed)) {
                requireUsable(typed, config);
                handOver(typed);
                if (!real(typed).startsWith(machine.path("/disks"))) {
                    openInService(typed, process);
                }
            }
            return Optional.of(own);
        } catch (SetupException | ConfigException e) {
            throw new IOException(directory + " cannot take backups: " + e.getMessage(), e);
        }
    }

    private void requireUsable(Path typed, CombinedConfig config) throws SetupException, IOException {
        Path real = real(typed);
        if (machine.hidesFromServices(typed) || machine.hidesFromServices(real)) {
            throw new SetupException(Machine.HIDDEN_REASON + ". Choose another directory, such as /backup/coffer");
        }
        if (config.process().roles().contains(Node.Role.DATASERVER)
                && config.dataserver().disks().stream()
                        .anyMatch(disk -> typed.startsWith(disk) || real.startsWith(disk))) {
            throw new SetupException("it is on a data disk, and would be lost with it. Choose another drive");
        }
        if (real.equals(machine.root())
                || OF_THE_SYSTEM.stream().map(machine::path).anyMatch(real::startsWith)) {
            throw new SetupException("it belongs to the system. Choose another directory, such as /backup/coffer");
        }
    }

    /**
     * Gives the directory to the service's user. If that user may already write there, root changes nothing, and the
     * server creates the directory after its own checks.
     */
    private void handOver(Path directory) throws SetupException, IOException, InterruptedException {
        Path present = present(directory);
        if (userMayWrite(present)) {
            return;
        }
        String remedy = ". Choose a new directory, or make the user coffer the owner of this one";
        if (present.equals(directory) && !isEmpty(directory)) {
            throw new SetupException("it has other files" + remedy);
        }
        // Another user could replace a part of the path with a link, and so choose the directory that root gives away.
        for (Path path : List.of(present, present.toRealPath())) {
            for (Path at = path; at != null && !at.equals(machine.root()); at = at.getParent()) {
                if ((int) Files.getAttribute(at, "unix:uid", LinkOption.NOFOLLOW_LINKS) != 0
                        || ((int) Files.getAttribute(at, "unix:mode") & OTHERS_WRITE) != 0) {
                    throw new SetupException("others than root can change " + at + remedy);
                }
            }
        }
        programs.run("install", "--directory", "--owner=coffer", "--group=coffer", "--mode=700", directory.toString());
        if (!userMayWrite(directory)) {
            throw new SetupException("the user coffer cannot reach it. Check the permissions of the directories above");
        }
    }

    private boolean userMayWrite(Path directory) throws InterruptedException {
        return programs.attempt(List.of("runuser", "--user=coffer", "--", "test", "-w", directory.toString()))
                        .exitCode()
                == 0;
    }

    private static boolean isEmpty(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.allMatch(entry -> entry.endsWith("lost+found"));
        }
    }

    /**
     * Makes the directory writable in the service's sandbox. The drop-in applies only from the next start, so the
     * service's own mount of that drive is remounted writable now. A second mount, as {@code systemctl bind} makes it,
     * would keep the drive in use after its operator has unmounted it.
     */
    private void openInService(Path typed, String process) throws SetupException, IOException, InterruptedException {
        new DiskDropIn(machine, NodeService.UNIT).allowWritesOutsideSystem();
        programs.run("systemctl", "daemon-reload");
        String present = present(typed).toRealPath().toString();
        if (Files.isWritable(machine.path("/proc/" + process + "/root" + present))) {
            return;
        }
        String point = programs.run("findmnt", "--noheadings", "--first-only", "--output=TARGET", "--target", present);
        if (point.equals("/")) {
            mount(process, "bind", present);
            point = present;
        }
        mount(process, "remount,bind,rw,nosuid,nodev", point);
    }

    /**
     * Mounts in the service's namespace. The service is not trusted, so no helper program and no mount table from its
     * file system is used.
     */
    private void mount(String process, String options, String point) throws SetupException, InterruptedException {
        programs.run(
                "mount",
                "--namespace=" + process,
                "--internal-only",
                "--no-mtab",
                "--no-canonicalize",
                "--options=" + options,
                point,
                point);
    }

    /** The directory itself, or the nearest one above it that exists. */
    private static Path present(Path directory) {
        Path parent = directory.getParent();
        return parent == null || !Files.notExists(directory, LinkOption.NOFOLLOW_LINKS) ? directory : present(parent);
    }

    private static Path real(Path directory) throws IOException {
        Path present = present(directory);
        return present.toRealPath().resolve(present.relativize(directory));
    }
}
