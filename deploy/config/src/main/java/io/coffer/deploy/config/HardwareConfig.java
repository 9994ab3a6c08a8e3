package io.coffer.deploy.config;

import java.time.Duration;
import java.util.regex.Pattern;

/**
 * The configuration of {@code coffer hardware}. docs/reference/configuration.md is generated from the parameter comments of this record and its sections.
 *
 * @param smartctl the program that reads the health of drives. See docs/operate/hardware.md
 * @param smartInterval the pause between two readings of all drives, at least a minute
 * @param ledctl the program that switches locate LEDs
 * @param ipmitool the program that reads the sensors of the local management controller, such as {@code ipmitool}; empty to leave IPMI alone
 * @param timeout the limit for one call of {@code smartctl} or {@code ipmitool}, and for one reading of all Redfish sensors; at most two minutes
 */
public record HardwareConfig(
        String smartctl, Duration smartInterval, String ledctl, String ipmitool, Duration timeout, Redfish redfish) {
    public HardwareConfig() {
        this("smartctl", Duration.ofMinutes(10), "ledctl", "", Duration.ofSeconds(30), new Redfish());
    }

    public HardwareConfig {
        if (smartInterval.compareTo(Duration.ofMinutes(1)) < 0) {
            throw new IllegalArgumentException("smart-interval must be at least a minute");
        }
        if (!timeout.isPositive() || timeout.compareTo(Duration.ofMinutes(2)) > 0) {
            throw new IllegalArgumentException("timeout must be positive and at most two minutes");
        }
        if (!ipmitool.isEmpty() && !redfish.address().isEmpty()) {
            throw new IllegalArgumentException("give ipmitool or redfish.address, not both");
        }
    }

    /**
     * The Redfish service of the host's management controller.
     *
     * @param address the URL of the management controller, such as {@code https://bmc-1.example.com}; empty to leave Redfish alone
     * @param user a user of the management controller, who needs only the role {@code ReadOnly}
     * @param passwordFile a file with the user's password
     * @param caFile a PEM file with the controller's certificate or its authority; empty for the authorities of the Java runtime
     */
    public record Redfish(String address, String user, String passwordFile, String caFile) {
        /**
         * A valid address of the controller. The password travels with each request, so plain HTTP may only reach a
         * proxy on the same host.
         */
        private static final Pattern ADDRESS = Pattern.compile(
                "(https://([A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?|\\[[0-9A-Fa-f:]+])|http://127\\.0\\.0\\.1)(:\\d{1,5})?(/|/redfish/v1/?)?");

        public Redfish() {
            this("", "", "", "");
        }

        public Redfish {
            if (!address.isEmpty() && !ADDRESS.matcher(address).matches()) {
                throw new IllegalArgumentException("address must be https://HOST or https://HOST:PORT");
            }
            if (!address.isEmpty() && (user.isEmpty() || passwordFile.isEmpty())) {
                throw new IllegalArgumentException("address needs user and password-file");
            }
        }
    }
}
