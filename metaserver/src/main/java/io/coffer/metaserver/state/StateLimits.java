package io.coffer.metaserver.state;

import io.coffer.common.id.ExtentId;
import java.time.Duration;

/** The limits of the rules and the stored state. All replicas must agree on them, so a change needs a new cluster version. */
public final class StateLimits {
    /** How long a request id is remembered: far above a gateway's deadline, so that no repeat is applied twice. */
    public static final Duration REQUEST_WINDOW = Duration.ofMinutes(10);

    /** How often remembered requests are expired, in the group's time. */
    public static final Duration REQUEST_EXPIRY_PERIOD = Duration.ofSeconds(30);

    /** How long the bytes of a removed version stay after its removal, and after a reader has last reported its progress. */
    public static final Duration RETIRE_GRACE = Duration.ofMinutes(15);

    /** The age from which an extent can't be committed: orphans are looked for among older ones only. */
    public static final Duration COMMIT_LIMIT = ExtentId.COMMIT_LIMIT;

    /** S3: parts of one upload. */
    public static final int MAX_PARTS = 10_000;

    /** S3: bytes of every part but the last. */
    public static final long MIN_PART_BYTES = 5L << 20;

    /** S3: bytes of one part. */
    public static final long MAX_PART_BYTES = 5L << 30;

    /** S3: bytes of one object that was assembled. */
    public static final long MAX_OBJECT_BYTES = 50L << 40;

    /** Bytes of one inline payload: the gateways' own limit is far lower, and a log entry must hold it. */
    public static final int MAX_INLINE_BYTES = 1 << 20;

    /** Runs of one version or part: 10,000 parts' worth, so that a row stays below a megabyte or so. */
    public static final int MAX_RUNS = 10_000;

    /** The most sources of one compose request. */
    public static final int MAX_SOURCES = 1000;

    /** Versions that one step of a purge looks at: a few milliseconds of apply. */
    public static final int MAX_PURGED = 1000;

    /** Purges in one answer. */
    public static final int MAX_PURGES = 1000;

    /** How long a client's token is remembered: S3 documents no time, and its SDKs repeat a request within minutes. */
    public static final Duration TOKEN_WINDOW = Duration.ofHours(1);

    /** S3: deletes in one request. */
    public static final int MAX_DELETES = 1000;

    /** S3: bytes of a key in UTF-8. */
    public static final int MAX_KEY_BYTES = 1024;

    /** S3's default quota of buckets per account. */
    public static final int MAX_BUCKETS_PER_ACCOUNT = 10_000;

    /** Buckets on one page of a listing. */
    public static final int MAX_BUCKETS_PAGE = 10_000;

    /** Deleted rows that one answer of a listing steps over before it stops: some ten milliseconds where they are in memory. */
    public static final int STEPPED_OVER = 200_000;

    /** Extents in one command or query of the reclaimer: 16 bytes each, a log entry holds them easily. */
    public static final int MAX_EXTENTS = 10_000;

    /** Rows of extents that one query of background work reads: some ten milliseconds. */
    public static final int SCANNED_EXTENTS = 20_000;

    /** Part rows released by one command: a few milliseconds of apply. */
    public static final int MAX_RELEASED = 1000;

    /**
     * A restarted disk may be an image taken after its last report, and may then lack extents created up to this long before that
     * report. The margin exceeds the time from an extent's creation to its commit for all but the slowest clients. Their extents are
     * missed here only if the image dates from the seconds in between, and a read then finds the gap.
     */
    public static final Duration DISK_REPORT_MARGIN = Duration.ofHours(1);

    /** Protection policies that operators have defined. Each is in every cluster map, and may need volumes of its own. */
    public static final int MAX_POLICIES = 100;

    /** Join tokens that exist at one time. */
    public static final int MAX_TOKENS = 1000;

    /** Bytes of one named value of the cluster: certificates and settings are far below. */
    public static final int MAX_DOCUMENT_BYTES = 256 << 10;

    /**
     * Bytes of one document of a bucket: Amazon's longest is a lifecycle configuration of 1,000 rules; an entry of the log must hold it
     * beside others.
     */
    public static final int MAX_BUCKET_DOCUMENT_BYTES = 1 << 20;

    /** Missed writes in one command. */
    public static final int MAX_MISSED_WRITES = 1000;

    /** How long an entry of a change log waits for its consumers. */
    public static final Duration CHANGE_RETENTION = Duration.ofDays(7);

    /** Entries of a change log that one command deletes: a few milliseconds of apply. */
    public static final int MAX_TRIMMED = 2000;

    /** Changes of one log that one consumer may set aside. */
    public static final int MAX_SET_ASIDE = 1000;

    /** The same for all logs of a group. */
    public static final int MAX_SET_ASIDE_IN_GROUP = 20_000;

    /** Changes of one log that one consumer may set aside even if others have filled the group. */
    public static final int ASSURED_SET_ASIDE = 10;

    /** Bytes of a change that is set aside: a message that has the longest key three times, with escapes. */
    public static final int MAX_SET_ASIDE_BYTES = 32 << 10;

    /** Clients that watch one bucket at a time. */
    public static final int MAX_WATCHES = 32;

    private StateLimits() {}
}
