package io.coffer.deploy.cli.setup;

import io.coffer.common.config.ConfigException;
import io.coffer.common.io.FileSystem;
import io.coffer.deploy.cli.admin.client.CodeOption;
import io.coffer.deploy.config.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code coffer disk add}. */
@Command(
        name = "add",
        description =
                "Format and mount a disk, and give it to the running service. Without options, list the disks of this host.")
final class DiskAddCommand implements Callable<Integer> {
    private final Machine machine;

    @Mixin
    private NewDisks newDisks = new NewDisks();

    @Option(
            names = "--disk",
            paramLabel = "DIRECTORY",
            split = ",",
            description = "An empty directory to use as a disk.")
    private List<String> directories = new ArrayList<>();

    @Option(
            names = "--replace",
            paramLabel = "DISK",
            description =
                    "The disk to take out, as HOST:PATH, path or serial number. A failed one is declared lost, and a working one is drained.")
    private String replace = "";

    @Option(names = "--force", description = "Take a failed disk out even if it may hold the last copies of some data.")
    private boolean force;

    @Option(names = "--dry-run", description = "Show the plan, but change nothing.")
    private boolean dryRun;

    @Mixin
    private DialogueOptions dialogueOptions = new DialogueOptions();

    @Mixin
    private CodeOption code = new CodeOption();

    DiskAddCommand() {
        this(Machine.local());
    }

    DiskAddCommand(Machine machine) {
        this.machine = machine;
    }

    @Override
    public Integer call() throws InterruptedException {
        Dialogue dialogue = dialogueOptions.begin(machine.terminal(), dryRun);
        boolean lists =
                newDisks.format.isEmpty() && newDisks.wipe.isEmpty() && directories.isEmpty() && replace.isEmpty();
        try {
            if (!Files.isWritable(machine.path("/etc"))) {
                throw new SetupException("run this command as root");
            }
            try (FileSystem.Lock _ = machine.lock(dryRun || lists)) {
                run(dialogue, lists);
            }
            return ExitCode.OK;
        } catch (SetupException | StartException | ConfigException | IllegalArgumentException e) {
            return dialogueOptions.fail(dialogue, String.valueOf(e.getMessage()), ExitCode.SOFTWARE);
        } catch (IOException | GeneralSecurityException e) {
            return dialogueOptions.fail(dialogue, e.toString(), ExitCode.SOFTWARE);
        } finally {
            dialogue.end();
        }
    }

    private void run(Dialogue dialogue, boolean lists)
            throws SetupException, StartException, ConfigException, IOException, GeneralSecurityException,
                    InterruptedException {
        DiskUnit unit = DiskUnit.find(machine.with(code));
        try (ClusterDisks cluster = ClusterDisks.open(unit)) {
            DiskChange change = new DiskChange(unit, cluster, dialogue, force);
            DiskChange.Plan plan = change.plan(directories, newDisks.format, newDisks.wipe, newDisks.classes, replace);
            if (lists) {
                dialogue.say("Name a disk with --format SERIAL, --wipe SERIAL or --disk DIRECTORY.");
            } else if (dialogueOptions.confirm(dialogue, machine, dryRun)) {
                change.carryOut(plan);
            }
        }
    }
}
