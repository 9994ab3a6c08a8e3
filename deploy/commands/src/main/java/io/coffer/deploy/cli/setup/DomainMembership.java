package io.coffer.deploy.cli.setup;

import io.coffer.common.config.ConfigException;
import io.coffer.deploy.share.Daemon;
import io.coffer.deploy.share.Domain;
import io.coffer.deploy.share.ShareConfig;
import io.coffer.deploy.share.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Joins and leaves a domain of Active Directory with Samba's tools, and checks the membership. Only the Samba of the shares becomes a member. */
final class DomainMembership {
    /** Stands for the identifier of a domain until the host has joined it. */
    private static final String UNKNOWN_SID = "S-1-5-21-0-0-0";

    private final Machine machine;
    private final Path directory;
    private final Dialogue dialogue;

    /** An account that may add and remove computers. */
    record Administrator(String name, String password) {
        Administrator {
            if (name.isEmpty() || (name + password).matches("(?s).*\\p{Cc}.*")) {
                throw new IllegalArgumentException("the user and the password must each be one line of text");
            }
        }

        @Override
        public String toString() {
            return name;
        }
    }

    DomainMembership(Machine machine, Path directory, Dialogue dialogue) {
        this.machine = machine;
        this.directory = directory;
        this.dialogue = dialogue;
    }

    /** @param name that of the computer's account; empty for the host's name */
    void join(String domain, String name, Administrator administrator, StateDirectory state)
            throws SetupException, ConfigException, IOException, InterruptedException {
        Optional<Domain> before = Domain.load(directory);
        if (name.isEmpty() && before.isEmpty() && Files.exists(machine.path("/etc/krb5.keytab"))) {
            throw new SetupException("this host has a keytab, so it may be a member of a domain already,"
                    + " and joining would replace the password of its account: give a --name");
        }
        String realm = domain.toUpperCase(Locale.ROOT);
        String computer = name.isEmpty()
                ? before.map(Domain::computer).orElse(machine.hostName().replaceFirst("\\..*", ""))
                : name;
        Domain wanted = new Domain(realm, "WORKGROUP", computer.toUpperCase(Locale.ROOT), UNKNOWN_SID);
        if (before.isPresent()
                && !(before.get().realm().equals(realm)
                        && before.get().computer().equals(wanted.computer()))) {
            throw new SetupException("this host is the member %s of %s: run 'coffer share leave' first"
                    .formatted(before.get().computer(), before.get().realm()));
        }
        if (!checkHost()) {
            throw new SetupException("a check has failed; nothing was changed");
        }
        state.create();
        Programs.Result controller = net(wanted, state, Optional.empty(), "ads", "lookup");
        String workgroup = find("Pre-Win2k Domain:", controller)
                .orElseThrow(() -> new SetupException("no controller of " + realm
                        + " answers: let this host use the domain's DNS servers. " + messages(controller)));
        Domain named = new Domain(realm, workgroup, wanted.computer(), UNKNOWN_SID);
        dialogue.say("Joining " + realm + " as " + named.computer());
        Programs.Result joined = net(named, state, Optional.of(administrator), "ads", "join");
        if (joined.exitCode() != 0) {
            throw new SetupException("the domain has not admitted this host: " + messages(joined));
        }
        dialogue.change("Writing " + Domain.file(directory));
        Programs.Result ids = net(named, state, Optional.empty(), "getdomainsid");
        String sid = find("SID for domain " + workgroup + " is:", ids)
                .orElseThrow(() -> new SetupException("the domain's identifier is unknown: " + messages(ids)));
        HostFiles.write(
                Domain.file(directory), new Domain(realm, workgroup, named.computer(), sid).yaml(), "rw-r--r--");
        String address = (named.computer() + "." + realm).toLowerCase(Locale.ROOT);
        if (messages(joined).contains("DNS update failed")) {
            dialogue.warn("domain", "add " + address + " to DNS, because clients need that name for Kerberos");
        }
        dialogue.fact("address", "Address", address);
    }

