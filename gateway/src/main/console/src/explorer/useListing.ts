import { useEffect, useMemo, useState } from "react";
import { queries, type Rows, usePages } from "../api/queries";
import { type Entry, listFolder, pagesOf } from "./store/listing";

/** The orders besides the server's own, which is by name. */
export const ORDERS = {
  newest: (one: Entry, other: Entry) => other.modified - one.modified,
  oldest: (one: Entry, other: Entry) => one.modified - other.modified,
  largest: (one: Entry, other: Entry) => other.size - one.size,
  smallest: (one: Entry, other: Entry) => one.size - other.size,
};

export type Order = keyof typeof ORDERS;

export function isOrder(name: string): name is Order {
  return Object.hasOwn(ORDERS, name);
}

export interface Scan {
  state: "running" | "stopped" | "complete";
  seen: number;
  /** The first files in the chosen order. */
  best: Entry[];
  error?: unknown;
}

const KEPT_BY_SCAN = 1000;
const MAX_RELOADED_PAGES = 3;

export type Listing = ReturnType<typeof useListing>;

/** The rows under a prefix. S3 lists only by name, so another order covers the loaded rows, or else the result of a scan. */
export function useListing(bucket: string, prefix: string, withDeleted: boolean, order: Order | undefined) {
  const queryKey = ["objects", bucket, "list", prefix, withDeleted];
  const pages = usePages(
    queryKey,
    (after, signal) => listFolder(bucket, prefix, withDeleted, after, signal),
    MAX_RELOADED_PAGES,
  );
  const { scan, ...scanning } = useScan(bucket, prefix, withDeleted, order);
  const [gone, setGone] = useState<ReadonlySet<string>>(new Set());
  const frozen = pages.frozen || scan !== undefined;
  const source = scan?.best.length ? scan.best : pages.items;
  const items = useMemo(() => {
    const present = frozen ? source?.filter((entry) => !gone.has(entry.key)) : source;
    return order
      ? present?.toSorted((one, other) => Number(one.folder) - Number(other.folder) || ORDERS[order](one, other))
      : present;
  }, [source, frozen, gone, order]);
  const rows: Rows<Entry> = { ...pages, items, loadMore: order ? undefined : pages.loadMore };
  return {
    rows,
    complete: !pages.loadMore,
    /** Whether the rows are too costly to reload after every change. */
    frozen,
    scan,
    ...scanning,
    /** Takes entries out of a frozen list, or puts them back. */
    setRemoved: (entries: Entry[], removed: boolean) => {
      const keys = new Set(frozen ? entries.map((entry) => entry.key) : []);
      setGone((before) => new Set(removed ? [...before, ...keys] : [...before].filter((key) => !keys.has(key))));
    },
    refresh: () => {
      scanning.forgetScan();
      setGone(new Set());
      void queries.resetQueries({ queryKey: ["objects", bucket] });
    },
  };
}

/** Reads a whole folder, and keeps only its first files in the given order. A change of the view ends it. */
function useScan(bucket: string, prefix: string, withDeleted: boolean, order: Order | undefined) {
  const [scan, setScan] = useState<Scan>();
  const [stopper, setStopper] = useState<AbortController>();
  const view = JSON.stringify([bucket, prefix, withDeleted, order]);
  const [scannedView, setScannedView] = useState(view);
  const forgetScan = () => {
    setScan(undefined);
    setStopper(undefined);
  };
  if (view !== scannedView) {
    setScannedView(view);
    forgetScan();
  }
  useEffect(() => () => stopper?.abort(), [stopper]);

  const startScan = async () => {
    if (!order) return;
    const controller = new AbortController();
    const { signal } = controller;
    const update = (change: Partial<Scan>) => signal.aborted || setScan((before) => before && { ...before, ...change });
    let [seen, best]: [number, Entry[]] = [0, []];
    setStopper(controller);
    setScan({ state: "running", seen, best });
    try {
      for await (const page of pagesOf((after) => listFolder(bucket, prefix, withDeleted, after, signal))) {
        const files = page.filter((entry) => !entry.folder);
        seen += files.length;
        best = [...best, ...files].sort(ORDERS[order]).slice(0, KEPT_BY_SCAN);
        update({ seen, best });
      }
      update({ state: "complete" });
    } catch (error) {
      update({ state: "stopped", error });
    }
  };
  const stopScan = () => {
    stopper?.abort();
    setScan((before) => before && { ...before, state: "stopped" });
  };
  return { scan, startScan, stopScan, forgetScan };
}
