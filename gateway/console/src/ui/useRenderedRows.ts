import { useWindowEvent } from "@mantine/hooks";
import { type RefObject, useLayoutEffect, useState } from "react";

export const ALWAYS_RENDERED = 100;
const MARGIN = 20;

/** The range of rows near the viewport. Equal heights need no library, which would add 13 KB to the first page. */
export function useRenderedRows(body: RefObject<HTMLElement | null>, count: number, height: number) {
  const [above, setAbove] = useState(0);
  const [fitting, setFitting] = useState(ALWAYS_RENDERED);
  const measure = () => {
    if (count <= ALWAYS_RENDERED) return;
    setAbove(Math.floor(-(body.current?.getBoundingClientRect().top ?? 0) / height));
    setFitting(Math.ceil(window.innerHeight / height) + 2 * MARGIN);
  };
  useWindowEvent("scroll", measure);
  useWindowEvent("resize", measure);
  useLayoutEffect(measure, [count, height, body]);
  if (count <= ALWAYS_RENDERED) return [0, count] as const;
  const first = Math.max(0, Math.min(above - MARGIN, count - fitting));
  return [first, Math.min(count, first + fitting)] as const;
}
