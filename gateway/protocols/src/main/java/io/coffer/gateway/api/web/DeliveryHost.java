package io.coffer.gateway.api.web;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.access.log.LoggedRequest;
import io.coffer.gateway.access.meter.RequestClass;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.QueryParameters;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.work.Issuers;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.core.header.UriEncoding;
import io.coffer.gateway.core.host.BucketHost;
import io.coffer.gateway.core.host.HostMatch;
import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.RequestHead;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.feature.branding.Branding;
import io.coffer.gateway.feature.branding.Brandings;
import io.coffer.gateway.feature.delivery.Audience;
import io.coffer.gateway.feature.delivery.Caching;
import io.coffer.gateway.feature.delivery.DeliveryAccess;
import io.coffer.gateway.feature.delivery.FolderArchives;
import io.coffer.gateway.feature.delivery.ObjectServer;
import io.coffer.gateway.feature.delivery.Terms;
import io.coffer.gateway.feature.delivery.Visit;
import io.coffer.gateway.feature.delivery.VisitorRights;
import io.coffer.gateway.feature.delivery.link.LinkBook;
import io.coffer.gateway.feature.delivery.link.LinkCheck;
import io.coffer.gateway.feature.delivery.link.LinkPath;
import io.coffer.gateway.feature.delivery.link.ListedLink;
import io.coffer.gateway.feature.delivery.link.Pass;
import io.coffer.gateway.feature.website.Visitor;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.object.BucketLister;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Objects;

/**
 * The delivery host of every bucket: objects for everybody or for the holders of links, and listings only for links that
 * allow them. It is given nothing with which it could write. Thread-safe.
 */
public final class DeliveryHost implements BucketHost {
    private static final int FOUND = 302;
    private static final String PASSWORD_FIELD = "password=";
    static final String UNKNOWN = "The link is unknown. It has ended, or it or its key was revoked.";

    private final Dependencies dependencies;
    private final ObjectServer objects;
    private final LinkPages linkPages;
    private final LinkCheck links = new LinkCheck();

    /** The dependencies of the host. */
    public record Dependencies(
            Serving serving,
            BucketCache buckets,
            BucketDocuments documents,
            SwitchSource switches,
            DeliveryAccess openness,
            AccessCheck access,
            Issuers issuers,
            BucketLister lister,
            Sealer sealer,
            FolderArchives archives,
            Brandings branding,
            InstantSource clock) {}

    public DeliveryHost(Dependencies dependencies) {
        this.dependencies = dependencies;
        this.linkPages = new LinkPages(dependencies.branding(), dependencies.lister());
        this.objects = dependencies.serving().objects();
    }

    @Override
    public void handle(Exchange exchange, HostMatch host) {
        handle(exchange, (visit, slot) -> answer(visit, slot, host));
    }

    void handle(Exchange exchange, Visits.Answerer answerer) {
        dependencies.serving().visits().handle(exchange, LoggedRequest.Host.DELIVERY, answerer, this::errorPage);
    }

    /** Answers a link that names its bucket. Without a token of that bucket, a visitor does not learn whether it exists. */
    S3Response answer(Visit visit, Visits.Slot slot, HostMatch host, LinkPath.AtS3 link) throws RequestException {
        Bucket bucket;
        try {
            bucket = dependencies.buckets().getPublished(link.bucket(), host.tenant());
            visit.isFor(bucket);
            if (!LinkCheck.isNamedIn(book(bucket), link.token())) {
                bucket = dependencies.buckets().fetch(bucket.qualifiedName());
            }
        } catch (RequestException e) {
            throw e.error() == RequestError.NO_SUCH_BUCKET ? denied(UNKNOWN) : e;
        }
        if (!host.isOf(bucket) || !LinkCheck.isNamedIn(book(bucket), link.token())) {
            throw denied(UNKNOWN);
        }
        return answer(visit, slot, bucket, new LinkPath(link.key(), link.token(), true));
    }

    private S3Response answer(Visit visit, Visits.Slot slot, HostMatch host) throws RequestException {
        Bucket bucket = dependencies.buckets().getPublished(host.bucketName(), host.tenant());
        if (!host.isOf(bucket)) {
            throw new RequestException(RequestError.NO_SUCH_BUCKET);
        }
        visit.isFor(bucket);
        return answer(visit, slot, bucket, LinkPath.parse(visit.head().target()));
    }

    private DeliveryAccess.State requireOpen(Visit visit, Bucket bucket, Switches switches) throws RequestException {
        if (!visit.peer().secure() && switches.get(Switch.TRANSPORT) == Choices.Transport.HTTPS_ONLY) {
            throw denied("This request must be sent by HTTPS: " + switches.explain(Switch.TRANSPORT) + ".");
        }
        DeliveryAccess.State state = dependencies.openness().of(bucket, switches);
        if (state.policy() == Choices.DeliveryPolicy.OFF) {
            throw denied(state.why());
        }
        return state;
    }

