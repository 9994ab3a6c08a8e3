package io.coffer.it.model;

import io.coffer.it.store.RawResponse;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A listed version with the result of reading it.
 *
 * @param head the answer to a GET, without its body unless it is an error; null for a delete marker
 */
record Seen(Stored listed, @Nullable RawResponse head, long fingerprint, String tag) {
    /** Reads the versions of a bucket, by their keys. Archived ones are restored first. */
    static Map<String, List<Seen>> readAll(Site site, String bucket, boolean expectsLosses) {
        List<Stored> all = Stored.list(site, bucket);
        all.stream()
                .filter(one -> List.of(Operator.ARCHIVE, Operator.DEEP).contains(one.storageClass()))
                .forEach(Seen::restore);
        return all.stream()
                .map(one -> read(one, expectsLosses))
                .collect(Collectors.groupingBy(seen -> seen.listed.key(), TreeMap::new, Collectors.toList()));
    }

    private static void restore(Stored archived) {
        archived.site()
                .insist("POST", archived.target() + "&restore", "<RestoreRequest><Days>2</Days></RestoreRequest>");
    }

    static Seen read(Stored listed, boolean expectsLosses) {
        if (listed.isMarker()) {
            return new Seen(listed, null, 0, "");
        }
        RawResponse answer = get(listed, expectsLosses ? FEW_ATTEMPTS : Integer.MAX_VALUE);
        String tag = Stored.text(listed.site().insist("GET", listed.target() + "&tagging", ""), "Value");
        return answer.status() == 200
                ? new Seen(
                        listed,
                        new RawResponse(200, answer.headers(), new byte[0]),
                        Content.fingerprint(answer.body()),
                        tag)
                : new Seen(listed, answer, 0, tag);
    }

    /** A store may answer the reads of lost bytes with 503 for ever. */
    private static final int FEW_ATTEMPTS = 4;

    private static RawResponse get(Stored listed, int attempts) {
        AtomicReference<RawResponse> last = new AtomicReference<>();
        AtomicInteger left = new AtomicInteger(attempts);
        Waits.untilNone(listed + " can be read", () -> {
            RawResponse answer = listed.site().send("GET", listed.target(), "");
            if (answer.status() == 400) {
                answer = listed.site().send("GET", listed.target(), new byte[0], Encryption.CUSTOMER_KEY.toUse());
            }
            last.set(answer);
            boolean isRestoring = answer.status() == 403 && answer.code().equals("InvalidObjectState");
            if (isRestoring) {
                // A rule may have archived it after the listing.
                restore(listed);
            }
            boolean mayPass = isRestoring
                    ? attempts > FEW_ATTEMPTS || isBeingRestored(listed.site()) || !isCalledLost(listed)
                    : Site.isPassing(answer);
            return mayPass && (isRestoring || left.decrementAndGet() > 0) ? Site.describe(answer) : "";
        });
        return last.get();
    }

    /** The restore of an archived version whose bytes are lost never ends. */
    private static boolean isBeingRestored(Site site) {
        return site.get("tier-backlog").path("restores").asLong() > 0
                && !site.get("jobs/tier-restores").path("state").asString().equals("FAILING");
    }

    /** The job also fails because of other versions, and this one may wait for its next round. */
    private static boolean isCalledLost(Stored listed) {
        return listed.site().pages("verify", Map.of("readTiers", true)).stream()
                .flatMap(page -> page.path("objects").valueStream())
                .anyMatch(object -> object.path("verdict").asString().equals("LOST")
                        && nameInVerification(object)
                                .equals(String.join("/", listed.bucket(), listed.key(), listed.id())));
    }

    static String nameInVerification(JsonNode object) {
        return String.join(
                "/",
                object.path("bucket").asString(),
                object.path("key").asString(),
                object.path("versionId").asString("").replaceFirst("^$", "null"));
    }

    boolean isReadable() {
        return head == null || head.status() == 200;
    }

    boolean isInRemoteTier() {
        return Operator.REMOTE_TIERS.contains(listed.storageClass());
    }

    /** Whether it is that version, as far as the listing shows. */
    boolean isListingOf(Version version) {
        return listed.isMarker() == version.isMarker()
                && (version.id() == null || version.id().equals(listed.id()))
                && (version.isMarker() || version.body().length() == listed.size());
    }

    /** Whether it is that version, with its bytes if it can be read. */
    boolean hasBytesOf(Version version) {
        return isListingOf(version)
                && (head == null
                        || !isReadable()
                        || fingerprint == version.body().fingerprint());
    }

    /** Whether it is that version, with its bytes and attributes if it can be read. */
    boolean matches(Version version) {
        return hasBytesOf(version)
                && tag.equals(version.tag())
                && (head == null
                        || !isReadable()
                        || (version.encryption()
                                        .isShownBy(
                                                head,
                                                listed.site().mayHavePlaintext
                                                        || (listed.site().wasUpgraded && isInRemoteTier()))
                                && version.lock().equals(Lock.shownBy(head))));
    }

    /** Gives a version its id. */
    Version complete(Version version) {
        return version.withId(listed.id());
    }

    static boolean match(List<Seen> seen, List<Version> versions) {
        return seen.size() == versions.size()
                && IntStream.range(0, seen.size()).allMatch(i -> seen.get(i).matches(versions.get(i)));
    }

    @Override
    public String toString() {
        if (head == null) {
            return listed.id() + " marker";
        }
        return "%s of %d bytes in %s '%s'%s"
                .formatted(
                        listed.id(),
                        listed.size(),
                        listed.storageClass(),
                        tag,
                        isReadable()
                                ? " " + head.header("x-amz-server-side-encryption") + Lock.shownBy(head)
                                : ", whose GET gets " + Site.describe(head));
    }
}
