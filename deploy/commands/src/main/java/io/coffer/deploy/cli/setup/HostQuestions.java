package io.coffer.deploy.cli.setup;

import io.coffer.common.address.SharedAddresses;
import io.coffer.common.rpc.HostCheck;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The first questions and checks of a fresh host. */
final class HostQuestions {
    /** A valid name for a host. The length limit leaves room for the longest role in a node's name. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.-]{0,51}");

    private static final Pattern LOCATION = Pattern.compile("[A-Za-z0-9._-]{1,63}(/[A-Za-z0-9._-]{1,63}){2}");
    private static final Pattern LISTEN = Pattern.compile("[0-9A-Fa-f.:]{2,45}");

    private HostQuestions() {}

    /** Asks for the host's names, and checks the host by itself. The plan has no disks yet. */
    static HostPlan identify(Machine machine, Answers answers, Optional<HostCheck.Return> former, Dialogue dialogue)
            throws SetupException, IOException, InterruptedException {
        Optional<HostCheck.Return> known = former.filter(host -> !host.name().isEmpty());
        String chosen = dialogue.ask(
                answers.name(),
                "Name of this host in the cluster",
                known.isPresent() ? known.get().name() : usualName(machine, answers),
                reply -> require(NAME, reply, "the name must have 1 to 52 letters, digits, dots and hyphens"));
        String place = dialogue.ask(
                answers.location(),
                "Its site, rack and host",
                known.filter(host -> host.name().equals(chosen))
                        .map(HostCheck.Return::location)
                        .orElse("site-1/rack-1/" + chosen),
                reply -> require(LOCATION, reply, "the location must be SITE/RACK/HOST, in letters, digits and _.-"));
        require(LISTEN, answers.listen(), "listen must be an IP address");
        String reached = HostAddress.choose(machine, answers.address(), dialogue);
        HostChecks.clock(machine, dialogue);
        HostChecks.limits(machine, new HostFiles(machine).state(), dialogue);
        return new HostPlan(
                chosen,
                reached,
                place,
                answers.listen(),
                former.map(host -> FormerSettings.of(host.settings(), machine).over(answers.ports()))
                        .orElse(answers.ports()),
                answers.roles().isEmpty() ? HostPlan.ALL_ROLES : answers.roles(),
                List.of());
    }

    /**
     * Asks for the shared address when the cluster is founded, before there are clients, because they keep the endpoint
     * that they were given first.
     */
    static SharedAddresses sharedAddress(HostPlan plan, Dialogue dialogue) throws SetupException, IOException {
        if (dialogue.asks()) {
            dialogue.say("\nA shared address moves to another host when its holder fails, so clients keep working.");
        }
        SharedAddresses address =
                dialogue.ask("", "A free IPv4 address of this subnet, or Enter for none", "", reply -> {
                    SharedAddresses wanted = reply.isEmpty()
                            ? SharedAddresses.NONE
                            : SharedAddresses.NONE.with(reply, Optional.empty(), 0);
                    SharedAddressChecks.ofNew(wanted, plan, dialogue);
                    return wanted;
                });
        if (address.addresses().isEmpty()) {
            return address;
        }
        return dialogue.ask("", "Its name in DNS, such as s3.example.com, or Enter for none", "", reply -> {
            SharedAddresses named = address.named(reply);
            named.requireOutsideName(plan.address());
            return named;
        });
    }

    static String usualName(Machine machine, Answers answers) throws IOException {
        return answers.name().isEmpty() ? machine.hostName().replaceFirst("\\..*", "") : answers.name();
    }

    private static String require(Pattern form, String value, String rule) {
        if (!form.matcher(value).matches()) {
            throw new IllegalArgumentException(rule + ", not '" + value + "'");
        }
        return value;
    }
}
