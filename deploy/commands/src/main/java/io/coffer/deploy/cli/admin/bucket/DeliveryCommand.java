package io.coffer.deploy.cli.admin.bucket;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.client.SavedFile;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.MomentOption;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.PasswordPrompt;
import io.coffer.gateway.api.admin.delivery.LinkOperations.ShownLink;
import io.coffer.gateway.api.admin.delivery.SigningKeyOperations.ShownSigningKey;
import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code coffer admin delivery}. */
@Command(
        name = "delivery",
        description = "Public delivery of a bucket's objects: delivery host, links, signing keys and cache.",
        synopsisSubcommandLabel = "COMMAND")
public final class DeliveryCommand extends Noun {
    private static final Columns<ShownLink> LINKS = Columns.of(ShownLink.class)
            .add("id", ShownLink::id)
            .optional("key", ShownLink::key)
            .optional("prefix", ShownLink::prefix)
            .add("expires", ShownLink::expires)
            .optional("address", ShownLink::address)
            .optional("has password", ShownLink::hasPassword)
            .add("created by", ShownLink::createdBy)
            .optional("created with", ShownLink::createdWith)
            .optional("orphaned", ShownLink::orphaned);

    private static final Columns<ShownSigningKey> SIGNING_KEYS = Columns.of(ShownSigningKey.class)
            .add("id", ShownSigningKey::id)
            .add("created", ShownSigningKey::created)
            .add("created by", ShownSigningKey::createdBy)
            .optional("created with", ShownSigningKey::createdWith)
            .optional("orphaned", ShownSigningKey::orphaned);

    @Command(name = "show", description = "Show a bucket's delivery policy and address.")
    int show(@Parameters(index = "0", paramLabel = "BUCKET", description = "The bucket.") String bucket)
            throws AdminFailure {
        return get("buckets", bucket, "delivery");
    }

    @Command(name = "policy", description = "Open or close a bucket's delivery host.")
    int policy(
            @Parameters(index = "0", paramLabel = "BUCKET", description = "The bucket.") String bucket,
            @Parameters(index = "1", paramLabel = "POLICY", description = "public, signed or off.") String policy)
            throws AdminFailure {
        return send("PUT", Map.of(), "buckets", bucket, "policy", policy);
    }

    @Command(name = "address", description = "Print the delivery URL of an object.")
    int address(
            @Parameters(index = "0", paramLabel = "BUCKET", description = "The bucket.") String bucket,
            @Parameters(index = "1", paramLabel = "KEY", description = "The object.") String key)
            throws AdminFailure {
        try (AdminClient client = admin.client()) {
            admin.print(Objects.requireNonNull(
                    client.ask("GET", Map.of("key", key), "buckets", bucket, "delivery", "address")));
        }
        return 0;
    }

    @Command(name = "link", description = "Create a link to an object or a folder.")
    int link(
            @Parameters(index = "0", paramLabel = "BUCKET", description = "The bucket.") String bucket,
            @Parameters(
                            index = "1",
                            paramLabel = "PATH",
                            description = "A key; a folder, which ends with a slash; or / for the whole bucket.")
                    String path,
            @Option(
                            names = "--expires",
                            paramLabel = "TIME",
                            defaultValue = "",
                            converter = MomentOption.OrDuration.class,
                            description = MomentOption.FUTURE + " Default: 7d")
                    String expires,
            @Option(
                            names = "--address",
                            paramLabel = "RANGE",
                            defaultValue = "",
                            description = "The address or range that may use it.")
                    String address,
            @Option(names = "--password", description = "Ask for a password, or read it from standard input.")
                    boolean password,
            @Option(names = "--shared", description = "Let CDNs cache the responses, at most until the link expires.")
                    boolean shared,
            @Option(names = "--listing", description = "Show visitors a list of the folder's files.") boolean listing)
            throws AdminFailure {
        Map<String, Object> link =
                given(path.endsWith("/") ? "prefix" : "key", path, "expires", expires, "address", address);
        link.put("shared", shared);
        if (listing) {
            link.put("listing", true);
        }
        if (password) {
            link.put("password", new PasswordPrompt().readNew());
        }
        return send("POST", link, "buckets", bucket, "delivery", "links");
    }

    @Command(name = "links", description = "List the links that have not expired.")
    int links(@Parameters(index = "0", paramLabel = "BUCKET", description = "The bucket.") String bucket)
            throws AdminFailure {
        return listPages(Map.of(), LINKS, "buckets", bucket, "delivery", "links");
    }

