package io.coffer.it.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A bucket of the model. */
final class Bucket {
    enum Trait {
        VERSIONED,
        LOCKABLE,
        /** It has an event target and a search index, and may get a quota. */
        WATCHED,
        /** It has a recovery window. */
        RECOVERABLE,
        /** It moves from the remote to the store by adoption. */
        MOVING
    }

    final String name;
    final List<Key> keys = new ArrayList<>();
    private final Set<Trait> traits;

    /** The moments that have views, oldest first. They come and go while no client runs. */
    final List<Moment> moments = new ArrayList<>();

    /** The site at which clients use it now. */
    volatile Site site;

    /** The bucket at the other site with which it is replicated in both directions. */
    @Nullable
    Bucket twin;

    Bucket(Site site, String name, Trait... traits) {
        this.site = site;
        this.name = name;
        this.traits = Set.of(traits);
    }

    boolean is(Trait trait) {
        return traits.contains(trait);
    }

    void createAt(Site where, String policy) {
        where.s3(
                "PUT",
                "/" + name,
                "",
                "x-coffer-protection",
                policy,
                "x-amz-bucket-object-lock-enabled",
                Boolean.toString(is(Trait.LOCKABLE)));
        if (is(Trait.VERSIONED)) {
            where.s3(
                    "PUT",
                    "/" + name + "?versioning",
                    "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
        }
    }

    /** The admin route of one of its parts. */
    String route(String part) {
        return "buckets/" + name + "/" + part;
    }

    @Override
    public String toString() {
        return site.name + ":" + name;
    }
}
