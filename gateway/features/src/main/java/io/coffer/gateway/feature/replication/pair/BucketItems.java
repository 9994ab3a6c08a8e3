package io.coffer.gateway.feature.replication.pair;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import io.coffer.common.metadata.bucket.BucketName;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.HoldDuration;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.ObjectOwnership;
import io.coffer.common.metadata.bucket.PublicAccessBlock;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.encryption.BucketEncryption;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.common.metadata.recovery.WindowQuery;
import io.coffer.common.metadata.recovery.WindowState;
import io.coffer.common.metadata.recovery.WindowsReply;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.delivery.link.LinkBook;
import io.coffer.gateway.feature.delivery.link.ListedLink;
import io.coffer.gateway.feature.delivery.link.SigningKey;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import io.coffer.gateway.store.metadata.Pages;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Buckets with the settings that do not belong to a site. The id has the owner in it, so a bucket of another owner is another item. */
record BucketItems(Pairs.Dependencies dependencies, NamedFields values) implements ItemKind {
    static final String KIND = "bucket";

    static final String POLICY = "policy";

    private static final String LOCK = "lock";
    private static final String RETENTION = "retention";
    private static final String EVENT_HOLD = "event-hold";
    static final String WINDOW = "window";
    private static final String SIGNING_KEY = "signing-key/";
    private static final String LINK = "link/";
    private static final int DAYS_OF_A_YEAR = 365;
    private static final int PAGE = 1000;

    private static final Map<String, DocumentKind> DOCUMENTS = Map.of(
            POLICY,
            DocumentKind.POLICY,
            "acl",
            DocumentKind.ACL,
            "cors",
            DocumentKind.CORS,
            "tags",
            DocumentKind.TAGGING,
            "website",
            DocumentKind.WEBSITE,
            "switches",
            DocumentKind.SWITCHES,
            "swift",
            DocumentKind.SWIFT);

    @Override
    public String name() {
        return KIND;
    }

    List<Bucket> all() throws RequestException {
        List<Bucket> all = Pages.all(dependencies.buckets().pages(null));
        all.removeIf(bucket -> bucket.state() == Bucket.State.CREATING);
        return all;
    }

    static String idOf(Bucket bucket) {
        return bucket.owner() + ":" + bucket.qualifiedName();
    }

    private static BucketName nameIn(String id) {
        return BucketName.parse(id.substring(id.indexOf(':') + 1));
    }

    @Override
    public List<String> ids() throws RequestException {
        return all().stream().map(BucketItems::idOf).toList();
    }

    /** A bucket that is being deleted still exists, because its deletion may be refused. */
    @Nullable
    Bucket find(String id) throws RefusedException, RequestException {
        Bucket bucket = dependencies.buckets().find(nameIn(id)).orElse(null);
        return bucket != null
                        && bucket.state() != Bucket.State.CREATING
                        && idOf(bucket).equals(id)
                ? bucket
                : null;
    }

    @Override
    public @Nullable ItemFields read(String id) throws RefusedException, RequestException {
        Bucket bucket = find(id);
        if (bucket == null) {
            return null;
        }
        BucketSettings settings = bucket.settings();
        ObjectLock lock = settings.partition().lock();
        ItemFields fields = new ItemFields()
                .put("region", bucket.region())
                .flag("any-case", bucket.anyCase())
                .flag(LOCK, lock.enabled())
                .put(RETENTION, json(Period.ofRetention(lock.defaultRetention())))
                .put(EVENT_HOLD, json(Period.ofEventHold(lock.defaultRetention())))
                .put(WINDOW, window(bucket))
                .put("ownership", json(settings.ownership()))
                .put("block", json(settings.publicAccessBlock()))
                .put("encryption", json(settings.encryption()))
                .put(
                        "guards",
                        values.read(ValueNames.BUCKET_GUARDS + bucket.id().value()));
        for (Map.Entry<String, DocumentKind> kind : DOCUMENTS.entrySet()) {
            ByteBuffer document = document(bucket, kind.getValue());
            fields.set(kind.getKey(), document == null ? null : ItemFields.text(document));
        }
        return addLinks(fields, bucket, document(bucket, DocumentKind.DELIVERY));
    }

