import { TextInput } from "@mantine/core";
import { useState } from "react";
import { shell } from "../../ui/Command";
import { RevisedDialog } from "../../ui/RevisedDialog";
import { common } from "../../ui/texts";
import { Facts } from "../../ui/values";
import { usePast } from "../past";
import { keptHeaders, replaceAttributes } from "../store/copying";
import { type Head, head, METADATA, type Pair, type Place } from "../store/objects";
import { t } from "../texts";
import { hasRepeatedName, PairsInput } from "./PairsInput";
import { awsTarget, Part, type PartProps, Remark } from "./Part";

const EDITED_HEADERS = ["Content-Type", "Cache-Control", "Content-Disposition", "Content-Encoding"];

/** A header has one byte in each character. */
const toBytes = (text: string) => String.fromCharCode(...new TextEncoder().encode(text));
const fromBytes = (value: string) => new TextDecoder().decode(Uint8Array.from(value, (byte) => byte.charCodeAt(0)));

/** Metadata that is not plain ASCII travels as an encoded word of RFC 2047. */
function encodeWord(text: string): string {
  return /^[ -~]*$/.test(text) && !text.includes("=?") ? text : `=?UTF-8?B?${btoa(toBytes(text))}?=`;
}

function decodeWord(value: string): string {
  const encoded = /^=\?UTF-8\?B\?((?:[A-Za-z\d+/]{4})*(?:[A-Za-z\d+/]{2}==|[A-Za-z\d+/]{3}=)?)\?=$/.exec(value)?.[1];
  return encoded === undefined ? value : fromBytes(atob(encoded));
}

function metadataOf(file: Head): Pair[] {
  return Object.entries(file.attributes).flatMap(([name, value]): Pair[] =>
    name.startsWith(METADATA) ? [[name.slice(METADATA.length), decodeWord(value)]] : [],
  );
}

function contentHeadersOf(file: Head): Pair[] {
  return Object.entries(file.attributes).filter(([name]) => !name.startsWith(METADATA));
}

/** The attributes as people read them. */
function decoded(attributes: Record<string, string>) {
  const decode = (name: string, value: string) => (name.startsWith(METADATA) ? decodeWord(value) : fromBytes(value));
  return Object.fromEntries(Object.entries(attributes).map(([name, value]) => [name, decode(name, value)]));
}

export function Metadata({ place, file, open, can }: PartProps) {
  const headers = contentHeadersOf(file).filter(([name]) => name !== "content-type");
  const facts = [...headers.map(([name, value]): Pair => [name, fromBytes(value)]), ...metadataOf(file)];
  const edit = () => open((close) => <MetadataDialog place={place} file={file} onClose={close} />);
  return (
    <Part title={t.metadata} edit={!usePast() && can("s3:PutObject") && [t.editMetadata, edit]}>
      {facts.length ? <Facts facts={facts} /> : <Remark>{t.none}</Remark>}
    </Part>
  );
}

const AWS_OPTIONS: Record<string, string> = {
  "x-amz-server-side-encryption-aws-kms-key-id": "ssekms-key-id",
  "x-amz-server-side-encryption-context": "ssekms-encryption-context",
};

function MetadataDialog({ place, file, onClose }: { place: Place; file: Head; onClose: () => void }) {
  const [changed, setChanged] = useState<Record<string, string>>({});
  const [metadata, setMetadata] = useState(() => metadataOf(file));
  const typed = Object.entries(changed).map(([name, text]): Pair => [name, toBytes(text)]);
  const headers = [...new Map([...contentHeadersOf(file), ...typed])].filter(([, value]) => value);
  const attributes = Object.fromEntries([
    ...headers,
    ...metadata.map(([name, value]) => [METADATA + name, encodeWord(value)]),
  ]);
  const command = shell(
    "aws s3api copy-object --metadata-directive REPLACE",
    awsTarget(place),
    ["--copy-source", `${place.bucket}/${place.key}`],
    [...headers, ...Object.entries(keptHeaders(file, true))].map(([name, value]) => [
      `--${AWS_OPTIONS[name] ?? name.replace("x-amz-", "")}`,
      fromBytes(value),
    ]),
    ["--metadata", JSON.stringify(Object.fromEntries(metadata.map(([name, value]) => [name, encodeWord(value)])))],
  );
  return (
    <RevisedDialog
      title={t.editMetadata}
      submit={common.save}
      disabled={hasRepeatedName(metadata)}
      command={command}
      revision={file.revision}
      read={() => head(place).then((document) => ({ document, revision: document.revision }))}
      show={(stored: Head) => ({ ETag: stored.etag, ...decoded(stored.attributes) })}
      mine={{ ETag: file.etag, ...decoded(attributes) }}
      onSubmit={(condition, stored = file) => replaceAttributes(place, stored, attributes, condition)}
      onClose={onClose}
    >
      {EDITED_HEADERS.map((label, index) => {
        const name = label.toLowerCase();
        return (
          <TextInput
            key={name}
            label={label}
            data-autofocus={index === 0 || undefined}
            value={changed[name] ?? fromBytes(file.attributes[name] ?? "")}
            onChange={(event) => setChanged({ ...changed, [name]: event.target.value })}
          />
        );
      })}
      <PairsInput
        pairs={metadata}
        onChange={(pairs) => setMetadata(pairs.map(([name, value]) => [name.toLowerCase(), value]))}
        add={t.addMetadata}
        pattern="[\w!#$%&'*+.^`~\|\-]+"
      />
      <Remark>{t.metadataNote}</Remark>
    </RevisedDialog>
  );
}
