package io.coffer.deploy.cli.setup;

import io.coffer.common.config.ConfigException;
import io.coffer.common.config.HostPort;
import io.coffer.common.io.CloseStack;
import io.coffer.deploy.cli.server.StopSignal;
import io.coffer.deploy.cli.shared.CommandFamily;
import io.coffer.deploy.config.SecretVariable;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.observe.ProcessLog;
import io.coffer.deploy.observe.ServiceStatus;
import io.coffer.deploy.role.Endpoints;
import io.coffer.deploy.share.Domain;
import io.coffer.deploy.share.ShareConfig;
import io.coffer.deploy.share.ShareService;
import io.coffer.deploy.share.StateDirectory;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code coffer share}. */
@Command(
        name = "share",
        description = "Share buckets by SMB and NFS from this host. It needs root.",
        subcommands = {
            ShareCommand.Add.class,
            ShareCommand.Remove.class,
            ShareCommand.Join.class,
            ShareCommand.Leave.class,
            ShareCommand.Check.class,
            ShareCommand.Run.class
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call()
public final class ShareCommand extends CommandFamily {
    private static final String STATE = "/var/lib/coffer-share";
    private static final String STATE_HELP =
            "The directory for file handles, SMB passwords and unfinished files. Default: " + STATE;

    private static final String PASSWORD = "COFFER_DOMAIN_PASSWORD";
    private static final String ADMINISTRATOR_HELP =
            "A user of the domain who may add and remove computers. The password comes from " + PASSWORD
                    + ", or from the file that this variable names with the suffix _FILE.";

    private final Machine machine;

    public ShareCommand() {
        this(Machine.local());
    }

    ShareCommand(Machine machine) {
        this.machine = machine;
    }

    /** The base class of the subcommands. */
    @SuppressWarnings("NullAway.Init")
    abstract static class Step implements Callable<Integer> {
        @ParentCommand
        ShareCommand parent;

        @Spec
        CommandSpec spec;

        @Option(
                names = "--config",
                paramLabel = "DIRECTORY",
                description =
                        "The directory of the shares' files. With this option, the service coffer-share is left alone. Default: /etc/coffer-share")
        private @Nullable Path directory;

        abstract int run(ShareHost host, Dialogue dialogue)
                throws SetupException, StartException, ConfigException, IOException, InterruptedException;

        boolean json() {
            return false;
        }

        @Override
        public final Integer call() throws InterruptedException {
            Dialogue dialogue = new Dialogue(spec.commandLine().getOut(), json(), Optional.empty());
            try {
                return run(new ShareHost(parent.machine, directory, dialogue), dialogue);
            } catch (ConfigException | IllegalArgumentException e) {
                return dialogue.fail(spec, String.valueOf(e.getMessage()), ExitCode.USAGE);
            } catch (AccessDeniedException e) {
                return dialogue.fail(
                        spec, "access to " + e.getFile() + " is denied: run this command as root", ExitCode.SOFTWARE);
            } catch (SetupException | StartException | IOException e) {
                return dialogue.fail(
                        spec,
                        e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage()),
                        ExitCode.SOFTWARE);
            } finally {
                dialogue.end();
            }
        }

        String secret(String purpose, String variable) throws StartException {
            String value = SecretVariable.value(parent.machine.environment(), variable);
            if (value.isEmpty()) {
                throw new IllegalArgumentException(
                        "give " + purpose + " in " + variable + " or " + variable + SecretVariable.FILE);
            }
            return value;
        }

        DomainMembership.Administrator administrator(String user) throws StartException {
            return new DomainMembership.Administrator(user, secret("the password of " + user, PASSWORD));
        }
    }

    /** A subcommand that ends with a result. */
    abstract static class Reporting extends Step {
        @Option(names = "--json", description = "Print one JSON document.")
        private boolean json;

        @Override
        boolean json() {
            return json;
        }
    }

    @Command(
            name = "add",
            description =
                    "Check and add a share, and restart the service. Its key comes from COFFER_ACCESS_KEY and COFFER_SECRET_KEY, or from the files that these variables name with the suffix _FILE.")
    static final class Add extends Reporting {
        @Parameters(paramLabel = "NAME", description = "The name of the share.")
        private String name = "";

        @Option(names = "--endpoint", paramLabel = "URL", required = true, description = "The S3 address of the store.")
        private String endpoint = "";

        @Option(names = "--bucket", paramLabel = "BUCKET", required = true, description = "The bucket to share.")
        private String bucket = "";

        @Option(names = "--prefix", paramLabel = "FOLDER", description = "Share only this folder of the bucket.")
        private String prefix = "";

        @Option(names = "--region", paramLabel = "REGION", description = "The region of the store. Default: us-east-1")
        private String region = "us-east-1";

        @Option(
                names = "--ca-file",
                paramLabel = "FILE",
                description = "A PEM file with the authority of the store's certificate.")
        private String caFile = "";

        @Option(
                names = "--smb-user",
                paramLabel = "USER",
                split = ",",
                description = "A user of this host who may use the share by SMB.")
        private List<String> smbUsers = new ArrayList<>();

        @Option(
                names = "--nfs-client",
                paramLabel = "NETWORK",
                split = ",",
                description = "An address or network that may use the share by NFS.")
        private List<String> nfsClients = new ArrayList<>();

        @Option(
                names = "--domain-users",
                description = "Admit the users of the joined domain by SMB, each with its own rights in the store.")
        private boolean domainUsers;

        @Option(names = "--read-only", description = "Refuse all changes.")
        private boolean readOnly;

        @Option(names = "--replace", description = "Replace all settings of an existing share.")
        private boolean replace;

        @Override
        int run(ShareHost host, Dialogue dialogue)
                throws SetupException, StartException, ConfigException, IOException, InterruptedException {
            Optional<String> realm = domainUsers ? host.domain().map(Domain::realm) : Optional.empty();
            if (domainUsers && realm.isEmpty()) {
                throw new SetupException("this host has joined no domain: run 'coffer share join' first");
            }
            host.add(
                    name,
                    new ShareConfig(
                            endpoint,
                            region,
                            caFile.isEmpty()
                                    ? ""
                                    : Path.of(caFile).toAbsolutePath().toString(),
                            bucket,
                            prefix.replaceFirst("/$", ""),
                            secret("the share's key", "COFFER_ACCESS_KEY"),
                            secret("the share's key", "COFFER_SECRET_KEY"),
                            readOnly,
                            smbUsers,
                            nfsClients,
                            host.exportId(name, replace),
                            realm));
            if (!smbUsers.isEmpty()) {
                dialogue.say("Give each new SMB user a password: smbpasswd -c " + STATE + "/smb.conf -a USER");
            }
            return ExitCode.OK;
        }
    }

    @Command(name = "remove", description = "Remove a share, and restart the service. The bucket stays as it is.")
    static final class Remove extends Reporting {
        @Parameters(paramLabel = "NAME", description = "The name of the share.")
        private String name = "";

        @Override
        int run(ShareHost host, Dialogue dialogue)
                throws SetupException, ConfigException, IOException, InterruptedException {
            host.remove(name);
            return ExitCode.OK;
        }
    }

    @Command(name = "join", description = "Join a domain of Active Directory, so that shares can admit its users.")
    static final class Join extends Reporting {
        @Parameters(paramLabel = "DOMAIN", description = "The domain's name in DNS, such as example.org.")
        private String domain = "";

        @Option(names = "--user", paramLabel = "USER", required = true, description = ADMINISTRATOR_HELP)
        private String user = "";

        @Option(
                names = "--name",
                paramLabel = "COMPUTER",
                description = "The name of the computer's account, with up to 15 characters. Default: the host's name")
        private String name = "";

        @Option(names = "--state", paramLabel = "DIRECTORY", description = STATE_HELP)
        private Path state = Path.of(STATE);

        @Override
        int run(ShareHost host, Dialogue dialogue)
                throws SetupException, StartException, ConfigException, IOException, InterruptedException {
            host.membership()
                    .join(
                            domain,
                            name,
                            administrator(user),
                            new StateDirectory(state.toAbsolutePath().normalize()));
            return ExitCode.OK;
        }
    }

    @Command(name = "leave", description = "Leave the domain. With --user, also delete the computer's account there.")
    static final class Leave extends Reporting {
        @Option(names = "--user", paramLabel = "USER", description = ADMINISTRATOR_HELP)
        private @Nullable String user;

        @Option(names = "--state", paramLabel = "DIRECTORY", description = STATE_HELP)
        private Path state = Path.of(STATE);

        @Override
        int run(ShareHost host, Dialogue dialogue)
                throws SetupException, StartException, ConfigException, IOException, InterruptedException {
            host.membership()
                    .leave(
                            user == null ? Optional.empty() : Optional.of(administrator(user)),
                            new StateDirectory(state.toAbsolutePath().normalize()));
            return ExitCode.OK;
        }
    }

    @Command(
            name = "check",
            description = "List the shares, and check their keys, their users, the servers and the domain.")
    static final class Check extends Reporting {
        @Option(names = "--state", paramLabel = "DIRECTORY", description = STATE_HELP)
        private Path state = Path.of(STATE);

        @Override
        int run(ShareHost host, Dialogue dialogue)
                throws SetupException, ConfigException, IOException, InterruptedException {
            return host.check(new StateDirectory(state.toAbsolutePath().normalize())) ? ExitCode.OK : ExitCode.SOFTWARE;
        }
    }

    @Command(name = "run", description = "Serve all shares until told to stop. The service coffer-share runs this.")
    static final class Run extends Step {
        private static final int MAX_GRACE_SECONDS = 180;
        private static final String METRICS = "COFFER_SHARE_METRICS";

        @Option(names = "--state", paramLabel = "DIRECTORY", description = STATE_HELP)
        private Path state = Path.of(STATE);

        @Option(
                names = "--nfs-grace",
                paramLabel = "SECONDS",
                description =
                        "The longest wait after a restart for NFS clients to reclaim their open files. Default: 90")
        private int graceSeconds = 90;

        @Option(
                names = "--metrics",
                paramLabel = "HOST:PORT",
                description = "The address of /metrics and /healthz. Default: " + METRICS + ", or none")
        private @Nullable String metrics;

        @Override
        int run(ShareHost host, Dialogue dialogue)
                throws SetupException, ConfigException, IOException, InterruptedException {
            if (graceSeconds < 1 || graceSeconds > MAX_GRACE_SECONDS) {
                throw new IllegalArgumentException("--nfs-grace must be between 1 and " + MAX_GRACE_SECONDS);
            }
            ProcessLog.takeOver();
            StateDirectory directory = new StateDirectory(state.toAbsolutePath().normalize());
            Map<String, ShareConfig> shares = host.requireShares();
            AtomicBoolean stopping = new AtomicBoolean();
            try (StopSignal signal = StopSignal.listen(() -> ExitCode.OK);
                    CloseStack monitoring = new CloseStack();
                    ShareService service = new ShareService()) {
                serveMetrics(service, monitoring);
                service.start(shares, host.domain(), directory, graceSeconds);
                signal.ends(() -> {
                    stopping.set(true);
                    service.close();
                });
                String names = "shares " + String.join(", ", shares.keySet());
                ServiceStatus.PROCESS.ready(names);
                dialogue.say("ready: " + names);
                String failure = service.awaitFailure();
                if (stopping.get()) {
                    // The end of this thread would kill the other server while it stores its files.
                    signal.awaitEnd();
                }
                throw new SetupException(failure);
            }
        }

        private void serveMetrics(ShareService service, CloseStack resources) throws SetupException {
            String address = metrics == null ? parent.machine.environment().getOrDefault(METRICS, "") : metrics;
            String setting = metrics == null ? METRICS : "--metrics";
            try {
                if (!address.isEmpty()) {
                    Endpoints.listenMetrics(HostPort.parse(address), service, resources);
                }
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        setting + " must be an address such as 0.0.0.0:9302, not '" + address + "'", e);
            } catch (IOException e) {
                throw new SetupException(setting + ": " + e.getMessage());
            }
        }
    }
}
