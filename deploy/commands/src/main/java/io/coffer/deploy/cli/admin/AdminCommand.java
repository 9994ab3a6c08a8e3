package io.coffer.deploy.cli.admin;

import io.coffer.deploy.cli.admin.access.AccountCommand;
import io.coffer.deploy.cli.admin.access.ExplainCommand;
import io.coffer.deploy.cli.admin.access.GroupCommand;
import io.coffer.deploy.cli.admin.access.KeyCommand;
import io.coffer.deploy.cli.admin.access.PolicyCommand;
import io.coffer.deploy.cli.admin.access.RoleCommand;
import io.coffer.deploy.cli.admin.access.SshKeyCommand;
import io.coffer.deploy.cli.admin.access.TenantCommand;
import io.coffer.deploy.cli.admin.access.UserCommand;
import io.coffer.deploy.cli.admin.attack.UndoAttackCommand;
import io.coffer.deploy.cli.admin.bucket.BackupTargetCommand;
import io.coffer.deploy.cli.admin.bucket.BucketCommand;
import io.coffer.deploy.cli.admin.bucket.DeliveryCommand;
import io.coffer.deploy.cli.admin.bucket.DomainCommand;
import io.coffer.deploy.cli.admin.bucket.EventCommand;
import io.coffer.deploy.cli.admin.bucket.InventoryCommand;
import io.coffer.deploy.cli.admin.bucket.SearchCommand;
import io.coffer.deploy.cli.admin.bucket.WebsiteCommand;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.client.Connection;
import io.coffer.deploy.cli.admin.client.HostDefaults;
import io.coffer.deploy.cli.admin.client.ProcessTerminal;
import io.coffer.deploy.cli.admin.config.AddressCommand;
import io.coffer.deploy.cli.admin.config.ApplyCommand;
import io.coffer.deploy.cli.admin.config.BrandingCommand;
import io.coffer.deploy.cli.admin.config.CertificateCommand;
import io.coffer.deploy.cli.admin.config.ProfileCommand;
import io.coffer.deploy.cli.admin.config.RegionCommand;
import io.coffer.deploy.cli.admin.host.HardwareCommand;
import io.coffer.deploy.cli.admin.host.HostsCommand;
import io.coffer.deploy.cli.admin.host.NodeCommand;
import io.coffer.deploy.cli.admin.host.RebalanceCommand;
import io.coffer.deploy.cli.admin.host.TokenCommand;
import io.coffer.deploy.cli.admin.host.UpgradeCommand;
import io.coffer.deploy.cli.admin.monitoring.AlarmCommand;
import io.coffer.deploy.cli.admin.monitoring.ConfigCommand;
import io.coffer.deploy.cli.admin.monitoring.HealthCommand;
import io.coffer.deploy.cli.admin.monitoring.HistoryCommand;
import io.coffer.deploy.cli.admin.monitoring.InspectionCommands;
import io.coffer.deploy.cli.admin.monitoring.JobCommand;
import io.coffer.deploy.cli.admin.monitoring.LogLevelCommand;
import io.coffer.deploy.cli.admin.monitoring.ScrapeConfigCommand;
import io.coffer.deploy.cli.admin.monitoring.StatusCommand;
import io.coffer.deploy.cli.admin.monitoring.SupportCommand;
import io.coffer.deploy.cli.admin.monitoring.TopCommand;
import io.coffer.deploy.cli.admin.monitoring.TraceCommand;
import io.coffer.deploy.cli.admin.monitoring.WhoamiCommand;
import io.coffer.deploy.cli.admin.protection.BackupCommand;
import io.coffer.deploy.cli.admin.protection.KmsCommand;
import io.coffer.deploy.cli.admin.protection.OrphanCommand;
import io.coffer.deploy.cli.admin.protection.ProtectionCommand;
import io.coffer.deploy.cli.admin.protection.RecoveryKeyCommand;
import io.coffer.deploy.cli.admin.protection.RepairCommand;
import io.coffer.deploy.cli.admin.protection.VerificationCommand;
import io.coffer.deploy.cli.admin.protection.VerifyCommand;
import io.coffer.deploy.cli.admin.protection.VolumeCommand;
import io.coffer.deploy.cli.admin.remote.AdoptCommand;
import io.coffer.deploy.cli.admin.remote.ImportCommand;
import io.coffer.deploy.cli.admin.remote.PairCommand;
import io.coffer.deploy.cli.admin.remote.RemoteCommand;
import io.coffer.deploy.cli.admin.remote.ReplicationCommand;
import io.coffer.deploy.cli.admin.remote.ResidencyCommand;
import io.coffer.deploy.cli.admin.remote.StorageClassCommand;
import io.coffer.deploy.cli.admin.safeguard.ApprovalCommand;
import io.coffer.deploy.cli.admin.safeguard.HardenCommand;
import io.coffer.deploy.cli.admin.safeguard.SafeguardsCommand;
import io.coffer.deploy.cli.admin.safeguard.SecondFactorCommand;
import io.coffer.deploy.cli.admin.secrets.SecretsCommand;
import io.coffer.deploy.cli.admin.shared.BackupHost;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.usage.PriceCommand;
import io.coffer.deploy.cli.admin.usage.QuotaCommand;
import io.coffer.deploy.cli.admin.usage.RateLimitCommand;
import io.coffer.deploy.cli.admin.usage.UsageCommand;
import io.coffer.deploy.cli.shared.CommandGroup;
import io.coffer.deploy.cli.shared.Subcommands;
import io.coffer.deploy.client.StoreClient;
import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;

