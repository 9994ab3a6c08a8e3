import { Text, TextInput, type TextInputProps } from "@mantine/core";
import { useState } from "react";

export interface FieldProps<T> extends Omit<TextInputProps, "value" | "onChange" | "error"> {
  value: T;
  onChange: (value: T) => void;
  /** The form's own objection to the value, such as a limit. It keeps the form from being sent. */
  error?: string | false;
}

/** The way in which people write one kind of value. */
export interface Notation<T> {
  /** `EveryFormIT` has the samples for each kind. */
  kind: string;
  /** Returns undefined for a text that it does not understand. */
  read: (text: string) => T | undefined;
  write: (value: T) => string;
  /** Says how the text was understood. */
  explain: (value: T, text: string) => string;
  /** Says what to type instead. */
  remedy: string;
  /** Whether a text of spaces is a value. Otherwise it is none. */
  keepsSpaces?: boolean;
}

/**
 * A field that keeps every typed character, and shows below itself how it has understood them.
 * A text that it cannot read gives the value back that it had before the typing, and keeps the form from being sent. An empty field has the value undefined.
 */
export function ReadingInput<T extends string | number>(props: FieldProps<T | undefined> & { notation: Notation<T> }) {
  const { value, onChange, notation, error, ...rest } = props;
  const [typed, setTyped] = useState<{ text: string; value: T | undefined; wrong: boolean }>();
  const [focused, setFocused] = useState(false);
  const [before, setBefore] = useState(value);
  const [refused, setRefused] = useState(false);
  // The value may also change elsewhere, and some forms store an empty field as 0.
  const current = focused || (typed?.value || undefined) === (value || undefined) ? typed : undefined;
  const text = current?.text ?? (value === undefined ? "" : notation.write(value));
  const isEmpty = (typing: string) => (notation.keepsSpaces ? typing : typing.trim()) === "";
  const fault = current?.wrong ? notation.remedy : error || "";
  const understood = value === undefined || isEmpty(text) ? "" : notation.explain(value, text);
  // A half-typed value is no mistake yet.
  const marked = fault !== "" && (refused || !focused || !current?.wrong);
  const type = (next: string) => {
    const read = isEmpty(next) ? undefined : notation.read(next);
    const wrong = !isEmpty(next) && read === undefined;
    // The readable beginning of "3 weeks" must not remain as 3.
    const meant = wrong ? before : read;
    setTyped({ text: next, value: meant, wrong });
    setRefused(false);
    if (!wrong || meant !== value) onChange(meant);
  };
  return (
    <TextInput
      {...rest}
      data-kind={notation.kind}
      ref={(input) => input?.setCustomValidity(fault)}
      error={marked}
      value={text}
      onChange={(event) => type(event.target.value)}
      onFocus={() => {
        setTyped(current);
        setBefore(value);
        setFocused(true);
      }}
      onBlur={() => setFocused(false)}
      onInvalid={() => setRefused(true)}
      inputContainer={(input) => (
        <>
          {input}
          <Text
            className="understood"
            size="xs"
            c={marked ? "var(--mantine-color-error)" : "dimmed"}
            aria-live="polite"
          >
            {fault || (understood === text ? "" : understood)}
          </Text>
        </>
      )}
    />
  );
}
