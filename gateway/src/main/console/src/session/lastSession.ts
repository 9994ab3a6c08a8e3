import { useEffect } from "react";
import { admin, answer } from "../api/admin";
import { base, NO_SESSION, SESSION } from "../api/http";

/**
 * Holds the id of the session that was last begun at this console. Pages at other ports of the host can set cookies but cannot
 * write this storage, so the console accepts no other session. One origin can serve several clusters under different paths.
 */
const KEY = `coffer-session ${base}`;

const headers = () => ({ [SESSION]: localStorage.getItem(KEY) ?? NO_SESSION });

export const lastSession = {
  begin: (id: string) => localStorage.setItem(KEY, id),
  fetch: () => answer(admin.GET("/v1/session", { headers: headers() })),
  end: () => admin.DELETE("/v1/session", { headers: headers() }),
  forget: () => localStorage.removeItem(KEY),
};

export function useNewsOfOtherTabs(news: "signed-in" | "signed-out", react: () => void) {
  useEffect(() => {
    const listen = ({ key, newValue }: StorageEvent) =>
      key === KEY && news === (newValue ? "signed-in" : "signed-out") && react();
    addEventListener("storage", listen);
    return () => removeEventListener("storage", listen);
  }, [news, react]);
}
