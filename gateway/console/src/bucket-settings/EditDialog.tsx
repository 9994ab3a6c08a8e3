import { SimpleGrid, Stack, Text } from "@mantine/core";
import { Component, type ComponentType, type ReactNode, useMemo, useState } from "react";
import { type Condition, undoing } from "../api/revisions";
import { useBucket } from "../buckets/useBucket";
import { JsonEditor } from "../ui/JsonEditor";
import { showDone } from "../ui/notices";
import { RevisedDialog } from "../ui/RevisedDialog";
import { common } from "../ui/texts";
import { isEmpty, type Store } from "./stores";
import { t } from "./texts";

/** A form changes only the members that it shows, and passes on all others. */
export interface Fields<T> {
  value: T;
  onChange: (value: T) => void;
}

export interface Editable<T> {
  title: string;
  store: Store<T>;
  form: ComponentType<Fields<T> & { before: T }>;
}

const print = (document: object) => JSON.stringify(document, null, 2);

function parse<T>(text: string): T | undefined {
  try {
    const document = JSON.parse(text);
    return document && typeof document === "object" && !Array.isArray(document) ? document : undefined;
  } catch {
    return undefined;
  }
}

/** The setting as the page shows it. */
export interface Shown<T> {
  before: T;
  revision?: string;
}

/** A form beside its document. Both edit the same text. */
export function EditDialog<T extends object>(props: Editable<T> & Shown<T> & { onClose: () => void }) {
  const { title, store, form: Form, before, revision, onClose } = props;
  const bucket = useBucket();
  const [text, setText] = useState(() => print(before));
  const draft = useMemo(() => parse<T>(text), [text]);
  const unchanged = draft !== undefined && print(draft) === print(before);
  const takesOver = unchanged && store.hasAuthor && !isEmpty(before);
  const save = async (condition: Condition, replaced = before) => {
    if (!draft) return;
    const saved = await store.write(bucket, draft, replaced, condition);
    const undo = undoing(saved, (unchanged) => store.write(bucket, replaced, draft, unchanged));
    showDone(t.saved(title), store.reversible ? undo : undefined);
  };
  return (
    <RevisedDialog
      title={title}
      size={1040}
      submit={common.save}
      onClose={onClose}
      revision={revision}
      read={() => store.read(bucket)}
      mine={text}
      onSubmit={save}
      disabled={!draft || (unchanged && !takesOver)}
      command={store.command(bucket, draft ?? before, before)}
    >
      <SimpleGrid cols={{ base: 1, md: 2 }} spacing="lg">
        <Stack gap="sm" miw={0}>
          {draft ? (
            <Shaped text={text}>
              <Form value={draft} before={before} onChange={(changed) => setText(print(changed))} />
            </Shaped>
          ) : (
            <Text c="dimmed">{t.notJson}</Text>
          )}
        </Stack>
        <Stack gap={4} miw={0} pos="sticky" top={64} h="fit-content">
          <Text fw={500}>{t.document}</Text>
          <JsonEditor label={t.document} value={text} onChange={setText} />
        </Stack>
      </SimpleGrid>
      {takesOver && (
        <Text size="sm" c="dimmed">
          {t.takesOver}
        </Text>
      )}
    </RevisedDialog>
  );
}

interface ShapedState {
  text: string;
  failed: boolean;
}

/** A typed document can have any shape. If the form cannot show it, the editor stays usable, and the next text gets a new try. */
class Shaped extends Component<{ text: string; children: ReactNode }, ShapedState> {
  override state = { text: this.props.text, failed: false };

  static getDerivedStateFromProps({ text }: { text: string }, state: ShapedState) {
    return text === state.text ? null : { text, failed: false };
  }

  static getDerivedStateFromError() {
    return { failed: true };
  }

  override render() {
    return this.state.failed ? <Text c="dimmed">{t.unknownShape}</Text> : this.props.children;
  }
}
