package io.coffer.gateway.api.keystone;

import tools.jackson.databind.JsonNode;

/**
 * A request for a token, in either version of the API.
 *
 * @param project the account that the token is asked for; {@link Reference#NONE} if the request names none
 */
record Login(Proof proof, Reference project) {
    /** Something that is named by its id or by its name. The id counts if both are given. */
    record Reference(String id, String name) {
        static final Reference NONE = new Reference("", "");

        static Reference in(Fields object, String id, String name) throws KeystoneException {
            return new Reference(object.optionalText(id), object.optionalText(name));
        }

        boolean isNone() {
            return equals(NONE);
        }

        @Override
        public String toString() {
            return id.isEmpty() ? name : id;
        }
    }

    /** How the sender proves who it is. */
    sealed interface Proof {}

    /** @param domain says which account a user's name is in when no project is named */
    record ByPassword(Reference user, Reference domain, String password) implements Proof {
        @Override
        public String toString() {
            return "ByPassword[" + user + "]";
        }
    }

    record ByToken(String token) implements Proof {
        @Override
        public String toString() {
            return "ByToken[hidden]";
        }
    }

    static Login ofVersion2(Fields body) throws KeystoneException {
        Fields auth = body.object("auth");
        Reference project = Reference.in(auth, "tenantId", "tenantName");
        if (auth.has("token")) {
            return new Login(new ByToken(auth.object("token").text("id")), project);
        }
        Fields credentials = auth.object("passwordCredentials");
        Reference user = Reference.in(credentials, "userId", "username");
        if (user.isNone()) {
            throw KeystoneException.missing("username or userId", "passwordCredentials");
        }
        return new Login(new ByPassword(user, Reference.NONE, credentials.text("password")), project);
    }

    static Login ofVersion3(Fields body) throws KeystoneException {
        Fields auth = body.object("auth");
        Fields identity = auth.object("identity");
        JsonNode methods = identity.members().path("methods");
        if (!methods.isArray() || methods.isEmpty()) {
            throw KeystoneException.missing("methods", "identity");
        }
        String method = methods.size() == 1 ? methods.get(0).stringValue("") : "";
        if (method.equals("token")) {
            return new Login(new ByToken(identity.object("token").text("id")), scope(auth));
        }
        if (!method.equals("password")) {
            throw new KeystoneException(
                    401, "AuthMethodNotSupported", "Attempted to authenticate with an unsupported method.");
        }
        Fields user = identity.object("password").object("user");
        Reference domain = user.has("domain") ? named(user.object("domain")) : Reference.NONE;
        return new Login(new ByPassword(named(user), domain, user.text("password")), scope(auth));
    }

    private static Reference scope(Fields auth) throws KeystoneException {
        if (!auth.has("scope") || "unscoped".equals(auth.members().get("scope").stringValue(""))) {
            return Reference.NONE;
        }
        Fields scope = auth.object("scope");
        if (scope.has("domain") || scope.has("system") || scope.has("OS-TRUST:trust")) {
            throw KeystoneException.unauthorized("a token can only be scoped to a project");
        }
        return named(scope.object("project"));
    }

    private static Reference named(Fields object) throws KeystoneException {
        Reference reference = Reference.in(object, "id", "name");
        if (reference.isNone()) {
            throw KeystoneException.missing("id or name", object.name());
        }
        return reference;
    }
}
