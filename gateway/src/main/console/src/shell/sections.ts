import {
  Activity,
  Archive,
  ArrowLeftRight,
  Building2,
  ChartLine,
  ChartPie,
  ClipboardList,
  CopyCheck,
  Database,
  Gauge,
  HardDrive,
  KeyRound,
  Layers,
  LockKeyhole,
  type LucideIcon,
  ScrollText,
  Settings,
  ShieldCheck,
  SlidersHorizontal,
  Timer,
  Users,
  Webhook,
} from "lucide-react";
import { type ComponentType, lazy } from "react";
import type { RouteName } from "../api/admin";
import Buckets from "../buckets";
import { useSession } from "../session/useSession";
import { t } from "./texts";

export interface Section {
  /** The section receives every address below this path. */
  path: string;
  title: string;
  icon: LucideIcon;
  /** The section is offered only to those who may call this route. */
  needs?: RouteName;
  page: ComponentType;
}

interface SectionGroup {
  title: string;
  sections: Section[];
}

const groups: SectionGroup[] = [
  {
    title: t.storage,
    sections: [
      { path: "/buckets", title: t.buckets, icon: Database, page: Buckets },
      { path: "/keys", title: t.myKeys, icon: KeyRound, page: lazy(() => import("../keys")) },
      { path: "/security", title: t.security, icon: LockKeyhole, page: lazy(() => import("../security")) },
      {
        path: "/usage",
        title: t.usage,
        icon: ChartLine,
        needs: "GetUsageReport",
        page: lazy(() => import("../usage")),
      },
      {
        path: "/inventories",
        title: t.inventories,
        icon: ClipboardList,
        needs: "ListInventories",
        page: lazy(() => import("../inventories")),
      },
      {
        path: "/events",
        title: t.events,
        icon: Webhook,
        needs: "ListAccountEventTargets",
        page: lazy(() => import("../events")),
      },
    ],
  },
  {
    title: t.administration,
    sections: [
      { path: "/people", title: t.people, icon: Users, needs: "ListUsers", page: lazy(() => import("../people")) },
      {
        path: "/tenants",
        title: t.tenants,
        icon: Building2,
        needs: "ListTenants",
        page: lazy(() => import("../tenants")),
      },
      {
        path: "/quotas",
        title: t.quotas,
        icon: ChartPie,
        needs: "ListQuotas",
        page: lazy(() => import("../limits").then(({ Quotas }) => ({ default: Quotas }))),
      },
      {
        path: "/rate-limits",
        title: t.rateLimits,
        icon: Timer,
        needs: "ListRateLimits",
        page: lazy(() => import("../limits").then(({ RateLimits }) => ({ default: RateLimits }))),
      },
      {
        path: "/profiles",
        title: t.profiles,
        icon: SlidersHorizontal,
        needs: "GetClusterProfile",
        page: lazy(() => import("../profiles")),
      },
      {
        path: "/audit",
        title: t.auditLog,
        icon: ScrollText,
        needs: "SearchAuditLog",
        page: lazy(() => import("../audit")),
      },
    ],
  },
  {
    title: t.cluster,
    sections: [
      {
        path: "/overview",
        title: t.overview,
        icon: Gauge,
        needs: "GetStatus",
        page: lazy(() => import("../overview")),
      },
      {
        path: "/hardware",
        title: t.hardware,
        icon: HardDrive,
        needs: "ListDisks",
        page: lazy(() => import("../hardware")),
      },
      {
        path: "/protection",
        title: t.protection,
        icon: ShieldCheck,
        needs: "ListProtectionPolicies",
        page: lazy(() => import("../protection")),
      },
      { path: "/tiers", title: t.tiers, icon: Layers, needs: "ListTiers", page: lazy(() => import("../tiers")) },
      {
        path: "/replication",
        title: t.replication,
        icon: CopyCheck,
        needs: "ListReplications",
        page: lazy(() => import("../replication")),
      },
      {
        path: "/requests",
        title: t.requests,
        icon: Activity,
        needs: "ListRequests",
        page: lazy(() => import("../requests")),
      },
      { path: "/pair", title: t.pair, icon: ArrowLeftRight, needs: "GetPair", page: lazy(() => import("../pair")) },
      { path: "/backups", title: t.backups, icon: Archive, needs: "GetBackup", page: lazy(() => import("../backups")) },
      { path: "/system", title: t.system, icon: Settings, needs: "GetUpgrade", page: lazy(() => import("../system")) },
    ],
  },
];

/** The sections that the server offers to the signed-in person. */
export function useSections(): SectionGroup[] {
  const { may } = useSession();
  return groups
    .map((group) => ({ ...group, sections: group.sections.filter(({ needs }) => !needs || may(needs)) }))
    .filter((group) => group.sections.length > 0);
}
