package io.coffer.common.metadata.identity;

import io.coffer.common.codec.Messages;
import io.coffer.proto.metadata.IdentityMessages;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A policy that users, groups and roles attach.
 *
 * @param versions oldest first
 * @param lastVersion the highest number that a version ever had
 */
public record ManagedPolicy(EntityInfo info, List<Version> versions, int defaultVersion, int lastVersion)
        implements Entity {
    /** The prefix of the ids of built-in policies. They are part of the gateway and are not stored. */
    public static final String BUILT_IN = "builtin:";

    public record Version(int number, String document, long createdMillis) {}

    public ManagedPolicy {
        versions = List.copyOf(versions);
    }

    public ManagedPolicy(EntityInfo info, String document) {
        this(info, List.of(new Version(1, document, info.createdMillis())), 1, 1);
    }

    public static boolean isBuiltIn(String id) {
        return id.startsWith(BUILT_IN);
    }

    @Override
    public EntityKind kind() {
        return EntityKind.POLICY;
    }

    public Optional<Version> version(int number) {
        return versions.stream().filter(version -> version.number == number).findFirst();
    }

    /** The document that is in force. */
    public String document() {
        return version(defaultVersion).orElseThrow().document;
    }

    @Override
    public ManagedPolicy withInfo(EntityInfo now) {
        return new ManagedPolicy(now, versions, defaultVersion, lastVersion);
    }

    public ManagedPolicy withDefaultVersion(int now) {
        return new ManagedPolicy(info, versions, now, lastVersion);
    }

    /** Adds a version, whose number is then {@link #lastVersion}. */
    public ManagedPolicy withVersion(String document, long nowMillis, boolean asDefault) {
        Version added = new Version(lastVersion + 1, document, nowMillis);
        return new ManagedPolicy(
                info,
                Stream.concat(versions.stream(), Stream.of(added)).toList(),
                asDefault ? added.number : defaultVersion,
                added.number);
    }

    public ManagedPolicy withoutVersion(int number) {
        return new ManagedPolicy(
                info,
                versions.stream().filter(version -> version.number != number).toList(),
                defaultVersion,
                lastVersion);
    }

    /** Puts a document in the place of the one that is in force. */
    public ManagedPolicy withDocument(String document, long nowMillis) {
        return document.equals(document())
                ? this
                : withVersion(document, nowMillis, true).withoutVersion(defaultVersion);
    }

    @Override
    public IdentityMessages.Entity toMessage() {
        IdentityMessages.PolicyDetails.Builder m = IdentityMessages.PolicyDetails.newBuilder()
                .setDefaultVersion(defaultVersion)
                .setLastVersion(lastVersion);
        for (Version version : versions) {
            m.addVersionsBuilder()
                    .setNumber(version.number)
                    .setDocument(version.document)
                    .setCreatedMillis(version.createdMillis);
        }
        return IdentityMessages.Entity.newBuilder()
                .setInfo(info.toMessage())
                .setPolicy(m)
                .build();
    }

    static ManagedPolicy fromMessage(EntityInfo info, IdentityMessages.PolicyDetails m) {
        return new ManagedPolicy(
                info,
                Messages.map(
                        m.getVersionsList(), v -> new Version(v.getNumber(), v.getDocument(), v.getCreatedMillis())),
                m.getDefaultVersion(),
                m.getLastVersion());
    }
}
