import { Checkbox, Input, SimpleGrid, Stack, Text } from "@mantine/core";
import { useState } from "react";
import { isRefusal } from "../api/http";
import { type Condition, isStale, NONE, type Revised, replacing } from "../api/revisions";
import { FormDialog, type FormProps } from "./Dialog";
import { JsonEditor } from "./JsonEditor";
import { common } from "./texts";

interface Props<T> extends Omit<FormProps, "onSubmit"> {
  /** The revision of the document with which the form began, or `NONE` if it creates one. */
  revision: string | undefined;
  /** The name of a new document, while the person can still change it. */
  subject?: string;
  /** Reads the document as it is stored now. */
  read: () => Promise<Revised<T | undefined>>;
  /** Gives the stored document the shape of `mine`. */
  show?: (stored: T) => unknown;
  /** The form's document, without secrets. */
  mine: unknown;
  /** Sends the form with the condition. After a refusal, it also gets the document that it now replaces. */
  onSubmit: (condition: Condition, stored?: T) => Promise<unknown>;
}

interface Conflict<T> extends Revised<T | undefined> {
  subject: string | undefined;
  accepted: boolean;
}

const nothingIfMissing = (error: unknown) =>
  isRefusal(error) && error.status === 404 ? { document: undefined, revision: NONE } : Promise.reject(error);

/**
 * A form that saves a whole document. If the server has another revision than the person saw, it refuses the form.
 * The dialog then shows both documents, and sends the form again only with the person's consent.
 */
export function RevisedDialog<T>(props: Props<T>) {
  const { revision, subject, read, show = (stored) => stored, mine, onSubmit, children, ...form } = props;
  const [found, setFound] = useState<Conflict<T>>();
  const conflict = found?.subject === subject ? found : undefined;
  const save = async () => {
    const expected = conflict ? conflict.revision : revision;
    // A setting that was empty has changed, whereas a name is taken.
    const refusal = subject === undefined ? common.changedMeanwhile : undefined;
    try {
      await replacing(expected, (condition) => onSubmit(condition, conflict?.document), refusal);
    } catch (error) {
      if (isStale(error)) setFound({ ...(await read().catch(nothingIfMissing)), subject, accepted: false });
      throw error;
    }
  };
  return (
    <FormDialog
      {...form}
      size={conflict && typeof form.size !== "number" ? "xl" : form.size}
      disabled={form.disabled || conflict?.accepted === false}
      onSubmit={save}
    >
      {children}
      {conflict && (
        <>
          <SimpleGrid cols={{ base: 1, sm: 2 }}>
            <Version label={common.storedNow} document={conflict.document && show(conflict.document)} />
            <Version label={common.yourVersion} document={mine} />
          </SimpleGrid>
          <Checkbox
            label={common.replaceStored}
            checked={conflict.accepted}
            onChange={() => setFound({ ...conflict, accepted: !conflict.accepted })}
          />
        </>
      )}
    </FormDialog>
  );
}

function Version({ label, document }: { label: string; document: unknown }) {
  return (
    <Stack gap={6} miw={0}>
      <Input.Label labelElement="div">{label}</Input.Label>
      {document === undefined ? (
        <Text c="dimmed">{common.nothingStored}</Text>
      ) : (
        <JsonEditor label={label} value={typeof document === "string" ? document : JSON.stringify(document, null, 2)} />
      )}
    </Stack>
  );
}
