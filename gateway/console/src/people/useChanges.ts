import { useState } from "react";
import { type Condition, NONE, undoing } from "../api/revisions";
import { act } from "../ui/notices";
import type { Entity } from "./entity";

/** One call of the admin API, with the command that makes the same call. */
export interface Change {
  command: string;
  /** Only a call that replaces something takes a condition. */
  run: (condition?: Condition) => Promise<unknown>;
  /** The user, group, role or policy whose access it can take away. An account's root is the user without a name. */
  affects?: Entity;
  /** Takes the change back, if a form has made it and no longer shows it. */
  revert?: () => Promise<unknown>;
}

/** The properties with which a `FormDialog` makes one change. */
export const submitting = ({ command, run }: Change) => ({ command, onSubmit: () => run() });

/** The Undo of a removal. It fails if somebody has set another value since. */
export const restoring = (change: Change): Change => ({ ...change, run: undoing(NONE, change.run) });

/** Makes a change at once, and offers the opposite one as Undo. */
export const apply = (change: Change, done: string, undo?: Change) => act(change.run, done, undo?.run);

/**
 * The properties with which a `FormDialog` makes several changes in order. After a failure, it continues with the change
 * that failed, and takes back those that were removed from the form meanwhile. `isDone` tells which fields can no longer be edited.
 */
export function useChanges(wanted: (Change | false | "")[]) {
  const [done, setDone] = useState<Change[]>([]);
  const changes = wanted.filter((change) => !!change);
  const isDone = (change: Change) => done.some(({ command }) => command === change.command);
  const onSubmit = async () => {
    for (const unwanted of done.filter(
      (made) => made.revert && !changes.some(({ command }) => command === made.command),
    )) {
      await unwanted.revert?.();
      setDone((earlier) => earlier.filter((made) => made !== unwanted));
    }
    for (const change of changes.filter((each) => !isDone(each))) {
      await change.run();
      setDone((earlier) => [...earlier, change]);
    }
  };
  return { form: { command: changes.map((change) => change.command), onSubmit }, isDone };
}
