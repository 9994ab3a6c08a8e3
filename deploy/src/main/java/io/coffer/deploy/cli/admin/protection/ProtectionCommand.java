package io.coffer.deploy.cli.admin.protection;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import java.util.List;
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
            admin.print(
                    client.list(Map.of(), PROTECTION, POLICIES),
                    List.of(
                            "name",
                            "large",
                            "small",
                            "smallBelow",
                            "largeClass?",
                            "smallClass?",
                            "across",
                            "sites?",
                            "onSiteLoss?",
                            "volumes",
                            "defaultFor?",
                            "lacks?"));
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
            admin.print(client.get(PROTECTION, DEFAULT), Map.of("accounts", List.of("accountId", "name", "policy")));
        }
        return 0;
    }

    @Command(name = "delete", description = "Delete a policy that no bucket or default uses.")
    int delete(
            @Parameters(paramLabel = "NAME", description = "A policy, or a scheme that is listed.") String name,
            @Mixin Confirmation confirmation)
            throws AdminFailure {
        confirmation.ask(admin, "Delete the protection policy " + name + "?");
        return tell("DELETE", PROTECTION, POLICIES, name);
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
            JsonNode plan = name == null
                    ? client.post(options.fields(), PROTECTION, "plan")
                    : client.get(PROTECTION, POLICIES, name, "plan");
            admin.print(admin.printsJson() ? plan.toString() : PlanText.of(plan));
            if (!plan.path("satisfied").asBoolean(false)) {
                throw new AdminFailure(PlanText.lacks(plan));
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
            admin.print(
                    client.list(Map.of(), PROTECTION, "conversions"),
                    List.of(
                            "bucket",
                            "policy",
                            "state",
                            "scannedBytes",
                            "totalBytes",
                            "rewrittenBytes",
                            "lockedBytes?",
                            "begun",
                            "problem?"));
        }
        return 0;
    }
}
