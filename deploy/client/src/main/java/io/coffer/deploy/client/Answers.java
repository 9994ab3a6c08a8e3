package io.coffer.deploy.client;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.coffer.gateway.api.admin.route.Failure;
import io.coffer.gateway.api.admin.route.Failure.FailureDetail;
import java.lang.reflect.Executable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedParameter;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the answers of the admin API as the records of their routes. Thread-safe.
 *
 * <p>During a rolling upgrade, the answer may come from a gateway of the previous or the next release. So unknown members are ignored, and a missing
 * text, list, map, number or truth value is empty, zero or false, unless the record allows null.
 */
public final class Answers {
    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .annotationIntrospector(new MissingAsEmpty())
            .build();

    private Answers() {}

    /** An answer does not fit the record of its route. */
    public static final class Unreadable extends RuntimeException {
        private Unreadable(@Nullable JacksonException cause) {
            super("this command cannot read the answer of the store: use the command of the store's release", cause);
        }
    }

    public static <T extends Record> T read(Class<T> type, JsonNode answer) {
        try {
            T read = JSON.treeToValue(answer, type);
            if (read == null) {
                throw new Unreadable(null);
            }
            return read;
        } catch (JacksonException e) {
            throw new Unreadable(e);
        }
    }

    public static <T extends Record> List<T> readAll(Class<T> type, JsonNode items) {
        return items.valueStream().map(item -> read(type, item)).toList();
    }

    /** The items of an answer that holds a list, as they were sent. */
    public static JsonNode items(JsonNode answer) {
        return answer.path("items");
    }

    /** The error that an answer describes; empty if it does not have the form of the admin API's errors. */
    public static Optional<FailureDetail> failure(JsonNode answer) {
        try {
            return Optional.ofNullable(read(Failure.class, answer).error());
        } catch (Unreadable _) {
            return Optional.empty();
        }
    }

    private static final class MissingAsEmpty extends JacksonAnnotationIntrospector {
        private static final Set<Class<?>> TYPES = Set.of(String.class, List.class, Map.class);

        @Override
        public JsonSetter.Value findSetterInfo(MapperConfig<?> config, Annotated member) {
            boolean required = member instanceof AnnotatedParameter parameter
                    && TYPES.contains(parameter.getRawType())
                    && parameter.getOwner().getMember() instanceof Executable constructor
                    && !constructor.getAnnotatedParameterTypes()[parameter.getIndex()].isAnnotationPresent(
                            Nullable.class);
            return required ? JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY) : super.findSetterInfo(config, member);
        }
    }
}
