import { t } from "./texts";

/** Words the end of a maintenance from the state that the host or node is in afterwards. */
export const resumed = (name: string) => (state?: string) =>
  state === "UP" ? t.resumed(name) : state === "PARTLY_DOWN" ? t.resumedPartlyDown(name) : t.resumedDown(name);