/** {@code coffer admin}: the tree of its commands. */
@Command(
        name = "admin",
        preprocessor = BucketArguments.class,
        description = "Manage identities, inspect a running store and operate it.",
        synopsisSubcommandLabel = "COMMAND")
public final class AdminCommand extends Invocation implements Callable<Integer> {
    /** Every subject, in the order of the help. */
    public static final List<CommandGroup> GROUPS = List.of(
            CommandGroup.of(
                    "Watch and troubleshoot",
                    HealthCommand.class,
                    HistoryCommand.class,
                    StatusCommand.class,
                    WhoamiCommand.class,
                    AlarmCommand.class,
                    ScrapeConfigCommand.class,
                    ConfigCommand.class,
                    JobCommand.class,
                    InspectionCommands.Requests.class,
                    TopCommand.class,
                    TraceCommand.class,
                    InspectionCommands.Audit.class,
                    LogLevelCommand.class,
                    SupportCommand.class),
            CommandGroup.of(
                    "Manage hosts and disks",
                    HostsCommand.class,
                    NodeCommand.Disks.class,
                    NodeCommand.Nodes.class,
                    NodeCommand.Metaservers.class,
                    HardwareCommand.class,
                    TokenCommand.class,
                    RebalanceCommand.class,
                    UpgradeCommand.class),
            CommandGroup.of(
                    "Configure the store",
                    ApplyCommand.class,
                    AddressCommand.class,
                    CertificateCommand.class,
                    RegionCommand.class,
                    ProfileCommand.class,
                    BrandingCommand.class),
            CommandGroup.of(
                    "Grant access",
                    TenantCommand.class,
                    AccountCommand.class,
                    UserCommand.class,
                    GroupCommand.class,
                    RoleCommand.class,
                    PolicyCommand.class,
                    KeyCommand.class,
                    SshKeyCommand.class,
                    ExplainCommand.class),
            CommandGroup.of(
                    "Manage buckets",
                    BucketCommand.class,
                    BackupTargetCommand.class,
                    SearchCommand.class,
                    InventoryCommand.class,
                    EventCommand.class,
                    DeliveryCommand.class,
                    WebsiteCommand.class,
                    DomainCommand.class),
            CommandGroup.of(
                    "Limit and bill usage",
                    UsageCommand.class,
                    QuotaCommand.class,
                    RateLimitCommand.class,
                    PriceCommand.class),
            CommandGroup.of(
                    "Protect and repair data",
                    ProtectionCommand.class,
                    BackupCommand.class,
                    RecoveryKeyCommand.class,
                    KmsCommand.class,
                    RepairCommand.class,
                    VerifyCommand.class,
                    VerificationCommand.class,
                    VolumeCommand.class,
                    OrphanCommand.class),
            CommandGroup.of(
                    "Guard against stolen keys",
                    HardenCommand.class,
                    UndoAttackCommand.class,
                    SecretsCommand.class,
                    SecondFactorCommand.class,
                    SafeguardsCommand.class,
                    ApprovalCommand.class),
            CommandGroup.of(
                    "Work with other stores",
                    RemoteCommand.class,
                    ReplicationCommand.class,
                    ResidencyCommand.class,
                    PairCommand.class,
                    StorageClassCommand.class,
                    AdoptCommand.class,
                    ImportCommand.class));

    public AdminCommand() {
        this(System.getenv(), new File("").getAbsoluteFile(), new File(HostDefaults.DIRECTORY));
        askAt(new ProcessTerminal());
    }

    /** @param configuration the directory with the {@link HostDefaults} */
    public AdminCommand(Map<String, String> environment, File working, File configuration) {
        super(new Connection(environment, working, configuration));
    }

    private AdminCommand(AdminCommand earlier, Map<String, String> variables) {
        super(earlier, variables);
    }

    /** This command with the subcommands that are needed to run these words, which follow {@code admin}. Without words it has all. */
    public CommandLine commandLine(String... words) {
        CommandLine command = new CommandLine(this);
        return Subcommands.add(command, CommandGroup.commandsOf(GROUPS), List.of(words))
                .setExecutionStrategy(Execution::of);
    }

    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), "Missing required command");
    }

    /** A new command with further variables, which shares the terminal and the session of this one. */
    public AdminCommand next(Map<String, String> variables) {
        return new AdminCommand(this, variables);
    }

    @Override
    public void run(Map<String, String> variables, List<String> words) throws AdminFailure {
        StoreClient.Target key = connection().ownKey(AdminClient.REGION);
        AdminCommand other = next(variables);
        String[] arguments = words.toArray(String[]::new);
        try {
            CommandLine.ParseResult parsed = other.commandLine(arguments)
                    .setExpandAtFiles(false)
                    .setOut(spec.commandLine().getOut())
                    .setErr(spec.commandLine().getErr())
                    .parseArgs(arguments);
            other.connection().follow(connection(), key);
            Execution.of(parsed);
        } catch (CommandLine.PicocliException e) {
            throw e.getCause() instanceof AdminFailure failure
                    ? failure
                    : new AdminFailure(String.valueOf(
                            Objects.requireNonNullElse(e.getCause(), e).getMessage()));
        }
    }

    /** Lets a command that runs inside another one ask at the terminal of this process. */
    public AdminCommand attended() {
        askAt(new ProcessTerminal());
        return this;
    }

    /** Lets the commands for backups prepare a directory on this host. */
    public AdminCommand on(BackupHost host) {
        setBackupHost(host);
        return this;
    }
}
