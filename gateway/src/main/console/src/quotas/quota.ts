import { useQuery } from "@tanstack/react-query";
import { admin, type Schema } from "../api/admin";
import { bytes, count } from "../language/format";
import { useSession } from "../session/useSession";

export type Quota = Schema["ListedQuota"];

/** The tenant, account or bucket that a quota limits. */
export interface Holder {
  kind: keyof typeof KINDS;
  name: string;
}

export const KINDS = {
  tenant: { path: "/v1/tenants/{tenant}/quota", see: "GetTenantQuota", change: "PutTenantQuota" },
  account: { path: "/v1/accounts/{account}/quota", see: "GetAccountQuota", change: "PutAccountQuota" },
  bucket: { path: "/v1/buckets/{bucket}/quota", see: "GetBucketQuota", change: "PutBucketQuota" },
} as const;

export const LIMITS = [
  { name: "bytes", used: "usedBytes", format: bytes },
  { name: "objects", used: "usedObjects", format: count },
  { name: "buckets", used: "usedBuckets", format: count },
] as const;

export const about = ({ name }: Holder) => ({ params: { path: { tenant: name, account: name, bucket: name } } });

/** The data are null if the holder has no quota. */
export function useQuota(holder: Holder) {
  return useQuery({
    queryKey: ["quota", holder],
    queryFn: async () => (await admin.GET(KINDS[holder.kind].path, about(holder))).data ?? null,
  });
}

/** Tells whether the person has the route, and at least the authority of whoever set the quota. */
export function useMayChange(): (holder: Holder, quota: Quota | null) => boolean {
  const { may, sender } = useSession();
  const reaches = {
    ACCOUNT: true,
    TENANT: sender.operator === "FULL" || sender.operator === "TENANT_ADMIN",
    OPERATOR: sender.operator === "FULL",
  };
  return (holder, quota) => may(KINDS[holder.kind].change) && reaches[quota?.setBy ?? "ACCOUNT"];
}
