package io.coffer.gateway.api.iam;

import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.factor.Device;
import io.coffer.gateway.access.factor.Devices;
import io.coffer.gateway.access.factor.TotpSecret;
import io.coffer.gateway.access.factor.VirtualDevices;
import io.coffer.gateway.access.identity.SecondFactors;
import io.coffer.gateway.access.identity.SecondFactors.Owner;
import io.coffer.gateway.api.iam.query.QueryResult;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.xml.XmlWriter;
import io.coffer.gateway.store.metadata.Page;
import io.coffer.gateway.store.metadata.Pages;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** IAM's actions on virtual MFA devices. */
final class MfaActions {
    private static final Pattern PATH = Pattern.compile("/([!-~]+/)?");
    private static final int MAX_SERIAL = 256;

    /** Each item of a page takes a query. */
    private static final int MAX_ITEMS = 100;

    /** @param owner null for an unassigned device */
    private record Listed(Device device, IamCall.@Nullable Owner owner) {}

    private MfaActions() {}

    static void offer(IamActions table) {
        table.changeWithResult("CreateVirtualMFADevice", MfaActions::create);
        table.change("DeleteVirtualMFADevice", call -> {
            String serial = call.arn("SerialNumber");
            call.authorise(serial);
            factors(call).virtual().delete(call.account(), serial);
        });
        table.change(
                "EnableMFADevice", call -> factors(call).assign(call.caller(), owner(call), serial(call), codes(call)));
        table.changeBeforeSecondFactor("ResyncMFADevice", call -> {
            factors(call).resync(call.caller(), ownerOfDevice(call), codes(call));
            return QueryResult.NONE;
        });
        table.changeBeforeSecondFactor("DeactivateMFADevice", call -> {
            factors(call).remove(call.caller(), ownerOfDevice(call), null);
            return QueryResult.NONE;
        });
        table.read("ListMFADevices", MfaActions::list);
        table.read("ListVirtualMFADevices", MfaActions::listVirtual);
    }

    private static SecondFactors factors(IamCall call) {
        return call.identities().factors();
    }

    private static Owner owner(IamCall call) throws RequestException {
        return new Owner(call.caller().account(), call.owner().user());
    }

    private static String serial(IamCall call) throws RequestException {
        String serial = call.arn("SerialNumber");
        call.audit().detail("serial", serial);
        return serial;
    }

    private static Owner ownerOfDevice(IamCall call) throws RequestException {
        Owner owner = owner(call);
        if (!factors(call).devices().active(owner.id()).map(Device::serial).equals(Optional.of(serial(call)))) {
            throw IamCall.missing("The user has no device with this serial number.");
        }
        return owner;
    }

    private static List<String> codes(IamCall call) throws RequestException {
        return List.of(
                call.parameters().required("AuthenticationCode1"),
                call.parameters().required("AuthenticationCode2"));
    }

    private static QueryResult create(IamCall call) throws RequestException {
        String name = call.name("VirtualMFADeviceName");
        String path = call.path("Path", "/");
        String serial = VirtualDevices.serial(call.account(), path, name);
        if (!PATH.matcher(path).matches() || serial.length() > MAX_SERIAL) {
            throw call.parameters()
                    .invalid(
                            "Path",
                            "Member must be printable ASCII, end with / and give a serial number of at most "
                                    + MAX_SERIAL + " characters");
        }
        if (!call.requestedTags().isEmpty()) {
            throw call.parameters().invalid("Tags", "Member is not supported");
        }
        call.authorise(serial);
        TotpSecret seed = factors(call).devices().seed(factors(call).virtual().create(call.account(), serial));
        return IamXml.result(
                "VirtualMFADevice",
                xml -> xml.element("SerialNumber", serial)
                        .element(
                                "Base32StringSeed",
                                Base64.getEncoder().encodeToString(seed.base32().getBytes(StandardCharsets.US_ASCII)))
                        .element(
                                "QRCodePNG",
                                seed.picture(
                                        name + '@' + call.caller().account().name())));
    }

