// PLACEHOLDER
export default function Tenants() {
  return null;
}
