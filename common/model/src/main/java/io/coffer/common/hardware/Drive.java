package io.coffer.common.hardware;

import io.coffer.common.codec.DerivedCodec;
import io.coffer.proto.rpc.HardwareMessages;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The identity of a physical drive. Unknown parts are empty.
 *
 * @param device the kernel's name, such as {@code sda}, which may change at a restart of the host
 */
public record Drive(String device, String model, String serial, String slot) {
    public static final Drive UNKNOWN = new Drive("", "", "", "");

    /** The NVMe controllers of Google, Azure and VMware, which present independent disks as their namespaces. */
    private static final Pattern VIRTUAL_CONTROLLER = Pattern.compile("nvme_card|MSFT NVMe|VMware");

    public Drive {
        device = DeviceText.of(device, DeviceText.NAME_CHARS);
        model = DeviceText.of(model, DeviceText.NAME_CHARS);
        serial = DeviceText.of(serial, DeviceText.NAME_CHARS);
        slot = DeviceText.of(slot, DeviceText.NAME_CHARS);
    }

    /** Serial numbers decide if both are known, because another drive may take over a device name. */
    public boolean isSame(Drive other) {
        return serial.isEmpty() || other.serial.isEmpty()
                ? !device.isEmpty() && device.equals(other.device)
                : serial.equals(other.serial);
    }

    /**
     * A text that is equal for the paths and namespaces of one drive; empty without a serial number. The volumes of a controller may share a
     * serial number too, and differ only in their worldwide names.
     */
    public String identity(String worldwideName) {
        boolean isNamespace =
                device.startsWith("nvme") && !VIRTUAL_CONTROLLER.matcher(model).lookingAt();
        return serial.isEmpty() || isNamespace
                ? serial
                : (serial + " " + DeviceText.of(worldwideName, DeviceText.SENTENCE_CHARS)).strip();
    }

    /** The model, serial number and slot as a phrase; empty if none is known. */
    public String describe() {
        return Stream.of(model, serial.isEmpty() ? "" : "serial number " + serial, slot)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
    }

    HardwareMessages.Drive toMessage() {
        return DerivedCodec.encode(this, HardwareMessages.Drive.class);
    }

    static Drive fromMessage(HardwareMessages.Drive m) {
        return DerivedCodec.decode(m, Drive.class);
    }
}
