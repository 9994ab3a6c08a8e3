import { useQuery } from "@tanstack/react-query";
import { useEffect } from "react";
import { admin, answer, type Schema } from "../api/admin";
import { isRefusal } from "../api/http";
import { queries } from "../api/queries";
import { visible } from "../explorer/names";
import { about } from "./queries";
import { t } from "./texts";

export type Plan = Schema["RollbackPlan"];
export type Status = Schema["RollbackStatus"];

/** The task of a rollback. Without a prefix or a key it covers the whole bucket. */
export interface Order {
  to: string;
  prefix?: string;
  key?: string;
  into?: string;
  newDates?: boolean;
  keepPublic?: boolean;
}

/** An undeletion finds its moment by itself. */
export type Undeletion = { undelete: true; keepPublic?: boolean };

const ROLLBACK = "/v1/buckets/{bucket}/rollback";
const POLL_MILLIS = 1000;
const SUMMED = ["missing", "changed", "added", "missingVersions", "altered", "restoredBytes"] as const;

export const scopeOf = ({ key, prefix }: Order) =>
  key ? visible(key) : prefix ? t.allUnder(visible(prefix)) : t.wholeBucket;

export const undoOf = ({ undoTo: to, key, prefix }: Status): Order => (key ? { to, key } : { to, prefix });

/** The server counts a large bucket in several parts. */
async function planOf(bucket: string, order: Order | Undeletion, signal: AbortSignal): Promise<Plan> {
  const part = (after?: string) =>
    answer(admin.POST("/v1/buckets/{bucket}/rollback/plan", { ...about(bucket), body: { ...order, after }, signal }));
  const plan = await part();
  while (plan.next) {
    const more = await part(plan.next);
    for (const field of SUMMED) plan[field] += more[field];
    plan.examples.push(...more.examples);
    plan.next = more.next;
  }
  return plan;
}

export const usePlan = (bucket: string, order: Order | Undeletion) =>
  useQuery({
    queryKey: ["rollback-plan", bucket, order],
    queryFn: ({ signal }) => planOf(bucket, order, signal),
    staleTime: "static",
    gcTime: 0,
  });

export async function startRollback(bucket: string, body: Order) {
  queries.setQueryData(["rollback", bucket], await answer(admin.POST(ROLLBACK, { ...about(bucket), body })));
}

export const cancelRollback = (bucket: string) => admin.DELETE(ROLLBACK, about(bucket));

/** The last rollback of a bucket, or null. Its end refreshes the page. */
export function useRollback(bucket: string) {
  const query = useQuery({
    queryKey: ["rollback", bucket],
    queryFn: () =>
      answer(admin.GET(ROLLBACK, about(bucket))).catch((error) =>
        isRefusal(error, "NoSuchRollback") ? null : Promise.reject(error),
      ),
    refetchInterval: ({ state }) => state.data?.state === "running" && POLL_MILLIS,
  });
  const ended = query.data?.state !== "running" && query.data?.started;
  useEffect(() => {
    if (ended) void queries.invalidateQueries();
  }, [ended]);
  return query;
}
