import { exactSize, parseBandwidth, parseCount, parseSize } from "../language/amounts";
import { locale } from "../language/catalogue";
import { durationInWords, parseDuration } from "../language/durations";
import { bytes, count } from "../language/format";
import { type FieldProps, type Notation, ReadingInput } from "./ReadingInput";
import { common } from "./texts";

type Props = FieldProps<number | undefined>;

/** Adapts a reader that returns NaN for a wrong text. */
export const reading = (parse: (text: string) => number) => (text: string) => {
  const amount = parse(text.trim());
  return Number.isNaN(amount) ? undefined : amount;
};

export const COUNT: Notation<number> = {
  kind: "count",
  read: reading((text) => parseCount(text, locale)),
  write: String,
  explain: (value) => count(value),
  remedy: common.notWhole,
};

export const SIZE: Notation<number> = {
  kind: "size",
  read: reading(parseSize),
  write: exactSize,
  explain: (value) => `${common.exactBytes(value)}${value < 1024 ? "" : ` (${bytes(value)})`}`,
  remedy: common.notSize,
};

export const BANDWIDTH: Notation<number> = {
  kind: "bandwidth",
  read: reading(parseBandwidth),
  write: (value) => `${exactSize(value)}/s`,
  explain: (value) => `${common.exactBytes(value)}/s (${bytes(value)}/s)`,
  remedy: common.notBandwidth,
};

export const DURATION: Notation<number> = {
  kind: "duration",
  read: reading((text) => parseDuration(text, locale)),
  write: (seconds) => durationInWords(seconds, locale),
  explain: (seconds) => durationInWords(seconds, locale),
  remedy: common.notDuration,
};

/** A whole number. */
export const CountInput = (props: Props) => <ReadingInput inputMode="numeric" {...props} notation={COUNT} />;

/** A number of bytes, which is typed with a unit. */
export const SizeInput = (props: Props) => <ReadingInput {...props} notation={SIZE} />;

/** A number of bytes a second. */
export const BandwidthInput = (props: Props) => <ReadingInput {...props} notation={BANDWIDTH} />;

/** A number of seconds, which is typed with a unit. `durationArgument` writes it for the server. */
export const DurationInput = (props: Props) => <ReadingInput {...props} notation={DURATION} />;
