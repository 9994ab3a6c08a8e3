import { queryOptions } from "@tanstack/react-query";
import { admin, answer, type Schema } from "../api/admin";
import { isRefusal } from "../api/http";

export type ShownLink = Schema["ShownLink"];

export const linksAddress = (bucket: string) => `/buckets/${encodeURIComponent(bucket)}/links`;

/** The newest come first. A bucket has at most a thousand links, which fit into one page. */
export async function listLinks(bucket: string, after: string | undefined, signal: AbortSignal) {
  const params = { path: { bucket }, query: { after, limit: 1000 } };
  try {
    const { items, next } = await answer(admin.GET("/v1/buckets/{bucket}/delivery/links", { params, signal }));
    return { items: items.toSorted((one, other) => Date.parse(other.created) - Date.parse(one.created)), next };
  } catch (error) {
    // A person who may see only their own links is refused while they have none.
    if (isRefusal(error, "AccessDenied")) return { items: [], next: null };
    throw error;
  }
}

/** The unexpired links that the person may see. A refusal counts as none, so that it keeps nobody from working on files. */
export const currentLinks = (bucket: string) =>
  queryOptions({
    queryKey: ["current-links", bucket],
    queryFn: ({ signal }) =>
      listLinks(bucket, undefined, signal).then(
        ({ items }) => items.filter((link) => Date.parse(link.expires) > Date.now()),
        (error): ShownLink[] | Promise<never> => (isRefusal(error) ? [] : Promise.reject(error)),
      ),
    gcTime: 0,
  });

/** The links to these files and folders, and to anything in the folders. */
export function linksInto(links: ShownLink[], entries: { key: string; folder: boolean }[]): ShownLink[] {
  return links.filter((link) =>
    entries.some(({ key, folder }) => (folder ? (link.key || link.prefix).startsWith(key) : link.key === key)),
  );
}

export const revokeLink = (bucket: string, link: string) =>
  admin.DELETE("/v1/buckets/{bucket}/delivery/links/{link}", { params: { path: { bucket, link } } });
