package io.coffer.deploy.cli.setup;

import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import io.coffer.common.rpc.HostCheck;
import io.coffer.common.rpc.HostClient;
import io.coffer.common.rpc.JoinException;
import io.coffer.common.rpc.JoinLine;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.text.SavedText;
import io.coffer.deploy.config.CombinedConfig;
import io.coffer.deploy.config.SecretVariable;
import io.coffer.deploy.config.StartException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code coffer join}. The host token stays in memory: only the one-time token that it is exchanged for is written to a file. */
@Command(
        name = "join",
        description = "Check this host against a cluster, choose its roles, and add it to that cluster.")
public final class JoinCommand extends HostCommand {
    private static final String VARIABLE = "COFFER_JOIN_LINE";
    private static final int MAX_LINE_BYTES = 4096;

    @Parameters(
            paramLabel = "LINE",
            arity = "0..*",
            description = "The addresses and the token, as 'coffer setup' printed them. Default: " + VARIABLE)
    private List<String> words = new ArrayList<>();

    @Option(names = "--line-file", paramLabel = "FILE", description = "Read the line from a file.")
    private @Nullable String lineFile;

    public JoinCommand() {
        this(Machine.local());
    }

    JoinCommand(Machine machine) {
        super(machine);
    }

    /** Empty if none is given. */
    private Optional<JoinLine> givenLine() throws StartException {
        if (lineFile != null && !words.isEmpty()) {
            throw new IllegalArgumentException("give the line or --line-file, not both");
        }
        String text = lineFile != null
                ? read(Path.of(lineFile).toAbsolutePath())
                : words.isEmpty() ? SecretVariable.value(machine.environment(), VARIABLE) : String.join(" ", words);
        return text.isBlank() ? Optional.empty() : Optional.of(JoinLine.parse(text));
    }

    private static String read(Path file) throws StartException {
        try (InputStream in = Files.newInputStream(file)) {
            return SavedText.strip(SavedText.decodeLeniently(in.readNBytes(MAX_LINE_BYTES)));
        } catch (IOException e) {
            throw new StartException("can't read the line from " + file + ": " + e, e);
        }
    }

    private JoinLine line() throws StartException {
        return givenLine()
                .orElseThrow(
                        () -> new IllegalArgumentException(
                                "the join line is missing; 'coffer admin token create --role host --bare' prints one on a host with a metaserver"));
    }

    @Override
    boolean configure(Answers answers, Dialogue dialogue)
            throws SetupException, StartException, JoinException, IOException, InterruptedException {
        JoinLine line = line();
        HostPlan plan = identify(answers, dialogue);
        HostClient client = new HostClient(line, plan.name(), machine.clock());
        HostCheck cluster = client.check(plan.address(), List.of());
        ClusterChecks.clock(cluster, machine.clock(), dialogue);
        boolean automatic = answers.roles().isEmpty();
        if (automatic && !cluster.needsMetaserver()) {
            plan = plan.without(Node.Role.METASERVER);
        }
        HostChecks.ports(plan, dialogue);
        SharedAddressChecks.ofCluster(cluster, plan, dialogue);
        ClusterChecks.outward(plan, cluster, dialogue);
        ClusterChecks.inward(plan, client, dialogue);
        plan = chooseDisks(plan, Optional.of(cluster), answers, dialogue);
        show(plan, dialogue);
        if (!confirm(dialogue)) {
            return false;
        }
        prepareDisks(plan, dialogue);
        // Another host may have taken the last metaserver's place since the check.
        HostClient.Ticket ticket = automatic
                ? client.exchange(Node.Role.GATEWAY, plan.runs(Node.Role.METASERVER), new SecureRandom())
                : client.exchange(plan.roles().getFirst(), false, new SecureRandom());
        List<HostPort> metaservers =
                new ArrayList<>(cluster.metaservers().isEmpty() ? line.metaservers() : cluster.metaservers());
        if (ticket.role() == Node.Role.METASERVER) {
            metaservers.add(plan.reachedAt(plan.ports().rpc()));
        } else {
            plan = plan.without(Node.Role.METASERVER);
        }
        dialogue.change("Writing " + files.configuration());
        files.writeToken(ticket.token());
        files.writeConfiguration(plan, metaservers, Optional.empty());
        return true;
    }

    @Override
    boolean mayOmitRoles() {
        return true;
    }

    @Override
    boolean resume(CombinedConfig config, Dialogue dialogue)
            throws SetupException, StartException, JoinException, IOException, InterruptedException {
        Optional<NodeIdentity> identity = HostFiles.identity(config);
        if (identity.isPresent()) {
            if (givenLine()
                    .filter(line -> !line.token().isFrom(identity.get().authority()))
                    .isPresent()) {
                throw new SetupException("this host belongs to the cluster "
                        + identity.get().cluster() + ", but the line is of another one");
            }
            return false;
        }
        if (config.metaserver().initialize()) {
            throw new SetupException(
                    files.configuration() + " founds a cluster: finish that with 'coffer setup', or remove the file");
        }
        // The one-time token of the earlier run may have expired.
        HostClient client = new HostClient(line(), config.process().node().name(), machine.clock());
        if (!isDryRun()) {
            HostClient.Ticket ticket = client.exchange(config.process().roles().getFirst(), false, new SecureRandom());
            dialogue.change("Renewing this host's token");
            files.writeToken(ticket.token());
        }
        return true;
    }

    @Override
    void conclude(CombinedConfig config, Answers answers, Optional<String> authority, Dialogue dialogue) {
        dialogue.say(
                config.process().roles().contains(Node.Role.METASERVER)
                        ? "\n" + MANAGING
                        : "\n'coffer admin status', as root on a host with a metaserver, shows the state of the cluster.");
    }
}
