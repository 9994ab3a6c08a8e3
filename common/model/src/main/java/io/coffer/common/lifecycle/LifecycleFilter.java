package io.coffer.common.lifecycle;

import io.coffer.proto.metadata.LifecycleMessages;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Selects the objects that a rule applies to. An object must meet all the conditions.
 *
 * @param prefix the key prefix; null if none was given, which responses distinguish from an empty one
 * @param tags the tags that an object must have, among any others, in the order in which they were given
 * @param largerThan bytes; {@link #ANY_SIZE} for no bound
 * @param smallerThan bytes; {@link #ANY_SIZE} for no bound
 */
public record LifecycleFilter(@Nullable String prefix, Map<String, String> tags, long largerThan, long smallerThan) {
    public static final long ANY_SIZE = -1;

    /** The filter that matches every object. */
    public static final LifecycleFilter ALL = ofPrefix(null);

    public LifecycleFilter {
        tags = Collections.unmodifiableMap(new LinkedHashMap<>(tags));
    }

    public static LifecycleFilter ofPrefix(@Nullable String prefix) {
        return new LifecycleFilter(prefix, Map.of(), ANY_SIZE, ANY_SIZE);
    }

    public boolean hasSizes() {
        return largerThan != ANY_SIZE || smallerThan != ANY_SIZE;
    }

    /** The number of conditions in the filter. */
    public int predicates() {
        return (prefix == null ? 0 : 1)
                + tags.size()
                + (largerThan == ANY_SIZE ? 0 : 1)
                + (smallerThan == ANY_SIZE ? 0 : 1);
    }

    boolean covers(String key) {
        return prefix == null || key.startsWith(prefix);
    }

    public boolean covers(LifecycleRules.Facts version) {
        return covers(version.key())
                && (largerThan == ANY_SIZE || version.size() > largerThan)
                && (smallerThan == ANY_SIZE || version.size() < smallerThan)
                && version.tags().entrySet().containsAll(tags.entrySet());
    }

    public LifecycleMessages.LifecycleFilter toMessage() {
        LifecycleMessages.LifecycleFilter.Builder m = LifecycleMessages.LifecycleFilter.newBuilder();
        if (prefix != null) {
            m.setPrefix(prefix);
        }
        tags.forEach((key, value) -> m.addTagsBuilder().setKey(key).setValue(value));
        if (largerThan != LifecycleFilter.ANY_SIZE) {
            m.setLargerThan(largerThan);
        }
        if (smallerThan != LifecycleFilter.ANY_SIZE) {
            m.setSmallerThan(smallerThan);
        }
        return m.build();
    }

    public static LifecycleFilter fromMessage(LifecycleMessages.LifecycleFilter m) {
        Map<String, String> tags = new LinkedHashMap<>();
        m.getTagsList().forEach(tag -> tags.put(tag.getKey(), tag.getValue()));
        return new LifecycleFilter(
                m.hasPrefix() ? m.getPrefix() : null,
                tags,
                m.hasLargerThan() ? m.getLargerThan() : LifecycleFilter.ANY_SIZE,
                m.hasSmallerThan() ? m.getSmallerThan() : LifecycleFilter.ANY_SIZE);
    }
}
