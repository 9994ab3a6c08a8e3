package io.coffer.deploy.cli.setup;

import io.coffer.common.cluster.Disk;
import io.coffer.common.config.ConfigException;
import io.coffer.common.id.DiskClass;
import io.coffer.common.io.MountPoints;
import io.coffer.common.time.Ticker;
import io.coffer.deploy.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Plans and carries out the addition of disks and the retirement of one. Each step finds out whether it is done already, and the old disk keeps its
 * path on the cluster map or in the configuration until nothing else is left of it, so a run can be repeated. Used by one thread.
 */
final class DiskChange {
    /** The wait for the service to apply a change. It reads its configuration every few seconds, but may be restarting. */
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final DiskUnit unit;
    private final Machine machine;
    private final ClusterDisks cluster;
    private final Dialogue dialogue;
    private final boolean givesUpLastCopies;
    private final DiskFormatter formatter;
    private final List<ClusterDisks.Known> known;

    /** The entries of the configuration, by their paths without links. */
    private final Map<Path, String> configured = new LinkedHashMap<>();

    private final DiskSurvey survey;

    /** @param old the path of the disk to retire */
    record Plan(List<DiskSurvey.Verdict> disks, Optional<Path> old) {
        List<Path> directories() {
            return disks.stream().map(disk -> disk.directory().orElseThrow()).toList();
        }
    }

    DiskChange(DiskUnit unit, ClusterDisks cluster, Dialogue dialogue, boolean givesUpLastCopies)
            throws SetupException, ConfigException, InterruptedException {
        this.unit = unit;
        this.machine = unit.machine();
        this.cluster = cluster;
        this.dialogue = dialogue;
        this.givesUpLastCopies = givesUpLastCopies;
        this.formatter = new DiskFormatter(machine);
        this.known = cluster.list();
        unit.paths().forEach(path -> configured.put(DiskPaths.canonical(path), path));
        this.survey = new DiskSurvey(machine, formatter, inUse());
    }

    private Set<Path> inUse() {
        Set<Path> paths = new HashSet<>(configured.keySet());
        known.forEach(disk -> paths.add(disk.path()));
        return paths;
    }

    /** Lists all disks with the decision about each, and changes nothing. */
    Plan plan(List<String> directories, List<String> format, List<String> wipe, List<String> classes, String replace)
            throws SetupException, ConfigException, IOException, InterruptedException {
        List<DiskSurvey.Verdict> verdicts = new ArrayList<>();
        List<String> fresh = new ArrayList<>();
        for (String name : directories) {
            Path path = DiskPaths.canonical(name);
            if (configured.containsKey(path)) {
                verdicts.add(new DiskSurvey.Verdict(
                        Optional.empty(), Optional.of(path), 0, DiskSurvey.Action.TAKE, "it is configured already"));
            } else {
                fresh.add(name);
            }
        }
        verdicts.addAll(survey.decide(fresh, format, wipe));
        dialogue.disks(verdicts);
        List<DiskSurvey.Verdict> taken = verdicts.stream()
                .filter(verdict -> verdict.action() != DiskSurvey.Action.LEAVE)
                .toList();
        Plan plan = new Plan(taken, replace.isEmpty() ? Optional.empty() : old(replace, taken));
        for (DiskSurvey.Verdict disk : taken) {
            requireFree(disk, plan.old);
        }
        if (!taken.isEmpty() || plan.old.isPresent()) {
            unit.edited(entries(plan.directories()), entries(plan.old.stream().toList()));
        }
        if (plan.old.isPresent()) {
            checkLastCopies(known, plan.old.get());
            describe(plan.old.get());
        }
        return withClasses(plan, classes);
    }

    /** A directory that is configured already keeps its class. */
    private Plan withClasses(Plan plan, List<String> given) throws SetupException, IOException, InterruptedException {
        List<DiskSurvey.Verdict> disks = new ArrayList<>(plan.disks);
        List<DiskSurvey.Verdict> fresh = disks.stream()
                .filter(disk -> !configured.containsKey(disk.directory().orElseThrow()))
                .toList();
        if (fresh.isEmpty() && !given.isEmpty()) {
            dialogue.warn(
                    "classes",
                    "no disk is new, so --disk-class has no effect. 'coffer admin disk class' changes the class of a disk in use");
        }
        disks.removeAll(fresh);
        disks.addAll(new ClassChoice(survey, cluster.classes(), dialogue)
                .choose(fresh, given, false, disk -> precedent(disk, plan.old.filter(_ -> fresh.size() == 1))));
        return new Plan(disks, plan.old);
    }

