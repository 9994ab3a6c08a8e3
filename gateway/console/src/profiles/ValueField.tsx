import { NativeSelect, TextInput } from "@mantine/core";
import { COUNT, CountInput } from "../ui/amountInputs";
import { NamesInput } from "../ui/nameInputs";
import { Prose } from "../ui/Prose";
import { DayInput } from "../ui/timeInputs";
import type { Setting } from "./level";
import { t } from "./texts";

interface Props {
  label: string;
  setting: Setting;
  value: string;
  onChange: (value: string) => void;
}

/** The value of a setting. The server describes its values as a list of words, as a range of numbers, or in prose. */
export function ValueField({ label, setting: { values, meaning }, value, onChange }: Props) {
  const shared = { label, description: <Prose>{meaning}</Prose>, "data-autofocus": true };
  const typed = { ...shared, value, onChange: (event: { target: { value: string } }) => onChange(event.target.value) };
  if (/^[\w-]+(, [\w-]+)+$/.test(values)) return <NativeSelect {...typed} data={values.split(", ")} />;
  if (values.startsWith("a day")) return <DayInput {...shared} value={value} onChange={onChange} />;
  if (values === "a list") return <NamesInput {...shared} value={value.replaceAll(", ", ",")} onChange={onChange} />;
  const [, least, most] = /^(\d+) (?:to (\d+)|or more)$/.exec(values) ?? [];
  if (least === undefined) return <TextInput {...typed} placeholder={values} />;
  const number = COUNT.read(value);
  const outside = number !== undefined && (number < Number(least) || number > Number(most));
  return (
    <CountInput
      {...shared}
      required
      placeholder={values}
      error={outside && t.outOfRange(values)}
      value={number}
      onChange={(changed) => onChange(String(changed ?? ""))}
    />
  );
}
