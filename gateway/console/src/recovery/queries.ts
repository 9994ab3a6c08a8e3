import { admin, type RouteName, type Schema, useAdmin } from "../api/admin";

export type RecoveryWindow = Schema["ShownWindow"];

export const about = (bucket: string) => ({ params: { path: { bucket } } });

export const useWindow = (bucket: string, enabled = true, refetchInterval?: number) =>
  useAdmin("get", "/v1/buckets/{bucket}/window", about(bucket), { gcTime: 0, enabled, refetchInterval });

export const deleteView = (view: string) => admin.DELETE("/v1/views/{view}", { params: { path: { view } } });

/** Tells whether the person may call a route of recovery on this bucket, which the session cannot know. */
export function useMay(bucket: string) {
  const routes = useWindow(bucket).data?.routes ?? [];
  return (route: RouteName) => routes.includes(route);
}
