package io.coffer.deploy.cli.setup;

import io.coffer.common.io.FileSystem;
import io.coffer.common.unit.DataSize;
import io.coffer.deploy.cli.admin.client.CodeOption;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code coffer disk erase}. */
@Command(
        name = "erase",
        description = "Overwrite a whole drive with zeros before it leaves. Without a drive, list those of this host.")
final class DiskEraseCommand implements Callable<Integer> {
    private final Machine machine;

    @Parameters(
            paramLabel = "DRIVE",
            arity = "0..1",
            description = "The drive's serial number, or its device if it has none.")
    private String name = "";

    @Option(
            names = "--force",
            description =
                    "Erase the drive even if the store may need it, or it has other data. A drive in use is still refused.")
    private boolean force;

    @Option(names = "--dry-run", description = "Show the plan, but change nothing.")
    private boolean dryRun;

    @Mixin
    private DialogueOptions dialogueOptions = new DialogueOptions();

    @Mixin
    private CodeOption code = new CodeOption();

    DiskEraseCommand() {
        this(Machine.local());
    }

    DiskEraseCommand(Machine machine) {
        this.machine = machine;
    }

    @Override
    public Integer call() throws InterruptedException {
        Dialogue dialogue = dialogueOptions.begin(machine.terminal(), dryRun);
        try {
            if (!Files.isWritable(machine.path("/etc"))) {
                throw new SetupException("run this command as root");
            }
            if (name.isEmpty()) {
                list(dialogue);
            } else {
                erase(dialogue);
            }
            return ExitCode.OK;
        } catch (SetupException e) {
            return dialogueOptions.fail(dialogue, String.valueOf(e.getMessage()), ExitCode.SOFTWARE);
        } catch (IOException e) {
            return dialogueOptions.fail(dialogue, e.toString(), ExitCode.SOFTWARE);
        } finally {
            dialogue.end();
        }
    }

    private void list(Dialogue dialogue) throws SetupException, InterruptedException {
        dialogue.disks(BlockDevice.list(machine.programs()).stream()
                .map(device -> new DiskSurvey.Verdict(
                        Optional.of(device),
                        Optional.empty(),
                        device.bytes(),
                        DiskSurvey.Action.LEAVE,
                        DiskSurvey.use(device).orElse("it is not mounted")))
                .toList());
        dialogue.say("Name a drive by its serial number.");
    }

    /**
     * Erases the drive. The host's lock is released after the first write, so that other disks can be added or erased
     * during the hours that follow.
     */
    private void erase(Dialogue dialogue) throws SetupException, IOException, InterruptedException {
        DriveErasure erasure;
        try (FileSystem.Lock _ = machine.lock(dryRun)) {
            BlockDevice drive = findUnused();
            dialogue.fact("device", "Device", drive.path());
            dialogue.fact("serial", "Serial number", drive.serial());
            dialogue.fact("size", "Size", DataSize.ofBytes(drive.bytes()).rounded());
            checkContent(drive, dialogue);
            dialogue.say("Everything on this drive is overwritten, and cannot be brought back.");
            if (!dialogueOptions.confirm(dialogue, machine, dryRun)) {
                return;
            }
            // The operator may have taken long to confirm, and device names change when disks come and go.
            if (!findUnused().equals(drive)) {
                throw new SetupException("the drive " + name + " has changed meanwhile, and is not erased");
            }
            erasure = new DriveErasure(machine.programs(), drive, dialogue);
            try {
                erasure.begin();
            } catch (SetupException | InterruptedException e) {
                erasure.close();
                throw e;
            }
        }
        try (erasure) {
            erasure.finish();
        }
    }

    private BlockDevice findUnused() throws SetupException, IOException, InterruptedException {
        BlockDevice drive = find(BlockDevice.list(machine.programs()));
        Optional<String> use = new DriveUse(machine, drive).holder();
        if (use.isPresent()) {
            throw new SetupException("the drive " + name + " is not erased, because " + use.get());
        }
        return drive;
    }

    /** Device names change, so a drive with a serial number must be named by that. */
    private BlockDevice find(List<BlockDevice> devices) throws SetupException {
        for (BlockDevice device : devices) {
            if (device.path().equals(name)) {
                if (!device.serial().isEmpty()) {
                    throw new SetupException("name " + name + " by its serial number, " + device.serial());
                }
                return device;
            }
        }
        List<BlockDevice> found =
                devices.stream().filter(device -> device.serial().equals(name)).toList();
        if (found.size() != 1) {
            throw new SetupException(
                    found.isEmpty()
                            ? "this host has no whole drive '" + name + "'; 'coffer disk erase' lists them"
                            : "the drive " + name + " is not erased, because "
                                    + DiskFormatter.separatePaths(found.getFirst(), found)
                                            .orElse("several devices have this serial number"));
        }
        return found.getFirst();
    }

    private void checkContent(BlockDevice drive, Dialogue dialogue)
            throws SetupException, IOException, InterruptedException {
        Optional<String> need = new DriveUse(machine.with(code), drive).need();
        if (need.isEmpty()) {
            dialogue.passed("content", "the drive has nothing that is still needed");
        } else if (force) {
            dialogue.warn("content", need.get());
        } else {
            throw new SetupException("the drive " + name + " is not erased, because " + need.get()
                    + ". If you are sure that nothing on it is needed, add --force");
        }
    }
}