    private static QueryResult list(IamCall call) throws RequestException {
        IamCall.Owner owner = call.owner();
        return Paging.result(
                "MFADevices",
                Paging.of(call).read(heldBy(call, owner.user()), listed -> listed.device.serial()),
                (xml, listed) -> write(xml.element("UserName", owner.name()), listed.device));
    }

    private static QueryResult listVirtual(IamCall call) throws RequestException {
        call.authorise("*");
        Paging.Source<Listed> root = (_, _) -> new Page<>(heldBy(call, null), "");
        Paging.Source<Listed> users = (after, limit) -> ofUsers(call, after, limit);
        Paging.Source<Listed> free = (after, limit) -> unassigned(call, after, limit);
        List<Paging.Source<Listed>> sources = switch (call.parameters().optional("AssignmentStatus", "Any")) {
            case "Any" -> List.of(root, users, free);
            case "Assigned" -> List.of(root, users);
            case "Unassigned" -> List.of(free);
            default ->
                throw call.parameters()
                        .invalid("AssignmentStatus", "Member must satisfy enum value set: [Assigned, Unassigned, Any]");
        };
        return Paging.result(
                "VirtualMFADevices", Paging.of(call).atMost(MAX_ITEMS).filter(sources, _ -> true), (xml, listed) -> {
                    write(xml, listed.device);
                    if (listed.owner != null) {
                        xml.open("User")
                                .element("UserName", listed.owner.name())
                                .element("UserId", Devices.holder(call.account(), listed.owner.id()))
                                .element("Arn", listed.owner.arn())
                                .close("User");
                    }
                });
    }

    private static List<Listed> heldBy(IamCall call, @Nullable User user) throws RequestException {
        IamCall.Owner owner = new IamCall.Owner(call.caller().account(), user);
        return factors(call).devices().active(Devices.holder(call.account(), owner.id())).stream()
                .map(device -> new Listed(device, owner))
                .toList();
    }

    private static Page<Listed> ofUsers(IamCall call, String after, int limit) throws RequestException {
        Page<User> users =
                call.entities().linkedTo(User.class, call.account(), IdentityQuery.DEVICE_HOLDERS, after, limit);
        List<Listed> found = new ArrayList<>();
        for (User user : users.items()) {
            found.addAll(heldBy(call, user));
        }
        return new Page<>(found, users.next());
    }

    private static Page<Listed> unassigned(IamCall call, String after, int limit) throws RequestException {
        VirtualDevices virtual = factors(call).virtual();
        Page<? extends VirtualDevices.Entry> page = Paging.<VirtualDevices.Entry>sorted(
                        virtual.list(call.account()), entry -> entry.device().serial())
                .page(after, limit);
        List<Listed> found = new ArrayList<>();
        for (VirtualDevices.Entry entry : page.items()) {
            if (!virtual.isAssigned(entry)) {
                found.add(new Listed(entry.device(), null));
            }
        }
        return new Page<>(found, page.next());
    }

    /** Adds the figures of GetAccountSummary. */
    static void count(IamCall call, Map<String, Number> figures) throws RequestException {
        int ofRoot = heldBy(call, null).size();
        int used = ofRoot + Pages.all(after -> ofUsers(call, after, MAX_ITEMS)).size();
        figures.put("AccountMFAEnabled", ofRoot);
        figures.put("MFADevicesInUse", used);
        figures.put(
                "MFADevices",
                used + unassigned(call, "", Integer.MAX_VALUE).items().size());
    }

    private static void write(XmlWriter xml, Device device) {
        xml.element("SerialNumber", device.serial());
        if (device.enabledMillis() != 0) {
            xml.element(
                    "EnableDate",
                    Instant.ofEpochSecond(device.enabledMillis() / 1000).toString());
        }
    }
}
