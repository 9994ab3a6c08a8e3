package io.coffer.common.metadata.cluster;

import com.google.protobuf.InvalidProtocolBufferException;
import io.coffer.proto.backup.DiskMessages;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The settings that the hosts have in their files and variables, beyond those that {@code coffer setup} writes. A reinstalled host gets them back.
 *
 * @param byLocation the values by their keys. That of a secret is empty, because secrets stay on their hosts
 * @param rootKeys the names of the encryption keys that stored data need
 */
public record HostConfigurations(
        SortedMap<String, SortedMap<String, Optional<String>>> byLocation, SortedSet<String> rootKeys) {
    public static final HostConfigurations NONE = new HostConfigurations(new TreeMap<>(), new TreeSet<>());

    /** The part for one host. A host that is not listed or had no gateway also gets the settings that most gateways have, such as the bounds of locks. */
    public HostConfigurations forHost(String location) {
        SortedMap<String, Optional<String>> own = byLocation.getOrDefault(location, new TreeMap<>());
        SortedMap<String, Optional<String>> all = new TreeMap<>();
        if (!isOfGateway(own)) {
            groups().entrySet().stream()
                    .max(Comparator.comparing((Map.Entry<SortedMap<String, Optional<String>>, List<String>> group) ->
                                    isOfGateway(group.getKey()))
                            .thenComparingInt(group -> group.getValue().size()))
                    .ifPresent(usual -> all.putAll(usual.getKey()));
        }
        all.putAll(own);
        return new HostConfigurations(new TreeMap<>(Map.of(location, all)), rootKeys);
    }

    /** The location of the host with this name; empty if no listed location ends with it. */
    public String locationOf(String host) {
        return byLocation.keySet().stream()
                .filter(location -> location.endsWith("/" + host))
                .findFirst()
                .orElse("");
    }

    private static boolean isOfGateway(Map<String, Optional<String>> settings) {
        return settings.containsKey("s3.address");
    }

    /** The locations of the hosts that have equal settings. */
    public Map<SortedMap<String, Optional<String>>, List<String>> groups() {
        Map<SortedMap<String, Optional<String>>, List<String>> groups = new LinkedHashMap<>();
        byLocation.forEach((location, settings) ->
                groups.computeIfAbsent(settings, _ -> new ArrayList<>()).add(location));
        return groups;
    }

    public ByteBuffer encode() {
        DiskMessages.HostConfigurations.Builder m =
                DiskMessages.HostConfigurations.newBuilder().addAllRootKeys(rootKeys);
        groups().forEach((settings, locations) -> {
            DiskMessages.HostConfigurations.Group.Builder group =
                    m.addGroupsBuilder().addAllLocations(locations);
            settings.forEach((key, value) -> {
                DiskMessages.HostSetting.Builder setting =
                        group.addSettingsBuilder().setKey(key);
                value.ifPresent(setting::setValue);
            });
        });
        return ByteBuffer.wrap(m.build().toByteArray());
    }

    /** @throws IllegalArgumentException if the value is damaged */
    public static HostConfigurations decode(ByteBuffer value) {
        try {
            DiskMessages.HostConfigurations m = DiskMessages.HostConfigurations.parseFrom(value.duplicate());
            SortedMap<String, SortedMap<String, Optional<String>>> byLocation = new TreeMap<>();
            for (DiskMessages.HostConfigurations.Group group : m.getGroupsList()) {
                SortedMap<String, Optional<String>> settings = new TreeMap<>();
                for (DiskMessages.HostSetting setting : group.getSettingsList()) {
                    settings.put(
                            setting.getKey(), Optional.of(setting.getValue()).filter(_ -> setting.hasValue()));
                }
                group.getLocationsList().forEach(location -> byLocation.put(location, settings));
            }
            return new HostConfigurations(byLocation, new TreeSet<>(m.getRootKeysList()));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("the stored settings of the hosts are damaged", e);
        }
    }
}
