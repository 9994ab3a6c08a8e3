package io.coffer.gateway.api.minio;

import java.util.List;

/** The calls of the admin protocol that are offered. */
final class Routes {
    private Routes() {}

    static List<Route> all(ServerInfo info) {
        return List.of(
                new Route("GET", "info", "ServerInfo", info::answer),
                new Route("GET", "datausageinfo", "DataUsageInfo", info::dataUsage),
                new Route("PUT", "add-user", "AddUser", UserCalls::add),
                new Route("DELETE", "remove-user", "RemoveUser", UserCalls::remove),
                new Route("GET", "list-users", "ListUsers", UserCalls::list),
                new Route("GET", "user-info", "GetUserInfo", UserCalls::info),
                new Route("PUT", "set-user-status", "SetUserStatus", UserCalls::setStatus),
                new Route(
                        "POST",
                        "revoke-tokens/builtin",
                        "RevokeTokens",
                        call -> UserCalls.revoke(call, Naming.BUILT_IN)),
                new Route("POST", "revoke-tokens/ldap", "RevokeTokens", call -> UserCalls.revoke(call, Naming.LDAP)),
                new Route("PUT", "update-group-members", "UpdateGroupMembers", GroupCalls::updateMembers),
                new Route("GET", "group", "GetGroup", GroupCalls::info),
                new Route("GET", "groups", "ListGroups", GroupCalls::list),
                new Route("PUT", "set-group-status", "SetGroupStatus", GroupCalls::setStatus),
                new Route("PUT", "add-canned-policy", "AddCannedPolicy", PolicyCalls::add),
                new Route("DELETE", "remove-canned-policy", "RemoveCannedPolicy", PolicyCalls::remove),
                new Route("GET", "list-canned-policies", "ListCannedPolicies", PolicyCalls::list),
                new Route("GET", "info-canned-policy", "InfoCannedPolicy", PolicyCalls::info),
                new Route("PUT", "set-user-or-group-policy", "SetPolicy", AttachmentCalls::set),
                new Route(
                        "POST",
                        "idp/builtin/policy/attach",
                        "AttachPolicy",
                        call -> AttachmentCalls.attach(call, Naming.BUILT_IN)),
                new Route(
                        "POST",
                        "idp/ldap/policy/attach",
                        "AttachPolicy",
                        call -> AttachmentCalls.attach(call, Naming.LDAP)),
                new Route(
                        "POST",
                        "idp/builtin/policy/detach",
                        "DetachPolicy",
                        call -> AttachmentCalls.detach(call, Naming.BUILT_IN)),
                new Route(
                        "POST",
                        "idp/ldap/policy/detach",
                        "DetachPolicy",
                        call -> AttachmentCalls.detach(call, Naming.LDAP)),
                new Route(
                        "GET",
                        "idp/builtin/policy-entities",
                        "ListPolicyEntities",
                        call -> PolicyEntities.list(call, Naming.BUILT_IN)),
                new Route(
                        "GET",
                        "idp/ldap/policy-entities",
                        "ListPolicyEntities",
                        call -> PolicyEntities.list(call, Naming.LDAP)),
                new Route(
                        "PUT", "add-service-account", "AddServiceAccount", call -> KeyCalls.add(call, Naming.BUILT_IN)),
                new Route(
                        "PUT",
                        "idp/ldap/add-service-account",
                        "AddServiceAccount",
                        call -> KeyCalls.add(call, Naming.LDAP)),
                new Route("POST", "update-service-account", "UpdateServiceAccount", KeyCalls::update),
                new Route("DELETE", "delete-service-account", "DeleteServiceAccount", KeyCalls::delete),
                new Route("GET", "info-service-account", "InfoServiceAccount", KeyListings::info),
                new Route("GET", "info-access-key", "InfoAccessKey", KeyListings::info),
                new Route("GET", "list-service-accounts", "ListServiceAccounts", KeyListings::ofOne),
                new Route(
                        "GET",
                        "list-access-keys-bulk",
                        "ListAccessKeys",
                        call -> KeyListings.ofMany(call, Naming.BUILT_IN)),
                new Route(
                        "GET",
                        "idp/ldap/list-access-keys-bulk",
                        "ListAccessKeys",
                        call -> KeyListings.ofMany(call, Naming.LDAP)));
    }
}
