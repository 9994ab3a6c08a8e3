// PLACEHOLDER
export default function Profiles() {
  return null;
}
