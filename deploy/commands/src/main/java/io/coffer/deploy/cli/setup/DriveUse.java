package io.coffer.deploy.cli.setup;

import io.coffer.common.cluster.Node;
import io.coffer.common.config.ConfigException;
import io.coffer.common.io.RealFileSystem;
import io.coffer.dataserver.format.DiskIdentity;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.node.RemovedHost;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the reasons not to erase a drive, and changes nothing on it. */
record DriveUse(Machine machine, BlockDevice drive) {
    /** Matches the signatures of a drive that belongs to an array, pool or cache, which may only be stopped at the moment. */
    private static final String MEMBER = ".*_member|bcache|ceph_bluestore";

    /** The reason why the drive is in use now, which no option overrides. */
    Optional<String> holder() throws IOException, InterruptedException {
        Optional<String> known = DiskSurvey.use(drive)
                .or(() -> drive.tree()
                        .filter(part -> part.content().matches(MEMBER))
                        .findFirst()
                        .map(part ->
                                "%s is a member of an array or pool (%s): take it out of that, and run 'wipefs --all %1$s'"
                                        .formatted(part.path(), part.content())));
        if (known.isPresent()) {
            return known;
        }
        Optional<String> process = process();
        if (process.isPresent()) {
            return process;
        }
        Programs.Result trial = machine.programs().attempt(DiskFormatter.exclusiveTrial(drive));
        return trial.exitCode() == 0
                ? Optional.empty()
                : Optional.of(
                        "it cannot be opened exclusively: " + trial.errors().strip());
    }

    /** Finds a process that has the drive open. A virtual machine or a database may use a drive without opening it exclusively. */
    private Optional<String> process() throws IOException {
        Set<Path> devices = new HashSet<>();
        for (BlockDevice part : drive.tree().toList()) {
            devices.add(Path.of(part.path()).toRealPath());
        }
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(machine.path("/proc"), "[0-9]*")) {
            for (Path process : processes) {
                try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(process.resolve("fd"))) {
                    String program = Files.readString(process.resolve("comm")).strip();
                    for (Path descriptor : descriptors) {
                        // udev probes a drive for a moment after each change.
                        if (!program.contains("udev") && leadsTo(descriptor, devices)) {
                            return Optional.of(
                                    "the process " + process.getFileName() + " (" + program + ") has it open");
                        }
                    }
                } catch (IOException | DirectoryIteratorException e) {
                    // The process has ended.
                }
            }
        }
        return Optional.empty();
    }

    private static boolean leadsTo(Path descriptor, Set<Path> devices) {
        try {
            return devices.contains(Files.readSymbolicLink(descriptor));
        } catch (IOException e) {
            return false;
        }
    }

    /** The reason why the content may still be needed. Empty only for a blank or empty drive, and for a disk that its store has released. */
    Optional<String> need() throws SetupException, IOException, InterruptedException {
        for (BlockDevice part : drive.tree().toList()) {
            // lsblk reports the cache of udev, whereas wipefs reads the disk.
            boolean hasContent = !part.content().isEmpty()
                    || part.children().isEmpty()
                            && machine.programs()
                                    .run("wipefs", "--no-act", "--noheadings", "--output", "TYPE", part.path())
                                    .lines()
                                    .anyMatch(type -> !type.strip().matches("gpt|PMBR|dos"));
            Optional<String> need = hasContent ? needOfFileSystem(part) : Optional.empty();
            if (need.isPresent()) {
                return need;
            }
        }
        return Optional.empty();
    }

    private Optional<String> needOfFileSystem(BlockDevice part)
            throws SetupException, IOException, InterruptedException {
        Optional<DiskIdentity> identity;
        try (Peek peek = Peek.at(machine, part)) {
            if (peek.problem().isPresent()) {
                return Optional.of(part.path() + " has content that cannot be examined: "
                        + peek.problem().get());
            }
            RealFileSystem files = RealFileSystem.at(peek.directory());
            if (files.list("").stream().allMatch("lost+found"::equals)) {
                return Optional.empty();
            }
            identity = identity(files);
        } catch (IOException e) {
            return Optional.of(part.path() + " cannot be read: " + e.getMessage());
        }
        return identity.isPresent()
                ? needOfDisk(identity.get())
                : Optional.of(part.path() + " has files that are no disk of Coffer");
    }

    /** A single-node deployment keeps its chunks in a subdirectory. */
    private static Optional<DiskIdentity> identity(RealFileSystem files) throws IOException {
        for (String file : List.of(DiskIdentity.FILE_NAME, "disk/" + DiskIdentity.FILE_NAME)) {
            if (files.exists(file)) {
                return Optional.of(DiskIdentity.decode(files.readSmall(file, DiskIdentity.BYTES)));
            }
        }
        return Optional.empty();
    }

    private Optional<String> needOfDisk(DiskIdentity identity) throws IOException, InterruptedException {
        if (RemovedHost.isMarked(
                RealFileSystem.at(new HostFiles(machine).directory(Node.Role.DATASERVER)), identity.node())) {
            return Optional.empty();
        }
        try (ClusterDisks cluster = ClusterDisks.open(DiskUnit.find(machine))) {
            return cluster.need(identity);
        } catch (SetupException | ConfigException | StartException | IOException | GeneralSecurityException e) {
            return Optional.of("it is a disk of the store " + identity.cluster()
                    + ", which cannot be asked whether it needs it (" + e.getMessage() + ")");
        }
    }
}
