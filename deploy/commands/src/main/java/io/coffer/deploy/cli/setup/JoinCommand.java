package io.coffer.deploy.cli.setup;

import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import io.coffer.common.io.GivenFile;
import io.coffer.common.rpc.AuthorityProbe;
import io.coffer.common.rpc.HostCheck;
import io.coffer.common.rpc.HostClient;
import io.coffer.common.rpc.JoinException;
import io.coffer.common.rpc.JoinLine;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.deploy.config.CombinedConfig;
import io.coffer.deploy.config.SecretVariable;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.recovery.ReturningHost;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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
            description = "The addresses and the token, as 'coffer setup' or 'coffer recover' printed them. Default: "
                    + VARIABLE)
    private List<String> words = new ArrayList<>();

    @Option(names = "--line-file", paramLabel = "FILE", description = "Read the line from a file.")
    private @Nullable String lineFile;

    @Mixin
    private NewDisks newDisks = new NewDisks();

    @Mixin
    private ReturnOptions returning = new ReturnOptions();

    public JoinCommand() {
        this(Machine.local());
    }

    JoinCommand(Machine machine) {
        super(machine);
    }

    /** The join line that the operator has given; empty if there is none. */
    private Optional<JoinLine> givenLine() throws StartException {
        if (lineFile != null && !words.isEmpty()) {
            throw new IllegalArgumentException("give the line or --line-file, not both");
        }
        String text = lineFile != null
                ? read(lineFile)
                : words.isEmpty() ? SecretVariable.value(machine.environment(), VARIABLE) : String.join(" ", words);
        return text.isBlank() ? Optional.empty() : Optional.of(JoinLine.parse(text));
    }

    private static String read(String file) throws StartException {
        try {
            return GivenFile.text(file, MAX_LINE_BYTES);
        } catch (IOException e) {
            throw new StartException("can't read the line: " + e.getMessage(), e);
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
        FoundDisks found = FoundDisks.on(machine, answers, dialogue);
        HostPlan plan = HostQuestions.identify(
                machine,
                answers,
                formerHost(line, HostQuestions.usualName(machine, answers), found, dialogue),
                dialogue);
        HostClient client = new HostClient(line, plan.name(), found.past(), machine.clock());
        HostCheck cluster = client.check(plan.address(), List.of());
        found = found.of(cluster.back().cluster());
        ClusterChecks.clock(cluster, machine.clock(), dialogue);
        boolean automatic = answers.roles().isEmpty();
        if (automatic && !cluster.needsMetaserver()) {
            plan = plan.without(Node.Role.METASERVER);
        }
        HostChecks.ports(plan, dialogue);
        SharedAddressChecks.ofCluster(cluster.sharedName(), cluster.sharedAddresses(), plan, dialogue);
        ClusterChecks.outward(plan, cluster, dialogue);
        ClusterChecks.inward(plan, client, dialogue);
        plan = new HostDisks(machine, dialogue).choose(plan, Optional.of(cluster), found, answers);
        show(plan, dialogue);
        FormerSettings settings = FormerSettings.of(cluster.back().settings(), machine);
        settings.show(dialogue);
        if (plan.runs(Node.Role.GATEWAY)) {
            settings.askForRootKey(returning.encryptionKeyFile, dialogue);
        }
        if (!confirm(dialogue)) {
            return false;
        }
        plan = new HostDisks(machine, dialogue).prepare(plan);
        if (cluster.back().recovering()) {
            dialogue.change("Writing " + files.configuration());
            files.writeConfiguration(plan, cluster.metaservers(), Optional.empty(), settings, dialogue);
            comeBack(new ReturningHost(files.written(), dialogue::say), line, client, cluster, dialogue);
            return true;
        }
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
        if (cluster.back().dataserver().isPresent()) {
            files.succeed(cluster.back().dataserver().get());
        }
        if (!found.isEmpty()) {
            files.handOver(plan.directories());
        }
        files.writeConfiguration(plan, metaservers, Optional.empty(), settings, dialogue);
        return true;
    }

    /** Asks the cluster which host these disks come from, because its name and its ports become the defaults. */
    private Optional<HostCheck.Return> formerHost(JoinLine line, String name, FoundDisks found, Dialogue dialogue)
            throws InterruptedException {
        try {
            return found.isEmpty() && !line.token().isOfRecovery()
                    ? Optional.empty()
                    : Optional.of(new RecoveryWait(new HostClient(line, name, found.past(), machine.clock()), dialogue)
                            .check(line.token().isOfRecovery())
                            .back());
        } catch (JoinException e) {
            // The later check with the chosen name reports this failure.
            return Optional.empty();
        }
    }

    /** Prepares a stopped host for a cluster that is being recovered, or has been. */
    private void comeBack(ReturningHost host, JoinLine line, HostClient client, HostCheck cluster, Dialogue dialogue)
            throws SetupException, StartException, JoinException, IOException, InterruptedException {
        try {
            host.join(line, client, cluster);
            if (cluster.back().recovering() && !host.runs(Node.Role.DATASERVER)) {
                dialogue.say(
                        "Waiting for the end of 'coffer recover', which needs nothing more from a host without disks.");
                host.follow(new RecoveryWait(client, dialogue).awaitEnd());
            }
        } finally {
            if (ownConfiguration().isEmpty()) {
                files.handOver(host);
            }
        }
    }

    /** Returns false if the host is an ordinary member of a running cluster, or is new to it. */
    private boolean rejoin(CombinedConfig config, JoinLine line, Dialogue dialogue)
            throws SetupException, StartException, JoinException, IOException, InterruptedException {
        ReturningHost host = new ReturningHost(config, dialogue::say);
        HostClient client = new HostClient(line, config.process().node().name(), host.past(), machine.clock());
        HostCheck cluster;
        try {
            cluster = new RecoveryWait(client, dialogue).check(line.token().isOfRecovery());
        } catch (JoinException e) {
            if (ownConfiguration().isPresent() || line.token().isOfRecovery()) {
                throw e;
            }
            if (host.needsCertificates(line)) {
                throw new SetupException(ofAnother(host) + ", or is no longer valid: " + e.getMessage());
            }
            dialogue.warn("line", "it is not used: " + e.getMessage());
            return false;
        }
        if (host.needsCertificates(line)) {
            checkAuthority(host, line, cluster, dialogue);
        }
        boolean isEmpty =
                ownConfiguration().isPresent() && HostFiles.identity(config).isEmpty();
        if (!cluster.back().recovering() && !cluster.back().forgotten() && !isEmpty && !awaitsRecovery(config)) {
            return host.needsCertificates(line) && returnAsItWas(host, line, cluster, dialogue);
        }
        dialogue.say("The cluster "
                + (cluster.back().recovering()
                        ? "is being recovered"
                        : cluster.back().forgotten() ? "has lost track of this host, as in a recovery" : "is running")
                + ". This host keeps its disks"
                + (config.process().roles().contains(Node.Role.METASERVER) ? ", and gets a new metaserver." : "."));
        if (!cluster.back().recovering()
                && cluster.back().forgotten()
                && host.runs(Node.Role.METASERVER)
                && !awaitsRecovery(config)) {
            dialogue.warn(
                    "former",
                    "if this host has served clients since the recovery, their changes are not in the recovered cluster: repeat them, and run 'coffer admin verify'");
        }
        if (!confirmAndStop(dialogue)) {
            return false;
        }
        comeBack(host, line, client, cluster, dialogue);
        return true;
    }

    private boolean confirmAndStop(Dialogue dialogue) throws SetupException, InterruptedException {
        if (!confirm(dialogue)) {
            return false;
        }
        if (ownConfiguration().isEmpty()) {
            dialogue.change("Stopping " + NodeService.UNIT);
            service.stop();
        }
        return true;
    }

    private static String ofAnother(ReturningHost host) throws IOException {
        return "this host belongs to the cluster "
                + host.identities().getFirst().cluster() + ", but the line is of another one";
    }

    /**
     * Checks the authority of the join line. A script may still have a line from before a renewal, which must not lead
     * the host to an intruder who has the former authority.
     */
    private static void checkAuthority(ReturningHost host, JoinLine line, HostCheck cluster, Dialogue dialogue)
            throws SetupException, IOException {
        NodeIdentity own = host.identities().getFirst();
        if (!own.cluster().equals(cluster.back().cluster())) {
            throw new SetupException(ofAnother(host));
        }
        boolean leadsOn = line.token().isOfRecovery()
                || AuthorityProbe.at(line.metaservers()).values().stream()
                        .anyMatch(shown -> line.token().isFrom(shown)
                                && !shown.getNotBefore()
                                        .toInstant()
                                        .isBefore(own.authority().getNotBefore().toInstant()));
        if (!leadsOn
                && !dialogue.agrees(
                        "The line is of an earlier authority than this host's. Was the cluster recovered from an older backup?")) {
            throw new SetupException(
                    "the line is from before a renewal of the secrets. If the cluster was recovered from a backup of that time, run this command at a terminal, without --yes");
        }
    }

    /** Brings a host back that a renewal has left out. */
    private boolean returnAsItWas(ReturningHost host, JoinLine line, HostCheck cluster, Dialogue dialogue)
            throws SetupException, StartException, JoinException, IOException, InterruptedException {
        dialogue.say(
                "The cluster has renewed its secrets without this host. It gets the new ones, and keeps its nodes and disks.");
        dialogue.warn("trust", "if an intruder was on this host, reinstall its system first, and run the line then");
        if (!confirmAndStop(dialogue)) {
            return false;
        }
        try {
            dialogue.change("Getting new certificates");
            host.returnAsItWas(line, cluster);
            return true;
        } finally {
            if (ownConfiguration().isEmpty()) {
                files.handOver(List.of());
            }
        }
    }

    @Override
    Optional<String> ownConfiguration() {
        return Optional.ofNullable(returning.config);
    }

    @Override
    void runWithoutService(CombinedConfig config, Dialogue dialogue)
            throws SetupException, StartException, JoinException, IOException, InterruptedException {
        if (rejoin(config, line(), dialogue)) {
            dialogue.change("Now start this host's node.");
        } else if (!isDryRun()) {
            dialogue.say("The cluster is running and knows this host. Start its node.");
        }
    }

    @Override
    NewDisks newDisks() {
        return newDisks;
    }

    @Override
    boolean resume(CombinedConfig config, Dialogue dialogue)
            throws SetupException, StartException, JoinException, IOException, InterruptedException {
        if (HostFiles.identity(config).isPresent()) {
            return givenLine().isPresent() && rejoin(config, line(), dialogue);
        }
        if (config.metaserver().initialize()) {
            throw new SetupException(
                    files.configuration() + " founds a cluster: finish that with 'coffer setup', or remove the file");
        }
        if (rejoin(config, line(), dialogue)) {
            return true;
        }
        // The one-time token of the earlier run may have expired.
        HostClient client = new HostClient(
                line(),
                config.process().node().name(),
                new ReturningHost(config, dialogue::say).past(),
                machine.clock());
        if (!isDryRun()) {
            HostClient.Ticket ticket = client.exchange(config.process().roles().getFirst(), false, new SecureRandom());
            dialogue.change("Renewing this host's token");
            files.writeToken(ticket.token());
        }
        return true;
    }

    @Override
    void conclude(CombinedConfig config, Answers answers, Optional<String> authority, Dialogue dialogue)
            throws IOException {
        if (awaitsRecovery(config)) {
            dialogue.say("\nGo on with the next host, or back to 'coffer recover'.");
            return;
        }
        if (authority.isPresent() && config.process().roles().contains(Node.Role.GATEWAY)) {
            dialogue.say(
                    "\nIf this host's address is outside the domains and subnets of the others, its clients need a new copy of ca.pem.");
        }
        dialogue.say(
                config.process().roles().contains(Node.Role.METASERVER)
                        ? "\n" + MANAGING
                        : "\n'coffer admin status', as root on a host with a metaserver, shows the state of the cluster.");
    }
}
