package io.coffer.gateway.api.admin.route;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names the enum whose constants a text member of an answer takes. The OpenAPI document lists them. Such a member is a text if its constants differ
 * between releases, so that a command can also read the answer of another release.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Choices {
    Class<? extends Enum<?>> value();
}
