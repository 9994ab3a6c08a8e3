package io.coffer.gateway.access.federation;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPSearchException;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SearchResultEntry;
import com.unboundid.ldap.sdk.SearchScope;
import io.coffer.common.metadata.identity.EntityInfo;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * One conversation with an LDAP directory, as the entry that the operator has given for searches. An empty answer means that the directory has said so;
 * whatever keeps it from answering in full is an {@link IOException}. For one thread.
 */
final class Directory implements AutoCloseable {
    /** The attributes by which OpenLDAP and Active Directory tell an entry from a later one of the same name. They stay when an entry is moved. */
    private static final String ENTRY_UUID = "entryUUID";

    private static final String OBJECT_GUID = "objectGUID";

    /** Stands in the place of those attributes' names if the directory has neither. */
    private static final String BY_DN = "dn";

    private static final String MEMBER_OF = "memberOf";
    private static final String OBJECT_SID = "objectSid";

    /** When an account of Active Directory ends, in tenths of a microsecond since 1601; 0 for never. */
    private static final String ACCOUNT_EXPIRES = "accountExpires";

    private static final Instant WINDOWS_EPOCH = Instant.parse("1601-01-01T00:00:00Z");
    private static final int MAX_GROUPS = 1000;

    /** The answers to a bind that are about the person: a wrong password, none, or an account that is locked. */
    private static final Set<ResultCode> REFUSALS = Set.of(
            ResultCode.INVALID_CREDENTIALS,
            ResultCode.INAPPROPRIATE_AUTHENTICATION,
            ResultCode.CONSTRAINT_VIOLATION,
            ResultCode.UNWILLING_TO_PERFORM);

    private final DirectorySettings settings;
    private final DirectoryServers servers;
    private final DirectoryServers.Conversation conversation;
    private final InstantSource clock;

    /** A person's entry. The name is the directory's own spelling, whatever was typed. */
    record Entry(String origin, String dn, String name, List<String> memberOf) {}

    /** Begins conversations. */
    @FunctionalInterface
    interface Opener {
        Directory open() throws IOException;
    }

    /** @param password the password of the bind entry that searches */
    Directory(DirectorySettings settings, DirectoryServers servers, String password, InstantSource clock) {
        this.settings = settings;
        this.servers = servers;
        this.conversation = servers.begin(settings.bindDn(), password);
        this.clock = clock;
    }

    /** The person who logs in under a name. A name that fits several entries is nobody's. */
    Optional<Entry> findByName(String name) throws IOException {
        try {
            return person(settings.userBase(), SearchScope.SUB, Filters.of(settings.userFilter(), name, ""));
        } catch (LDAPException e) {
            if (e.getResultCode().equals(ResultCode.SIZE_LIMIT_EXCEEDED)) {
                return Optional.empty();
            }
            throw DirectoryServers.failure(e);
        }
    }

    /** The person whose login would have this user's name, whatever its origin. */
    Optional<Entry> findNamesake(String userName) throws IOException {
        try {
            Filter named = Filter.createEqualityFilter(settings.nameAttribute(), UserNames.original(userName));
            return personWith(Filters.ofAnybody(settings.userFilter()), named)
                    .filter(entry ->
                            EntityInfo.fold(UserNames.spell(entry.name())).equals(EntityInfo.fold(userName)));
        } catch (LDAPException e) {
            if (e.getResultCode().equals(ResultCode.SIZE_LIMIT_EXCEEDED)) {
                return Optional.empty();
            }
            throw DirectoryServers.failure(e);
        }
    }

    /** The person who once had this origin; empty if the entry is gone or the user filter no longer finds it. */
    Optional<Entry> findByOrigin(String origin) throws IOException {
        String[] id = Origins.directoryEntry(origin).orElse("").split("=", 2);
        try {
            Filter anybody = Filters.ofAnybody(settings.userFilter());
            return switch (id.length == 2 ? id[0] : "") {
                case ENTRY_UUID -> personWith(anybody, Filter.createEqualityFilter(ENTRY_UUID, id[1]));
                case OBJECT_GUID ->
                    personWith(
                            anybody,
                            Filter.createEqualityFilter(
                                    OBJECT_GUID, HexFormat.of().parseHex(id[1])));
                case BY_DN -> personAt(id[1], anybody);
                default -> throw new IOException("the origin " + origin + " names no entry");
            };
        } catch (LDAPException e) {
            throw DirectoryServers.failure(e);
        }
    }