    /** The length that was last asked for, so that both sites wait for a shorter window at the same time. */
    private String window(Bucket bucket) throws RefusedException, RequestException {
        if (bucket.window().lengthMillis() == 0) {
            return "";
        }
        WindowsReply.BucketWindow now = dependencies
                .metadata()
                .query(new WindowQuery.GetWindow(bucket.id()))
                .windows()
                .getFirst();
        WindowState.Shortening waiting = now.bucket().isLive() ? now.state().shortening() : null;
        long millis = waiting == null ? now.bucket().window().lengthMillis() : waiting.lengthMillis();
        return millis == 0 ? "" : Long.toString(millis);
    }

    /** Returns the reason for a refusal, which must not hold up the other settings; empty for none. */
    private String setWindow(Bucket bucket, long millis) throws RefusedException, RequestException {
        if (millis
                > Math.max(
                        dependencies.locks().settings().longestWindow().toMillis(),
                        bucket.window().lengthMillis())) {
            return "its recovery window is too long; raise locks.longest-window at the receiving site, or shorten the window";
        }
        new RecoveryWindows(dependencies.metadata(), dependencies.buckets())
                .change(new WindowCommand.SetWindow(bucket.id(), millis));
        return "";
    }

    private static String json(@Nullable Object setting) {
        return setting == null ? "" : ItemFields.json(setting);
    }

    private static <T> @Nullable T setting(ItemFields fields, String name, Class<T> type) {
        return fields.has(name) ? fields.parse(name, type) : null;
    }

    private @Nullable ByteBuffer document(Bucket bucket, DocumentKind kind) throws RefusedException, RequestException {
        BucketDocumentReply stored = bucket.settings().revisionOf(kind) == 0
                ? null
                : dependencies.buckets().stored(bucket, kind);
        return stored == null ? null : stored.content();
    }

    private ItemFields addLinks(ItemFields fields, Bucket bucket, @Nullable ByteBuffer stored) throws RequestException {
        LinkBook book = stored == null
                ? LinkBook.EMPTY
                : LinkBook.open(dependencies.sealer().sealer(), bucket.id(), stored);
        book.keys().forEach((id, key) -> fields.put(SIGNING_KEY + id, ItemFields.json(key)));
        book.links().forEach((id, link) -> fields.put(LINK + id, ItemFields.json(link)));
        return fields;
    }

    @Override
    public void write(String id, ItemChange change) throws PairException, RefusedException, RequestException {
        ItemFields wanted = change.wanted();
        Bucket bucket = find(id);
        if (bucket == null && change.before() != null) {
            throw new PairException("it was changed meanwhile");
        }
        if (bucket == null) {
            bucket = create(id, wanted);
        } else {
            for (Map.Entry<String, BucketSetting> setting : settings(wanted).entrySet()) {
                if (change.touches(setting.getKey())) {
                    dependencies.buckets().set(bucket, setting.getValue());
                }
            }
        }
        if (change.touches("guards")) {
            values.writeLayer(ValueNames.BUCKET_GUARDS + bucket.id().value(), wanted.get("guards"));
        }
        for (Map.Entry<String, DocumentKind> kind : DOCUMENTS.entrySet()) {
            String document = wanted.find(kind.getKey());
            if (change.touches(kind.getKey())) {
                dependencies
                        .buckets()
                        .change(bucket, kind.getValue(), _ -> document == null ? null : ItemFields.document(document));
            }
        }
        writeLinks(bucket, change);
        String windowRefusal = change.touches(WINDOW) ? setWindow(bucket, wanted.number(WINDOW)) : "";
        if (change.touches(LOCK) || change.touches(RETENTION) || change.touches(EVENT_HOLD)) {
            tighten(bucket, wanted);
        }
        if (!windowRefusal.isEmpty()) {
            throw new PairException(windowRefusal);
        }
        ItemFields before = change.before();
        if (before != null && (change.touches("region") || change.touches("any-case"))) {
            throw new PairException("it has another region or another rule for its name, and neither can be changed");
        }
    }