    private S3Response answer(Visit visit, Visits.Slot slot, Bucket bucket, LinkPath path) throws RequestException {
        Switches switches = dependencies.switches().ofBucket(bucket);
        DeliveryAccess.State state = requireOpen(visit, bucket, switches);
        String token = path.token();
        if (token != null && visit.head().method().equals("POST") && LinkPages.isFromBrowser(visit)) {
            ListedLink link = LinkCheck.find(book(dependencies.buckets().fetch(bucket.qualifiedName())), token);
            if (link == null) {
                throw denied(UNKNOWN);
            }
            if (!link.passwordHash().isEmpty()) {
                return unlock(visit, slot, link, path);
            }
        }
        S3Response preflight = dependencies.serving().cors().apply(visit, bucket);
        if (preflight != null) {
            return preflight;
        }
        visit.isFor(path.key());
        // The pages of a public bucket may use the parameter for something else.
        boolean free = state.policy() == Choices.DeliveryPolicy.PUBLIC && !path.inPath();
        Audience audience = free
                ? everybody(visit, bucket, switches)
                : holder(visit, bucket, switches, admit(visit, bucket, path, state));
        Pass pass = audience.pass();
        if (pass != null && pass.listing() && isFolder(path.key())) {
            slot.charge(bucket, RequestClass.LIST);
            return list(visit, slot, audience, pass, path);
        }
        slot.charge(bucket, RequestClass.READ);
        return serve(visit, audience, path.key());
    }

    private Audience everybody(Visit visit, Bucket bucket, Switches switches) {
        VisitorRights rights = VisitorRights.anonymous(dependencies.access(), visit, bucket, switches, true);
        return new Audience(bucket, switches, dependencies.openness(), null, rights, visit.nowMillis());
    }

    private Audience holder(Visit visit, Bucket bucket, Switches switches, LinkCheck.Admitted link)
            throws RequestException {
        Identity.Signed creator = dependencies
                .issuers()
                .find(link.issuer())
                .orElseThrow(() -> denied(UNKNOWN)
                        .because("the link's creator " + link.issuer().arn()
                                + ", or its key or login, is gone or disabled"));
        VisitorRights rights = VisitorRights.ofLink(dependencies.access(), visit, bucket, switches, creator);
        return new Audience(bucket, switches, dependencies.openness(), link.pass(), rights, visit.nowMillis());
    }

    private S3Response unlock(Visit visit, Visits.Slot slot, ListedLink link, LinkPath path) throws RequestException {
        visit.isFor(path.key());
        String form = slot.readForm();
        String password = form.startsWith(PASSWORD_FIELD)
                ? UriEncoding.decode(form.substring(PASSWORD_FIELD.length())).orElse(null)
                : null;
        return Redirects.toUnlocked(visit, path, links.unlock(link, path.key(), password, visitor(visit)));
    }

    private static LinkCheck.Visitor visitor(Visit visit) {
        return new LinkCheck.Visitor(
                visit.peer().address().getAddress(),
                visit.head().headers(),
                visit.peer().secure(),
                visit.nowMillis());
    }

    private static boolean isFolder(String key) {
        return key.isEmpty() || key.endsWith("/");
    }

    private S3Response list(Visit visit, Visits.Slot slot, Audience audience, Pass pass, LinkPath path)
            throws RequestException {
        String folder = path.key();
        RequestHead head = visit.head();
        if (!head.path().endsWith("/")) {
            // The page's relative links need the slash.
            return Redirects.toFolder(visit);
        }
        if (!audience.rights().mayList(folder)) {
            throw denied("The link's creator may not list this folder now, or not from here.");
        }
        QueryParameters query =
                Request.parse(head.method(), head.target(), Headers.EMPTY, null).query();
        if ("zip".equals(query.first("download"))) {
            return archive(visit, slot, audience.bucket(), path);
        }
        if (LinkPages.isFromBrowser(visit)) {
            return linkPages.folder(
                    visit, audience.bucket(), pass, path, Objects.requireNonNullElse(query.first("after"), ""));
        }
        Visitor visitor = key -> audience.covers(key) ? Terms.Check.NONE : null;
        Branding branding = dependencies.branding().forFilesOf(audience.bucket().owner(), head.headers());
        S3Response page = new FolderListing(dependencies.lister(), audience.bucket(), visitor, "", pass.path(), query)
                .page(folder, branding);
        if (page == null) {
            throw new RequestException(RequestError.NO_SUCH_KEY);
        }
        return page;
    }

