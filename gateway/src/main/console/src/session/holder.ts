import { base } from "../api/http";

/** One origin can serve the consoles of several clusters under different paths. */
const KEY = `coffer-holder ${base}`;

/**
 * The person who last signed in at this console. Pages at other ports of the host can set cookies but cannot write this
 * storage, so the console accepts the cookie of no other person.
 */
export const lastHolder = {
  get: () => localStorage.getItem(KEY) ?? "none",
  set: (holder: string) => localStorage.setItem(KEY, holder),
  /** Keeps a later sign-in of another person. */
  forget: (holder: string) => localStorage.getItem(KEY) === holder && localStorage.removeItem(KEY),
};
