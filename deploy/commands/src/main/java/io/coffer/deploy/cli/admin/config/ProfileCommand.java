package io.coffer.deploy.cli.admin.config;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.LevelOptions;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.profile.LevelOperations.EffectiveSwitch;
import io.coffer.gateway.api.admin.profile.LevelOperations.LevelSwitches;
import io.coffer.gateway.api.admin.profile.ProfileOperations.ListedProfile;
import io.coffer.gateway.api.admin.profile.ProfileOperations.ListedSwitch;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin profile}. */
@Command(
        name = "profile",
        description =
                "Profiles and profile settings (switches): the S3 dialect of the cluster (by default), a tenant, an account or a bucket.",
        synopsisSubcommandLabel = "COMMAND")
public final class ProfileCommand extends Noun {
    private static final String PROFILE = "profile";

    private static final Columns<ListedProfile> PROFILES = Columns.of(ListedProfile.class)
            .add("name", ListedProfile::name)
            .add("version", ListedProfile::version)
            .add("built in", ListedProfile::builtIn);

    private static final Columns<ListedSwitch> SWITCHES = Columns.of(ListedSwitch.class)
            .add("name", ListedSwitch::name)
            .add("level", ListedSwitch::level)
            .add("guard", ListedSwitch::guard)
            .add("default value", ListedSwitch::defaultValue)
            .add("values", ListedSwitch::values);

    private static final Columns<EffectiveSwitch> EFFECTIVE = Columns.of(EffectiveSwitch.class)
            .add("name", EffectiveSwitch::name)
            .add("value", EffectiveSwitch::value)
            .add("source", EffectiveSwitch::source);

    /** @param level null for the cluster */
    private static String[] path(@Nullable LevelOptions level) {
        return level == null ? new String[] {PROFILE} : level.path(PROFILE);
    }

    @Command(name = "list", description = "List profiles.")
    int list() throws AdminFailure {
        return list("profiles", PROFILES);
    }

    @Command(name = "switches", description = "List all profile settings.")
    int switches() throws AdminFailure {
        return list("switches", SWITCHES);
    }

    @Command(name = "show", description = "Show a profile, or the settings in effect at a level and their origin.")
    int show(
            @ArgGroup @Nullable LevelOptions level,
            @Option(names = "--all", description = "Include settings that have their defaults.") boolean all,
            @Parameters(paramLabel = "PROFILE", arity = "0..1", description = "A profile, such as nhn or nhn@1.")
                    @Nullable
                    String profile)
            throws AdminFailure {
        if (profile != null && level != null) {
            throw misuse("Name a profile or a level, not both");
        }
        try (AdminClient client = admin.client()) {
            if (profile == null) {
                printLevel(client.get(path(level)), all);
            } else {
                printProfile(client.get("profiles", profile));
            }
        }
        return 0;
    }

    @Command(
            name = "set",
            description = "Set a level's profile, individual settings, or both. Other settings are unchanged.")
    int set(
            @ArgGroup @Nullable LevelOptions level,
            @Parameters(
                            paramLabel = "PROFILE|SWITCH=VALUE",
                            arity = "1..*",
                            description = "For example: qencode s3.checksums=ignore")
                    List<String> words)
            throws AdminFailure {
        return change("PATCH", document(words, PROFILE), level);
    }

    @Command(name = "unset", description = "Unset settings, so that the profile and higher levels apply.")
    int unset(
            @ArgGroup @Nullable LevelOptions level,
            @Option(names = "--all", description = "Unset the profile and all settings of this level.") boolean all,
            @Parameters(
                            paramLabel = "SWITCH",
                            arity = "0..*",
                            description = "A setting, or 'profile' to unset the profile.")
                    @Nullable
                    List<String> names)
            throws AdminFailure {
        if (all == (names != null)) {
            throw misuse("Name the switches, or give --all");
        }
        if (names == null) {
            return change("PUT", Map.of(), level);
        }
        String unset = names.stream().filter(name -> !isProfile(name)).collect(Collectors.joining(","));
        return change(
                "PATCH",
                names.stream().anyMatch(ProfileCommand::isProfile)
                        ? Map.of("unset", unset, PROFILE, "")
                        : Map.of("unset", unset),
                level);
    }

    @Command(name = "define", description = "Define a custom profile, or its next version.")
    int define(
            @Parameters(index = "0", paramLabel = "NAME") String name,
            @Parameters(
                            index = "1..*",
                            paramLabel = "BASE|SWITCH=VALUE",
                            arity = "1..*",
                            description = "A base profile, which may be the same one, and settings.")
                    List<String> words)
            throws AdminFailure {
        try (AdminClient client = admin.client()) {
            printProfile(Objects.requireNonNull(client.send("PUT", document(words, "from"), "profiles", name)));
        }
        return 0;
    }

    @Command(name = "retire", description = "Retire a custom profile. Levels that use it keep it.")
    int retire(@Parameters(paramLabel = "NAME") String name, @Mixin Confirmation confirmation) throws AdminFailure {
        confirmation.ask(admin, "Retire the profile " + name + "?");
        return submit("DELETE", "profiles", name);
    }

    private static boolean isProfile(String name) {
        return name.equals(PROFILE) || name.equals("s3." + PROFILE);
    }

    private Map<String, Object> document(List<String> words, String profileMember) {
        Map<String, String> switches = new LinkedHashMap<>();
        Map<String, Object> document = new LinkedHashMap<>(Map.of("switches", switches));
        for (String word : words) {
            int equals = word.indexOf('=');
            if (equals >= 0 && !isProfile(word.substring(0, equals))) {
                switches.put(word.substring(0, equals), word.substring(equals + 1));
            } else if (document.put(profileMember, word.substring(equals + 1)) != null) {
                throw misuse("Name at most one profile, and write switches as SWITCH=VALUE");
            }
        }
        return document;
    }

    private int change(String method, Map<String, ?> document, @Nullable LevelOptions level) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            printLevel(Objects.requireNonNull(client.send(method, document, path(level))), false);
        }
        return 0;
    }

    private void printProfile(JsonNode answer) {
        if (admin.printsJson()) {
            admin.print(answer);
            return;
        }
        ListedProfile profile = Answers.read(ListedProfile.class, answer);
        admin.print(profile.name() + "@" + profile.version());
        profile.switches().forEach((name, value) -> admin.print("  " + name + "=" + value));
    }

    private void printLevel(JsonNode answer, boolean all) {
        if (admin.printsJson()) {
            admin.print(answer);
            return;
        }
        LevelSwitches level = Answers.read(LevelSwitches.class, answer);
        List<EffectiveSwitch> shown = level.effective().stream()
                .filter(row -> all || !row.source().equals("the default"))
                .toList();
        if (shown.isEmpty()) {
            admin.print("All switches have their defaults.");
        } else {
            admin.write(EFFECTIVE.format(shown));
        }
        level.notes().forEach(note -> admin.print("\nNote: " + note));
    }
}
