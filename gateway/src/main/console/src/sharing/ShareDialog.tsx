// PLACEHOLDER
export function ShareDialog(_: { bucket: string; target: string; onClose: () => void }) {
  return null;
}
