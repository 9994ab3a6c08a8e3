package io.coffer.gateway.api.minio;

import java.util.List;

/** The calls of the admin protocol that are offered. */
final class Routes {
    private Routes() {}

    static List<MinioRoute> all(MinioAdmin.Dependencies dependencies) {
        QuotaCalls quotas = new QuotaCalls(dependencies.metadata(), dependencies.quotas(), dependencies.resources());
        UsageCalls usage = new UsageCalls(dependencies.info(), quotas, dependencies.resources());
        return List.of(
                new MinioRoute("GET", "info", "ServerInfo", dependencies.info()::answer),
                new MinioRoute("GET", "datausageinfo", "DataUsageInfo", usage::dataUsage),
                new MinioRoute("GET", "accountinfo", "AccountInfo", usage::accountInfo),
                new MinioRoute("GET", "get-bucket-quota", "GetBucketQuota", quotas::get),
                new MinioRoute("PUT", "set-bucket-quota", "SetBucketQuota", quotas::set),
                new MinioRoute("PUT", "add-user", "AddUser", UserCalls::add),
                new MinioRoute("DELETE", "remove-user", "RemoveUser", UserCalls::remove),
                new MinioRoute("GET", "list-users", "ListUsers", UserCalls::list),
                new MinioRoute("GET", "user-info", "GetUserInfo", UserCalls::info),
                new MinioRoute("PUT", "set-user-status", "SetUserStatus", UserCalls::setStatus),
                new MinioRoute(
                        "POST",
                        "revoke-tokens/builtin",
                        "RevokeTokens",
                        call -> UserCalls.revoke(call, Naming.BUILT_IN)),
                new MinioRoute(
                        "POST", "revoke-tokens/ldap", "RevokeTokens", call -> UserCalls.revoke(call, Naming.LDAP)),
                new MinioRoute("PUT", "update-group-members", "UpdateGroupMembers", GroupCalls::updateMembers),
                new MinioRoute("GET", "group", "GetGroup", GroupCalls::info),
                new MinioRoute("GET", "groups", "ListGroups", GroupCalls::list),
                new MinioRoute("PUT", "set-group-status", "SetGroupStatus", GroupCalls::setStatus),
                new MinioRoute("PUT", "add-canned-policy", "AddCannedPolicy", PolicyCalls::add),
                new MinioRoute("DELETE", "remove-canned-policy", "RemoveCannedPolicy", PolicyCalls::remove),
                new MinioRoute("GET", "list-canned-policies", "ListCannedPolicies", PolicyCalls::list),
                new MinioRoute("GET", "info-canned-policy", "InfoCannedPolicy", PolicyCalls::info),
                new MinioRoute("PUT", "set-user-or-group-policy", "SetPolicy", AttachmentCalls::set),
                new MinioRoute(
                        "POST",
                        "idp/builtin/policy/attach",
                        "AttachPolicy",
                        call -> AttachmentCalls.attach(call, Naming.BUILT_IN)),
                new MinioRoute(
                        "POST",
                        "idp/ldap/policy/attach",
                        "AttachPolicy",
                        call -> AttachmentCalls.attach(call, Naming.LDAP)),
                new MinioRoute(
                        "POST",
                        "idp/builtin/policy/detach",
                        "DetachPolicy",
                        call -> AttachmentCalls.detach(call, Naming.BUILT_IN)),
                new MinioRoute(
                        "POST",
                        "idp/ldap/policy/detach",
                        "DetachPolicy",
                        call -> AttachmentCalls.detach(call, Naming.LDAP)),
                new MinioRoute(
                        "GET",
                        "idp/builtin/policy-entities",
                        "ListPolicyEntities",
                        call -> PolicyEntities.list(call, Naming.BUILT_IN)),
                new MinioRoute(
                        "GET",
                        "idp/ldap/policy-entities",
                        "ListPolicyEntities",
                        call -> PolicyEntities.list(call, Naming.LDAP)),
                new MinioRoute(
                        "PUT", "add-service-account", "AddServiceAccount", call -> KeyCalls.add(call, Naming.BUILT_IN)),
                new MinioRoute(
                        "PUT",
                        "idp/ldap/add-service-account",
                        "AddServiceAccount",
                        call -> KeyCalls.add(call, Naming.LDAP)),
                new MinioRoute("POST", "update-service-account", "UpdateServiceAccount", KeyCalls::update),
                new MinioRoute("DELETE", "delete-service-account", "DeleteServiceAccount", KeyCalls::delete),
                new MinioRoute("GET", "info-service-account", "InfoServiceAccount", KeyListings::info),
                new MinioRoute("GET", "info-access-key", "InfoAccessKey", KeyListings::info),
                new MinioRoute("GET", "list-service-accounts", "ListServiceAccounts", KeyListings::ofOne),
                new MinioRoute(
                        "GET",
                        "list-access-keys-bulk",
                        "ListAccessKeys",
                        call -> KeyListings.ofMany(call, Naming.BUILT_IN)),
                new MinioRoute(
                        "GET",
                        "idp/ldap/list-access-keys-bulk",
                        "ListAccessKeys",
                        call -> KeyListings.ofMany(call, Naming.LDAP)));
    }
}
