package io.coffer.common.suite;

/**
 * The JUnit tags that decide when a test runs; docs/internals/testing.md explains them. A test without a tag runs in every build. A slow test has the tag
 * of its group, and may also have {@link #QUICK} or {@link #CI}.
 */
public final class Suite {
    /** Disks, chunks and repair: simulations, kills, power cuts and disk faults. */
    public static final String STORAGE = "storage";

    /** Clusters of processes under faults. */
    public static final String CLUSTER = "cluster";

    /** Features with a store of their own, and all rounds of their seeded tests. */
    public static final String FEATURES = "features";

    /** Stores and clusters of earlier releases, and restores from backups. */
    public static final String UPGRADE = "upgrade";

    /** The first build, the release archive and the container images. */
    public static final String RELEASE = "release";

    /** Real clients and identity providers. */
    public static final String COUNTERPARTS = "counterparts";

    /** The console in a real browser. */
    public static final String CONSOLE = "console";

    /** The whole product under faults, compared with a model of what its clients were told. */
    public static final String MODEL = "model";

    /** The test also runs in every build, with a share of its seeds and rounds. */
    public static final String QUICK = "quick";

    /** The test also runs in continuous integration, with a share of its seeds and rounds. */
    public static final String CI = "ci";

    /** The first two tiers take one of this many seeds and rounds. */
    public static final int SHARE = 10;

    private Suite() {}

    /** Whether this is a run of the slow tier, which takes all seeds and rounds. */
    public static boolean isThorough() {
        return Boolean.getBoolean("coffer.thorough");
    }

    /** The given number in the slow tier; otherwise a tenth of it, and at least one. */
    public static int share(int all) {
        return isThorough() ? all : Math.max(1, all / SHARE);
    }
}
