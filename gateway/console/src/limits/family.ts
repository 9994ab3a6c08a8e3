import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { admin, type Schema } from "../api/admin";
import type { Page } from "../api/queries";
import { useSession } from "../session/useSession";
import type { Notation } from "../ui/ReadingInput";
import type { t } from "./texts";

/** The tenant, account, user or bucket that is limited. */
export interface Holder {
  kind: "tenant" | "account" | "user" | "bucket";
  name: string;
  /** The account of a user. */
  account?: string;
}

/** A quota or a rate limit, as the admin API shows it. */
export type Limits = Pick<Schema["ListedQuota"], "kind" | "name" | "setBy"> &
  Partial<Schema["ListedQuota"] & Schema["ListedRateLimit"]>;

/** A number in the form. */
export interface Field {
  name: keyof typeof t.fields;
  option: string;
  notation: Notation<number>;
}

/** A field with a use that counts towards it. */
export interface Meter extends Field {
  used: Extract<keyof Limits, `used${string}`>;
  format: (value: number) => string;
}

export const QUOTA_ROUTES = {
  tenant: { path: "/v1/tenants/{tenant}/quota", name: "TenantQuota" },
  account: { path: "/v1/accounts/{account}/quota", name: "AccountQuota" },
  bucket: { path: "/v1/buckets/{bucket}/quota", name: "BucketQuota" },
} as const;

export const RATE_ROUTES = {
  tenant: { path: "/v1/tenants/{tenant}/rate-limit", name: "TenantRateLimit" },
  account: { path: "/v1/accounts/{account}/rate-limit", name: "AccountRateLimit" },
  user: { path: "/v1/accounts/{account}/users/{user}/rate-limit", name: "UserRateLimit" },
  bucket: { path: "/v1/buckets/{bucket}/rate-limit", name: "BucketRateLimit" },
} as const;

type Route = (typeof QUOTA_ROUTES)[keyof typeof QUOTA_ROUTES] | (typeof RATE_ROUTES)[keyof typeof RATE_ROUTES];

/** The differences between quotas and rate limits. */
export interface Family {
  command: string;
  texts: typeof t.quota;
  routes: Partial<Record<Holder["kind"], Route>>;
  list: (after: string | undefined, signal: AbortSignal) => Promise<Page<Limits>>;
  meters: Meter[];
  /** The fields that are not limits themselves. */
  options: Field[];
  state?: (limits: Partial<Limits>) => ReactNode;
  /** The interval at which a card reads the use again. */
  refreshMillis?: number;
}

export interface Subject {
  family: Family;
  holder: Holder;
}

/** The list names a user as `account/user`. */
export function holderOf({ kind, name }: { kind: string; name: string }): Holder {
  const [account, user = ""] = name.split("/");
  return kind === "user" ? { kind, account, name: user } : { kind: kind as Holder["kind"], name };
}

export function routeOf({ family, holder }: Subject): Route {
  const route = family.routes[holder.kind];
  if (!route) throw new Error(`A ${holder.kind} has no ${family.command}.`);
  return route;
}

export const about = ({ name, account = name }: Holder) => ({
  params: { path: { tenant: name, account, user: name, bucket: name } },
});

/** The data are null if the holder has no limits. */
export function useLimits(subject: Subject) {
  const { family, holder } = subject;
  return useQuery({
    queryKey: [family.command, holder],
    enabled: useSession().may(`Get${routeOf(subject).name}`),
    queryFn: async (): Promise<Limits | null> => (await admin.GET(routeOf(subject).path, about(holder))).data ?? null,
    refetchInterval: ({ state }) => (state.data ? family.refreshMillis : false),
  });
}

/** Tells whether the person has the route, and at least the authority of whoever set the limits. */
export function useMayChange(): (subject: Subject, limits: Limits | null) => boolean {
  const { may, sender } = useSession();
  const reaches = {
    ACCOUNT: true,
    TENANT: sender.operator === "FULL" || sender.operator === "TENANT_ADMIN",
    OPERATOR: sender.operator === "FULL",
  };
  return (subject, limits) => may(`Patch${routeOf(subject).name}`) && reaches[limits?.setBy ?? "ACCOUNT"];
}
