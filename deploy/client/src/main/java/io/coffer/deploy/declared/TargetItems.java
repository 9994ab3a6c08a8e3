package io.coffer.deploy.declared;

import static com.google.common.base.Preconditions.checkArgument;

import io.coffer.common.unit.Durations;
import io.coffer.deploy.client.StoreClient;
import io.coffer.gateway.api.admin.event.TargetOperations.ComparedEventTarget;
import io.coffer.gateway.feature.event.sender.EventTarget;
import io.coffer.gateway.feature.event.sender.TargetDefinition;
import io.coffer.gateway.feature.event.sender.TargetKind;
import io.coffer.gateway.feature.event.sender.TargetSecrets;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/**
 * The items of the cluster's event targets. Each target is one item, because the store replaces its whole definition.
 *
 * @param atStart whether a refusal is only logged, because an expired certificate must not keep a gateway from starting
 */
record TargetItems(Items items, Secrets secrets, boolean atStart) {
    Item of(DeclaredTarget target) {
        String name = "event target " + target.name();
        TargetDefinition definition = definition(target);
        try {
            // The store could generate the secret, but nobody would then see it.
            checkArgument(
                    definition.check(target.name()) != TargetKind.WEBHOOK
                            || !definition.secrets().signingSecret().isEmpty(),
                    "a webhook needs a signing-secret, which is whsec_ and 24 to 64 bytes in Base64");
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
        }
        Map<String, Object> fields = fields(definition);
        return new Item(
                name,
                JsonMapper.shared().writeValueAsString(fields),
                Item.Secrecy.PARTLY,
                items.declared(target.accounts().stream().map(Items::account).toArray(String[]::new)),
                store -> compare(store, target, fields));
    }

    private TargetDefinition definition(DeclaredTarget target) {
        return new TargetDefinition(
                new TargetSecrets(
                        secrets.read(target.url(), target.urlVariable(), target.urlFile())
                                .orElseThrow(),
                        target.user().orElse(""),
                        secrets.read(target.password(), target.passwordVariable(), target.passwordFile())
                                .orElse(""),
                        secrets.read(target.signingSecret(), target.signingSecretVariable(), target.signingSecretFile())
                                .orElse(""),
                        pem(target.caFile()),
                        pem(target.certificateFile()),
                        pem(target.keyFile())),
                target.format().orElse(EventTarget.Format.AMAZON),
                target.accounts(),
                target.setAside().orElse(false),
                target.timeout().orElse(EventTarget.DEFAULT_TIMEOUT));
    }

    private String pem(Optional<String> file) {
        return secrets.read(Optional.empty(), Optional.empty(), file).orElse("");
    }

    /** The members of the request. They are sorted, because the hash of their text is stored. */
    private static Map<String, Object> fields(TargetDefinition definition) {
        TargetSecrets given = definition.secrets();
        return new TreeMap<>(Map.ofEntries(
                Map.entry("url", given.url()),
                Map.entry("user", given.user()),
                Map.entry("password", given.password()),
                Map.entry("signingSecret", given.signingSecret()),
                Map.entry("ca", given.ca()),
                Map.entry("certificate", given.certificate()),
                Map.entry("key", given.key()),
                Map.entry("format", definition.format().name().toLowerCase(Locale.ROOT)),
                Map.entry("accounts", String.join(",", definition.accounts())),
                Map.entry("timeout", Durations.print(definition.timeout())),
                Map.entry("setAside", definition.setsAside())));
    }

    private Finding compare(Store store, DeclaredTarget target, Map<String, Object> fields) throws IOException {
        String path = "event-targets/" + target.name();
        boolean hasNewAccount = false;
        for (String account : target.accounts()) {
            if (!account.equals(EventTarget.EVERYONE)
                    && store.accountId(account).isEmpty()) {
                if (items.declared(Items.account(account)).isEmpty()) {
                    return Finding.conflict("neither the file nor the store has the account " + account);
                }
                hasNewAccount = true;
            }
        }
        StoreClient.Answer answer = store.post(path + "/compare", fields);
        if (answer.code().equals("NoSuchEventTarget")) {
            return Finding.create(() -> write(store, path, fields));
        }
        List<String> differing = hasNewAccount
                ? List.of("accounts")
                : store.read(ComparedEventTarget.class, answer).fields();
        String named = differing.stream()
                .map(field -> field.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(", "));
        return differing.isEmpty()
                ? Finding.SAME
                : new Finding(Plan.Action.UPDATE, "", named, () -> write(store, path, fields));
    }

    private void write(Store store, String path, Map<String, Object> fields) throws IOException {
        try {
            store.send("PUT", path, fields);
        } catch (IOException e) {
            throw atStart ? new Finding.PostponedException(String.valueOf(e.getMessage())) : e;
        }
    }
}
