package io.coffer.deploy.cli.setup;

import io.coffer.common.address.SharedAddress;
import io.coffer.common.address.SharedAddresses;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.metadata.cluster.HostConfigurations;
import io.coffer.common.text.SecretText;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.protection.RecoveryKeyCommand;
import io.coffer.deploy.config.CombinedConfig;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.StartException;
import io.coffer.gateway.api.admin.backup.RecoveryKeyRoutes.CreatedRecoveryKey;
import io.coffer.gateway.api.admin.hardware.TokenOperations.CreatedToken;
import io.coffer.gateway.core.outbound.Trust;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code coffer setup}. */
@Command(
        name = "setup",
        description = "Check this host, found a cluster on it, and print the line with which further hosts join.")
public final class SetupCommand extends HostCommand {
    private static final int DEFAULT_HOSTS = 3;
    private static final int MAX_HOSTS = 500;
    private static final String NEW_LINE = "coffer admin token create --role host --bare";
    private static final Pattern ROOT_VARIABLE = Pattern.compile("(?m)^\\s*COFFER_ROOT_");

    @Option(
            names = "--hosts",
            paramLabel = "N",
            description = "The number of hosts to plan for, including this one. Default: 3")
    private String hosts = "";

    @Option(
            names = "--protection",
            paramLabel = "SCHEME",
            description = "The default protection: replica-N or ec-K+M. Default: by the number of disks")
    private String protection = "";

    @Option(
            names = "--shared-address",
            paramLabel = "ADDRESS",
            split = ",",
            description =
                    "A free IPv4 address of the subnet that moves to another host when its holder fails. It needs keepalived.")
    private List<String> sharedAddresses = new ArrayList<>();

    @Option(
            names = "--shared-name",
            paramLabel = "NAME",
            description = "The name that DNS resolves to the shared addresses.")
    private String sharedName = "";

    @Mixin
    private NewDisks newDisks = new NewDisks();

    /** The addresses and the name that the operator has typed at the questions. */
    private SharedAddresses replied = SharedAddresses.NONE;

    /** The line for further hosts, once the cluster is founded. */
    private String joinLine = "";

    public SetupCommand() {
        this(Machine.local());
    }

    SetupCommand(Machine machine) {
        super(machine);
    }

    @Override
    boolean configure(Answers answers, Dialogue dialogue)
            throws SetupException, StartException, IOException, InterruptedException {
        Optional<RootCredentials> rootKey = givenRootKey();
        HostPlan plan = HostQuestions.identify(machine, answers, Optional.empty(), dialogue);
        if (!plan.roles().equals(HostPlan.ALL_ROLES)) {
            throw new IllegalArgumentException("the first host runs all three roles; leave out --roles");
        }
        HostChecks.ports(plan, dialogue);
        SharedAddresses shared = shared(answers);
        SharedAddressChecks.ofNew(shared, plan, dialogue);
        plan = new HostDisks(machine, dialogue).choose(plan, Optional.empty(), FoundDisks.none(machine), answers);
        List<DiskSurvey.Verdict> disks = plan.disks();
        List<String> drives = disks.stream()
                .filter(disk -> disk.classOrDefault().isDefault())
                .map(DiskSurvey.Verdict::drive)
                .toList();
        int inDefaultClass = ProtectionScheme.countedDisks(drives.size(), drives);

        int count = hostCount(answers, dialogue);
        ProtectionScheme scheme = dialogue.ask(
                protection.isEmpty() ? answers.protection() : protection,
                "Protection (replica-N or ec-K+M)",
                ProtectionScheme.automatic(count * inDefaultClass).toString(),
                reply -> {
                    ProtectionScheme named = ProtectionScheme.parse(reply);
                    Forecast.of(count, disks, named); // Refuses a scheme for which the cluster is too small.
                    return named;
                });
        Forecast forecast = Forecast.of(count, disks, scheme);
        if (count > 1 && shared.equals(SharedAddresses.NONE)) {
            replied = HostQuestions.sharedAddress(plan, dialogue);
        }
        show(plan, dialogue);
        show(shared(answers), dialogue);
        dialogue.fact("protection", "Protection", scheme.toString());
        dialogue.say(count == 1 ? "With this host alone" : "With " + count + " hosts like this one");
        forecast.show(dialogue);
        if (!confirm(dialogue)) {
            return false;
        }
        plan = new HostDisks(machine, dialogue).prepare(plan);
        dialogue.change("Writing " + files.configuration());
        files.writeRootKey(rootKey);
        files.writeConfiguration(
                plan,
                List.of(plan.reachedAt(plan.ports().rpc())),
                Optional.of(forecast.policy()),
                FormerSettings.of(HostConfigurations.NONE, machine),
                dialogue);
        return true;
    }

    private SharedAddresses shared(Answers answers) {
        SharedAddresses shared = SharedAddresses.NONE.named(sharedName.isEmpty() ? answers.sharedName() : sharedName);
        for (String address : sharedAddresses.isEmpty() ? answers.sharedAddresses() : sharedAddresses) {
            shared = shared.with(address, Optional.empty(), 0);
        }
        return shared.equals(SharedAddresses.NONE) ? replied : shared;
    }

    static void show(SharedAddresses shared, Dialogue dialogue) {
        if (!shared.name().isEmpty()) {
            dialogue.fact("sharedName", "Shared name", shared.name());
        }
        List<String> addresses =
                shared.addresses().stream().map(SharedAddress::address).toList();
        if (!addresses.isEmpty()) {
            dialogue.fact("sharedAddresses", "Shared address", String.join(", ", addresses));
            addresses.forEach(dialogue.document().putArray("sharedAddresses")::add);
        }
    }

