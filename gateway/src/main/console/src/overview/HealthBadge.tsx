// PLACEHOLDER
export function HealthBadge() {
  return null;
}
