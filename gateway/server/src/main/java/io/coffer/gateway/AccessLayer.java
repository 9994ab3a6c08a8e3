package io.coffer.gateway;

import io.coffer.gateway.access.auth.AccountBlocks;
import io.coffer.gateway.access.auth.Authorizer;
import io.coffer.gateway.access.auth.ClusterCredentials;
import io.coffer.gateway.access.auth.CredentialSource;
import io.coffer.gateway.access.auth.FlatRights;
import io.coffer.gateway.access.auth.PublicAccess;
import io.coffer.gateway.access.auth.ResourceFacts;
import io.coffer.gateway.access.auth.StoredFacts;
import io.coffer.gateway.access.browser.BrowserSessions;
import io.coffer.gateway.access.browser.ClientAddresses;
import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.federation.Federation;
import io.coffer.gateway.access.federation.KeystoneLogins;
import io.coffer.gateway.access.grants.AccessLists;
import io.coffer.gateway.access.grants.KnownAccounts;
import io.coffer.gateway.access.identity.AccountKeys;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.identity.NamedPrincipals;
import io.coffer.gateway.access.identity.RootPairs;
import io.coffer.gateway.access.safeguard.Safeguards;
import io.coffer.gateway.access.settings.NewBuckets;
import io.coffer.gateway.access.settings.ProfileChanges;
import io.coffer.gateway.access.settings.Profiles;
import io.coffer.gateway.access.share.FairShares;
import io.coffer.gateway.access.share.Overload;
import io.coffer.gateway.access.share.TransferQueue;
import io.coffer.gateway.access.work.Issuers;
import io.coffer.gateway.access.work.WorkAuthorizer;
import io.coffer.gateway.access.work.WorkRights;
import io.coffer.gateway.core.audit.AuditLog;
import io.coffer.gateway.core.audit.RefusalLog;
import io.coffer.gateway.core.host.Hosts;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.InstantSource;

/** Wires the layer {@code access}: identities, their settings, and the decisions on their requests. */
final class AccessLayer {
    final AuditLog audit;
    final Profiles profiles;
    final ProfileChanges profileChanges;
    final NewBuckets newBuckets;
    final Hosts hosts;
    final AccountBlocks blocks;
    final ResourceFacts facts;
    final FairShares shares;
    final Overload overload = Overload.ofHost();
    final TransferQueue transfers = TransferQueue.ofProcess();
    final Authorizer authorizer;
    final AccessLists acls;
    final ObjectEncryption encryption;
    final ClusterCredentials credentials;
    final CredentialSource signers;
    final Safeguards safeguards;
    final Identities identities;
    final Federation federation;
    final BrowserSessions browsers;
    final ClientAddresses addresses;
    final AccountKeys accounts;
    final RootPairs rootPairs;

    final KeystoneLogins cloud;
    final WorkRights work;
    final Issuers issuers;

    AccessLayer(Gateway.Settings settings, Gateway.Dependencies dependencies, StoreLayer store) {
        InstantSource clock = dependencies.clock();
        MetadataService metadata = store.metadata;
        audit = dependencies.audit().and(new RefusalLog(clock));
        profiles = new Profiles(metadata, store.documents, dependencies.sealer().sealer(), settings.switches(), clock);
        profileChanges = new ProfileChanges(metadata, profiles, store.bucketService);
        newBuckets = new NewBuckets(metadata, profiles, settings.locks().longestWindow());
        hosts = new Hosts(profiles, settings.s3().baseDomains());
        blocks = new AccountBlocks(metadata, clock);
        facts = new StoredFacts(metadata, store.objects.lookup(), store.documents, blocks, store.keys, profiles);
        shares = FairShares.of(settings.s3().maxConnections(), store.buckets::tenantOf);

        acls = new AccessLists(metadata, store.documents, new KnownAccounts(metadata), new PublicAccess(facts));
        encryption = new ObjectEncryption(store.keys, settings.encryption().customerKeys(), dependencies.secrets());
        safeguards = new Safeguards(new Safeguards.Dependencies(
                metadata,
                dependencies.sealer().sealer(),
                audit,
                settings.locks().rescueKey(),
                clock,
                dependencies.secrets()));
        authorizer = new Authorizer(facts, shares, safeguards);
        credentials = new ClusterCredentials(metadata, dependencies.sealer(), clock);
        signers = new FlatRights(credentials, profiles);
        identities = Identities.of(
                metadata,
                credentials,
                dependencies.sealer(),
                profiles,
                clock,
                dependencies.secrets(),
                shares,
                safeguards,
                new NamedPrincipals(metadata, store.bucketService, store.documents));
        metadata.metrics()
                .counter(
                        "coffer.second.factor.wrong.codes",
                        "One-time codes and recovery codes that were wrong or used before",
                        identities.factors().devices()::wrongCodes);
        federation = new Federation(dependencies.federation(), dependencies.outbound(), identities, audit, clock);
        browsers = new BrowserSessions(
                settings.console(),
                metadata,
                signers,
                identities.passwords(),
                dependencies.sealer(),
                clock,
                dependencies.secrets());
        addresses = new ClientAddresses(settings.console(), settings.s3().baseDomains(), hosts::sharedName);
        accounts = new AccountKeys(metadata, dependencies.sealer(), dependencies.secrets());
        rootPairs = new RootPairs(metadata, dependencies.sealer());

        cloud = new KeystoneLogins(
                dependencies.federation(), dependencies.outbound(), identities, accounts, audit, clock);
        issuers = new Issuers(metadata, identities, clock);
        work = new WorkAuthorizer(new WorkAuthorizer.Dependencies(
                metadata, credentials, cloud.behind(signers), authorizer, facts, profiles, store.keys, clock));
    }
}
