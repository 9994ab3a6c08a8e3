package io.coffer.deploy.cli.admin.protection;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.storage.ConversionRoutes.ListedConversion;
import io.coffer.gateway.api.admin.storage.PlanOperations.Plan;
import io.coffer.gateway.api.admin.storage.ProtectionOperations.AccountDefault;
import io.coffer.gateway.api.admin.storage.ProtectionOperations.Defaults;
import io.coffer.gateway.api.admin.storage.ProtectionOperations.ListedProtection;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin protection}. */
@Command(
        name = "protection",
        description = "Protection policies, which define the replication or erasure coding of buckets.",
        synopsisSubcommandLabel = "COMMAND")
public final class ProtectionCommand extends Noun {
    private static final String PROTECTION = "protection";
    private static final String POLICIES = "policies";
    private static final String DEFAULT = "default";

    private static final Columns<ListedProtection> COLUMNS = Columns.of(ListedProtection.class)
            .add("name", ListedProtection::name)
            .add("large", ListedProtection::large)
            .add("small", ListedProtection::small)
            .add("small below", ListedProtection::smallBelow)
            .optional("large class", ListedProtection::largeClass)
            .optional("small class", ListedProtection::smallClass)
            .add("across", ListedProtection::across)
            .optional("sites", ListedProtection::sites)
            .optional("on site loss", ListedProtection::onSiteLoss)
            .add("volumes", ListedProtection::volumes)
            .optional("default for", ListedProtection::defaultFor)
            .optional("lacks", ListedProtection::lacks);
    private static final Columns<AccountDefault> ACCOUNT_DEFAULTS = Columns.of(AccountDefault.class)
            .add("account id", AccountDefault::accountId)
            .add("name", AccountDefault::name)
            .add("policy", AccountDefault::policy);
    private static final Columns<ListedConversion> CONVERSIONS = Columns.of(ListedConversion.class)
            .add("bucket", ListedConversion::bucket)
            .add("policy", ListedConversion::policy)
            .add("state", ListedConversion::state)
            .bytes("scanned", ListedConversion::scannedBytes)
            .bytes("total", ListedConversion::totalBytes)
            .bytes("rewritten", ListedConversion::rewrittenBytes)
            .optionalBytes("locked", ListedConversion::lockedBytes)
            .add("begun", ListedConversion::begun)
            .optional("problem", ListedConversion::problem);

    @Command(name = "create", description = "Create a policy. It cannot be changed later.")
    int create(
            @Parameters(paramLabel = "NAME", description = "Letters, digits, hyphens and underscores.") String name,
            @Mixin PolicyOptions options)
            throws AdminFailure {
        Map<String, String> fields = options.fields();
        fields.put("name", name);
        return post(fields, PROTECTION, POLICIES);
    }

    @Command(name = "list", description = "List the policies that are defined or in use.")
    int list() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            admin.print(client.list(Map.of(), PROTECTION, POLICIES), COLUMNS);
        }
        return 0;
    }

    @Command(name = "show", description = "Show one policy.")
    int show(@Parameters(paramLabel = "NAME", description = "A policy, or a scheme such as ec-4+2.") String name)
            throws AdminFailure {
        return get(PROTECTION, POLICIES, name);
    }

    @Command(name = "default", description = "Set the default policy of new buckets, and print the defaults.")
    int defaults(
            @Parameters(
                            paramLabel = "NAME",
                            arity = "0..1",
                            description = "A policy or a scheme. Without it nothing changes.")
                    @Nullable
                    String name,
            @Option(
                            names = "--account",
                            paramLabel = "ID",
                            defaultValue = "",
                            description = "For this account only: its id or name.")
                    String account,
            @Option(names = "--unset", description = "Remove the default.") boolean unset)
            throws AdminFailure {
        if (unset && name != null) {
            throw new AdminFailure("give either a policy's name or --unset, not both");
        }
        try (AdminClient client = admin.client()) {
            if (name != null) {
                client.put(Map.of("policy", name, "account", account), PROTECTION, DEFAULT);
            } else if (unset) {
                client.ask("DELETE", account.isEmpty() ? Map.of() : Map.of("account", account), PROTECTION, DEFAULT);
            }
            JsonNode answer = client.get(PROTECTION, DEFAULT);
            admin.print(answer, Answers.read(Defaults.class, answer).accounts(), ACCOUNT_DEFAULTS);
        }
        return 0;
    }

    @Command(name = "delete", description = "Delete a policy that no bucket or default uses.")
    int delete(
            @Parameters(paramLabel = "NAME", description = "A policy, or a scheme that is listed.") String name,
            @Mixin Confirmation confirmation)
            throws AdminFailure {
        confirmation.ask(admin, "Delete the protection policy " + name + "?");
        return submit("DELETE", PROTECTION, POLICIES, name);
    }

    @Command(name = "plan", description = "Show a policy's capacity, failure tolerance and durability in this cluster.")
    int plan(
            @Parameters(
                            paramLabel = "NAME",
                            arity = "0..1",
                            description = "A policy or a scheme, in place of the options.")
                    @Nullable
                    String name,
            @Mixin PolicyOptions options)
            throws AdminFailure {
        if (name != null && !options.fields().values().stream().allMatch(String::isEmpty)) {
            throw new AdminFailure("give either a policy's name or the options that define one, not both");
        }
        try (AdminClient client = admin.client()) {
            JsonNode answer = name == null
                    ? client.post(options.fields(), PROTECTION, "plan")
                    : client.get(PROTECTION, POLICIES, name, "plan");
            admin.print(admin.printsJson() ? answer.toString() : PlanText.of(answer));
            Plan plan = Answers.read(Plan.class, answer);
            if (!plan.satisfied()) {
                throw new AdminFailure("the cluster is too small: " + String.join(". ", plan.lacks()));
            }
        }
        return 0;
    }

    @Command(
            name = "convert",
            description = "Give a bucket another policy. New data follow it at once, and old data in the background.")
    int convert(
            @Parameters(paramLabel = "BUCKET", description = "The bucket's name, or TENANT:NAME.") String bucket,
            @Parameters(paramLabel = "POLICY", description = "A policy, or a scheme such as ec-4+2.") String policy)
            throws AdminFailure {
        String name = bucket.replaceAll("(?i)^s3://|/$", "");
        try (AdminClient client = admin.client()) {
            admin.print(client.post(Map.of("policy", policy), "buckets", name, "convert"));
        } catch (AdminFailure e) {
            throw e.code().equals("NoSuchBucket") ? new AdminFailure("there is no bucket '" + name + "'", e.code()) : e;
        }
        return 0;
    }

    @Command(name = "conversions", description = "Show the progress of the conversions of buckets.")
    int conversions() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            admin.print(client.list(Map.of(), PROTECTION, "conversions"), CONVERSIONS);
        }
        return 0;
    }
}
