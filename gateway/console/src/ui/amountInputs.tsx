import { TextInput, type TextInputProps } from "@mantine/core";
import { useState } from "react";
import { exactSize, parseCount, parseSize } from "../language/amounts";
import { common } from "./texts";

interface Props extends Omit<TextInputProps, "value" | "onChange"> {
  /** Undefined while the field is empty. */
  value: number | undefined;
  onChange: (value: number | undefined) => void;
}

interface Notation {
  /** Returns NaN for a text that it does not understand. */
  read: (text: string) => number;
  write: (value: number) => string;
  remedy: string;
}

/** Keeps every typed character. A text that it cannot read leaves the value as it is, and keeps the form from being sent. */
function AmountInput({ value, onChange, read, write, remedy, ...rest }: Props & Notation) {
  const [typed, setTyped] = useState<{ text: string; value: number; wrong: boolean }>();
  // Some forms store an empty field as 0, and the value may also change elsewhere.
  const current = typed?.value === (value ?? 0) ? typed : undefined;
  const error = current?.wrong ? remedy : "";
  const type = (text: string) => {
    const amount = text.trim() === "" ? undefined : read(text.trim());
    const wrong = amount !== undefined && !Number.isSafeInteger(amount);
    setTyped({ text, value: (wrong ? value : amount) ?? 0, wrong });
    if (!wrong) onChange(amount);
  };
  return (
    <TextInput
      {...rest}
      ref={(input) => input?.setCustomValidity(error)}
      error={error}
      value={current?.text ?? (value === undefined ? "" : write(value))}
      onChange={(event) => type(event.target.value)}
    />
  );
}

/** A whole number. */
export function CountInput(props: Props) {
  return <AmountInput {...props} inputMode="numeric" read={parseCount} write={String} remedy={common.notWhole} />;
}

/** A number of bytes, which is typed with a unit. */
export function SizeInput(props: Props) {
  return <AmountInput {...props} read={parseSize} write={exactSize} remedy={common.notSize} />;
}
