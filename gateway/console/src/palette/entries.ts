import { useDebouncedValue } from "@mantine/hooks";
import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { ArrowRight, Briefcase, Building2, Database, type LucideIcon, Plus, Server, User, Users } from "lucide-react";
import { admin, answer, type RouteName, useAdmin } from "../api/admin";
import { allItems } from "../api/queries";
import { bucketAddress } from "../buckets/useBuckets";
import { useMaySetUpTarget } from "../keys/BackupTargetButton";
import { useLevels } from "../limits/AddLimits";
import { QUOTA } from "../limits/quota";
import { accountPage, pageOf, tenantPage } from "../people/entity";
import { usePermissions } from "../session/usePermissions";
import { useSession } from "../session/useSession";
import { useSections } from "../shell/sections";
import { t as shell } from "../shell/texts";
import { address } from "../ui/useParameter";
import { TASKS, type Task } from "./tasks";
import { t } from "./texts";
import { en } from "./texts/en";

export interface Entry {
  title: string;
  to: string;
  kind: string;
  icon: LucideIcon;
  /** Further words that find it. */
  words?: string;
}

/** The field's English terms are found in every language. */
const wordsFor = (to: string) => [t.words, en.words].map((words: Record<string, string>) => words[to]).join(" ");

/** The pages and actions that are open to the signed-in person. */
export function usePlaces(): Entry[] {
  const { may } = useSession();
  const creates = usePermissions()("s3:CreateBucket");
  const setsUpTargets = useMaySetUpTarget();
  const setsQuotas = useLevels(QUOTA).length > 0;
  const task = ({ title, to }: Task) => ({ title, to, kind: t.action, icon: ArrowRight });
  const action = (title: string, to: string) => ({ title, to, kind: t.action, icon: Plus, words: t.actionWords });
  const access = (title: string, to: string) => may("ListUsers") && { title, to, kind: shell.people, icon: Users };
  const entries: (Entry | false)[] = [
    ...useSections()
      .flat()
      .flatMap(({ title: kind, icon, places }) =>
        places.map(({ title, path }) => ({ title: path === "/people" ? t.users : title, to: path, kind, icon })),
      ),
    may("ListGroups") && access(t.groups, "/people/groups"),
    may("ListRoles") && access(t.roles, "/people/roles"),
    may("ListPolicies") && access(t.policies, "/people/policies"),
    may("ListAccounts") && access(t.accounts, "/people/accounts"),
    may("Explain") && access(t.checkAccess, "/people/check"),
    creates && action(t.createBucket, "/buckets?do=create"),
    setsUpTargets && action(t.backupTarget, "/buckets?do=backup-target"),
    may("CreateAccessKey") && action(t.createKey, "/keys?do=create"),
    may("CreateUser") && may("ListUsers") && action(t.createUser, "/people?do=create"),
    may("CreateTenant") && action(t.createTenant, "/tenants?do=create"),
    ...Object.values(TASKS).map((one) => may(one.needs) && task(one)),
    setsQuotas && task({ title: t.setQuota, to: "/quotas?do=add" }),
  ];
  return entries
    .filter((entry) => entry !== false)
    .map((entry) => ({
      ...entry,
      words: [entry.kind, entry.words, wordsFor(entry.to), entry.to.replace(/\W/g, " ")].join(" "),
    }));
}

/** The candidates among buckets, users, accounts, tenants and hosts. Long lists are searched by the server. */
export function useNames(typed: string) {
  const { may, sender } = useSession();
  const [prefix] = useDebouncedValue(typed, 200);
  const when = (route: RouteName, wanted = true) => ({
    enabled: !!prefix && wanted && may(route),
    placeholderData: keepPreviousData,
  });
  const query = { prefix, limit: 20 };
  const { account } = sender;
  const own = useAdmin(
    "get",
    "/v1/own-buckets",
    { params: { query: { contains: prefix, limit: 100 } } },
    when("ListOwnBuckets"),
  );
  const buckets = useAdmin("get", "/v1/buckets", { params: { query } }, when("ListBuckets"));
  const ownUsers = useAdmin(
    "get",
    "/v1/accounts/{account}/users",
    { params: { query, path: { account } } },
    when("ListUsers", !may("SearchUsers")),
  );
  const users = useQuery({
    queryKey: ["found-users", prefix],
    queryFn: ({ signal }) =>
      allItems(
        (after) => answer(admin.GET("/v1/users", { params: { query: { ...query, after } }, signal })),
        query.limit,
      ),
    ...when("SearchUsers"),
  });
  const tenants = useQuery({
    queryKey: ["found-tenants"],
    queryFn: ({ signal }) =>
      allItems((after) => answer(admin.GET("/v1/tenants", { params: { query: { after } }, signal }))),
    ...when("ListTenants"),
  });
  const accounts = useAdmin("get", "/v1/accounts", undefined, when("ListAccounts"));
  const hosts = useAdmin("get", "/v1/hosts", undefined, when("ListHosts"));
  const entry = (title: string, to: string, kind: string, icon: LucideIcon) => ({ title, to, kind, icon });
  const user = (account: string, name: string) =>
    entry(name, pageOf({ kind: "user", account, name }), t.userOf(account), User);
  const entries = [
    own.data?.items.map(({ name }) => entry(name, bucketAddress(name), t.bucket, Database)),
    buckets.data?.items
      .filter(({ owner }) => owner !== account)
      .map(({ name, owner }) =>
        entry(name, address("/buckets", { view: "all", filter: name }), `${t.bucket} · ${owner}`, Database),
      ),
    tenants.data?.map(({ name }) => entry(name, tenantPage(name), t.tenant, Building2)),
    accounts.data?.items.map(({ name }) => entry(name, accountPage(name), t.account, Briefcase)),
    users.data?.map((found) => user(found.account, found.name)),
    ownUsers.data?.items.map(({ name }) => user(account, name)),
    hosts.data?.items.map(({ name }) => entry(name, address("/hardware", { host: name }), t.host, Server)),
  ].flatMap((found) => found ?? []);
  const lookups = [own, buckets, ownUsers, users, tenants, accounts, hosts];
  return {
    entries,
    loading: prefix !== typed || lookups.some(({ isFetching }) => isFetching),
    error: lookups.find(({ error }) => error)?.error,
  };
}
