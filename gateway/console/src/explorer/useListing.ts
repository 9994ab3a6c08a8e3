import { useEffect, useMemo, useState } from "react";
import { type Page, queries, type Rows, usePages } from "../api/queries";
import { common } from "../ui/texts";
import { useParameter } from "../ui/useParameter";
import { inOrder } from "../ui/useSorted";
import { inEverySpelling } from "./spellings";
import { type Entry, listFolder, pagesOf } from "./store/listing";
import { t } from "./texts";

export const NAME = { title: common.name, sortBy: (entry: Entry) => entry.key };
export const SIZE = { title: t.size, sortBy: (entry: Entry) => (entry.folder || entry.deleted ? null : entry.size) };
export const MODIFIED = { title: t.modified, sortBy: (entry: Entry) => entry.modified || null };

const BY_NAME = { ...NAME, id: "", descending: false };

/** The `id` stands in the page's address. A heading chooses the first of its orders that is not the present one. */
const ORDERS = [
  BY_NAME,
  { ...NAME, id: "reversed", descending: true },
  { ...SIZE, id: "largest", descending: true },
  { ...SIZE, id: "smallest", descending: false },
  { ...MODIFIED, id: "newest", descending: true },
  { ...MODIFIED, id: "oldest", descending: false },
];

type Order = (typeof ORDERS)[number];

type FetchPage = (after: string | undefined, signal: AbortSignal) => Promise<Page<Entry>>;

export interface Scan {
  state: "running" | "stopped" | "complete";
  seen: number;
  /** The first files in the chosen order. */
  best: Entry[];
  error?: unknown;
}

const PAGE = 1000;
const KEPT_BY_SCAN = 1000;
const MAX_RELOADED_PAGES = 3;

export type Listing = ReturnType<typeof useListing>;

/** The rows of a folder that begin with a text. S3 lists only by name, so another order covers the loaded rows, or else the result of a scan. */
export function useListing(bucket: string, prefix: string, search: string, withDeleted: boolean) {
  const [sort, setSort] = useParameter("sort");
  const order = ORDERS.find(({ id }) => id === sort) ?? BY_NAME;
  const toggle = ({ title }: { title: string }) =>
    setSort(ORDERS.find((other) => other.title === title && other !== order)?.id ?? "");
  const queryKey = ["objects", bucket, "list", prefix + search, withDeleted];
  const fetchPage: FetchPage = (position, signal) =>
    inEverySpelling(search, position, (start, after) => listFolder(bucket, prefix + start, withDeleted, after, signal));
  const pages = usePages(queryKey, fetchPage, MAX_RELOADED_PAGES);
  const { scan, ...scanning } = useScan(queryKey, fetchPage, order);
  const [gone, setGone] = useState<ReadonlySet<string>>(new Set());
  const frozen = pages.frozen || scan !== undefined;
  const complete = !pages.loadMore;
  const source = scan?.best.length ? scan.best : pages.items;
  const items = useMemo(() => {
    const present = frozen ? source?.filter((entry) => !gone.has(entry.key)) : source;
    // Rows must not move while further pages arrive.
    if (!present || (order === BY_NAME && (!complete || present.length > PAGE))) return present;
    const sorted = inOrder(present, order.sortBy, order.descending);
    return order.title === NAME.title ? sorted.sort((one, other) => Number(other.folder) - Number(one.folder)) : sorted;
  }, [source, frozen, gone, order, complete]);
  const rows: Rows<Entry> = { ...pages, items, loadMore: order.id ? undefined : pages.loadMore };
  return {
    rows,
    sorting: { order, toggle },
    complete,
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
function useScan(listed: unknown[], fetchPage: FetchPage, order: Order) {
  const [scan, setScan] = useState<Scan>();
  const [stopper, setStopper] = useState<AbortController>();
  const view = JSON.stringify([listed, order.id]);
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
    const controller = new AbortController();
    const { signal } = controller;
    const update = (change: Partial<Scan>) => signal.aborted || setScan((before) => before && { ...before, ...change });
    let [seen, best]: [number, Entry[]] = [0, []];
    setStopper(controller);
    setScan({ state: "running", seen, best });
    try {
      for await (const page of pagesOf((after) => fetchPage(after, signal))) {
        const files = page.filter((entry) => !entry.folder);
        seen += files.length;
        best = inOrder([...best, ...files], order.sortBy, order.descending).slice(0, KEPT_BY_SCAN);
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