    /** @param administrator empty to leave the computer's account in the domain */
    void leave(Optional<Administrator> administrator, StateDirectory state)
            throws SetupException, ConfigException, IOException, InterruptedException {
        Domain domain = Domain.load(directory).orElseThrow(() -> new SetupException("this host has joined no domain"));
        List<String> shares = new ArrayList<>();
        ShareConfig.loadAll(directory).forEach((name, share) -> share.domain().ifPresent(_ -> shares.add(name)));
        if (!shares.isEmpty()) {
            throw new SetupException("remove the shares for domain users first: " + String.join(", ", shares));
        }
        if (administrator.isPresent()) {
            Programs.Result left = net(domain, state, administrator, "ads", "leave");
            if (left.exitCode() != 0) {
                throw new SetupException(
                        "the domain has not released this host; without --user, the command does not ask it: "
                                + messages(left));
            }
            dialogue.say(left.output().strip());
        } else {
            dialogue.warn(
                    "domain", "delete the computer " + domain.computer() + " in the domain, where it stays valid");
        }
        dialogue.change("Removing " + Domain.file(directory));
        Files.delete(Domain.file(directory));
    }

    /** The password goes through a file in memory, because all users of the host can see arguments. */
    private Programs.Result net(
            Domain domain, StateDirectory state, Optional<Administrator> administrator, String... words)
            throws IOException, InterruptedException {
        Path temporary = Files.createTempDirectory(Files.createDirectories(machine.path("/run")), "coffer-share");
        Path configuration = temporary.resolve("smb.conf");
        Path login = temporary.resolve("login");
        try {
            Files.writeString(configuration, Daemon.memberConfiguration(domain, state));
            List<String> command = new ArrayList<>(List.of("net"));
            command.addAll(List.of(words));
            command.add("--configfile=" + configuration);
            if (administrator.isPresent()) {
                Administrator given = administrator.get();
                Files.writeString(login, "username=" + given.name() + "\npassword=" + given.password() + "\n");
                command.add("--authentication-file=" + login);
            }
            return machine.programs().attempt(command);
        } finally {
            for (Path file : List.of(login, configuration, temporary)) {
                Files.deleteIfExists(file);
            }
        }
    }

    private static Optional<String> find(String label, Programs.Result result) {
        Matcher found = Pattern.compile(Pattern.quote(label) + "[ \\t]*(\\S+)").matcher(result.output());
        return found.find() ? Optional.of(found.group(1)) : Optional.empty();
    }

    private static String messages(Programs.Result result) {
        return (result.output() + " " + result.errors()).strip().replaceAll("\\s+", " ");
    }

    /** Whether the host has the programs of a member, and its C library asks winbind about users. */
    boolean checkHost() throws IOException, InterruptedException {
        for (String program : List.of("net", Daemon.WINBIND.program)) {
            if (machine.programs().attempt(List.of(program, "-V")).exitCode() != 0) {
                return dialogue.failed("host", program + " is missing: install samba, " + Daemon.WINBIND.packages);
            }
        }
        return machine.read("/etc/nsswitch.conf")
                                .lines()
                                .filter(line -> line.matches("(passwd|group):[^#]*\\bwinbind\\b.*"))
                                .count()
                        == 2
                || dialogue.failed(
                        "host",
                        "install libnss-winbind, and name winbind in the lines passwd and group of /etc/nsswitch.conf");
    }

    /** Whether the running service can authenticate the domain's users. */
    boolean check(Domain domain) throws InterruptedException {
        Programs.Result trust =
                machine.programs().attempt(List.of("wbinfo", "--check-secret", "--domain=" + domain.workgroup()));
        if (trust.exitCode() != 0) {
            return dialogue.failed(
                    "domain",
                    "no controller of %s accepts the computer %s. Check DNS and the clock, or run 'coffer share join' again: %s"
                            .formatted(domain.realm(), domain.computer(), messages(trust)));
        }
        if (machine.programs()
                        .attempt(List.of("getent", "group", Integer.toString(Domain.USERS_GROUP)))
                        .exitCode()
                != 0) {
            return dialogue.failed("domain", "this host cannot look up the group Domain Users: install libnss-winbind");
        }
        dialogue.passed("domain", domain.realm() + " accepts the computer " + domain.computer());
        return true;
    }
}
