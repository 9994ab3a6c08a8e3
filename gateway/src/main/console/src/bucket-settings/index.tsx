// PLACEHOLDER
export default function BucketSettings() {
  return null;
}
