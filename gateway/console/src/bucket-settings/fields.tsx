import {
  ActionIcon,
  Alert,
  Button,
  Checkbox,
  Group,
  NativeSelect,
  Paper,
  Radio,
  Stack,
  Text,
  TextInput,
  UnstyledButton,
} from "@mantine/core";
import { ChevronDown, ChevronRight, Plus, Trash2, TriangleAlert } from "lucide-react";
import { type MouseEventHandler, type ReactNode, useState } from "react";
import { useBucket, withoutTenant } from "../buckets/useBucket";
import { ifReadable } from "../ui/ifReadable";
import { KeyInput } from "../ui/nameInputs";
import { common } from "../ui/texts";
import type { Fields } from "./EditDialog";
import { t } from "./texts";

interface Labelled {
  label: string;
  description?: string;
  required?: boolean;
  placeholder?: string;
  disabled?: boolean;
}

/** An empty field omits its member from the document. */
export function TextField({ value, onChange, ...rest }: Labelled & Fields<string | undefined>) {
  return <TextInput {...rest} value={value ?? ""} onChange={(event) => onChange(event.target.value || undefined)} />;
}

/** A key or a prefix in the page's bucket, or in another. An empty field omits its member from the document. */
export function KeyField({
  bucket,
  value = "",
  onChange,
  ...rest
}: Labelled & Fields<string | undefined> & { bucket?: string }) {
  const own = withoutTenant(useBucket());
  return <KeyInput {...rest} bucket={bucket || own} value={value} onChange={(key) => onChange(key || undefined)} />;
}

export function FlagField({
  value,
  onChange,
  ...rest
}: Labelled & { value?: boolean; onChange: (on: boolean) => void }) {
  return <Checkbox {...rest} checked={value ?? false} onChange={(event) => onChange(event.target.checked)} />;
}

/** @param choices the labels by their values */
export function SelectField({
  choices,
  value,
  onChange,
  ...rest
}: Labelled & Fields<string> & { choices: Record<string, string> }) {
  const data = Object.entries(choices).map(([value, label]) => ({ value, label }));
  return <NativeSelect {...rest} data={data} value={value} onChange={(event) => onChange(event.target.value)} />;
}

type Choice = [value: string, label: string, description?: string];

export function ChoiceField({ label, choices, value, onChange }: Labelled & Fields<string> & { choices: Choice[] }) {
  return (
    <Radio.Group label={label} value={value} onChange={onChange}>
      <Stack gap="xs" mt={6}>
        {choices.map(([value, label, description]) => (
          <Radio key={value} value={value} label={label} description={description} />
        ))}
      </Stack>
    </Radio.Group>
  );
}

export function Warning({ children }: { children: ReactNode }) {
  return (
    <Alert color="yellow" icon={<TriangleAlert />}>
      {children}
    </Alert>
  );
}

export function AddButton(props: {
  onClick: MouseEventHandler<HTMLButtonElement>;
  disabled?: boolean;
  children: string;
}) {
  return <Button variant="default" size="xs" leftSection={<Plus />} w="fit-content" {...props} />;
}

export function RemoveButton({ name, onClick }: { name: string; onClick: () => void }) {
  return (
    <ActionIcon variant="subtle" color="gray" aria-label={`${common.remove}: ${name}`} onClick={onClick}>
      <Trash2 />
    </ActionIcon>
  );
}

interface RuleListProps<T> extends Fields<T[]> {
  /** Without it, no rule can be added here. */
  fresh?: () => T;
  summary: (rule: T) => string;
  /** Without it, rules can only be removed. */
  form?: (fields: Fields<T>) => ReactNode;
}

/** Rules of which one is open at a time. */
export function RuleList<T>({ value: rules, onChange, fresh, summary, form }: RuleListProps<T>) {
  const [opened, setOpened] = useState(rules.length === 1 ? 0 : -1);
  const remove = (index: number) => {
    onChange(rules.toSpliced(index, 1));
    setOpened(-1);
  };
  // Closing a rule would drop a text that its field has refused, so both ways to do so are guarded.
  const add = (rule: T) => {
    onChange([...rules, rule]);
    setOpened(rules.length);
  };
  return (
    <>
      {[...rules.entries()].map(([position, rule]) => (
        <Paper key={position} withBorder px="sm" py={6}>
          <Group gap="xs" wrap="nowrap" justify="space-between">
            {form ? (
              <UnstyledButton
                flex={1}
                className="with-icon"
                aria-expanded={position === opened}
                onClick={ifReadable(() => setOpened(position === opened ? -1 : position))}
              >
                {position === opened ? <ChevronDown /> : <ChevronRight />}
                {summary(rule)}
              </UnstyledButton>
            ) : (
              <Text>{summary(rule)}</Text>
            )}
            <RemoveButton name={summary(rule)} onClick={() => remove(position)} />
          </Group>
          {form && position === opened && (
            <Stack gap="sm" py="xs">
              {form({ value: rule, onChange: (changed) => onChange(rules.with(position, changed)) })}
            </Stack>
          )}
        </Paper>
      ))}
      {fresh && <AddButton onClick={ifReadable(() => add(fresh()))}>{t.addRule}</AddButton>}
    </>
  );
}

const LINES_SHOWN = 5;

/** The first lines of a card's list. */
export function Lines({ lines, none }: { lines: string[]; none?: string }) {
  return (
    <Stack gap={4} className="wraps">
      {lines.length === 0 && <Text>{none}</Text>}
      {[...lines.slice(0, LINES_SHOWN).entries()].map(([position, line]) => (
        <Text key={position} lineClamp={2}>
          {line}
        </Text>
      ))}
      {lines.length > LINES_SHOWN && <Text c="dimmed">{t.andMore(lines.length - LINES_SHOWN)}</Text>}
    </Stack>
  );
}

/** Omits an object without members, or a list without items, from the document. */
export function unlessEmpty<T extends object>(value: T): T | undefined {
  return Object.values(value).some((member) => member !== undefined) ? value : undefined;
}
