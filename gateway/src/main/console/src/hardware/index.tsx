// PLACEHOLDER
export default function Hardware() {
  return null;
}
