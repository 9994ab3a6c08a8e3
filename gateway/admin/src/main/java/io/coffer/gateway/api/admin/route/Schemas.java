package io.coffer.gateway.api.admin.route;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Derives OpenAPI schemas from the records that routes answer. Used by one thread. */
final class Schemas {
    private final Map<String, Class<?>> records = new HashMap<>();
    private final ObjectNode named = object();

    /** The schemas of all records that were met, by their names. */
    ObjectNode named() {
        return named;
    }

    ObjectNode of(Type type) {
        if (type instanceof ParameterizedType generic && generic.getRawType() == List.class) {
            return array(of(generic.getActualTypeArguments()[0]));
        }
        if (type instanceof ParameterizedType generic && generic.getRawType() == Map.class) {
            return typed("object").set("additionalProperties", of(generic.getActualTypeArguments()[1]));
        }
        if (!(type instanceof Class<?> plain)) {
            throw new IllegalArgumentException("there is no schema for " + type);
        }
        if (plain.isRecord()) {
            return reference(plain);
        }
        if (plain.isEnum()) {
            ObjectNode schema = typed("string");
            ArrayNode constants = schema.putArray("enum");
            for (Object constant : plain.getEnumConstants()) {
                constants.add(constant.toString());
            }
            return schema;
        }
        return JsonNode.class.isAssignableFrom(plain) ? typed("object") : scalar(plain);
    }

    private static ObjectNode scalar(Class<?> type) {
        return switch (type.getSimpleName()) {
            case "String" -> typed("string");
            case "boolean", "Boolean" -> typed("boolean");
            case "int", "Integer" -> typed("integer").put("format", "int32");
            case "long", "Long" -> typed("integer").put("format", "int64");
            case "BigInteger" -> typed("integer");
            case "double", "Double" -> typed("number");
            default -> throw new IllegalArgumentException("there is no schema for " + type);
        };
    }

    ObjectNode page(Class<?> item) {
        ObjectNode schema = typed("object");
        schema.putArray("required").add("items").add("next");
        ObjectNode properties = schema.putObject("properties");
        properties.set("items", array(of(item)));
        properties.set(
                "next",
                typed("string")
                        .put("nullable", true)
                        .put("description", "The value of after for the next page; null on the last page."));
        return schema;
    }

    /** A member that may be null is left out if its record says so with {@link JsonInclude}, and is written as null otherwise. */
    private ObjectNode reference(Class<?> record) {
        String name = record.getSimpleName();
        Class<?> known = records.putIfAbsent(name, record);
        if (known == null) {
            ObjectNode schema = named.putObject(name).put("type", "object");
            ObjectNode properties = schema.putObject("properties");
            for (RecordComponent member : record.getRecordComponents()) {
                Choices choices = member.getAnnotation(Choices.class);
                ObjectNode property = of(choices == null ? member.getGenericType() : choices.value());
                boolean nullable = member.getAnnotatedType().isAnnotationPresent(Nullable.class);
                boolean omitsNull = record.isAnnotationPresent(JsonInclude.class)
                        || member.getAccessor().isAnnotationPresent(JsonInclude.class);
                if (!nullable || !omitsNull) {
                    schema.withArrayProperty("required").add(member.getName());
                    if (nullable) {
                        property.put("nullable", true);
                    }
                }
                Meaning meaning = member.getAnnotation(Meaning.class);
                if (meaning != null) {
                    property.put("description", meaning.value());
                }
                properties.set(member.getName(), property);
            }
        } else if (known != record) {
            throw new IllegalArgumentException(known + " and " + record + " need different names");
        }
        return object().put("$ref", "#/components/schemas/" + name);
    }

    static ObjectNode of(Field field) {
        ObjectNode schema = switch (field.type()) {
            case TEXT, CODE -> typed("string");
            case FLAG -> typed("boolean");
            case AMOUNT -> typed("integer").put("format", "int64").put("minimum", 0);
            case COUNT -> typed("integer").put("minimum", 0);
            case NAMES -> array(typed("string"));
            case TEXTS -> typed("object").set("additionalProperties", typed("string"));
            case DOCUMENT -> {
                ObjectNode either = object();
                either.putArray("oneOf").add(typed("object")).add(typed("string"));
                yield either;
            }
        };
        return schema.put("description", field.meaning());
    }

    private static ObjectNode array(ObjectNode items) {
        return typed("array").set("items", items);
    }

    static ObjectNode typed(String type) {
        return object().put("type", type);
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
