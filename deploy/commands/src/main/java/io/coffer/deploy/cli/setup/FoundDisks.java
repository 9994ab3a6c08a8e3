package io.coffer.deploy.cli.setup;

import io.coffer.common.id.ClusterId;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.rpc.HostPast;
import io.coffer.dataserver.format.DiskIdentity;
import io.coffer.deploy.recovery.DiskSeeds;
import io.coffer.deploy.role.DirectoryProbe;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** The disks of a reinstalled host that have the data of a cluster. Finding them changes none, and using them formats none. */
final class FoundDisks {
    private final Machine machine;
    private final List<Found> all = new ArrayList<>();

    /** @param directory empty if the device is not mounted */
    private record Found(
            Optional<BlockDevice> device,
            Optional<Path> directory,
            DiskIdentity identity,
            SortedMap<Long, ByteBuffer> seeds) {}

    private FoundDisks(Machine machine) {
        this.machine = machine;
    }

    /** Examines the named directories, or else those below {@code /disks} and the devices that a set-up has formatted. */
    static FoundDisks on(Machine machine, Answers answers, Dialogue dialogue)
            throws SetupException, IOException, InterruptedException {
        FoundDisks found = new FoundDisks(machine);
        List<BlockDevice> devices = BlockDevice.list(machine.programs());
        Set<Path> directories = new LinkedHashSet<>();
        for (String named : answers.disks()) {
            if (Files.isDirectory(Path.of(named))) {
                directories.add(Path.of(named).toRealPath());
            }
        }
        if (answers.disks().isEmpty()) {
            directories.addAll(DiskSurvey.belowMounts(machine));
            for (BlockDevice device : devices) {
                if (!device.label().equals(DiskFormatter.LABEL)
                        || answers.wipe().contains(device.serial())) {
                    continue;
                }
                if (!device.mountPoints().isEmpty()) {
                    directories.add(Path.of(device.mountPoints().getFirst()));
                } else if (device.pathsAmong(devices).getFirst().equals(device)) {
                    found.peek(device, dialogue);
                }
            }
        }
        for (String hanging : DirectoryProbe.hangingForCommand(
                directories.stream().map(Path::toString).toList())) {
            dialogue.warn("disks", hanging + " does not answer, and is left out");
            directories.remove(Path.of(hanging));
        }
        for (Path directory : directories) {
            found.read(
                    devices.stream()
                            .filter(device -> device.allMountPoints().contains(directory.toString()))
                            .findFirst(),
                    Optional.of(directory),
                    directory);
        }
        return found;
    }

    private void peek(BlockDevice device, Dialogue dialogue) throws SetupException, IOException, InterruptedException {
        if (!Files.isWritable(machine.path("/run"))) {
            dialogue.warn("disks", "only root can see whether " + device.path() + " has data");
            return;
        }
        try (Peek peek = Peek.at(machine, device)) {
            if (peek.problem().isEmpty()) {
                read(Optional.of(device), Optional.empty(), peek.directory());
            } else {
                dialogue.warn(
                        "disks",
                        device.path() + " cannot be mounted, and is left out: "
                                + peek.problem().get());
            }
        }
    }

    private void read(Optional<BlockDevice> device, Optional<Path> directory, Path at) {
        try {
            RealFileSystem files = RealFileSystem.at(at);
            if (files.exists(DiskIdentity.FILE_NAME)) {
                DiskIdentity identity =
                        DiskIdentity.decode(files.readSmall(DiskIdentity.FILE_NAME, DiskIdentity.BYTES));
                all.add(new Found(device, directory, identity, DiskSeeds.read(files)));
            }
        } catch (IOException e) {
            // The survey of all disks reports why this one cannot be used.
        }
    }

    static FoundDisks none(Machine machine) {
        return new FoundDisks(machine);
    }

    FoundDisks of(ClusterId cluster) {
        FoundDisks own = new FoundDisks(machine);
        all.stream().filter(disk -> cluster.equals(disk.identity.cluster())).forEach(own.all::add);
        return own;
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    HostPast past() {
        return new HostPast(all.stream().map(disk -> disk.identity.node()).toList(), List.of());
    }

    List<SortedMap<Long, ByteBuffer>> seeds() {
        return all.stream().map(Found::seeds).toList();
    }

    /**
     * Returns the verdicts on these disks and on all others. The operator may repeat the answers of the first
     * installation, which then format none of the disks with data.
     */
    List<DiskSurvey.Verdict> beside(DiskSurvey survey, Answers answers, List<String> format, List<String> wipe)
            throws SetupException, IOException {
        List<String> named =
                answers.disks().stream().filter(answer -> !isNamedBy(answer)).toList();
        List<String> blank = format.stream()
                .filter(serial ->
                        serial.equals(DiskSurvey.ALL) ? isEmpty() || survey.hasBlankDisk() : !isNamedBy(serial))
                .toList();
        boolean takesUnnamed = named.isEmpty() && !answers.disks().isEmpty();
        return adoptIn(survey.decide(named, blank, wipe).stream()
                .filter(verdict -> !takesUnnamed || verdict.action() != DiskSurvey.Action.TAKE)
                .toList());
    }

    /** Whether an answer names one of these disks, by its serial number or its directory. */
    private boolean isNamedBy(String answer) {
        return all.stream()
                .anyMatch(disk -> disk.device
                                .filter(device -> device.serial().equals(answer))
                                .isPresent()
                        || disk.directory
                                .filter(directory -> directory.equals(
                                        Path.of(answer).toAbsolutePath().normalize()))
                                .isPresent());
    }

    /** Replaces the survey's verdicts on these disks with verdicts to adopt them. */
    List<DiskSurvey.Verdict> adoptIn(List<DiskSurvey.Verdict> others) throws SetupException, IOException {
        List<DiskSurvey.Verdict> verdicts = new ArrayList<>(others);
        verdicts.removeIf(verdict -> verdict.action() == DiskSurvey.Action.LEAVE
                && all.stream()
                        .anyMatch(disk -> disk.directory.isPresent() && disk.directory.equals(verdict.directory())
                                || disk.device.isPresent() && disk.device.equals(verdict.device())));
        Set<Path> occupied = verdicts.stream()
                .filter(verdict -> verdict.action() != DiskSurvey.Action.LEAVE)
                .flatMap(verdict -> verdict.directory().stream())
                .collect(Collectors.toCollection(HashSet::new));
        for (Found disk : all) {
            Path directory = disk.directory.isPresent()
                    ? disk.directory.get()
                    : new DiskFormatter(machine).mountPointOfUsed(disk.device.orElseThrow(), occupied);
            occupied.add(directory);
            verdicts.add(new DiskSurvey.Verdict(
                    disk.device,
                    Optional.of(directory),
                    disk.device
                            .map(BlockDevice::bytes)
                            .orElseGet(() -> directory.toFile().getTotalSpace()),
                    DiskSurvey.Action.ADOPT,
                    "it has data of this cluster, which are kept"));
        }
        return verdicts;
    }
}
