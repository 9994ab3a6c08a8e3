// PLACEHOLDER
export default function Sharing() {
  return null;
}
