package io.coffer.deploy.cli.admin.bucket;

import io.coffer.common.unit.DataSize;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.PasswordPrompt;
import io.coffer.deploy.cli.admin.shared.PemFile;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.event.BacklogOperations.EventBacklog;
import io.coffer.gateway.api.admin.event.BacklogOperations.EventBacklogs;
import io.coffer.gateway.api.admin.event.TargetOperations.ListedEventTarget;
import io.coffer.gateway.api.admin.event.TargetOperations.ListedSetAsideEvent;
import io.coffer.gateway.api.admin.event.TargetOperations.ResentEvents;
import io.coffer.gateway.feature.event.sender.EventTarget;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin event}. */
@Command(
        name = "event",
        description =
                "The targets of bucket notifications, and the events that wait for them. A tenant adds --account - to the commands for targets.",
        synopsisSubcommandLabel = "COMMAND")
public final class EventCommand extends Noun {
    private static final Columns<ListedSetAsideEvent> SET_ASIDE = Columns.of(ListedSetAsideEvent.class)
            .add("bucket", ListedSetAsideEvent::bucket)
            .add("key", ListedSetAsideEvent::key)
            .add("event", ListedSetAsideEvent::event)
            .add("time", ListedSetAsideEvent::time)
            .add("failure", ListedSetAsideEvent::failure);

    private static final Columns<EventBacklog> BACKLOG = Columns.of(EventBacklog.class)
            .add("bucket", EventBacklog::bucket)
            .add("target", EventBacklog::target)
            .add("waiting", EventBacklog::waiting)
            .optional("lost", EventBacklog::lost)
            .optional("set aside", EventBacklog::setAside)
            .add("oldest", EventBacklog::oldest)
            .add("delivered", EventBacklog::delivered)
            .optional("failure", EventBacklog::failure);

    /** How long the command waits for a call in which the store itself waits for a target. */
    private static final Duration PATIENCE = EventTarget.LONGEST_TIMEOUT.plusMinutes(1);

    /** The sums of all the calls of {@code resend}, with the last failure. */
    private record Resent(long delivered, long refused, String failure) {}

    /** The owner of a target. */
    static final class Owner {
        @Option(
                names = "--account",
                paramLabel = "NAME",
                defaultValue = "",
                description =
                        "The account that owns the webhook, or - for the caller's. Default: a target of the cluster.")
        private String account = "";

        String[] path(String... rest) {
            return Stream.of(
                            account.isEmpty() ? List.<String>of() : List.of("accounts", account),
                            List.of("event-targets"),
                            List.of(rest))
                    .flatMap(List::stream)
                    .toArray(String[]::new);
        }
    }

    /** The options of a target's definition. */
    static final class Definition {
        @Option(
                names = "--format",
                paramLabel = "FORMAT",
                defaultValue = "",
                description = "The form of the messages: amazon (the default) or minio.")
        private String format = "";

        @Option(
                names = "--for",
                paramLabel = "ACCOUNTS",
                defaultValue = "",
                description =
                        "The accounts that may use a target of the cluster, separated by commas, or '*'. Default: the caller's.")
        private String accounts = "";

        @Option(
                names = "--user",
                paramLabel = "NAME",
                defaultValue = "",
                description = "The user at the target. The password is read from the terminal or standard input.")
        private String user = "";

        @Option(
                names = "--token",
                description = "Read a token for a webhook or NATS from the terminal or standard input.")
        private boolean token;

        @Option(
                names = "--signing-secret",
                description = "Read a webhook's signing secret in the same way, instead of making a new one.")
        private boolean signingSecret;

        @Option(
                names = "--target-ca",
                paramLabel = "FILE",
                defaultValue = "",
                description = "The certificates to trust for the target, in PEM.")
        private String ca = "";

        @Option(
                names = "--client-cert",
                paramLabel = "FILE",
                defaultValue = "",
                description = "The client certificate to present to the target, followed by its chain, in PEM.")
        private String certificate = "";

        @Option(
                names = "--client-key",
                paramLabel = "FILE",
                defaultValue = "",
                description = "The private key of that certificate, in PEM and not encrypted.")
        private String key = "";

        @Option(
                names = "--timeout",
                paramLabel = "DURATION",
                defaultValue = "",
                description = "The time that a webhook has for an answer, from 1s to 2m. Default: 30s.")
        private String timeout = "";

        @Option(
                names = "--set-aside",
                description =
                        "Set an event aside if the target always refuses it but accepts others. Default: all later events wait.")
        private boolean setAside;
    }

    @Command(name = "set-target", description = "Add a target, or replace its whole definition.")
    int setTarget(
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(
                            paramLabel = "URL",
                            description =
                                    "https://HOST/PATH, kafka://HOST/TOPIC, amqp://HOST/VHOST?exchange=NAME, nats://HOST/SUBJECT or mqtt://HOST/TOPIC")
                    String url,
            @Mixin Owner owner,
            @Mixin Definition definition)
            throws AdminFailure {
        if (!owner.account.isEmpty() && !definition.accounts.isEmpty()) {
            throw misuse("--for is for a target of the cluster, so it excludes --account");
        }
        PasswordPrompt prompt = new PasswordPrompt();
        String password =
                definition.user.isEmpty() ? definition.token ? prompt.read("Token") : "" : prompt.read("Password");
        Map<String, Object> document = given(
                "url",
                url,
                "format",
                definition.format,
                "accounts",
                definition.accounts,
                "user",
                definition.user,
                "password",
                password,
                "signingSecret",
                definition.signingSecret ? prompt.read("Signing secret") : "",
                "ca",
                PemFile.read(definition.ca),
                "certificate",
                PemFile.read(definition.certificate),
                "key",
                PemFile.read(definition.key),
                "timeout",
                definition.timeout);
        if (definition.setAside) {
            document.put("setAside", true);
        }
        return send("PUT", document, owner.path(name));
    }

