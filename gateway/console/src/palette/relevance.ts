import type { Entry } from "./entries";
import { t } from "./texts";
import { en } from "./texts/en";

const HYPHENS = /\p{Pd}/gu;

/** In lower case and without accents. Composing it again restores the Korean syllables. */
const plain = (text: string) =>
  text.normalize("NFD").replace(/\p{M}/gu, "").normalize("NFC").toLowerCase().replaceAll("ß", "ss");

/** "E-mail" is also written "email" and "e mail". */
const spellings = (text: string) => ["", " "].map((hyphen) => plain(text).replace(HYPHENS, hyphen));

const FILLERS = plain(`${t.fillers} ${en.fillers}`).split(" ");

function relevanceOf({ title, words = "" }: Entry, typed: string): number {
  const names = spellings(title);
  const others = ` ${spellings(words).join(" ")}`;
  const all = typed.split(/\s+/);
  const telling = all.filter((word) => !FILLERS.includes(word));
  const parts = telling.length > 0 ? telling : all;
  const inTitle = (word: string) => names.some((name) => name.includes(word));
  if (!parts.every((word) => inTitle(word) || others.includes(` ${word}`))) return 0;
  const matches = [
    parts.every(inTitle),
    inTitle(typed),
    names.some((name) => name.startsWith(typed)),
    names.includes(typed),
  ];
  return 1 + matches.filter(Boolean).length;
}

/**
 * Zero for an entry that lacks one of the typed words. A title counts more than the other words for a page.
 * Hyphens and accents only decide between names that differ in nothing else.
 */
export function relevance(entry: Entry, typed: string): number {
  const exact = entry.title.toLowerCase() === typed.toLowerCase();
  return Math.max(...spellings(typed).map((spelling) => relevanceOf(entry, spelling))) + Number(exact);
}