    /** The person of Active Directory with this identifier, if the user filter finds the entry. */
    Optional<Entry> findBySid(Sid sid) throws IOException {
        try {
            return personWith(
                    Filters.ofAnybody(settings.userFilter()), Filter.createEqualityFilter(OBJECT_SID, sid.bytes()));
        } catch (LDAPException e) {
            throw DirectoryServers.failure(e);
        }
    }

    /** Whether the domain that contains the people, or one below it, has this identifier. */
    boolean hasDomain(Sid domain) throws IOException {
        try {
            DN top = new DN(Arrays.stream(new DN(settings.userBase()).getRDNs())
                    .dropWhile(part -> !part.hasAttribute("dc"))
                    .toList());
            Filter filter = Filter.createEqualityFilter(OBJECT_SID, domain.bytes());
            return !search(top.toString(), SearchScope.SUB, filter, 1, SearchRequest.NO_ATTRIBUTES)
                    .isEmpty();
        } catch (LDAPException e) {
            throw DirectoryServers.failure(e);
        }
    }

    private Optional<Entry> personWith(Filter anybody, Filter id) throws LDAPException, IOException {
        return person(settings.userBase(), SearchScope.SUB, Filter.createANDFilter(anybody, id));
    }

    private Optional<Entry> personAt(String dn, Filter anybody) throws LDAPException, IOException {
        try {
            return DN.isDescendantOf(dn, settings.userBase(), true)
                    ? person(dn, SearchScope.BASE, anybody)
                    : Optional.empty();
        } catch (LDAPSearchException e) {
            if (e.getResultCode().equals(ResultCode.NO_SUCH_OBJECT)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Whether any person can be found. A directory that is being restored, or hides its entries from us, answers as if everybody had left. */
    boolean showsAnybody() throws IOException {
        try {
            Filter anybody = Filters.ofAnybody(settings.userFilter());
            return !search(settings.userBase(), SearchScope.SUB, anybody, 1, SearchRequest.NO_ATTRIBUTES)
                    .isEmpty();
        } catch (LDAPException e) {
            if (e.getResultCode().equals(ResultCode.SIZE_LIMIT_EXCEEDED)) {
                return true;
            }
            throw DirectoryServers.failure(e);
        }
    }

    /** Fails unless a person can be found, and the base of the groups exists. */
    void test() throws IOException {
        if (!showsAnybody()) {
            throw new IOException("user-filter finds no person below " + settings.userBase());
        }
        try {
            if (!settings.groupBase().isEmpty() && !settings.groupFilter().isEmpty()) {
                search(
                        settings.groupBase(),
                        SearchScope.BASE,
                        Filter.createPresenceFilter("objectClass"),
                        1,
                        SearchRequest.NO_ATTRIBUTES);
            }
        } catch (LDAPException e) {
            throw new IOException(
                    "group-base cannot be read: " + DirectoryServers.failure(e).getMessage(), e);
        }
    }

    private Optional<Entry> person(String base, SearchScope scope, Filter filter) throws LDAPException, IOException {
        String nameAttribute = settings.nameAttribute();
        List<SearchResultEntry> found =
                search(base, scope, filter, 1, nameAttribute, ENTRY_UUID, OBJECT_GUID, MEMBER_OF, ACCOUNT_EXPIRES);
        if (found.isEmpty() || hasExpired(found.getFirst())) {
            return Optional.empty();
        }
        SearchResultEntry entry = found.getFirst();
        // An attribute's values come in no fixed order.
        String name = values(entry, nameAttribute).stream()
                .min(String.CASE_INSENSITIVE_ORDER)
                .orElseThrow(() -> new LDAPException(
                        ResultCode.NO_SUCH_ATTRIBUTE,
                        entry.getDN() + " has no " + nameAttribute + " that can be read"));
        if (settings.groupFilter().isEmpty()
                && entry.getAttributesWithOptions(MEMBER_OF, null).stream().anyMatch(part -> part.hasOptions())) {
            // Active Directory sends a long list in ranges.
            throw new LDAPException(ResultCode.ADMIN_LIMIT_EXCEEDED, entry.getDN() + " is in too many groups");
        }
        return Optional.of(new Entry(Origins.ofDirectory(id(entry)), entry.getDN(), name, values(entry, MEMBER_OF)));
    }

    /** A filter cannot ask this, because it does not know the time. */
    private boolean hasExpired(SearchResultEntry entry) {
        Long end = entry.getAttributeValueAsLong(ACCOUNT_EXPIRES);
        return end != null && end > 0 && WINDOWS_EPOCH.plusMillis(end / 10_000).isBefore(clock.instant());
    }

    private static String id(SearchResultEntry entry) throws LDAPException {
        byte[] guid = entry.getAttributeValueBytes(OBJECT_GUID);
        if (guid != null) {
            return OBJECT_GUID + "=" + HexFormat.of().formatHex(guid);
        }
        String uuid = entry.getAttributeValue(ENTRY_UUID);
        if (uuid != null) {
            return ENTRY_UUID + "=" + uuid.toLowerCase(Locale.ROOT);
        }
        return BY_DN + "=" + entry.getParsedDN().toNormalizedString();
    }

    private static List<String> values(SearchResultEntry entry, String attribute) {
        String[] values = entry.getAttributeValues(attribute);
        return values == null ? List.of() : Arrays.asList(values);
    }

    /** Whether this is the person's password. It is tried on a connection of its own, which does nothing else. */
    boolean accepts(Entry entry, String password) throws IOException {
        if (password.isEmpty()) {
            // Many directories take a bind without a password for an anonymous one, and report success.
            return false;
        }
        try (DirectoryServers.Conversation own = servers.begin("", "")) {
            own.ask(connection -> DirectoryServers.bind(connection, entry.dn(), password));
            return true;
        } catch (LDAPException e) {
            if (REFUSALS.contains(e.getResultCode())) {
                return false;
            }
            throw DirectoryServers.failure(e);
        }
    }

    /** The person with all groups. A group is named by the first value in its DN. */
    Person withGroups(Entry entry) throws IOException {
        List<String> groups = new ArrayList<>();
        try {
            for (String group : groupDns(entry)) {
                DN dn = new DN(group);
                if (dn.isDescendantOf(settings.groupBase(), true)) {
                    groups.add(dn.getRDNs()[0].getAttributeValues()[0]);
                }
            }
        } catch (LDAPException e) {
            throw DirectoryServers.failure(e);
        }
        return new Person(
                entry.origin(),
                entry.name(),
                groups,
                Optional.empty(),
                Map.of("ldap:username", List.of(entry.name()), "ldap:user", List.of(entry.dn())));
    }

    private List<String> groupDns(Entry entry) throws LDAPException, IOException {
        if (settings.groupBase().isEmpty()) {
            return List.of();
        }
        if (settings.groupFilter().isEmpty()) {
            return entry.memberOf();
        }
        Filter filter = Filters.of(settings.groupFilter(), entry.name(), entry.dn());
        return search(settings.groupBase(), SearchScope.SUB, filter, MAX_GROUPS, SearchRequest.NO_ATTRIBUTES).stream()
                .map(SearchResultEntry::getDN)
                .toList();
    }

    /** More entries than the limit are an error, never a shorter list. */
    private List<SearchResultEntry> search(
            String base, SearchScope scope, Filter filter, int limit, String... attributes)
            throws LDAPException, IOException {
        SearchRequest request = new SearchRequest(base, scope, filter, attributes);
        request.setSizeLimit(limit);
        List<SearchResultEntry> found = Objects.requireNonNull(
                conversation.ask(connection -> connection.search(request)).getSearchEntries());
        if (found.size() > limit) {
            throw new LDAPException(ResultCode.SIZE_LIMIT_EXCEEDED);
        }
        return found;
    }

    @Override
    public void close() {
        conversation.close();
    }
}