    /**
     * The class suggested for a new disk: that of the disk that it replaces, or else the class that all disks of its
     * kind on this host share.
     */
    private Optional<DiskClass> precedent(DiskSurvey.Verdict disk, Optional<Path> old) {
        List<DiskClass> alike = known.stream()
                .filter(other -> survey.rotates(other.path()).equals(survey.rotates(disk)))
                .map(ClusterDisks.Known::diskClass)
                .distinct()
                .toList();
        return old.flatMap(path -> at(known, path).stream().findFirst())
                .map(ClusterDisks.Known::diskClass)
                .or(() -> alike.stream().findFirst().filter(_ -> alike.size() == 1));
    }

    private List<String> entries(List<Path> paths) {
        return paths.stream()
                .map(path -> configured.getOrDefault(path, path.toString()))
                .toList();
    }

    private void requireFree(DiskSurvey.Verdict disk, Optional<Path> old) throws SetupException {
        Path directory = disk.directory().orElseThrow();
        if (old.filter(directory::equals).isPresent()) {
            throw new SetupException(directory
                    + " cannot replace itself. If a new disk is mounted there, 'coffer admin disk lost' lets it take the path;"
                    + " to format the same drive again, give only --replace first");
        }
        for (Path other : inUse()) {
            if (!other.equals(directory) && (other.startsWith(directory) || directory.startsWith(other))) {
                throw new SetupException("can't use " + directory + ": it overlaps with the disk " + other);
            }
        }
        String serial = disk.device().map(BlockDevice::serial).orElse("");
        for (ClusterDisks.Known other : known) {
            if (disk.action() == DiskSurvey.Action.WIPE && other.serial().equals(serial)) {
                throw new SetupException(
                        "the disk %s is not erased, because the cluster uses it as %s: give that up with --replace first"
                                .formatted(serial, other.path()));
            }
        }
    }

    /** Finds the path of the disk to retire. It is empty if an earlier run has added the new disks, and nothing is left of the old disk. */
    private Optional<Path> old(String name, List<DiskSurvey.Verdict> taken)
            throws SetupException, ConfigException, IOException {
        List<Path> candidates = name.contains("/")
                ? List.of(DiskPaths.canonical(withoutHost(name)))
                : Stream.concat(
                                known.stream()
                                        .filter(disk -> disk.serial().equals(name)
                                                || disk.id().equals(name))
                                        .map(ClusterDisks.Known::path)
                                        .filter(this::isMeantForDisks),
                                survey.placesOf(name).stream())
                        .toList();
        List<Path> found = candidates.stream()
                .map(path -> unit.isSingle() && path.endsWith("disk") && !inUse().contains(path)
                        ? path.resolveSibling(".").normalize()
                        : path)
                .filter(inUse()::contains)
                .distinct()
                .toList();
        if (found.size() > 1) {
            throw new SetupException("'" + name + "' stands for the disks " + found + ": name one by its path");
        }
        if (found.isEmpty()) {
            if (taken.isEmpty()
                    || !taken.stream()
                            .allMatch(disk ->
                                    configured.containsKey(disk.directory().orElseThrow()))) {
                throw new SetupException("this host has no disk '" + name + "'; it has " + configured.keySet());
            }
            dialogue.say("This host has no disk '" + name + "' any more.");
            return Optional.empty();
        }
        Path path = found.getFirst();
        // A disk that the service knows under another path must not be mistaken for a path that it has never taken.
        if (at(known, path).isEmpty()
                && known.stream().anyMatch(disk -> !disk.hasFailed() && !configured.containsKey(disk.path()))) {
            throw new SetupException("the cluster does not know " + path + ", but uses a disk that "
                    + unit.configuration() + " lacks: compare that file with 'coffer admin disk list'");
        }
        return Optional.of(path);
    }

