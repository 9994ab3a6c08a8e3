package io.coffer.deploy.cli.admin.host;

import io.coffer.common.io.MountPoints;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the parts of this host's systemd units and {@code /etc/fstab} that release 0.5.0 affects. It reads only these files and the table of mounts,
 * because a drive may hang.
 */
final class HostUnits {
    private static final String OWN_UNITS = "/etc/systemd/system/";
    private static final List<String> UNIT_DIRECTORIES =
            List.of(OWN_UNITS, "/usr/lib/systemd/system/", "/lib/systemd/system/");
    private static final String MOUNTS = "coffer-mounts.service";
    private static final String METASERVER = "coffer-metaserver.service";
    private static final List<String> SERVERS =
            List.of("coffer-node.service", "coffer-server.service", "coffer-dataserver.service", METASERVER);

    /** The sources that {@code coffer-mounts} leaves alone, because their names may change. */
    private static final Pattern UNSTABLE = Pattern.compile("/dev/((s|v|xv)d[a-z]+[0-9]*|nvme[0-9np]+|dm-[0-9]+)");

    private static final Pattern DEVICE = Pattern.compile("((PART)?(UUID|LABEL)=|/dev/).*");
    private static final List<String> LEFT_ALONE = List.of("noauto", "bind", "rbind", "x-systemd.automount");

    private record Mount(String source, Path point, String type, List<String> options) {}

    private final File root;
    private final List<String> notes = new ArrayList<>();

    private HostUnits(File root) {
        this.root = root;
    }

    /**
     * Returns one note for each necessary action; none on a machine without an enabled server.
     *
     * @param root the directory that stands for {@code /}
     */
    static List<String> notes(File root) {
        HostUnits host = new HostUnits(root);
        for (String unit : SERVERS) {
            try {
                // The link is not followed, because its target is absolute.
                if (host.files(OWN_UNITS + "multi-user.target.wants").contains(unit)) {
                    host.examine(unit);
                }
            } catch (IOException e) {
                host.notes.add("the unit " + unit + " of this host was not checked, because " + e.getMessage()
                        + " cannot be read. Repeat this check as root");
            }
        }
        return host.notes;
    }

    private void examine(String unit) throws IOException {
        List<String> files = new ArrayList<>();
        locate(unit).ifPresent(files::add);
        String dropIns = OWN_UNITS + unit + ".d/";
        files(dropIns).stream().filter(name -> name.endsWith(".conf")).forEach(name -> files.add(dropIns + name));

        List<Mount> listed = table("/etc/fstab");
        List<Mount> mounted = table("/proc/self/mounts");
        ofSandbox(files, Stream.concat(listed.stream(), mounted.stream()).toList());
        if (unit.equals(METASERVER)) {
            return;
        }
        if (files.contains(OWN_UNITS + unit)
                && !(values(files, "Wants").contains(MOUNTS) && locate(MOUNTS).isPresent())) {
            notes.add("this host's " + OWN_UNITS + unit + " does not mount drives that return. Copy it and " + MOUNTS
                    + " from /opt/coffer/systemd, and run 'systemctl daemon-reload'");
        }
        List<String> awaited = values(files, "After");
        for (Mount disk : listed) {
            if (isMountedAgain(disk)
                    && mounted.stream().noneMatch(other -> other.point().equals(disk.point()))
                    && (awaited.contains(unitOf(disk.point()))
                            || disk.options().contains("x-systemd.before=" + unit))) {
                notes.add(
                        "this host's disk " + disk.point() + " is not mounted. After the restart, " + MOUNTS
                                + " mounts it whenever its drive is present. To prevent that, add noauto to its options in /etc/fstab");
            }
        }
    }

    private void ofSandbox(List<String> files, List<Mount> mounts) throws IOException {
        List<String> found = new ArrayList<>();
        for (String file : files) {
            for (String paths : assignments(file, "ReadWritePaths")) {
                if (paths.isEmpty()) {
                    found.clear();
                }
                for (String word : paths.split("\\s+", -1)) {
                    String path = word.replace("\"", "").replaceFirst("^[-+]+", "");
                    // The units of every release name /disks.
                    if (!path.equals("/disks")) {
                        replacement(Path.of(path), mounts)
                                .ifPresent(line -> found.add("this host's " + file + " names " + path
                                        + " in ReadWritePaths=, so the service cannot start while that drive is dead. Write "
                                        + line + " instead, and run 'systemctl daemon-reload'"));
                    }
                }
            }
        }
        notes.addAll(found);
    }

    /** The line that opens a path without naming its drive; empty if the path is on no drive that the service could do without. */
    private static Optional<String> replacement(Path path, List<Mount> mounts) {
        return mounts.stream()
                .filter(mount -> !mount.type().endsWith("tmpfs"))
                .map(Mount::point)
                .filter(point -> path.startsWith(point)
                        && !Path.of("/var/lib/coffer").startsWith(point)
                        && !point.equals(Path.of("/usr")))
                .sorted()
                .findFirst()
                .map(point ->
                        point.getNameCount() == 1 ? "ProtectSystem=full" : "ReadWritePaths=-" + point.getParent());
    }

    private static boolean isMountedAgain(Mount mount) {
        return DEVICE.matcher(mount.source()).matches()
                && !UNSTABLE.matcher(mount.source()).matches()
                && LEFT_ALONE.stream().noneMatch(mount.options()::contains);
    }

    private static String unitOf(Path point) {
        return point.toString().substring(1).replace("-", "\\x2d").replace('/', '-') + ".mount";
    }

    private Optional<String> locate(String unit) {
        return UNIT_DIRECTORIES.stream()
                .map(directory -> directory + unit)
                .filter(file -> new File(root, file).exists())
                .findFirst();
    }

    private List<String> values(List<String> files, String key) throws IOException {
        List<String> words = new ArrayList<>();
        for (String file : files) {
            assignments(file, key).forEach(value -> words.addAll(List.of(value.split("\\s+"))));
        }
        return words;
    }

    private List<String> assignments(String file, String key) throws IOException {
        return read(file)
                .replace("\\\n", " ")
                .lines()
                .map(line -> line.split("=", 2))
                .filter(parts -> parts.length == 2 && parts[0].strip().equals(key))
                .map(parts -> parts[1].strip())
                .toList();
    }

    private List<Mount> table(String file) throws IOException {
        return read(file)
                .lines()
                .map(line -> line.strip().split("\\s+"))
                .filter(fields -> fields.length > 2 && !fields[0].startsWith("#") && fields[1].startsWith("/"))
                .map(fields -> new Mount(
                        fields[0],
                        Path.of(MountPoints.unescape(fields[1])),
                        fields[2],
                        fields.length > 3 ? List.of(fields[3].split(",")) : List.of()))
                .toList();
    }

    /** Empty for a missing file. The message of a failure is the file's name. */
    private String read(String name) throws IOException {
        Path file = new File(root, name).toPath();
        try {
            return Files.notExists(file) ? "" : new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IOException(name, e);
        }
    }

    /** The sorted names in a directory; none if it is missing. */
    private List<String> files(String directory) throws IOException {
        File place = new File(root, directory);
        String[] names = place.list();
        if (names == null && place.exists()) {
            throw new IOException(directory);
        }
        return names == null ? List.of() : Stream.of(names).sorted().toList();
    }
}
