package io.coffer.gateway.api.admin.delivery;

import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.gateway.access.browser.ClientAddresses;
import io.coffer.gateway.access.key.ProgramKey;
import io.coffer.gateway.access.work.Issuers;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.DeliveryDependencies;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.IpRange;
import io.coffer.gateway.core.sender.Standing;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.feature.delivery.DeliveryAccess;
import io.coffer.gateway.feature.delivery.link.LinkPath;
import io.coffer.gateway.feature.delivery.link.ListedLink;
import io.coffer.gateway.feature.delivery.link.Pass;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The links that a bucket lists, which can be revoked one by one. Thread-safe. */
public final class LinkOperations {
    /** Every gateway that serves one of a bucket's links keeps all of them in memory. */
    static final int MAX_LINKS = 1000;

    private static final String USUAL_LIFE = "7d";
    private static final Duration LONGEST_LIFE = Duration.ofDays(3653);
    private static final int ID_BYTES = 8;
    private static final int SECRET_BYTES = 16;
    private static final Pattern LOOPBACK =
            Pattern.compile("(?i)https?://(([^/:]+\\.)?localhost|127\\.[0-9.]+|\\[::1])(:[0-9]+)?/");

    private final AdminDependencies dependencies;
    private final ClientAddresses addresses;
    private final DeliveryDependencies delivery;
    private final Callers callers;
    private final HostOperations hosts;
    private final LinkBooks books;

    /** A link, without its secret. */
    public record ShownLink(
            String id,
            @Meaning("The object; empty for a folder.") String key,

            @Meaning("The folder; / for the whole bucket, and empty for an object.")
            String prefix,

            String expires,

            @Meaning("From where it may be used; empty for anywhere.")
            String address,

            boolean hasPassword,
            boolean shared,

            @Meaning("Whether visitors see a list of the folder's files.")
            boolean listing,

            @Meaning("Whether it opens objects under SSE-KMS.")
            boolean opensKmsObjects,

            String created,
            String createdBy,

            @Meaning(
                    "The access key with which it ends; empty after a login, for the key of a host, and if it was created before release 0.6.0.")
            String createdWith,

            @Meaning(
                    "Whether it opens nothing, because its creator, or the creator's key or login, is gone or disabled.")
            boolean orphaned) {
        static ShownLink of(ListedLink link, Issuers issuers) throws RequestException {
            Pass pass = link.pass();
            String prefix = pass.path().isEmpty() ? "/" : pass.path();
            return new ShownLink(
                    link.id(),
                    pass.folder() ? "" : pass.path(),
                    pass.folder() ? prefix : "",
                    Times.text(pass.expiresMillis()),
                    pass.address(),
                    !link.passwordHash().isEmpty(),
                    pass.shared(),
                    pass.listing(),
                    pass.managedKeys(),
                    Times.text(link.createdMillis()),
                    link.issuer().arn(),
                    link.issuer().accessKey(),
                    issuers.find(link.issuer()).isEmpty());
        }
    }

    /** A link with its URL. */
    record MadeLink(
            String id,

            @Meaning("The URL of the link.") String url,

            String expires,

            @Meaning("A remark for the link's creator; usually empty.")
            String note,

            @Meaning("Whether the URL names a loopback address, so that it does not open on other computers.")
            boolean isLocal) {
        @Override
        public String toString() {
            return "link " + id;
        }
    }

    LinkOperations(
            AdminDependencies dependencies,
            Callers callers,
            HostOperations hosts,
            LinkBooks books,
            ClientAddresses addresses,
            DeliveryDependencies delivery) {
        this.dependencies = dependencies;
        this.addresses = addresses;
        this.delivery = delivery;
        this.callers = callers;
        this.hosts = hosts;
        this.books = books;
    }

    MadeLink create(AdminRequest request) throws AdminException, RequestException {
        refuseBackupKey(request);
        Callers.Call call = callers.of(request);
        long now = dependencies.clock().millis();
        Pass pass = pass(request, call, now);
        String password = request.optional("password");
        boolean guarded = request.has("password") || !pass.address().isEmpty();
        if (guarded && pass.shared()) {
            throw AdminException.invalid(
                    "a shared cache would check neither a password nor an address, so 'shared' goes with neither");
        }
        boolean isPublic = requireOpen(call, guarded);
        String hash =
                request.has("password") ? dependencies.identities().passwords().hash(request.caller(), password) : "";
        String note = note(call, pass, isPublic);
        ListedLink link = new ListedLink(
                books.random(ID_BYTES), books.random(SECRET_BYTES), pass, hash, now, call.asIssuer(delivery.issuers()));
        String url = url(request, call, link);
        books.change(call.bucket(), book -> {
            if (book.links().size() >= MAX_LINKS) {
                throw new RequestException(
                        RequestError.LIMIT_EXCEEDED,
                        "A bucket lists at most " + MAX_LINKS + " links. Revoke some, or sign links with a key.");
            }
            return book.with(link);
        });
        request.note("link", link.id());
        return made(link, url, note);
    }

