package io.coffer.gateway.api.admin.identity;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Access.SIGNED;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.Session;
import io.coffer.gateway.access.browser.BrowserSessions;
import io.coffer.gateway.access.browser.SignedIn;
import io.coffer.gateway.access.factor.Device;
import io.coffer.gateway.access.factor.TotpSecret;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.SecondFactors;
import io.coffer.gateway.access.identity.SecondFactors.Owner;
import io.coffer.gateway.access.identity.Sessions;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.FactorFacts;
import io.coffer.gateway.core.policy.Principal;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.sender.Standing;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The routes for the devices of the second factor. Thread-safe. */
public record SecondFactorRoutes(AdminDependencies dependencies, AdminScopeCheck reach, BrowserSessions browsers) {
    private static final Duration SESSION_LIFE = Duration.ofHours(1);

    /** The changes that an operator can ask for without a passed session. Apart from the sign-out, each decides for itself. */
    private static final Set<String> OPEN = Set.of(
            "SignOut",
            "PassSecondFactor",
            "CreateSecondFactorSession",
            "ChangeOwnPassword",
            "CreateSecondFactor",
            "EnableSecondFactor",
            "DeleteSecondFactor",
            "CreateRecoveryCodes");

    public record SecondFactorState(
            boolean enrolled,

            @Meaning("Whether the safeguards require the factor of this person.")
            boolean required,

            @Meaning("Whether a new device waits to be enabled.")
            boolean pending,

            @Meaning("The SerialNumber for STS. Empty without a device.")
            String serial,

            @Meaning("Empty without a device.") String enabled,
            int recoveryCodesLeft) {}

    public record PendingDevice(
            String serial,
            @Meaning("In Base32.") String seed,

            @Meaning("The otpauth address for an authenticator app.")
            String address,

            @Meaning("The address as a QR code: a PNG file in Base64.")
            String qrCode) {}

    public record EnabledDevice(
            List<String> recoveryCodes,

            @Meaning("A session that has passed, if the device's owner has signed the call with a permanent key.")
            @Nullable
            PassedSession session) {}

    public record PassedSession(String accessKey, String secretKey, String sessionToken, String expires) {}

    public record RecoveryCodes(List<String> recoveryCodes) {}

    /** Whether a route is closed to an operator who lacks the required factor. */
    public static boolean isNeededFor(Route route) {
        return route.changes() && !OPEN.contains(route.name());
    }

    List<Route> routes() {
        Field account = Field.name("account", "The name or id of an account. Default: the caller's.");
        Field user =
                Field.name("user", "A user of that account. Default: the root of a named account, or else the caller.");
        Field proof = Field.code(
                "oneTimeCode", "A code of the active device, or a recovery code, if the device is the caller's own.");
        return List.of(
                route(
                                "GetSecondFactor",
                                "GET second-factor",
                                READ_ONLY.orOwn("iam:ListMFADevices"),
                                "Shows whether a person has a device for one-time codes.")
                        .query(account, user)
                        .answers(SecondFactorState.class, this::show),
                route(
                                "CreateSecondFactor",
                                "POST second-factor",
                                FULL.orOwn("iam:EnableMFADevice"),
                                "Makes a pending device, and shows its seed once.")
                        .query(account, user)
                        .answers(PendingDevice.class, this::create),
                route(
                                "EnableSecondFactor",
                                "POST second-factor/enable",
                                FULL.orOwn("iam:EnableMFADevice"),
                                "Enables the pending device in place of any other, and shows its recovery codes once.")
                        .query(account, user)
                        .body(
                                Field.code("code", "A code of the pending device.")
                                        .needed(),
                                proof)
                        .answers(EnabledDevice.class, this::enable),
                route(
                                "CreateSecondFactorSession",
                                "POST second-factor/session",
                                SIGNED,
                                "Gives a permanent key a session of one hour that has passed the second factor.")
                        .body(Field.code("oneTimeCode", "A one-time code or a recovery code.")
                                .needed())
                        .answers(PassedSession.class, this::pass),
                route(
                                "CreateRecoveryCodes",
                                "POST second-factor/recovery-codes",
                                FULL.orOwn("iam:EnableMFADevice"),
                                "Replaces all recovery codes.")
                        .query(account, user)
                        .body(proof)
                        .answers(
                                RecoveryCodes.class,
                                request -> new RecoveryCodes(factors()
                                        .renewRecoveryCodes(
                                                request.caller(), owner(request), request.optional("oneTimeCode")))),
                route(
                                "DeleteSecondFactor",
                                "DELETE second-factor",
                                FULL.orOwn("iam:DeactivateMFADevice"),
                                "Removes a device with its recovery codes.")
                        .query(account, user)
                        .body(proof)
                        .does(request ->
                                factors().remove(request.caller(), owner(request), request.optional("oneTimeCode"))));
    }

