package io.coffer.gateway.core.policy;

import io.coffer.common.config.Nearest;
import io.coffer.gateway.core.error.RequestException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The actions of all services of this store, and those that each operation of S3 needs. Names count in any letter case. Immutable. */
public final class KnownActions {
    private static final String S3 = "s3:";
    private static final int MAX_HINTS = 5;

    /** The actions that a request needs beside that of its own operation. */
    private static final List<String> ADDITIONAL =
            List.of("kms:Decrypt", "kms:GenerateDataKey", "sts:SetSourceIdentity", "sts:TagSession");

    /** The proper spellings by the names in lower case. */
    private final Map<String, String> actions = new TreeMap<>();

    private final Map<String, List<String>> operations = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /**
     * @param operations the actions that each operation of S3 needs, by its name
     * @param others the actions of the other services
     */
    public KnownActions(Map<String, Set<String>> operations, Collection<String> others) {
        Stream.of(S3Actions.all(), ADDITIONAL, others)
                .flatMap(Collection::stream)
                .forEach(action -> actions.put(lower(action), action));
        operations.forEach((name, needed) ->
                this.operations.put(name, needed.stream().sorted().toList()));
    }

    /** The actions that an action or an operation of S3 stands for; none if it is unknown. S3's prefix may be missing. */
    public List<String> meantBy(String name) {
        String action = actions.get(lower(qualified(name)));
        List<String> itself = action == null ? List.of() : List.of(action);
        return action != null && name.contains(":")
                ? itself
                : operations.getOrDefault(name.replaceFirst("(?i)^" + S3, ""), itself);
    }

    /** Whether policies know this name. S3's prefix may be missing. */
    public boolean isAction(String name) {
        return actions.containsKey(lower(qualified(name)));
    }

    /** The action whose spelling is closest to an unknown name. */
    public String nearest(String unknown) {
        String sought = lower(unknown);
        boolean qualified = sought.contains(":");
        return actions.entrySet().stream()
                .map(known -> Map.entry(
                        known.getValue(),
                        Nearest.typos(
                                sought,
                                known.getKey()
                                        .substring(
                                                qualified ? 0 : known.getKey().indexOf(':') + 1))))
                .min(Comparator.comparingInt(Map.Entry::getValue))
                .orElseThrow()
                .getKey();
    }

    /** Sentences about the first actions of a valid policy that match no action of this store. */
    public List<String> hints(String policy) throws RequestException {
        List<String> patterns = new ArrayList<>();
        for (JsonNode statement :
                StatementReader.oneOrMany(PolicyDocument.members(policy).path("Statement"))) {
            StatementReader.oneOrMany(statement.path(statement.has("Action") ? "Action" : "NotAction"))
                    .forEach(pattern -> patterns.add(pattern.asString()));
        }
        return patterns.stream()
                .distinct()
                .filter(this::matchesNothing)
                .limit(MAX_HINTS)
                .map(this::hint)
                .toList();
    }

    private boolean matchesNothing(String pattern) {
        Glob glob = Glob.of(lower(pattern));
        return actions.keySet().stream().noneMatch(glob::matches);
    }

    private String hint(String pattern) {
        List<String> needed = meantBy(pattern);
        return pattern + " matches no action of this store. The nearest known action is "
                + (needed.isEmpty() ? nearest(pattern) : needed.getFirst()) + '.';
    }

    private static String qualified(String name) {
        return name.contains(":") ? name : S3 + name;
    }

    private static String lower(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}