    @Command(name = "reveal", description = "Show a link's URL again.")
    int reveal(
            @Parameters(index = "0", paramLabel = "BUCKET", description = "The bucket.") String bucket,
            @Parameters(index = "1", paramLabel = "ID", description = "The link's id.") String id)
            throws AdminFailure {
        return send("POST", Map.of(), "buckets", bucket, "delivery", "links", id, "reveal");
    }

    @Command(name = "revoke", description = "Revoke a link.")
    int revoke(
            @Parameters(index = "0", paramLabel = "BUCKET", description = "The bucket.") String bucket,
            @Parameters(index = "1", paramLabel = "ID", description = "The link's id.") String id,
            @Mixin Confirmation confirmation)
            throws AdminFailure {
        confirmation.ask(admin, "Revoke the link " + id + " of the bucket " + bucket + "?");
        return submit("DELETE", "buckets", bucket, "delivery", "links", id);
    }

    @Command(
            name = "create-key",
            description = "Create a key with which an application signs links. It is shown only once.")
    int createKey(@Parameters(index = "0", paramLabel = "BUCKET", description = "The bucket.") String bucket)
            throws AdminFailure {
        return send("POST", Map.of(), "buckets", bucket, "delivery", "keys");
    }

    @Command(name = "keys", description = "List the signing keys, without their secrets.")
    int keys(@Parameters(index = "0", paramLabel = "BUCKET", description = "The bucket.") String bucket)
            throws AdminFailure {
        return listPages(Map.of(), SIGNING_KEYS, "buckets", bucket, "delivery", "keys");
    }

    @Command(name = "delete-key", description = "Delete a signing key, which revokes all links that it signed.")
    int deleteKey(
            @Parameters(index = "0", paramLabel = "BUCKET", description = "The bucket.") String bucket,
            @Parameters(index = "1", paramLabel = "ID", description = "The key's id.") String id,
            @Mixin Confirmation confirmation)
            throws AdminFailure {
        confirmation.ask(
                admin,
                "Delete the signing key " + id + " of the bucket " + bucket + ", and revoke all links that it signed?");
        return submit("DELETE", "buckets", bucket, "delivery", "keys", id);
    }

    @Command(name = "purge", description = "Make every gateway drop a bucket's objects from its cache.")
    int purge(
            @Parameters(index = "0", paramLabel = "BUCKET", description = "The bucket.") String bucket,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "PREFIX",
                            defaultValue = "",
                            description = "Only keys with this prefix.")
                    String prefix)
            throws AdminFailure {
        return send("POST", given("prefix", prefix), "buckets", bucket, "delivery", "purge");
    }

    @Command(name = "archive", description = "Download a folder as a ZIP archive, even if S3 reads are restricted.")
    int archive(
            @Parameters(index = "0", paramLabel = "BUCKET", description = "The bucket.") String bucket,
            @Parameters(index = "1", paramLabel = "FILE", description = "A new file, or a directory to save it in.")
                    String file,
            @Option(
                            names = "--prefix",
                            paramLabel = "FOLDER",
                            defaultValue = "",
                            description = "A folder, which ends with a slash. Default: the whole bucket.")
                    String prefix,
            @Option(
                            names = "--name",
                            paramLabel = "NAME",
                            description = "Only this file or subfolder of the folder. It may be repeated.")
                    @Nullable
                    List<String> names)
            throws AdminFailure {
        try (AdminClient client = admin.client()) {
            client.download(
                    Map.of("prefix", prefix, "name", Objects.requireNonNullElse(names, List.of())),
                    SavedFile.of(new File(file), bucket + ".zip"),
                    "buckets",
                    bucket,
                    "archive");
        }
        return 0;
    }

    @Command(name = "download", description = "Download an object, even if S3 reads are restricted.")
    int download(
            @Parameters(index = "0", paramLabel = "BUCKET", description = "The bucket.") String bucket,
            @Parameters(index = "1", paramLabel = "KEY", description = "The object.") String key,
            @Parameters(index = "2", paramLabel = "FILE", description = "A new file, or a directory to save it in.")
                    String name,
            @Option(
                            names = "--version-id",
                            paramLabel = "ID",
                            defaultValue = "",
                            description = "Default: the current version.")
                    String version)
            throws AdminFailure {
        try (AdminClient client = admin.client()) {
            client.download(
                    given("key", key, "versionId", version),
                    SavedFile.of(new File(name), key),
                    "buckets",
                    bucket,
                    "object");
        }
        return 0;
    }
}