    /** The URL gives the caller no access that it could not get from a new link. */
    MadeLink reveal(AdminRequest request) throws AdminException, RequestException {
        Callers.Call call = callers.of(request);
        ListedLink link = named(request, call);
        Pass pass = link.pass();
        boolean decrypts = pass.folder() ? requireFolder(call, pass.path()) : requireObject(call, pass.path());
        if ((pass.managedKeys() && !decrypts) || (pass.listing() && !call.lists(pass.path())) || !call.couldUse(pass)) {
            throw Callers.lacking("the permissions to create the same link");
        }
        return made(link, url(request, call, link), "");
    }

    private static MadeLink made(ListedLink link, String url, String note) {
        return new MadeLink(
                link.id(),
                url,
                Times.text(link.pass().expiresMillis()),
                note,
                LOOPBACK.matcher(url).lookingAt());
    }

    /** A link leads to the bucket's delivery host, or to the S3 address if it has none. */
    private String url(AdminRequest request, Callers.Call call, ListedLink link) throws AdminException {
        String key = link.pass().path();
        String s3 = addresses.s3(request.signed().headers());
        return s3.isEmpty()
                        || delivery.addresses()
                                .of(call.bucket(), call.switches())
                                .isPresent()
                ? hosts.addressOf(call) + LinkPath.of(link.token(), key)
                : s3 + new LinkPath.AtS3(call.bucket().qualifiedName(), link.token(), key).path();
    }

    private Pass pass(AdminRequest request, Callers.Call call, long now) throws AdminException, RequestException {
        boolean folder = request.has("prefix");
        if (folder == request.has("key")) {
            throw AdminException.invalid("give either 'key' for an object or 'prefix' for a folder");
        }
        String path =
                folder ? folder(request.required("prefix")) : HostOperations.reachable("key", request.required("key"));
        boolean managedKeys = folder ? requireFolder(call, path) : requireObject(call, path);
        String address = request.optional("address").strip();
        if (!address.isEmpty() && IpRange.parse(address).isEmpty()) {
            throw AdminException.invalid(
                    "'address' must be an address such as 192.0.2.7, or a range such as 192.0.2.0/24");
        }
        String expires = request.optional("expires");
        long end = Times.future("expires", expires.isEmpty() ? USUAL_LIFE : expires, now);
        if (end - now > LONGEST_LIFE.toMillis()) {
            throw AdminException.invalid("'expires' must lie within ten years");
        }
        // A link ends with the key that made it, and says so from the start.
        end = Math.min(end, delivery.issuers().endOf(request.caller().identity()));
        boolean listing = request.flag("listing");
        if (listing) {
            requireListing(call, folder, path);
        }
        Pass pass = new Pass(path, folder, end, address, request.flag("shared"), managedKeys, listing);
        if (!call.couldUse(pass)) {
            throw Callers.lacking(
                    (listing ? "s3:ListBucket and " : "")
                            + "s3:GetObject from every address that may use the link, until it ends, whatever the object's tags and grants");
        }
        return pass;
    }

    private void requireListing(Callers.Call call, boolean folder, String prefix)
            throws AdminException, RequestException {
        if (!folder) {
            throw AdminException.invalid("only a link to a folder can have a 'listing'");
        }
        if (!call.lists(prefix)) {
            throw Callers.lacking("s3:ListBucket with the folder as the prefix");
        }
    }

    /** A prefix always means a folder, so a link for {@code a} never opens {@code ab/}. */
    private static String folder(String prefix) throws AdminException, RequestException {
        return prefix.equals("/")
                ? ""
                : HostOperations.reachable("prefix", prefix.endsWith("/") ? prefix : prefix + '/');
    }

    /** Returns whether the link may open objects under SSE-KMS. */
    private static boolean requireFolder(Callers.Call call, String prefix) throws AdminException, RequestException {
        if (!call.readsAll(prefix)) {
            throw Callers.lacking(
                    "s3:GetObject on every key in the folder, whatever its tags, in the caller's own account");
        }
        return call.decryptsAll();
    }

