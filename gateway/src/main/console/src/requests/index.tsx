// PLACEHOLDER
export default function Requests() {
  return null;
}
