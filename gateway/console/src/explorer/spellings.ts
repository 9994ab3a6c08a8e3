import { isRefusal } from "../api/http";
import type { Page } from "../api/queries";

/** A typed or pasted search without the spaces around it. A space that `visible` has marked is a part of the name. */
export const searchTerm = (typed: string) =>
  typed.trim().replace(/^␣+|␣+(?=\/?$)/g, (marks) => " ".repeat(marks.length));

/**
 * A page of the listings for each spelling of a prefix, one listing after the other.
 * S3 compares bytes, and keyboards write "é" as one character, whereas macOS names files with a letter and an accent.
 */
export async function inEverySpelling<T>(
  prefix: string,
  position: string | undefined,
  fetchPage: (spelling: string, after: string | undefined) => Promise<Page<T>>,
): Promise<Page<T>> {
  const spellings = [...new Set([prefix, prefix.normalize("NFC"), prefix.normalize("NFD")])];
  const [first, after]: [number, string?] = position ? JSON.parse(position) : [0];
  const items: T[] = [];
  for (const [index, spelling] of [...spellings.entries()].slice(first)) {
    try {
      const page = await fetchPage(spelling, index === first ? after : undefined);
      items.push(...page.items);
      if (page.next) return { items, next: JSON.stringify([index, page.next]) };
    } catch (error) {
      // A policy may allow only the typed spelling.
      if (index === 0 || !isRefusal(error, "AccessDenied")) throw error;
    }
  }
  return { items, next: null };
}
