import { useEffect } from "react";

type News = "signed-in" | "signed-out";

const channel = new BroadcastChannel(`coffer-session ${location.pathname}`);

export function tellOtherTabs(news: News) {
  channel.postMessage(news);
}

export function useNewsOfOtherTabs(news: News, react: () => void) {
  useEffect(() => {
    const listen = (event: MessageEvent) => event.data === news && react();
    channel.addEventListener("message", listen);
    return () => channel.removeEventListener("message", listen);
  }, [news, react]);
}
