import { Anchor, Code } from "@mantine/core";
import type { ReactNode } from "react";
import { manualAt } from "./manual";

/** A command in single quotes, code in backticks, or a link to a page of the manual. */
const MARKUP =
  /'((?:coffer|admin|journalctl) [^']+)'|`([^`]+)`|\[([^\]]+)\]\((?:\.\.\/|docs\/)*([\w/-]+)\.md(#[\w-]+)?\)/g;

/** A text of the server, whose commands and bits of Markdown are set as such. Nothing in it becomes HTML or leads to another site. */
export function Prose({ children: text }: { children: string }) {
  const parts: ReactNode[] = [];
  let end = 0;
  for (const { 0: whole, 1: command, 2: code, 3: title, 4: page, 5: anchor = "", index } of text.matchAll(MARKUP)) {
    parts.push(
      text.slice(end, index),
      page ? (
        <Anchor key={index} href={manualAt(page + anchor)} target="_blank" inherit underline="always">
          {title}
        </Anchor>
      ) : (
        <Code key={index}>{command ?? code}</Code>
      ),
    );
    end = index + whole.length;
  }
  return [...parts, text.slice(end)];
}