    private static Map<String, BucketSetting> settings(ItemFields fields) {
        return Map.of(
                "ownership", new BucketSetting.OwnershipControls(setting(fields, "ownership", ObjectOwnership.class)),
                "block", new BucketSetting.PublicAccess(setting(fields, "block", PublicAccessBlock.class)),
                "encryption", new BucketSetting.Encrypted(setting(fields, "encryption", BucketEncryption.class)));
    }

    /** A default retention travels as two fields of this form. */
    record Period(RetentionMode mode, int days, int years) {
        static @Nullable Period ofRetention(ObjectLock.@Nullable DefaultRetention of) {
            return of == null || of.days() + of.years() == 0 ? null : new Period(of.mode(), of.days(), of.years());
        }

        static @Nullable Period ofEventHold(ObjectLock.@Nullable DefaultRetention of) {
            return of == null || of.eventHold() == null
                    ? null
                    : new Period(
                            of.mode(), of.eventHold().days(), of.eventHold().years());
        }
    }

    private static ObjectLock lock(ItemFields fields) {
        Period period = setting(fields, RETENTION, Period.class);
        Period hold = setting(fields, EVENT_HOLD, Period.class);
        if (hold != null) {
            Period minimum = period == null ? new Period(hold.mode(), 0, 0) : period;
            return new ObjectLock(
                    true,
                    new ObjectLock.DefaultRetention(
                            minimum.mode(),
                            minimum.days(),
                            minimum.years(),
                            new HoldDuration(hold.days(), hold.years())));
        }
        return period == null
                ? new ObjectLock(fields.has(LOCK), null)
                : new ObjectLock(true, new ObjectLock.DefaultRetention(period.mode(), period.days(), period.years()));
    }

    private Bucket create(String id, ItemFields wanted) throws PairException, RequestException {
        dependencies.locks().require(null, lock(wanted));
        BucketSettings settings = BucketSettings.of(Versioning.ENABLED).with(new BucketSetting.Locks(lock(wanted)));
        for (BucketSetting setting : settings(wanted).values()) {
            settings = settings.with(setting);
        }
        AccountId owner = new AccountId(id.substring(0, Math.max(0, id.indexOf(':'))));
        try {
            dependencies.metadata().query(new AccountQuery.GetAccount(owner));
            return dependencies
                    .buckets()
                    .create(nameIn(id), wanted.has("any-case"), owner, wanted.get("region"), "", settings);
        } catch (RefusedException e) {
            throw PairException.of(e);
        } catch (RequestException e) {
            if (e.error() == RequestError.BUCKET_ALREADY_EXISTS) {
                throw new PairException("a bucket of another account has its name");
            }
            if (e.error() == RequestError.BUCKET_ALREADY_OWNED_BY_YOU) {
                throw new PairException("a view or another bucket of its account has its name");
            }
            throw e;
        }
    }

    private void writeLinks(Bucket bucket, ItemChange change) throws RequestException {
        Set<String> changed =
                Objects.requireNonNullElseGet(change.before(), ItemFields::new).differences(change.wanted());
        changed.removeIf(field -> !field.startsWith(SIGNING_KEY) && !field.startsWith(LINK));
        if (changed.isEmpty()) {
            return;
        }
        dependencies.buckets().change(bucket, DocumentKind.DELIVERY, stored -> {
            ItemFields links = addLinks(new ItemFields(), bucket, stored);
            changed.forEach(field -> links.set(field, change.wanted().find(field)));
            return links.names().isEmpty()
                    ? null
                    : new LinkBook(parsed(links, SIGNING_KEY, SigningKey.class), parsed(links, LINK, ListedLink.class))
                            .seal(dependencies.sealer().sealer(), bucket.id());
        });
    }

