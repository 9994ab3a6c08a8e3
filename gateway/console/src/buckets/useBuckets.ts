import { useQuery } from "@tanstack/react-query";
import { admin, answer, type Schema } from "../api/admin";
import { allItems, usePages } from "../api/queries";
import { address } from "../ui/useParameter";

export type Bucket = Schema["OwnBucket"];

/** A row of either list. `ownName` is its name within the person's account, and absent for those of others. */
export type ListedBucket = Pick<Bucket, "name" | "status" | "keptBytes"> &
  Partial<Bucket & Pick<Schema["BucketUsage"], "owner" | "deleted" | "versions" | "deleteMarkers">> & {
    ownName?: string;
  };

/** The server counts each bucket's usage separately, so pages with usage are short. */
export const PAGE_WITH_USAGE = 100;

/** The buckets that the signed-in person can use. */
export function useBuckets({ contains = "", usage = false } = {}) {
  const query = { contains, usage, limit: usage ? PAGE_WITH_USAGE : undefined };
  return usePages(["buckets", query], (after, signal) =>
    answer(admin.GET("/v1/own-buckets", { params: { query: { ...query, after } }, signal })),
  );
}

/** The address of a bucket's files. */
export function bucketAddress(name: string, prefix?: string): string {
  return address(`/buckets/${encodeURIComponent(name)}`, { prefix });
}

/** The address of a bucket's timeline, with a chosen moment. */
export function recoveryAddress(name: string, at?: string): string {
  return address(`${bucketAddress(name)}/recovery`, { at });
}

/** The address of the dialog that sets a bucket's recovery window. */
export const windowAddress = (name: string) => `${recoveryAddress(name)}?do=window`;

/** The deleted buckets that recovery windows keep, of all accounts that the person oversees. */
export function useDeletedBuckets(enabled = true) {
  return useQuery({
    queryKey: ["deleted-buckets"],
    queryFn: ({ signal }) =>
      allItems((after) => answer(admin.GET("/v1/deleted-buckets", { params: { query: { after } }, signal }))),
    enabled,
  });
}
