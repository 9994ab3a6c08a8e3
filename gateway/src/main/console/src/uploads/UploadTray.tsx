// PLACEHOLDER
export function UploadTray() {
  return null;
}
