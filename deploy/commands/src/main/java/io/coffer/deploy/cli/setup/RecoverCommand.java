package io.coffer.deploy.cli.setup;

import io.coffer.common.address.SharedAddress;
import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.disk.RecoveryKey;
import io.coffer.common.backup.disk.Seed;
import io.coffer.common.cluster.Node;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.rpc.Invitation;
import io.coffer.common.rpc.JoinException;
import io.coffer.common.rpc.JoinLine;
import io.coffer.common.unit.Durations;
import io.coffer.deploy.cli.shared.EndpointOptions;
import io.coffer.deploy.config.CombinedConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.recovery.ClusterRecovery;
import io.coffer.deploy.recovery.DiskSeeds;
import io.coffer.deploy.recovery.ServingCheck;
import io.coffer.deploy.recovery.SourceSeed;
import io.coffer.deploy.recovery.Sources;
import io.coffer.deploy.role.EncryptionRoots;
import io.coffer.metaserver.join.RecoveryAdmission;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code coffer recover}. It prepares this host, and leaves the metadata to {@link ClusterRecovery}. */
@Command(
        name = "recover",
        description =
                "Bring a cluster back that has lost most of its metaservers, and print the line for its other hosts.")
public final class RecoverCommand extends HostCommand {
    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            description = "A file with the recovery key, which opens the backup on the data disks.")
    private @Nullable String keyFile;

    @Option(
            names = "--skip-later-backup",
            description = "Recover an older state although the disks have a later backup that the key does not open.")
    private boolean skipsLater;

    @Option(
            names = "--from",
            paramLabel = "PLACE",
            description = "Also consider the outside backups in this directory, or in s3://BUCKET/PREFIX.")
    private @Nullable String from;

    @Option(
            names = "--from-key-file",
            paramLabel = "FILE",
            description = "The passphrase of those backups, if they have one.")
    private @Nullable File fromKeyFile;

    @Option(
            names = "--backup",
            paramLabel = "ID",
            description =
                    "Go back to this one of those backups, and give up every later change. Default: the newest state")
    private @Nullable String backup;

    @Mixin
    private EndpointOptions endpoint = new EndpointOptions();

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description =
                    "Go on when no further host has come for this long. Default: 5m, but only once the missing hosts are no more than the objects can lose")
    private @Nullable String patience;

    @Option(
            names = "--line-file",
            paramLabel = "FILE",
            description = "Also write the line for the other hosts into this file, as soon as it works.")
    private @Nullable String lineFile;

    @Mixin
    private ReturnOptions returning = new ReturnOptions();

    /** Present once the metadata are recovered. */
    private Optional<RenewalOffer> offer = Optional.empty();

    public RecoverCommand() {
        this(Machine.local());
    }

    RecoverCommand(Machine machine) {
        super(machine);
    }

    private Optional<RecoveryKey> key() throws SetupException {
        try {
            return keyFile == null
                    ? Optional.empty()
                    : Optional.of(RecoveryKey.parse(EncryptionRoots.content(keyFile)));
        } catch (IOException e) {
            throw new SetupException("can't read the recovery key in " + keyFile + ": " + e.getMessage());
        }
    }

    private Optional<Duration> patience() {
        return Optional.ofNullable(patience).map(Durations::parse);
    }

    private Sources sources(Dialogue dialogue) throws SetupException, IOException {
        var _ = patience();
        if (backup != null && from == null) {
            throw new IllegalArgumentException("--backup names an outside backup, so give its location with --from");
        }
        Sources sources = new Sources(key(), skipsLater, dialogue::say);
        if (from != null) {
            sources.addOutside(
                    endpoint.at(from, fromKeyFile, machine.environment()),
                    Optional.ofNullable(backup).map(String::strip));
        }
        return sources;
    }

    /** Empty if the disks have no seed, or if no key is given and there is another source. */
    private Optional<Seed> seed(List<SortedMap<Long, ByteBuffer>> sealed, boolean hasOtherSource)
            throws SetupException {
        Optional<RecoveryKey> key = key();
        Optional<Seed> seed = key.flatMap(one -> DiskSeeds.open(sealed, one));
        boolean hasSeeds = sealed.stream().anyMatch(seeds -> !seeds.isEmpty());
        if (seed.isEmpty() && hasSeeds && key.isPresent()) {
            throw new SetupException(
                    "the recovery key does not open the backup on this host's disks: it was replaced, was never confirmed as a replacement, or is of another cluster. If a renewal has left this host out, run this command on another one");
        }
        if (seed.isEmpty() && !hasOtherSource) {
            throw new SetupException(
                    hasSeeds
                            ? "give the recovery key with --key-file"
                            : "no disk of this host has a backup of the metadata: mount the disks below "
                                    + DiskFormatter.MOUNTS
                                    + " or name them with --disk, run this command on another host, or name an outside backup with --from");
        }
        return seed;
    }

    @Override
    boolean configure(Answers answers, Dialogue dialogue)
            throws SetupException, StartException, JoinException, IOException, InterruptedException {
        try (Sources sources = sources(dialogue)) {
            FoundDisks all = FoundDisks.on(machine, answers, dialogue);
            Optional<Seed> onDisks = seed(all.seeds(), from != null);
            Seed seed = onDisks.isPresent()
                    ? onDisks.get()
                    : SourceSeed.of(sources, RealFileSystem.at(Files.createDirectories(files.state())));
            ServingCheck.refuseIfServing(seed);
            FoundDisks found = all.of(seed.openAuthority().cluster());
            HostPlan plan = HostQuestions.identify(
                    machine,
                    answers,
                    Optional.of(RecoveryAdmission.back(
                            seed, HostQuestions.usualName(machine, answers), found.past(), _ -> true)),
                    dialogue);
            if (!plan.runs(Node.Role.METASERVER)) {
                throw new IllegalArgumentException("this host gets the first metaserver; leave out --roles");
            }
            List<DiskSurvey.Verdict> disks = found.adoptIn(List.of());
            plan = disks.isEmpty() ? plan.without(Node.Role.DATASERVER) : plan.withDisks(disks);
            HostChecks.ports(plan, dialogue);
            SharedAddressChecks.ofCluster(
                    seed.shared().name(),
                    seed.shared().addresses().stream()
                            .map(SharedAddress::address)
                            .toList(),
                    plan,
                    dialogue);
            dialogue.disks(disks);
            show(plan, dialogue);
            SetupCommand.show(seed.shared(), dialogue);
            FormerSettings settings = FormerSettings.of(
                    RecoveryAdmission.back(seed, plan.name(), found.past(), _ -> true)
                            .settings(),
                    machine);
            settings.show(dialogue);
            settings.askForRootKey(returning.encryptionKeyFile, dialogue);
            if (!confirm(dialogue)) {
                return false;
            }
            plan = new HostDisks(machine, dialogue).prepare(plan);
            dialogue.change("Writing " + files.configuration());
            files.writeConfiguration(
                    plan, List.of(plan.reachedAt(plan.ports().rpc())), Optional.empty(), settings, dialogue);
            CombinedConfig config = files.written();
            recover(new ClusterRecovery(config, sources, operator(dialogue)), Optional.of(seed), dialogue);
            return true;
        }
    }

    @Override
    boolean resume(CombinedConfig config, Dialogue dialogue)
            throws SetupException, StartException, JoinException, IOException, InterruptedException {
        try (Sources sources = sources(dialogue)) {
            ClusterRecovery recovery = new ClusterRecovery(config, sources, operator(dialogue));
            if (!isDryRun() && recovery.undo() && ownConfiguration().isEmpty()) {
                files.handOver(recovery.host());
            }
            Optional<Seed> seed = seed(recovery.seeds(), from != null || recovery.hasSurvivor());
            if (seed.isPresent()) {
                ServingCheck.refuseIfServing(seed.get());
            }
            // Just after a recovery, the seed still names the former metaservers.
            if (seed.isEmpty()
                    || Collections.disjoint(
                            seed.get().metaservers(), recovery.host().past().members())) {
                ServingCheck.refuseIfServing(config);
            }
            dialogue.say("Most metaservers do not answer. This command stops this host, waits for the others, and "
                    + sources.describeGoal() + ". It lists the losses, and without --yes it then asks again.");
            if (!confirm(dialogue)) {
                return false;
            }
            if (ownConfiguration().isEmpty()) {
                dialogue.change("Stopping " + NodeService.UNIT);
                service.stop();
            }
            recover(recovery, seed, dialogue);
            return true;
        }
    }

    private void recover(ClusterRecovery recovery, Optional<Seed> seed, Dialogue dialogue)
            throws SetupException, StartException, JoinException, IOException, InterruptedException {
        try {
            ClusterRecovery.Recovered recovered = recovery.run(seed, patience());
            dialogue.document().put("source", recovered.source());
            recovered.summary().forEach(dialogue.document()::putPOJO);
            dialogue.change("The metadata are recovered.");
            offer = Optional.of(new RenewalOffer(machine, recovered.hosts()));
            recovered.steps().forEach(step -> dialogue.warn("next", step));
            if (backup != null) {
                dialogue.warn(
                        "next",
                        "Users and access keys that were deleted after this backup are back, and the backup location must be taken over: see docs/operate/recover-cluster.md#after-a-restore.");
            }
        } finally {
            if (ownConfiguration().isEmpty()) {
                files.handOver(recovery.host());
            }
        }
    }

    private ClusterRecovery.Operator operator(Dialogue dialogue) {
        return new ClusterRecovery.Operator() {
            @Override
            public void print(String line) {
                dialogue.say(line);
            }

            @Override
            public void invite(JoinLine line) throws IOException {
                dialogue.document().put("joinLine", line.text());
                if (lineFile != null) {
                    HostFiles.write(Path.of(lineFile).toAbsolutePath(), line.text() + "\n", "rw-------");
                }
                dialogue.say(
                        "\nRun this line as root on every other host, reinstalled or not, while this command waits. Guard it like the root key.\n\n"
                                + line.text() + "\n"
                                + (ownConfiguration().isPresent()
                                        ? "\nAdd --config with that host's file, and start its node as soon as the line has ended.\n"
                                        : ""));
            }

            @Override
            public void confirm() throws IOException {
                try {
                    var _ = RecoverCommand.this.confirm(dialogue);
                } catch (SetupException e) {
                    throw new BackupException(
                            "the recovery was not confirmed, and no object was changed. Hosts that have run the line wait until you run this command again. If there are none, you can also cancel by starting the nodes");
                }
            }
        };
    }

    @Override
    Optional<String> ownConfiguration() {
        return Optional.ofNullable(returning.config);
    }

    @Override
    void runWithoutService(CombinedConfig config, Dialogue dialogue)
            throws SetupException, StartException, JoinException, IOException, InterruptedException {
        if (resume(config, dialogue)) {
            dialogue.say("Now start this host's node.");
            adviseOnLine(dialogue);
        }
    }

    @Override
    NewDisks newDisks() {
        return new NewDisks();
    }

    @Override
    void conclude(CombinedConfig config, Answers answers, Optional<String> authority, Dialogue dialogue) {
        adviseOnLine(dialogue);
    }

    @Override
    void afterEachRun(Dialogue dialogue) throws InterruptedException {
        if (offer.isPresent()) {
            offer.get().ask(dialogue);
        }
    }

    private void adviseOnLine(Dialogue dialogue) {
        dialogue.say("\nThe other hosts start by themselves. One that is still missing can use the line for a day.");
        dialogue.say("Watch 'coffer admin status', and withdraw the line with 'coffer admin token delete "
                + Invitation.RECOVERY_ID + "' when all are back.");
        offer.ifPresent(renewal -> renewal.print(dialogue));
    }
}
