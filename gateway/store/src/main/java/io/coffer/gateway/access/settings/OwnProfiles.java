package io.coffer.gateway.access.settings;

import io.coffer.common.config.Nearest;
import io.coffer.gateway.access.safeguard.ActCheck;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.core.switches.BuiltInProfiles;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.core.switches.Profile;
import io.coffer.gateway.core.switches.ProfileName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The profiles that can be assigned to a level: the built-in ones and those that the operator defines. Thread-safe. */
public final class OwnProfiles {
    /** Names that were ever in use. The catalog is one value, which every gateway reads once a second. */
    static final int MAX_PROFILES = 200;

    private final ProfileChanges changes;
    private final Profiles profiles;
    private final StoredLayers stored;

    OwnProfiles(ProfileChanges changes, Profiles profiles) {
        this.changes = changes;
        this.profiles = profiles;
        this.stored = profiles.stored();
    }

    /** See {@link ProfileChanges#checkedBy}. */
    public OwnProfiles checkedBy(ActCheck check) {
        return changes.checkedBy(check).own();
    }

    /** The newest version of each profile that is not retired. */
    public List<Profile> list() throws RequestException {
        Catalog catalog = stored.catalog();
        List<Profile> all = new ArrayList<>(BuiltInProfiles.ALL);
        for (Map.Entry<String, Catalog.Entry> entry : catalog.entries().entrySet()) {
            if (!entry.getValue().retired()) {
                all.add(get(new ProfileName(entry.getKey(), 0), catalog));
            }
        }
        return all;
    }

    /** The same, as far as the owner of a holder may know them: see {@link #requireVisible}. */
    public List<Profile> listVisible(Holder holder) throws RequestException {
        Set<String> visible = visibleAt(holder);
        return list().stream()
                .filter(profile -> visible.contains(profile.name()))
                .toList();
    }

    /**
     * NoSuchEntity unless the profile is built in, or the holder or a level above has it. Other profiles may have been made for other tenants,
     * so only operators learn of them.
     */
    public void requireVisible(String text, Holder holder) throws RequestException {
        ProfileName name = parse(text);
        Set<String> visible = visibleAt(holder);
        if (!visible.contains(name.name())) {
            throw noSuchProfile(name, visible.stream());
        }
    }

    private Set<String> visibleAt(Holder holder) throws RequestException {
        Set<String> names = new TreeSet<>(changes.profilesOf(holder));
        BuiltInProfiles.ALL.forEach(profile -> names.add(profile.name()));
        return names;
    }

    private static RequestException noSuchProfile(ProfileName name, Stream<String> known) {
        return new RequestException(
                RequestError.NO_SUCH_ENTITY,
                "There is no profile " + name + Nearest.hint(name.name(), known.toList()) + ".");
    }

    /** Also one that is retired. NoSuchEntity. */
    public Profile get(String name) throws RequestException {
        return get(parse(name), stored.catalog());
    }

    private Profile get(ProfileName name, Catalog catalog) throws RequestException {
        Profile found = stored.profile(name, catalog);
        if (found == null) {
            Stream<String> names =
                    Stream.concat(BuiltInProfiles.ALL.stream().map(Profile::name), catalog.entries().keySet().stream());
            throw noSuchProfile(name, names);
        }
        return found;
    }

    void requireOffered(ProfileName name) throws RequestException {
        Catalog catalog = stored.catalog();
        get(name, catalog);
        Catalog.Entry entry = catalog.entries().get(name.name());
        if (entry != null && entry.retired()) {
            throw new RequestException(RequestError.VALIDATION_ERROR, "The profile " + name.name() + " is retired.");
        }
    }

    /**
     * Makes the next version of a profile, unless the newest one has these values already. Levels that name the profile without a version
     * follow it.
     *
     * @param wanted its switches, and the profile whose present values it begins with
     */
    public Profile define(String text, Layer wanted) throws RequestException {
        return define(text, wanted, ExpectedRevision.ANY);
    }

    /** @param expected the revision of the newest version, even if the profile is retired */
    public Profile define(String text, Layer wanted, ExpectedRevision expected) throws RequestException {
        String name = ownName(text);
        Layer values = Layer.over(
                        wanted.profile().isEmpty()
                                ? Layer.EMPTY
                                : get(wanted.profile()).values(),
                        wanted)
                .withProfile("");
        Catalog catalog = stored.catalog();
        Catalog.Entry known = catalog.entries().get(name);
        expected.require(revisionOf(name, known));
        if (known == null && catalog.entries().size() >= MAX_PROFILES) {
            throw new RequestException(
                    RequestError.LIMIT_EXCEEDED,
                    "A cluster can have " + MAX_PROFILES + " profiles, retired ones included.");
        }
        int version = known == null ? 0 : known.version();
        changes.requireFitForCluster(new Profile(name, version + 1, values));
        if (known != null) {
            changes.protectDefaults(get(new ProfileName(name, 0), catalog), values);
        }
        if (known == null || !get(new ProfileName(name, 0), catalog).values().equals(values)) {
            // A number may be taken by a change that failed halfway, or by one that is under way.
            do {
                version++;
            } while (!stored.texts().replace(StoredLayers.nameOfProfile(name, version), 0, values.toLines()));
        }
        enter(name, version, false, expected);
        return new Profile(name, version, values);
    }

    /** From now on no level can be given the profile. Those that have it keep it. */
    public void retire(String text) throws RequestException {
        String name = ownName(text);
        enter(name, get(name).version(), true, ExpectedRevision.ANY);
    }

    /** Versions never change, so the number stands for the values. */
    public static String revisionOf(String name, int version) {
        return Revisions.of(name + '@' + version);
    }

    private static String revisionOf(String name, Catalog.@Nullable Entry known) {
        return known == null ? Revisions.NONE : revisionOf(name, known.version());
    }

    private void enter(String name, int version, boolean retired, ExpectedRevision expected) throws RequestException {
        stored.texts().change(StoredLayers.CATALOG, lines -> {
            Catalog catalog = Catalog.ofLines(lines);
            Catalog.Entry known = catalog.entries().get(name);
            expected.require(revisionOf(name, known));
            return catalog.with(
                            name,
                            new Catalog.Entry(known == null ? version : Math.max(version, known.version()), retired))
                    .toLines();
        });
        profiles.now();
    }

    private static String ownName(String text) throws RequestException {
        ProfileName name = parse(text);
        if (BuiltInProfiles.has(name.name())) {
            throw new RequestException(
                    RequestError.VALIDATION_ERROR,
                    "The profile " + name.name()
                            + " is built in. Define one of another name that begins with its values.");
        }
        if (name.version() != 0) {
            throw new RequestException(
                    RequestError.VALIDATION_ERROR,
                    "Name the profile without a version: versions never change, and are counted by the store.");
        }
        return name.name();
    }

    private static ProfileName parse(String text) throws RequestException {
        try {
            return ProfileName.parse(text);
        } catch (IllegalArgumentException e) {
            throw ProfileChanges.invalid(e);
        }
    }
}
