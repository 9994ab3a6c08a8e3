const SCHEME = /^\s*(s3:\/\/|arn:aws:s3:::)/i;

/** Reads "photos/a.jpg", "/photos/a.jpg", "s3://photos/a.jpg" and the ARN as the same bucket with a key. */
export const parsePlace = (text: string) => text.replace(SCHEME, "").replace(/^\s*\/?/, "");

/**
 * Reads a key or a prefix in a bucket. One leading slash stands for the top of the bucket.
 * It returns undefined for the address of another bucket.
 */
export function parseKey(text: string, bucket: string): string | undefined {
  if (!SCHEME.test(text)) return text.replace(/^\//, "");
  const place = parsePlace(text);
  return `${place}/`.startsWith(`${bucket}/`) ? place.slice(bucket.length + 1) : undefined;
}

/** The text that {@link parseKey} reads as this key. */
export const keyText = (key: string) => (key.startsWith("/") || SCHEME.test(key) ? `/${key}` : key);
