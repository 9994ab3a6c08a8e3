package io.coffer.deploy.share;

import static com.google.common.base.Preconditions.checkArgument;

import io.coffer.common.config.ConfigException;
import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The domain of Active Directory that this host has joined: docs/internals/formats/share.md. The values go into the configuration of Samba, so they
 * are restricted to characters that mean nothing there.
 *
 * @param realm its name in DNS, in capitals
 * @param workgroup its short name
 * @param computer the name of this host's account
 * @param sid its security identifier
 */
public record Domain(String realm, String workgroup, String computer, String sid) {
    /** The user id of an account is this number plus the last part of its identifier, which has 30 bits. */
    private static final int FIRST_ID = 1_000_000_000;

    private static final int LAST_ID = FIRST_ID + (1 << 30) - 1;

    /** The id of the group Domain Users, which every domain has. */
    public static final int USERS_GROUP = FIRST_ID + 513;

    public Domain {
        checkArgument(
                realm.matches("[A-Z0-9][A-Z0-9.-]{0,252}"), "a domain has a name such as example.org, not '%s'", realm);
        checkArgument(
                workgroup.matches("[A-Za-z0-9_.-]{1,15}"),
                "the short name of a domain has up to 15 letters, digits and _.-, not '%s'",
                workgroup);
        checkArgument(
                computer.matches("[A-Z0-9][A-Z0-9-]{0,14}"),
                "the name of a computer has up to 15 letters, digits and hyphens, not '%s'",
                computer);
        checkArgument(sid.matches("S-1-5-21(-[0-9]{1,10}){3}"), "'%s' does not identify a domain", sid);
    }

    public static Path file(Path directory) {
        return directory.resolve("domain.conf");
    }

    /** Empty if the host has joined no domain. */
    public static Optional<Domain> load(Path directory) throws ConfigException {
        Path file = file(directory);
        return Files.notExists(file)
                ? Optional.empty()
                : Optional.of(
                        ConfigLoader.load(Domain.class, ConfigSource.ofFile(file.toString(), Map.of(), Set.of())));
    }

    /** The content of its file. */
    public String yaml() {
        return """
                # Written by 'coffer share join'. See docs/use/shares.md.
                realm: "%s"
                workgroup: "%s"
                computer: "%s"
                sid: "%s"
                """.formatted(realm, workgroup, computer, sid);
    }

    /** The settings that make Samba a member. Forbidding trusted domains would also lock out local users whose clients name their own workgroup. */
    String sambaSettings() {
        return """
            server role = member server
            security = ads
            realm = %1$s
            workgroup = %2$s
            netbios name = %3$s
            idmap config * : backend = tdb
            idmap config * : range = 999000000-999999999
            idmap config %2$s : backend = rid
            idmap config %2$s : range = %4$d-%5$d
            template homedir = /nonexistent
            template shell = /bin/false
            """.formatted(realm, workgroup, computer, FIRST_ID, LAST_ID);
    }

    /** The identifier of the account with this user id; empty for a user who is not from the domain. */
    Optional<String> sidOf(int user) {
        return user >= FIRST_ID && user <= LAST_ID ? Optional.of(sid + "-" + (user - FIRST_ID)) : Optional.empty();
    }
}
