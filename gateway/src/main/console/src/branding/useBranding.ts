import { useQuery } from "@tanstack/react-query";
import { admin, answer } from "../api/admin";
import logo from "../shell/logo.svg";
import { readable } from "./readable";

export const DEFAULT_BRANDING = { name: "Coffer", logo, accent: "#3b5bdb" };

/** The page waits for the branding, but not as long as the server waits for unreachable metadata. */
const PATIENCE_MILLIS = 3000;

/** The provider's name, logo and colour, or else Coffer's. `known` is false until the server has answered or failed. */
export function useBranding() {
  const { data, isFetched } = useQuery({
    queryKey: ["branding"],
    queryFn: () => answer(admin.GET("/v1/branding", { signal: AbortSignal.timeout(PATIENCE_MILLIS) })),
    staleTime: Number.POSITIVE_INFINITY,
    retry: false,
  });
  return {
    known: isFetched,
    name: data?.name || DEFAULT_BRANDING.name,
    logo: data?.logo || DEFAULT_BRANDING.logo,
    accent: readable(data?.accent || DEFAULT_BRANDING.accent),
  };
}
