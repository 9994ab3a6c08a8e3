package io.coffer.gateway.api.admin.profile;

import io.coffer.gateway.access.settings.Holder;
import io.coffer.gateway.access.settings.OwnProfiles;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.BuiltInProfiles;
import io.coffer.gateway.core.switches.Profile;
import io.coffer.gateway.core.switches.Switch;
import java.util.List;
import java.util.Map;

/** The definitions of profiles and switches in the admin interface. Thread-safe. */
public final class ProfileOperations {
    private final OwnProfiles profiles;

    ProfileOperations(OwnProfiles profiles) {
        this.profiles = profiles;
    }

    public record ListedProfile(
            String name,
            int version,
            boolean builtIn,
            @Meaning("The settings that it includes.") Map<String, String> switches,
            @Meaning(Meaning.REVISION) String revision) {
        static ListedProfile of(Profile profile) {
            return new ListedProfile(
                    profile.name(),
                    profile.version(),
                    BuiltInProfiles.has(profile.name()),
                    profile.values().switches(),
                    OwnProfiles.revisionOf(profile.name(), profile.version()));
        }
    }

    public record ListedSwitch(
            String name,
            String values,
            String defaultValue,
            @Meaning("The lowest level that can set it.") String level,

            @Meaning("Whether a lower level can only be stricter.")
            boolean guard,

            String meaning) {
        static <T> ListedSwitch of(Switch<T> which) {
            return new ListedSwitch(
                    which.name(),
                    which.choices().replace("`", ""),
                    which.print(which.defaultValue()),
                    which.lowest().text(),
                    which.isGuard(),
                    which.meaning().replace("`", ""));
        }
    }

    static Page<ListedSwitch> switches() {
        return Page.all(
                Switch.all().stream().map(which -> ListedSwitch.of(which)).toList());
    }

    Page<ListedProfile> list(AdminRequest request) throws RequestException {
        List<Profile> visible =
                request.scope() == Scope.CLUSTER ? profiles.list() : profiles.listVisible(accountOf(request));
        return Page.all(visible.stream().map(ListedProfile::of).toList());
    }

    private static Holder accountOf(AdminRequest request) {
        return new Holder.OfAccount(request.caller().account().id());
    }

    ListedProfile show(AdminRequest request) throws RequestException {
        if (request.scope() != Scope.CLUSTER) {
            profiles.requireVisible(request.path("profile"), accountOf(request));
        }
        return ListedProfile.of(profiles.get(request.path("profile")));
    }

    ListedProfile define(AdminRequest request) throws AdminException, RequestException {
        return ListedProfile.of(profiles.checkedBy(request.check())
                .define(request.path("profile"), LevelOperations.layer(request, "from"), request.expectedRevision()));
    }

    void retire(AdminRequest request) throws RequestException {
        profiles.retire(request.path("profile"));
    }
}
