package io.coffer.gateway.access.request;

import io.coffer.gateway.access.form.FormFields;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.Switches;

/** Finds out who sent a request, before anything is known of what it asks for. */
public interface SenderCheck {
    /** @throws RequestException the exact refusal; the caller must not go on */
    Authentication authenticate(Request request, long nowMillis) throws RequestException;

    /**
     * Who signed an HTML form: that is told by its fields alone.
     *
     * @throws RequestException the exact refusal, also when the request itself is signed
     */
    Identity authenticateForm(Request request, FormFields fields, long nowMillis) throws RequestException;

    /** Refuses an authenticated request whose kind of signature the switches of its bucket do not accept. */
    void requireAcceptedBy(Switches switches, Request request) throws RequestException;
}