    private S3Response archive(Visit visit, Visits.Slot slot, Bucket bucket, LinkPath path) throws RequestException {
        Keys.check(path.key());
        if (visit.isHead()) {
            return new S3Response(
                    Terms.OK, FolderArchives.headers(bucket, path.key()), new S3Response.Content.Length(-1));
        }
        RequestHead whole = new RequestHead("GET", "/", 1, Headers.EMPTY, 0, true, false);
        FolderArchives.Source source = new FolderArchives.Source() {
            @Override
            public S3Response open(String key) throws RequestException, IOException {
                Visit now = new Visit(
                        visit.head(),
                        visit.peer(),
                        visit.id(),
                        dependencies.clock().millis());
                Audience audience = audienceNow(now, bucket, String.valueOf(path.token()));
                if (LinkPath.hasDotSegment(key)) {
                    throw denied("No link opens a key with a segment . or .. in it.");
                }
                slot.chargeMore(bucket, RequestClass.READ);
                return objects.answer(
                        new Visit(whole, visit.peer(), visit.id(), audience.nowMillis()),
                        audience.bucket(),
                        key,
                        audience.terms(key));
            }

            @Override
            public void listsMore() throws RequestException {
                slot.chargeMore(bucket, RequestClass.LIST);
            }
        };
        FolderArchives.Archive archive =
                dependencies.archives().begin(slot.partyOf(bucket), bucket, path.key(), source, visit.nowMillis());
        try {
            archive.addFolder(path.key());
            if (archive.size() == 0) {
                throw new RequestException(RequestError.NO_SUCH_KEY);
            }
            return archive.response();
        } catch (RequestException | RuntimeException e) {
            archive.close();
            throw e;
        }
    }

    /** An archive can take hours, and breaks off as soon as its link would no longer open a file. */
    private Audience audienceNow(Visit visit, Bucket earlier, String token) throws IOException {
        try {
            Bucket bucket = dependencies.buckets().getCached(earlier.qualifiedName());
            Switches switches = dependencies.switches().ofBucket(bucket);
            requireOpen(visit, bucket, switches);
            ListedLink link = LinkCheck.find(book(bucket), token);
            if (link == null || visit.nowMillis() >= link.pass().expiresMillis()) {
                throw denied(UNKNOWN);
            }
            return holder(visit, bucket, switches, new LinkCheck.Admitted(link.pass(), link.issuer()));
        } catch (RequestException e) {
            throw new IOException("the link of an archive no longer works", e);
        }
    }

    private LinkCheck.Admitted admit(Visit visit, Bucket bucket, LinkPath path, DeliveryAccess.State state)
            throws RequestException {
        String token = path.token();
        if (token == null) {
            throw denied("This file needs a signed link. " + state.why());
        }
        LinkCheck.Visitor visitor = visitor(visit);
        LinkCheck.Admitted link = links.admit(book(bucket), token, path.key(), visitor);
        if (link == null) {
            // The link may have been made a moment ago, at another gateway.
            Bucket now = dependencies.buckets().fetch(bucket.qualifiedName());
            link = now.id().equals(bucket.id()) ? links.admit(book(now), token, path.key(), visitor) : null;
        }
        if (link == null) {
            throw denied(UNKNOWN);
        }
        return link;
    }

    private LinkBook book(Bucket bucket) throws RequestException {
        return LinkBook.of(bucket, dependencies.documents(), dependencies.sealer());
    }

    private S3Response serve(Visit visit, Audience audience, String asked) throws RequestException {
        Bucket bucket = audience.bucket();
        SitePages pages =
                audience.switches().get(Switch.WEBSITE) ? SitePages.of(bucket, dependencies.documents()) : null;
        boolean folder = isFolder(asked);
        String key = pages != null && folder && audience.covers(asked + pages.start()) ? asked + pages.start() : asked;
        try {
            return objects.answer(visit, bucket, key, audience.terms(key), LinkPages.isFromBrowser(visit));
        } catch (RequestException e) {
            if (pages == null || e.error() != RequestError.NO_SUCH_KEY) {
                throw e;
            }
            if (!folder && exists(audience, asked + '/' + pages.start())) {
                return toFolder(visit, asked);
            }
            String error = pages.error();
            if (error == null || !exists(audience, error)) {
                throw e;
            }
            visit.failedWith(e.error());
            return objects.answer(
                    visit,
                    bucket,
                    error,
                    new Terms(
                            e.error().status(),
                            Caching.NEVER,
                            audience.terms(error).check()));
        }
    }

    private boolean exists(Audience audience, String key) throws RequestException {
        return Keys.fits(key) && audience.mayRead(key) != null && objects.find(audience.bucket(), key) != null;
    }

    /** The address is relative, so it keeps a token in the path, and is right behind any proxy. */
    private static S3Response toFolder(Visit visit, String key) {
        RequestHead head = visit.head();
        String name = UriEncoding.component(key.substring(key.lastIndexOf('/') + 1));
        String query = head.target().substring(head.path().length());
        return S3Response.empty(FOUND, Headers.of("Location", name + '/' + query, "Cache-Control", "no-store"));
    }

    private static RequestException denied(String why) {
        return new RequestException(RequestError.ACCESS_DENIED, why);
    }

    private S3Response errorPage(Visit visit, RequestException refusal) {
        RequestError error = refusal.error();
        Headers headers = new Headers.Builder()
                .addAll(refusal.headers())
                .add("Content-Type", "text/plain; charset=utf-8")
                .add("Cache-Control", "no-store")
                .build();
        String text = error.code() + ": " + refusal.getMessage() + "\nRequest " + visit.id() + "\n";
        return LinkPages.explains(visit, refusal)
                ? linkPages.refusal(visit, refusal, text)
                : S3Response.xml(error.status(), headers, StandardCharsets.UTF_8.encode(text));
    }
}
