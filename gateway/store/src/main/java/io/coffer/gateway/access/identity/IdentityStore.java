package io.coffer.gateway.access.identity;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.identity.EntitiesReply;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.auth.ClusterCredentials;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import java.util.ArrayList;
import java.util.List;

/** The system group as the services of this package use it: refusals become errors, and changes are tried again after a conflict. Thread-safe. */
record IdentityStore(MetadataService metadata, ClusterCredentials credentials) {
    /** Reads something, and changes it by compare and set. */
    @FunctionalInterface
    interface Attempt<T> {
        T run() throws RefusedException, RequestException;
    }

    <R extends Reply> R ask(IdentityQuery<R> query) throws RequestException {
        try {
            return metadata.query(query);
        } catch (RefusedException e) {
            throw error(e);
        }
    }

    Account account(AccountId id) throws RequestException {
        try {
            return metadata.query(new AccountQuery.GetAccount(id)).account();
        } catch (RefusedException e) {
            throw error(e);
        }
    }

    List<User> operators(AccountId account) throws RequestException {
        List<User> all = new ArrayList<>();
        String after = "";
        do {
            EntitiesReply page = ask(new IdentityQuery.ListEntities(
                    account, EntityKind.USER, IdentityQuery.OPERATORS, after, IdentityQuery.MAX_PAGE));
            page.entities().forEach(entity -> all.add((User) entity));
            after = page.next();
        } while (!after.isEmpty());
        return all;
    }

    List<Entity> withIds(List<String> ids) throws RequestException {
        List<Entity> found = new ArrayList<>();
        List<String> open = ids.stream().distinct().toList();
        while (!open.isEmpty()) {
            EntitiesReply reply = ask(new IdentityQuery.GetEntities(open));
            found.addAll(reply.entities());
            open = reply.next().isEmpty() ? List.of() : open.subList(open.indexOf(reply.next()), open.size());
        }
        return found;
    }

    void submit(IdentityCommand command) throws RefusedException, RequestException {
        metadata.submit(command);
    }

    /** Makes a change that no key in use can depend on, such as a new user. */
    <T> T add(Attempt<T> attempt) throws RequestException {
        try {
            return metadata.compareAndSet(attempt::run);
        } catch (RefusedException e) {
            throw error(e);
        }
    }

    /** Makes a change, which is in force at this gateway when it returns. */
    <T> T change(Attempt<T> attempt) throws RequestException {
        T result = add(attempt);
        credentials.refresh();
        return result;
    }

    void change(IdentityCommand command) throws RequestException {
        change(() -> {
            submit(command);
            return Reply.DONE;
        });
    }

    static RequestException error(RefusedException e) {
        return switch (e.refusal()) {
            case STALE_EPOCH -> new RequestException(RequestError.CONCURRENT_MODIFICATION);
            case NO_SUCH_ACCOUNT -> new RequestException(RequestError.NO_SUCH_ENTITY, "There is no such account.");
            case NO_SUCH_ACCESS_KEY ->
                new RequestException(RequestError.NO_SUCH_ENTITY, "There is no such access key.");
            case ACCESS_KEY_EXISTS ->
                new RequestException(RequestError.ENTITY_ALREADY_EXISTS, "The access key id is taken.");
            case INVALID_ARGUMENT ->
                new RequestException(RequestError.VALIDATION_ERROR, "This cannot be done: " + e.detail() + ".");
            case ENTITY_TOO_LARGE ->
                new RequestException(RequestError.LIMIT_EXCEEDED, "It cannot be used: " + e.detail() + ".");
            case VERSION_TOO_LOW -> new RequestException(RequestError.UPGRADE_UNFINISHED);
            default -> Refusals.toS3(e);
        };
    }
}