    private SecondFactors factors() {
        return dependencies.identities().factors();
    }

    private Owner owner(AdminRequest request) throws AdminException, RequestException {
        return owner(request, request.route().access().action());
    }

    private Owner owner(AdminRequest request, String action) throws AdminException, RequestException {
        String named = request.parameter("account");
        String user = request.parameter("user");
        Account account = reach.account(request, named.isEmpty() ? AdminScopeCheck.OWN_ACCOUNT : named);
        if (named.isEmpty()
                && user.isEmpty()
                && request.caller().identity().principal() instanceof Principal.User self) {
            user = self.name();
        }
        if (user.isEmpty()) {
            reach.require(request, request.caller(), account, action, NamedEntities.rootArn(account), "");
            return new Owner(account, null);
        }
        return new Owner(account, new NamedEntities(dependencies, reach).selfOrAllowed(request, account, user, action));
    }

    private SecondFactorState show(AdminRequest request) throws AdminException, RequestException {
        Owner owner = owner(request);
        Optional<Device> device = factors().devices().active(owner.id());
        return new SecondFactorState(
                device.isPresent(),
                owner.isOperator()
                        && dependencies.identities().safeguards().rule().secondFactor(),
                factors().hasPending(request.caller(), owner),
                device.map(Device::serial).orElse(""),
                device.map(found -> Times.text(found.enabledMillis())).orElse(""),
                device.map(found -> found.recovery().size()).orElse(0));
    }

    private PendingDevice create(AdminRequest request) throws AdminException, RequestException {
        Owner owner = owner(request);
        Device device = factors().propose(request.caller(), owner);
        TotpSecret seed = factors().devices().seed(device);
        return new PendingDevice(
                device.serial(), seed.base32(), seed.address(owner.label()), seed.picture(owner.label()));
    }

    /** The owner has just used a code, so it gets a session that has passed and need not wait for the next one. */
    private EnabledDevice enable(AdminRequest request) throws AdminException, RequestException {
        Owner owner = owner(request);
        if (factors().devices().active(owner.id()).isPresent()) {
            owner(request, "iam:DeactivateMFADevice");
        }
        Caller caller = request.caller();
        List<String> codes = factors().enable(caller, owner, request.required("code"), request.optional("oneTimeCode"));
        Map<String, List<String>> passed =
                FactorFacts.passedAt(dependencies.clock().millis());
        SignedIn browser = request.browser().session().orElse(null);
        if (owner.is(caller) && browser != null) {
            request.browser()
                    .setCookie(browsers.cookie()
                            .set(
                                    browsers.with(browser, passed).token(),
                                    request.signed().secure()));
        } else if (owner.is(caller)
                && !caller.identity().standing().isTemporary()
                && !dependencies.identities().safeguards().isRescueKey(caller.identity())) {
            // A session of the rescue key would lack its exemption.

            return new EnabledDevice(codes, session(request, passed));
        }
        return new EnabledDevice(codes, null);
    }

    /** STS offers the same, but at the S3 address, which an operator's tools need not know. */
    private PassedSession pass(AdminRequest request) throws AdminException, RequestException {
        String code = request.required("oneTimeCode");
        Identity.Signed who = request.caller().identity();
        if (who.standing().kind() != Standing.Kind.KEY
                || request.browser().session().isPresent()) {
            throw AdminException.denied("sign this call with a permanent key that has no policy or expiry of its own");
        }
        factors().devices().consume(who.principal().userId(), code);
        return session(request, FactorFacts.passedAt(dependencies.clock().millis()));
    }

    private PassedSession session(AdminRequest request, Map<String, List<String>> passed) throws RequestException {
        Sessions.Issued issued = dependencies
                .identities()
                .sessions()
                .ofKey(request.caller().identity(), Session.Terms.NONE.with(passed), SESSION_LIFE);
        Session session = issued.session();
        request.note("session", session.accessKey());
        return new PassedSession(
                session.accessKey(), session.secret(), issued.token(), Times.text(session.expiresMillis()));
    }
}
