package io.coffer.gateway.api.admin.identity;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.metadata.identity.SshKey;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.identity.SshKeys;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import java.util.List;

/** The routes for the SSH public keys of users. Thread-safe. */
public record SshKeyRoutes(AdminDependencies dependencies, NamedEntities named) {
    public record ListedSshKey(
            String id,
            @Meaning("As ssh-keygen -l shows it.") String fingerprint,
            String comment,
            boolean enabled,
            String created,
            String publicKey) {
        static ListedSshKey of(SshKey key) {
            return new ListedSshKey(
                    key.id(),
                    SshKeys.fingerprint(key.key()),
                    key.comment(),
                    key.enabled(),
                    Times.text(key.createdMillis()),
                    key.key());
        }
    }

    List<Route> routes() {
        String keys = " accounts/{account}/users/{user}/ssh-keys";
        return List.of(
                route(
                                "ListSshKeys",
                                "GET" + keys,
                                READ_ONLY.orOwn("iam:ListSSHPublicKeys"),
                                "Lists the SSH public keys of a user.")
                        .lists(ListedSshKey.class, this::list),
                route(
                                "AddSshKey",
                                "POST" + keys,
                                FULL.orOwn("iam:UploadSSHPublicKey"),
                                "Adds a public key with which a user logs in to SFTP.")
                        .body(Field.text("publicKey", "In the form of OpenSSH or of RFC 4716.")
                                .needed())
                        .answers(ListedSshKey.class, this::add),
                route(
                                "DeleteSshKey",
                                "DELETE" + keys + "/{id}",
                                FULL.orOwn("iam:DeleteSSHPublicKey"),
                                "Removes an SSH public key, which ends the sessions that it has begun.")
                        .does(this::remove));
    }

    private Page<ListedSshKey> list(AdminRequest request) throws AdminException, RequestException {
        User user = named.selfOrAllowed(
                request,
                named.account(request),
                request.path("user"),
                request.route().access().action());
        return Page.all(user.sshKeys().stream().map(ListedSshKey::of).toList());
    }

    private ListedSshKey add(AdminRequest request) throws AdminException, RequestException {
        User user = named.allowed(request, User.class);
        SshKey key = SshKeys.parse(
                request.required("publicKey"), dependencies.clock().millis());
        request.note("fingerprint", SshKeys.fingerprint(key.key()));
        dependencies.identities().entities().change(request.caller(), user, stored -> SshKeys.add(stored, key));
        return ListedSshKey.of(key);
    }

    private void remove(AdminRequest request) throws AdminException, RequestException {
        String id = request.path("id");
        dependencies
                .identities()
                .entities()
                .change(request.caller(), named.allowed(request, User.class), stored -> SshKeys.remove(stored, id));
    }
}
