import { TextInput } from "@mantine/core";
import { useState } from "react";
import { clockChangeNote } from "./clockChange";
import { useParameter } from "./useParameter";

/** A time that is entered in the browser's zone and kept in UTC, so that an address means the same everywhere. */
export function MomentInput({ name, label, withSeconds }: { name: string; label: string; withSeconds?: boolean }) {
  const [time, setTime] = useParameter(name);
  const at = new Date(time.includes("-") ? time : Number.NaN);
  const local =
    new Date(at.getTime() - at.getTimezoneOffset() * 60_000).toJSON()?.slice(0, withSeconds ? 19 : 16) ?? "";
  const [typed, setTyped] = useState({ over: time, text: local });
  if (typed.over !== time) setTyped({ over: time, text: local });
  return (
    <TextInput
      type="datetime-local"
      label={label}
      description={clockChangeNote(typed.text, at)}
      step={withSeconds ? 1 : undefined}
      max="9999-12-31T23:59"
      value={typed.text}
      onChange={({ target }) => {
        const utc = new Date(target.value).toJSON() ?? "";
        setTyped({ over: time, text: target.value });
        setTime(utc);
      }}
    />
  );
}
