package io.coffer.gateway.api.admin.delivery;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.OPERATIONS;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.gateway.access.browser.BrowserSessions;
import io.coffer.gateway.access.browser.ClientAddresses;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.DeliveryDependencies;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.feature.domain.Domains;
import java.util.List;
import java.util.stream.Stream;

/** The routes for delivery. To open a bucket there is as much as to give it a policy, so it takes the same permission. */
public final class DeliveryRoutes {
    private static final String SEE = "s3:GetBucketPolicy";
    static final String MANAGE = "s3:PutBucketPolicy";
    private static final String READ = "s3:GetObject";

    private DeliveryRoutes() {}

    public static List<Route> of(
            AdminDependencies dependencies,
            Callers callers,
            ClientAddresses addresses,
            Domains domains,
            DeliveryDependencies delivery) {
        HostOperations hosts = new HostOperations(dependencies, callers, domains, delivery);
        LinkBooks books = new LinkBooks(dependencies, delivery);
        return Stream.of(
                        host(hosts, new Downloads(callers, delivery), new Archives(dependencies, callers, delivery)),
                        links(new LinkOperations(dependencies, callers, hosts, books, addresses, delivery)),
                        keys(new SigningKeyOperations(dependencies, callers, books, delivery.issuers())))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Route> host(HostOperations hosts, Downloads downloads, Archives archives) {
        Field key = Field.name("key", "The key of the object.").needed();
        Field session = Field.text(
                BrowserSessions.PARAMETER,
                "The session's id, which replaces the header X-Coffer-Session in a browser's link.");
        return List.of(
                route(
                                "GetDelivery",
                                "GET buckets/{bucket}/delivery",
                                READ_ONLY.orOwn(SEE),
                                "Shows the audience and the address of the bucket's delivery host.")
                        .answers(HostOperations.Delivery.class, hosts::show),
                route(
                                "PutDeliveryPolicy",
                                "PUT buckets/{bucket}/policy/{policy}",
                                FULL.orOwn(MANAGE),
                                "Opens the bucket's delivery host to everyone (public) or to signed links (signed), or closes it (off).")
                        .answers(HostOperations.Delivery.class, hosts::setPolicy),
                route(
                                "GetDeliveryAddress",
                                "GET buckets/{bucket}/delivery/address",
                                READ_ONLY.orOwn(READ),
                                "Shows the URL of an object at its delivery host. 409 NoDeliveryAddress where none is configured.")
                        .query(key)
                        .answers(HostOperations.ObjectAddress.class, hosts::address),
                route(
                                "PurgeDeliveryCache",
                                "POST buckets/{bucket}/delivery/purge",
                                OPERATIONS.orOwn(MANAGE),
                                "Purges the bucket's objects from the cache of every gateway.")
                        .body(Field.name("prefix", "Only the keys that begin with this prefix."))
                        .does(hosts::purge),
                route(
                                "DownloadObject",
                                "GET buckets/{bucket}/object",
                                FULL.orOwn(READ),
                                "Downloads an object or a range, even if S3 downloads are disabled. Every download is audited.")
                        .query(
                                key,
                                Field.name("versionId", "Default: the current version."),
                                Field.flag(
                                        "pdf", "Sends it for display as application/pdf, whatever its stored type is."),
                                session)
                        .downloads(downloads::open),
                route(
                                "DownloadArchive",
                                "GET buckets/{bucket}/archive",
                                FULL.orOwn(READ),
                                "Downloads a folder as a ZIP archive. It also needs s3:ListBucket. Objects that the caller may not read are named in SKIPPED.txt.")
                        .query(
                                Field.name("prefix", "The folder, with its trailing slash. Default: the whole bucket."),
                                Field.names(
                                        "name",
                                        "Only these files and subfolders of the folder. A subfolder ends with a slash."),
                                Field.flag("dryRun", "Checks the request, and sends no archive."),
                                session)
                        .downloads(archives::open));
    }

    private static List<Route> links(LinkOperations links) {
        return List.of(
                route(
                                "CreateDeliveryLink",
                                "POST buckets/{bucket}/delivery/links",
                                FULL.orOwn(READ),
                                "Creates a link to an object or a folder, and shows its URL. The caller must be allowed to read all of it. 409 DeliveryOff if delivery is off.")
                        .body(
                                Field.name("key", "The object. Give this or prefix."),
                                Field.name("prefix", "The folder, or / for the whole bucket."),
                                Field.name(
                                        "expires",
                                        "A time, a day or a duration, at most ten years from now. Default: 7d."),
                                Field.name("address", "The address or range of addresses that may use it."),
                                Field.text("password", "The password for visitors, 8 to 128 characters."),
                                Field.flag(
                                        "shared",
                                        "Lets CDNs and other shared caches keep the answers, at most until the link ends."),
                                Field.flag(
                                        "listing",
                                        "Shows visitors a list of the folder's files. The caller needs s3:ListBucket for it."))
                        .answers(LinkOperations.MadeLink.class, links::create),
                route(
                                "ListDeliveryLinks",
                                "GET buckets/{bucket}/delivery/links",
                                READ_ONLY.orOwn(SEE),
                                "Lists the unexpired links without their secrets. A caller without the permission sees only its own.")
                        .paged()
                        .lists(LinkOperations.ShownLink.class, links::list),
                route(
                                "RevealDeliveryLink",
                                "POST buckets/{bucket}/delivery/links/{link}/reveal",
                                FULL.orOwn(MANAGE),
                                "Shows a link's URL again, to a caller who may revoke it and could create it now.")
                        .answers(LinkOperations.MadeLink.class, links::reveal),
                route(
                                "RevokeDeliveryLink",
                                "DELETE buckets/{bucket}/delivery/links/{link}",
                                FULL.orOwn(MANAGE),
                                "Revokes a link by its id within a second. Its creator needs no permission.")
                        .does(links::revoke));
    }

    private static List<Route> keys(SigningKeyOperations keys) {
        return List.of(
                route(
                                "CreateDeliveryKey",
                                "POST buckets/{bucket}/delivery/keys",
                                FULL.orOwn(MANAGE),
                                "Creates a key with which an application signs links. The caller must be allowed to read the whole bucket. The secret is shown once.")
                        .answers(SigningKeyOperations.MadeSigningKey.class, keys::create),
                route(
                                "ListDeliveryKeys",
                                "GET buckets/{bucket}/delivery/keys",
                                READ_ONLY.orOwn(SEE),
                                "Lists the bucket's signing keys, without their secrets.")
                        .lists(SigningKeyOperations.ShownSigningKey.class, keys::list),
                route(
                                "DeleteDeliveryKey",
                                "DELETE buckets/{bucket}/delivery/keys/{signingKey}",
                                FULL.orOwn(MANAGE),
                                "Deletes a signing key by its id, which revokes its links within a second.")
                        .does(keys::delete));
    }
}