    /** Stores the shared name and addresses in the cluster. No file has them, so an interrupted run needs its options again. */
    private static void share(SharedAddresses shared, AdminClient admin) throws SetupException {
        try {
            if (!shared.name().isEmpty()) {
                var _ = admin.send("PUT", Map.of("name", shared.name()), "shared-name");
            }
            for (SharedAddress one : shared.addresses()) {
                var _ = admin.send("PUT", Map.of(), "shared-addresses", one.address());
            }
        } catch (AdminFailure e) {
            throw new SetupException("the cluster is founded, but has not taken its shared address: " + e.getMessage()
                    + ". Run this command again, and give it the options --shared-address and --shared-name");
        }
    }

    private Optional<RootCredentials> givenRootKey() throws SetupException, StartException, IOException {
        if (ROOT_VARIABLE.matcher(machine.read("/etc/coffer/node.env")).find()) {
            throw new SetupException(
                    "/etc/coffer/node.env sets the root key: remove these lines, and give the variables to this command instead");
        }
        Optional<RootCredentials> given = RootCredentials.own(machine.environment());
        if (given.isPresent() && !SecretText.strip(given.get().secretKey()).matches("\\S+")) {
            throw new IllegalArgumentException(RootCredentials.SECRET_VARIABLE + " must not contain spaces");
        }
        return given;
    }

    private int hostCount(Answers answers, Dialogue dialogue) throws SetupException, IOException {
        String given = hosts.isEmpty() ? answers.hosts().map(String::valueOf).orElse("") : hosts;
        return dialogue.ask(
                given,
                "Number of hosts, including this one",
                Integer.toString(DEFAULT_HOSTS),
                SetupCommand::parseHostCount);
    }

    private static int parseHostCount(String reply) {
        if (!reply.matches("[1-9]\\d{0,2}") || Integer.parseInt(reply) > MAX_HOSTS) {
            throw new IllegalArgumentException(
                    "the number of hosts must be from 1 to " + MAX_HOSTS + ", not '" + reply + "'");
        }
        return Integer.parseInt(reply);
    }

    @Override
    NewDisks newDisks() {
        return newDisks;
    }

    @Override
    boolean resume(CombinedConfig config, Dialogue dialogue) throws SetupException {
        if (!config.metaserver().initialize()) {
            throw new SetupException("this host was set up with 'coffer join', so it cannot found a cluster");
        }
        return false;
    }

    @Override
    void conclude(CombinedConfig config, Answers answers, Optional<String> authority, Dialogue dialogue)
            throws SetupException, StartException, IOException, GeneralSecurityException {
        if (authority.isPresent()) {
            show(shared(answers), dialogue);
        }
        dialogue.fact("rootKeyFile", "Root key", files.rootKey().toString());
        dialogue.say("\n" + MANAGING);
        dialogue.say("When all hosts have joined, 'coffer admin harden' protects the store against a stolen key.");
        if (authority.isPresent() && shared(answers).addresses().isEmpty()) {
            dialogue.say(
                    "Clients of this host stop when it fails. 'coffer admin address add' gives a cluster an address that moves to another host.");
        }
        if (authority.isEmpty()) {
            dialogue.say("\n'" + NEW_LINE + "' prints a line for further hosts.");
            return;
        }
        RootCredentials root = RootCredentials.keptIn(
                        config.node(Node.Role.METASERVER).directory())
                .orElseThrow(() -> new SetupException(files.rootKey() + " is missing"));
        try (AdminClient admin = new AdminClient(
                URI.create(gatewayUrl(config, config.gateway().admin().address())),
                root.accessKey(),
                root.secretKey(),
                Trust.ofPemAndSystem(authority.get().getBytes(StandardCharsets.US_ASCII)),
                machine.clock()::now)) {
            share(shared(answers), admin);
            String line = admin.post(CreatedToken.class, Map.of("role", "host"), "tokens")
                    .joinLine();
            joinLine = line;
            dialogue.document().put("joinLine", line);
            // The key is shown after every step that can fail, because a repeated run would show another key.
            showRecoveryKey(admin, dialogue);
            dialogue.say("\nRun this line as root on each further host within an hour. Guard it like the root key.");
            dialogue.say("'" + NEW_LINE + "' prints a new one.\n\n" + line);
        } catch (AdminFailure e) {
            throw new SetupException(
                    "the cluster is founded, but gave no join line: " + e.getMessage() + ". Run this command again");
        }
    }

    private static void showRecoveryKey(AdminClient admin, Dialogue dialogue) {
        try {
            CreatedRecoveryKey created = admin.post(CreatedRecoveryKey.class, Map.of(), "recovery-key");
            dialogue.document().put("recoveryKey", created.key());
            dialogue.say("\n" + RecoveryKeyCommand.presentation(created));
        } catch (AdminFailure e) {
            dialogue.say(
                    "\nThe cluster gave no recovery key: " + e.getMessage()
                            + "\nRun 'coffer admin recovery-key create'. Without the key, its backup on the data disks cannot be used.");
        }
    }

    @Override
    void afterFirstRun(Dialogue dialogue) {
        if (dialogue.agrees("\nRun 'coffer admin harden' now? Further hosts can join meanwhile.")) {
            // The variables might name another store than the one that was just founded.
            machine.without("COFFER_")
                    .admin()
                    .commandLine("harden")
                    .setOut(dialogue.out())
                    .setExecutionExceptionHandler((failure, _, _) -> {
                        dialogue.say("The cluster is founded, but 'coffer admin harden' has failed: "
                                + failure.getMessage());
                        return CommandLine.ExitCode.SOFTWARE;
                    })
                    .execute("harden");
            dialogue.say("\nThe line for further hosts is still:\n\n" + joinLine);
        }
    }
}