    @Command(name = "targets", description = "List the targets of the cluster, or those that an account may use.")
    int targets(@Mixin Owner owner) throws AdminFailure {
        boolean isOfCluster = owner.account.isEmpty();
        Columns<ListedEventTarget> columns = Columns.of(ListedEventTarget.class)
                .add("name", ListedEventTarget::name)
                .add("kind", ListedEventTarget::kind)
                .add("url", ListedEventTarget::url)
                .add("format", ListedEventTarget::format)
                .add(isOfCluster ? "accounts" : "owner", target -> isOfCluster ? target.accounts() : target.owner())
                .add("arn", ListedEventTarget::arn)
                .optional("set aside", ListedEventTarget::setAside)
                .optional("timeout", ListedEventTarget::timeout)
                .optional("certificate expires", ListedEventTarget::certificateExpires)
                .optional("warning", ListedEventTarget::warning);
        return listPages(Map.of(), columns, owner.path());
    }

    @Command(name = "test-target", description = "Send a test event, and fail unless the target acknowledges it.")
    int testTarget(@Parameters(paramLabel = "NAME") String name, @Mixin Owner owner) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            client.waitUpTo(PATIENCE);
            client.submit("POST", owner.path(name, "test"));
        }
        if (!admin.printsJson()) {
            admin.print("The target has acknowledged the test event.");
            if (owner.account.isEmpty()) {
                printWarning(name);
            }
        }
        return 0;
    }

    /** Prints the warning of a target of the cluster. The targets of accounts are webhooks, which have none. */
    private void printWarning(String name) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            for (ListedEventTarget target : client.list(ListedEventTarget.class, Map.of(), "event-targets")) {
                if (target.name().equals(name) && !target.warning().isEmpty()) {
                    admin.print("Warning: " + target.warning());
                }
            }
        }
    }

    @Command(
            name = "set-aside",
            description = "List the events that were set aside for a target. --json adds their messages.")
    int setAside(@Parameters(paramLabel = "NAME") String name, @Mixin Owner owner) throws AdminFailure {
        return listPages(Map.of(), SET_ASIDE, owner.path(name, "set-aside"));
    }

    @Command(
            name = "resend",
            description =
                    "Send the events that were set aside for a target again, and fail if it refuses any. Those stay.")
    int resend(@Parameters(paramLabel = "NAME") String name, @Mixin Owner owner) throws AdminFailure {
        long delivered = 0;
        long refused = 0;
        String failure = "";
        try (AdminClient client = admin.client()) {
            client.waitUpTo(PATIENCE);
            String after = "";
            do {
                ResentEvents part = Answers.read(
                        ResentEvents.class, client.post(Map.of("after", after), owner.path(name, "resend")));
                delivered += part.delivered();
                if (part.refused() > 0) {
                    refused += part.refused();
                    failure = part.failure();
                }
                after = part.next();
            } while (!after.isEmpty());
        }
        admin.print(new Resent(delivered, refused, failure));
        return refused == 0 ? 0 : 1;
    }

    @Command(name = "discard", description = "Delete the events that were set aside for a target.")
    int discard(@Parameters(paramLabel = "NAME") String name, @Mixin Owner owner, @Mixin Confirmation confirmation)
            throws AdminFailure {
        confirmation.ask(admin, "Delete the events that were set aside for the target " + name + "?");
        return send("DELETE", Map.of(), owner.path(name, "set-aside"));
    }

    @Command(name = "remove-target", description = "Remove a target. The events of buckets that name it keep waiting.")
    int removeTarget(@Parameters(paramLabel = "NAME") String name, @Mixin Owner owner, @Mixin Confirmation confirmation)
            throws AdminFailure {
        confirmation.ask(admin, "Remove the target " + name + " and its credentials?");
        return submit("DELETE", owner.path(name));
    }

    @Command(
            name = "backlog",
            description = "Show the waiting events of all buckets, or the state of each target of one.")
    int backlog(@Parameters(paramLabel = "BUCKET", arity = "0..1", defaultValue = "") String bucket)
            throws AdminFailure {
        if (!bucket.isEmpty()) {
            return listPages(Map.of(), BACKLOG, "buckets", bucket, "events");
        }
        try (AdminClient client = admin.client()) {
            JsonNode answer = client.get("events");
            admin.print(answer, Answers.read(EventBacklogs.class, answer).backlogs(), BACKLOG);
        }
        return 0;
    }

    @Command(name = "limit", description = "Set the size that the change logs of each metadata group may have.")
    int limit(@Parameters(paramLabel = "SIZE", description = "Such as 4GiB.") String size) throws AdminFailure {
        try {
            return send("PUT", Map.of("maxBytes", DataSize.parse(size).bytes()), "events");
        } catch (IllegalArgumentException e) {
            throw misuse(String.valueOf(e.getMessage()));
        }
    }
}
