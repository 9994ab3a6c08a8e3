package io.coffer.gateway.core.http.server;

/** Ends the parsing of a request. Carries no stack trace. */
final class HttpFaultException extends Exception {
    private final HttpFault fault;

    HttpFaultException(HttpFault fault) {
        super(fault.name(), null, false, false);
        this.fault = fault;
    }

    HttpFault fault() {
        return fault;
    }
}
