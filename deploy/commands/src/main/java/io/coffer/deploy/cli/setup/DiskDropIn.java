package io.coffer.deploy.cli.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes the systemd drop-in for the disks of a service, in such a way that none of them can prevent its start. The package's {@code postinst} brings the
 * drop-ins of earlier releases into the same form, and {@code coffer-mounts} attends to the mounts that the service waits for.
 */
record DiskDropIn(Machine machine, String unit) {
    private static final String FSTAB = "/etc/fstab";
    private static final String ALL_BUT_SYSTEM = "ProtectSystem=full\n";

    private Path file() {
        return machine.path("/etc/systemd/system/" + unit + ".d/disks.conf");
    }

    /** Makes the next start wait for the disks, and lets the service write to them. */
    void add(List<Path> disks) throws IOException {
        String text = present();
        for (Path disk : disks) {
            Path top = disk;
            // The disk may be a directory below its mount point.
            for (Path at = disk;
                    at != null && at.getNameCount() > 0 && !at.equals(machine.root());
                    at = at.getParent()) {
                text = withLine(text, "[Unit]\n", after(at));
                top = at;
            }
            text = withLine(text, "[Service]\n", writable(top));
            letBootGoOnWithout(disk);
        }
        HostFiles.write(file(), text, "rw-r--r--");
    }

    /**
     * Lets the service write outside the system's directories from its next start. The drop-in names no path, because a
     * drive may be mounted there later, and then fail.
     */
    void allowWritesOutsideSystem() throws IOException {
        HostFiles.write(file(), withLine(present(), "[Service]\n", ALL_BUT_SYSTEM), "rw-r--r--");
    }

    private String present() throws IOException {
        return Files.exists(file()) ? Files.readString(file()) : "# The disks of this host.\n";
    }

    /** Removes a disk from the drop-in. The lines for the directories above it stay, because other disks may need them. */
    void remove(Path disk) throws IOException {
        if (Files.exists(file())) {
            String text = Files.readString(file()).replace(after(disk), "").replace(readWrite(disk), "");
            HostFiles.write(file(), text, "rw-r--r--");
        }
    }

    private static String after(Path directory) {
        return "After="
                + directory.toString().substring(1).replace("-", "\\x2d").replace('/', '-') + ".mount\n";
    }

    private static String readWrite(Path directory) {
        return "ReadWritePaths=-" + directory + "\n";
    }

    /**
     * systemd examines each path of the sandbox, and gives up at an I/O error. So a drive that is mounted directly below the root cannot be named, and
     * only the directories of the system stay read-only.
     */
    private String writable(Path top) throws IOException {
        boolean mayFail = !top.equals(machine.path("/usr"))
                && !top.equals(machine.path("/var"))
                && lineOf(top, machine.read(FSTAB) + "\n" + machine.read("/proc/self/mounts"))
                        .find();
        return mayFail ? ALL_BUT_SYSTEM : readWrite(top);
    }

    /** Adds {@code nofail} to the disk's line in fstab. Without it, a missing drive ends the boot in the emergency shell. */
    private void letBootGoOnWithout(Path disk) throws IOException {
        String before = machine.read(FSTAB);
        String after = lineOf(disk, before)
                .replaceAll(line -> ("," + line.group(1) + ",").contains(",nofail,") ? "$0" : "$0,nofail");
        if (!after.equals(before)) {
            HostFiles.rewrite(machine.path(FSTAB), after);
        }
    }

    /** Matches the line of a mount point up to its options, which are the group. */
    private static Matcher lineOf(Path mountPoint, String table) {
        return Pattern.compile(
                        "(?m)^\\h*[^#\\s]\\S*\\h+" + Pattern.quote(mountPoint.toString()) + "/?\\h+\\S+\\h+(\\S+)")
                .matcher(table);
    }

    private static String withLine(String text, String section, String line) {
        if (text.contains(line)) {
            return text;
        }
        return text.contains(section) ? text.replace(section, section + line) : text + "\n" + section + line;
    }
}