    /** The same for one object, which need not exist yet. */
    private boolean requireObject(Callers.Call call, String key) throws AdminException, RequestException {
        if (!(call.isOfOwner() || call.isFullOperator()) || call.reads(key, null) == null) {
            throw Callers.lacking("s3:GetObject on the object, in the caller's own account");
        }
        ObjectVersion version = dependencies.resources().version(call.bucket(), key, null);
        Encryption encryption = version == null ? null : version.attributes().encryption();
        if (version != null && encryption != null && encryption.method() == Encryption.Method.MANAGED_KEY) {
            call.requireKeyOf(version);
            return true;
        }
        return call.decryptsAll();
    }

    /** Refuses a link that would not work, or would only seem to guard something. Returns whether the bucket is public. */
    private boolean requireOpen(Callers.Call call, boolean guarded) throws AdminException, RequestException {
        DeliveryAccess.State state = hosts.stateOf(call);
        if (state.policy() == Choices.DeliveryPolicy.OFF) {
            throw new AdminException(409, "DeliveryOff", state.why());
        }
        boolean isPublic = state.policy() == Choices.DeliveryPolicy.PUBLIC;
        if (isPublic && guarded) {
            throw new AdminException(
                    409,
                    "DeliveryPublic",
                    "the bucket's delivery.policy is public, so a password or an address would guard nothing: set it to signed first");
        }
        return isPublic;
    }

    private String note(Callers.Call call, Pass pass, boolean isPublic) throws RequestException {
        if (!pass.folder() && dependencies.resources().version(call.bucket(), pass.path(), null) == null) {
            return "No object has this key yet. If you mean a folder, end it with a slash.";
        }

        if (isPublic) {
            return "The bucket is public, so its files open without this link too.";
        }
        return pass.managedKeys()
                ? ""
                : "It does not open objects under SSE-KMS, because its maker may not decrypt with every key.";
    }

    Page<ShownLink> list(AdminRequest request) throws AdminException, RequestException {
        Callers.Call call = callers.of(request);
        String after = request.parameter("after");
        int limit = request.limit();
        List<ShownLink> links = new ArrayList<>();
        for (ListedLink link : reached(request, call)) {
            if (link.id().compareTo(after) > 0 && links.size() <= limit) {
                links.add(ShownLink.of(link, delivery.issuers()));
            }
        }
        return links.size() <= limit
                ? Page.all(links)
                : Page.of(links.subList(0, limit), links.get(limit - 1).id());
    }

    void revoke(AdminRequest request) throws AdminException, RequestException {
        Callers.Call call = callers.of(request);
        String id = named(request, call).id();
        books.change(call.bucket(), book -> book.withoutLinks(link -> link.id().equals(id)));
    }

    private ListedLink named(AdminRequest request, Callers.Call call) throws AdminException, RequestException {
        String id = request.path("link").strip().toLowerCase(Locale.ROOT);
        return reached(request, call).stream()
                .filter(link -> link.id().equals(id))
                .findAny()
                .orElseThrow(() ->
                        new AdminException(404, "NoSuchLink", "there is no link with this id; it may have ended"));
    }

    /** All links for a caller with the route's permission, and otherwise those that it made. AccessDenied if it has neither. */
    private Collection<ListedLink> reached(AdminRequest request, Callers.Call call)
            throws AdminException, RequestException {
        refuseBackupKey(request);
        Collection<ListedLink> links = books.read(call.bucket()).links().values();
        String action = request.route().access().action();
        if (call.manages(action)) {
            return links;
        }
        // A key or session with a policy of its own is not its holder, whose other links it may neither see nor end.
        Standing standing = request.caller().identity().standing();
        List<ListedLink> own = new ArrayList<>();
        for (ListedLink link : links) {
            if (call.isOfOwner()
                    && link.issuer().arn().equals(call.arn())
                    && (standing.isHolder()
                            || (!link.issuer().isForeignTo(standing.lineage())
                                    && call.reads(link.pass().path(), null) != null))) {
                own.add(link);
            }
        }
        if (own.isEmpty()) {
            throw Callers.lacking(action + " on the bucket, for the links of others");
        }
        return own;
    }

    private void refuseBackupKey(AdminRequest request) throws AdminException, RequestException {
        if (ProgramKey.hasSent(request.caller(), dependencies.identities())) {
            throw AdminException.denied("the key of a backup program has no part in links");
        }
    }
}