    /**
     * Whether a path is configured or is one of the usual mount points of disks. The service reports the paths of its
     * disks, and must not be able to make root unmount any other path.
     */
    private boolean isMeantForDisks(Path path) {
        return configured.containsKey(path)
                || (path.equals(path.normalize())
                        && machine.path(DiskFormatter.MOUNTS).equals(path.getParent()));
    }

    private String withoutHost(String name) throws SetupException, ConfigException {
        int colon = name.indexOf(":/");
        if (colon < 0 || name.startsWith("/")) {
            return name;
        }
        String host = name.substring(0, colon);
        if (!unit.isSingle()) {
            NodeConfig node = unit.dataserver().node();
            if (!host.equals(node.name()) && !("/" + node.location()).endsWith("/" + host)) {
                throw new SetupException("this host is " + node.location() + ": run the command on " + host);
            }
        }
        return name.substring(colon + 1);
    }

    /** The disks that have had a path, with a working one first. Several failed disks may have had the same path. */
    private static List<ClusterDisks.Known> at(List<ClusterDisks.Known> disks, Path path) {
        return disks.stream()
                .filter(disk -> disk.path().equals(path))
                .sorted(Comparator.comparing(ClusterDisks.Known::hasFailed))
                .toList();
    }

    private static boolean works(List<ClusterDisks.Known> disks, Path path) {
        return at(disks, path).stream().anyMatch(disk -> !disk.hasFailed());
    }

    private void describe(Path old) {
        List<ClusterDisks.Known> there = at(known, old);
        String plan = works(known, old)
                ? " still works, so it is drained, and is taken out only when it is empty."
                : there.isEmpty()
                        ? " is no disk of the cluster, and is taken out of the configuration and /etc/fstab."
                        : " has failed. It is declared lost, and taken out of the configuration and /etc/fstab.";
        dialogue.document().put("replaces", old.toString());
        dialogue.say(old + plan);
        if (unit.isSingle()) {
            dialogue.say("Taking it out restarts " + unit.name() + ".");
        }
        if (holdsLastCopies(known, old)) {
            dialogue.warn("data", "some objects cannot be read without " + old + ": keep its drive");
        }
    }

    private static boolean holdsLastCopies(List<ClusterDisks.Known> disks, Path path) {
        return !works(disks, path) && at(disks, path).stream().anyMatch(disk -> disk.unreadable() > 0);
    }

    /**
     * Checks whether the old disk has the last copies of any data. A failed disk may still be readable, or may work
     * again after a restart.
     */
    private void checkLastCopies(List<ClusterDisks.Known> disks, Path old) throws SetupException {
        if (!givesUpLastCopies && holdsLastCopies(disks, old)) {
            throw new SetupException(old
                    + " is kept, because it may hold the last copies of some data. Bring it or the other absent disks back,"
                    + " add the new disk without --replace, or give it up with --force");
        }
    }

    void carryOut(Plan plan) throws SetupException, ConfigException, IOException, InterruptedException {
        for (DiskSurvey.Verdict disk : plan.disks) {
            prepare(disk);
        }
        // One edit removes a failed disk and adds the new ones, so that the service releases the failed disk before its
        // path is declared free.
        List<Path> failed = plan.old.filter(old -> !at(known, old).isEmpty() && !works(known, old)).stream()
                .toList();
        if (unit.edit(entries(plan.directories()), entries(failed))) {
            dialogue.change("Changed the disks in " + unit.configuration());
        }
        for (DiskSurvey.Verdict disk : plan.disks) {
            Path directory = disk.directory().orElseThrow();
            DiskClass actual = awaitHealthy(directory).diskClass();
            if (!disk.diskClass().orElse(actual).equals(actual)) {
                throw new SetupException("%s was added, but in the class %s. 'coffer admin disk class' changes that"
                        .formatted(directory, actual));
            }
            dialogue.document().withArrayProperty("healthy").add(directory.toString());
            dialogue.say("The cluster lists " + directory + " as healthy.");
        }
        if (plan.old.isPresent()) {
            retire(plan.old.get());
        }
    }

