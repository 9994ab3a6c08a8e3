import { keyText, parseKey, parsePlace } from "../language/paths";
import { type FieldProps, type Notation, ReadingInput } from "./ReadingInput";
import { common } from "./texts";

/** A field whose value is a text, which is empty for none. */
export function TextReadingInput({ value, onChange, ...rest }: FieldProps<string> & { notation: Notation<string> }) {
  return <ReadingInput {...rest} value={value || undefined} onChange={(read) => onChange(read ?? "")} />;
}

/** Spaces at the ends of a key are a part of it, and would be invisible. */
const explainPath = (path: string, text: string) =>
  path === text && path === path.trim() ? "" : common.readAs(path.replace(/^ | $/g, "␣"));

interface KeyProps extends FieldProps<string> {
  bucket: string;
  /** Whether a lone slash names the top of the bucket. Otherwise it is refused, because an empty prefix means every file. */
  takesTop?: boolean;
}

/** A key or a prefix in a bucket. */
export function KeyInput({ bucket, takesTop, ...rest }: KeyProps) {
  const read = (text: string) => (takesTop ? parseKey(text, bucket) : parseKey(text, bucket) || undefined);
  const remedy = common.otherBucket(bucket);
  const notation = { kind: "key", read, write: keyText, explain: explainPath, remedy, keepsSpaces: true };
  return <TextReadingInput {...rest} notation={notation} />;
}

const PLACE: Notation<string> = { kind: "place", read: parsePlace, write: String, explain: explainPath, remedy: "" };

/** A bucket, which a slash and a key or a prefix may follow. */
export const PlaceInput = (props: FieldProps<string>) => <TextReadingInput {...props} notation={PLACE} />;

const NAMES: Notation<string> = {
  kind: "names",
  read: (text) =>
    text
      .split(/[\s,;]+/)
      .filter(Boolean)
      .join(),
  write: (names) => names.replaceAll(",", ", "),
  explain: (names) => names.replaceAll(",", ", "),
  remedy: "",
};

/** A list of names that have no spaces, such as accounts or sites. The value separates them by commas. */
export const NamesInput = (props: FieldProps<string>) => <TextReadingInput {...props} notation={NAMES} />;
