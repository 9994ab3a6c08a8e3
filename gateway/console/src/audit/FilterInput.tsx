import { TextInput, type TextInputProps } from "@mantine/core";
import { useDebouncedCallback } from "@mantine/hooks";
import { useState } from "react";
import { common } from "../ui/texts";
import { useParameter } from "../ui/useParameter";

interface Props extends TextInputProps {
  name: string;
  /** Gives the text that is looked for. */
  read: (typed: string) => string;
}

/** A text filter that is written to the address after a pause in typing. */
export function FilterInput({ name, read, ...input }: Props) {
  const [applied, apply] = useParameter(name);
  const [typed, setTyped] = useState({ over: applied, text: applied });
  const applySoon = useDebouncedCallback(apply, 300);
  if (typed.over !== applied) {
    setTyped({ over: applied, text: applied });
  }
  const sought = read(typed.text);
  return (
    <TextInput
      {...input}
      description={sought !== typed.text.trim() && common.readAs(sought)}
      inputWrapperOrder={["label", "input", "description"]}
      value={typed.text}
      onChange={({ target }) => {
        setTyped({ over: applied, text: target.value });
        applySoon(target.value);
      }}
    />
  );
}