    private void prepare(DiskSurvey.Verdict disk) throws SetupException, IOException, InterruptedException {
        Path directory = disk.directory().orElseThrow();
        if (works(known, directory)) {
            return;
        }
        String serial = disk.device().map(BlockDevice::serial).orElse("");
        dialogue.change("Preparing the disk " + (serial.isEmpty() ? "" : serial + " ") + "at " + directory);
        if (disk.action() != DiskSurvey.Action.TAKE) {
            formatter.prepare(serial, disk.action(), directory);
        }
        Optional<String> unmounted = MountPoints.whyUnmounted(directory.toString());
        if (unmounted.isPresent()) {
            throw new SetupException(unmounted.get());
        }
        Path chunks = unit.isSingle() ? directory.resolve("disk") : directory;
        ClassChoice.label(disk, chunks);
        if (unit.isSingle() && Files.exists(chunks)) {
            machine.programs().run("chown", "-h", "coffer:", chunks.toString());
        }
        machine.programs().run("chown", "coffer:", directory.toString());
        unit.allow(directory);
        unit.requireInReach(directory);
    }

    private ClusterDisks.Known awaitHealthy(Path directory) throws SetupException, InterruptedException {
        long start = Ticker.SYSTEM.nanos();
        while (true) {
            String state;
            try {
                List<ClusterDisks.Known> there = at(cluster.list(), directory);
                if (there.stream().anyMatch(disk -> disk.state() == Disk.State.HEALTHY)) {
                    return there.getFirst();
                }
                state = there.isEmpty()
                        ? "the cluster does not list it"
                        : "the cluster lists it as " + there.getFirst().state();
            } catch (SetupException e) {
                state = String.valueOf(e.getMessage());
            }
            if (Ticker.SYSTEM.nanos() - start > PATIENCE.toNanos()) {
                throw new SetupException(
                        "%s is configured, but %s. Correct the cause, and run this command again. The service says: %s"
                                .formatted(
                                        directory,
                                        state,
                                        unit.lastWordOn(directory).orElse("nothing about this path")));
            }
            Thread.sleep(PAUSE);
        }
    }

    private void retire(Path old) throws SetupException, ConfigException, IOException, InterruptedException {
        List<ClusterDisks.Known> there = at(cluster.list(), old);
        // The disk may have failed since the plan was made.
        checkLastCopies(there, old);
        if (works(there, old)) {
            // The disk may have come back after its entry was removed.
            unit.edit(entries(List.of(old)), List.of());
            if (!takeOutIfEmpty(there.getFirst())) {
                return;
            }
        }
        String serial = survey.serialAt(old)
                .or(() -> there.stream()
                        .map(ClusterDisks.Known::serial)
                        .filter(text -> !text.isEmpty())
                        .findFirst())
                .orElse("SERIAL");
        dialogue.change("Taking " + old + " out of the configuration and /etc/fstab, and unmounting it");
        unit.disallow(old);
        formatter.unlist(old);
        unit.edit(List.of(), entries(List.of(old)));
        if (unit.isSingle()) {
            dialogue.change("Restarting " + unit.name());
            unit.restart();
        }
        DiskPaths.unmount(machine.programs(), old)
                .ifPresent(
                        problem -> dialogue.warn("mount", old + " may stay mounted until the next boot: " + problem));
        Optional<ClusterDisks.Known> failed =
                there.stream().filter(ClusterDisks.Known::hasFailed).findFirst();
        if (failed.isPresent()) {
            cluster.declareLost(failed.get());
            dialogue.document().put("old", "lost");
            dialogue.say(
                    old
                            + " is declared lost. It leaves the lists when its data are rebuilt; 'coffer admin repair status' shows the progress.");
        } else {
            dialogue.document().put("old", "removed");
            dialogue.say(old + " is removed, and its drive can be pulled.");
        }
        dialogue.say(
                holdsLastCopies(there, old)
                        ? "Keep its drive, because some objects cannot be read without it."
                        : "Before the drive leaves, 'coffer disk erase " + serial + "' erases it.");
    }

    private boolean takeOutIfEmpty(ClusterDisks.Known disk) throws SetupException {
        if (disk.draining() && disk.volumes() == 0) {
            cluster.remove(disk);
            return true;
        }
        if (!disk.draining()) {
            dialogue.change("Draining " + disk.path());
            cluster.drain(disk);
        }
        dialogue.document().put("old", "draining");
        dialogue.say(
                "Keep the drive of %1$s in place. When 'coffer admin disk drains' shows it as EMPTY, 'coffer disk add --replace %1$s' takes it out."
                        .formatted(disk.path()));
        return false;
    }
}
