import {
  Activity,
  Building2,
  ChartLine,
  Database,
  Gauge,
  HardDrive,
  KeyRound,
  LockKeyhole,
  type LucideIcon,
  Settings,
  ShieldCheck,
  Users,
} from "lucide-react";
import { type ComponentType, createElement, lazy } from "react";
import type { RouteName } from "../api/admin";
import Buckets from "../buckets";
import { useSession } from "../session/useSession";
import { Page } from "../ui/Page";
import { t } from "./texts";

/** A page. It receives every address below its path, and is offered only to those who may call the route `needs`. */
function place(path: string, title: string, manual: string, page: ComponentType, needs?: RouteName) {
  return { path, title, manual, page, needs };
}

export type Place = ReturnType<typeof place>;

/** An entry of the menu. Its places are its tabs. */
export interface Section {
  title: string;
  icon: LucideIcon;
  places: Place[];
}

type Module<Name extends string> = () => Promise<Record<NoInfer<Name>, ComponentType>>;

const named = <Name extends string>(load: Module<Name>, name: Name) =>
  lazy(async () => ({ default: (await load())[name] as ComponentType }));

/** Puts content that has no frame of its own on a page. */
function framed<Name extends string>(load: Module<Name>, name: Name) {
  const content = named(load, name);
  return () => createElement(Page, null, createElement(content));
}

// biome-ignore format: one line for each page
const groups: Section[][] = [
  [
    { title: t.overview, icon: Gauge, places: [
      place("/overview", t.overview, "operate/monitoring", lazy(() => import("../overview")), "GetStatus"),
    ] },
    { title: t.buckets, icon: Database, places: [
      place("/buckets", t.buckets, "console/files", Buckets),
      place("/domains", t.domains, "deploy/hosts#custom-domains", lazy(() => import("../domains")), "ListDomains"),
      place("/events", t.events, "use/events", lazy(() => import("../events")), "ListAccountEventTargets"),
      place("/inventories", t.inventories, "use/inventory", lazy(() => import("../inventories")), "ListInventories"),
    ] },
    { title: t.keys, icon: KeyRound, places: [
      place("/keys", t.myKeys, "console/files#keys", lazy(() => import("../keys"))),
      place("/encryption-keys", t.encryptionKeys, "use/encryption", lazy(() => import("../encryption-keys")), "ListMasterKeys"),
    ] },
    { title: t.usage, icon: ChartLine, places: [
      place("/usage", t.report, "use/usage", lazy(() => import("../usage")), "GetUsageReport"),
      place("/usage/statements", t.statements, "use/usage", framed(() => import("../usage/Statements"), "Statements"), "ListStatements"),
      place("/usage/prices", t.prices, "use/usage", framed(() => import("../usage/Prices"), "Prices"), "ListPrices"),
      place("/quotas", t.quotas, "use/quotas", named(() => import("../limits"), "Quotas"), "ListQuotas"),
      place("/rate-limits", t.rateLimits, "use/rate-limits", named(() => import("../limits"), "RateLimits"), "ListRateLimits"),
    ] },
  ],
  [
    { title: t.tenants, icon: Building2, places: [
      place("/tenants", t.tenants, "console/cluster#people", lazy(() => import("../tenants")), "ListTenants"),
    ] },
    { title: t.people, icon: Users, places: [
      place("/people", t.people, "console/cluster#people", lazy(() => import("../people")), "ListUsers"),
    ] },
    { title: t.security, icon: LockKeyhole, places: [
      place("/security", t.security, "console/README#set-up-a-second-factor", lazy(() => import("../security"))),
    ] },
    { title: t.activity, icon: Activity, places: [
      place("/audit", t.auditLog, "operate/audit", lazy(() => import("../audit")), "SearchAuditLog"),
      place("/requests", t.requests, "operate/logs#recent-requests", lazy(() => import("../requests")), "ListRequests"),
      place("/top", t.top, "operate/slow-requests#who-causes-the-load", lazy(() => import("../top")), "GetTop"),
      place("/system/jobs", t.jobs, "reference/jobs", framed(() => import("../system/Jobs"), "Jobs"), "ListJobs"),
    ] },
  ],
  [
    { title: t.hardware, icon: HardDrive, places: [
      place("/hardware", t.hardware, "console/cluster#hardware", lazy(() => import("../hardware")), "ListDisks"),
    ] },
    { title: t.dataProtection, icon: ShieldCheck, places: [
      place("/protection", t.protection, "concepts/protection", lazy(() => import("../protection")), "ListProtectionPolicies"),
      place("/verification", t.verification, "operate/verify", lazy(() => import("../verification")), "GetVerification"),
      place("/tiers", t.tiers, "use/tiering", lazy(() => import("../tiers")), "ListTiers"),
      place("/replication", t.replication, "use/replication", lazy(() => import("../replication")), "ListReplications"),
      place("/pair", t.pair, "operate/pair", lazy(() => import("../pair")), "GetPair"),
      place("/backups", t.backups, "operate/backup", lazy(() => import("../backups")), "GetBackup"),
    ] },
    { title: t.settings, icon: Settings, places: [
      place("/system/settings", t.configuration, "deploy/cluster-settings", framed(() => import("../system/Settings"), "Settings"), "GetUpgrade"),
      place("/profiles", t.profiles, "use/profiles", lazy(() => import("../profiles")), "GetClusterProfile"),
      place("/system/certificates", t.certificates, "deploy/hosts#certificates", framed(() => import("../system/Certificates"), "Certificates"), "ListCertificates"),
      place("/system/monitoring", t.monitoring, "operate/alerts", framed(() => import("../support/Monitoring"), "Monitoring"), "GetUpgrade"),
      place("/system/branding", t.branding, "console/cluster#branding", framed(() => import("../branding/BrandingPage"), "default"), "GetUpgrade"),
      place("/system/upgrade", t.upgrade, "operate/upgrade", framed(() => import("../system/Upgrade"), "Upgrade"), "GetUpgrade"),
    ] },
  ],
];

/** The sections that the server offers to the signed-in person, in the groups of the menu. */
export function useSections(): Section[][] {
  const { may, sender } = useSession();
  const billedToTenant = sender.operator === "NONE" && !!sender.tenant;
  const isOffered = ({ needs }: Place) => !needs || (may(needs) && !(needs === "ListStatements" && billedToTenant));
  return groups
    .map((group) =>
      group
        .map((section) => ({ ...section, places: section.places.filter(isOffered) }))
        .filter(({ places }) => places.length > 0),
    )
    .filter((group) => group.length > 0);
}
