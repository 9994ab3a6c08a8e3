package io.coffer.gateway.api.admin.route;

import io.coffer.gateway.core.header.ExpectedRevision;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Explains a member of an answer whose name does not say all. The OpenAPI document shows the text. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Meaning {
    /** The meaning of the revision of a whole answer. */
    String REVISION = "Its revision, for the header " + ExpectedRevision.HEADER + " of a change.";

    String value();
}