    private static <T> Map<String, T> parsed(ItemFields fields, String prefix, Class<T> type) {
        return fields.flagsUnder(prefix).stream()
                .collect(Collectors.toMap(id -> id, id -> fields.parse(prefix + id, type)));
    }

    /** A weaker lock is refused, so that whoever controls one site cannot take the protection from the other. */
    private void tighten(Bucket bucket, ItemFields wanted) throws PairException, RequestException {
        ObjectLock had = bucket.settings().partition().lock();
        ObjectLock lock = lock(wanted);
        if (had.enabled() && (!lock.enabled() || isWeaker(lock.defaultRetention(), had.defaultRetention()))) {
            throw new PairException(
                    "its Object Lock would become weaker; set the same default retention at both sites");
        }
        if (!lock.equals(had)) {
            keepVersions(bucket, false);
            dependencies.locks().require(bucket, lock);
            dependencies.buckets().set(bucket, new BucketSetting.Locks(lock));
        }
    }

    private static boolean isWeaker(
            ObjectLock.@Nullable DefaultRetention wanted, ObjectLock.@Nullable DefaultRetention had) {
        return had != null
                && (wanted == null
                        || days(wanted) < days(had)
                        || holdDays(wanted) < holdDays(had)
                        || (had.mode() == RetentionMode.COMPLIANCE && wanted.mode() != RetentionMode.COMPLIANCE));
    }

    private static long days(ObjectLock.DefaultRetention retention) {
        return Math.max(holdDays(retention), retention.days() + (long) DAYS_OF_A_YEAR * retention.years());
    }

    private static int holdDays(ObjectLock.DefaultRetention retention) {
        return retention.eventHold() == null ? 0 : retention.eventHold().nominalDays();
    }

    /**
     * Replication needs versioning at both sites.
     *
     * @param always puts the bucket into the log in any case, so that the sender of this site lets its objects flow again
     */
    void keepVersions(Bucket bucket, boolean always) throws RequestException {
        if (always || bucket.versioning() != Versioning.ENABLED) {
            dependencies.buckets().set(bucket, new BucketSetting.Versions(Versioning.ENABLED));
        }
    }

    @Override
    public void remove(String id) throws PairException, RefusedException, RequestException {
        Bucket bucket = find(id);
        if (bucket == null) {
            return;
        }
        // The name is free for other accounts at the other site.
        dependencies.objects().stop(bucket);
        String kept = "it was deleted, but still has versions; delete it at both sites, or create it again";
        // A deletion that is refused closes the bucket for a moment.
        if (dependencies.buckets().usage(bucket).stream()
                .anyMatch(usage -> usage.versions() + usage.deleteMarkers() > 0)) {
            throw new PairException(kept);
        }
        try {
            dependencies.buckets().delete(bucket);
        } catch (RequestException e) {
            if (e.error() == RequestError.BUCKET_NOT_EMPTY) {
                throw new PairException(kept);
            }
            throw e;
        }
    }

    @Override
    public Optional<String> clash(String id, ItemFields theirs, boolean merges)
            throws RefusedException, RequestException {
        BucketName name = nameIn(id);
        boolean clashes = dependencies.buckets().list(null, name.name(), "", "", PAGE).buckets().stream()
                .filter(ours -> ours.name().equalsIgnoreCase(name.name()))
                .filter(ours -> ours.tenant().equals(name.tenant())
                        || ours.tenant().isEmpty()
                        || name.tenant().isEmpty())
                .anyMatch(ours ->
                        !merges || !idOf(ours).equals(id) || !ours.region().equals(theirs.get("region")));
        return clashes ? Optional.of("the bucket " + name) : Optional.empty();
    }
}
