// PLACEHOLDER
import type { ReactNode } from "react";

interface Props {
  bucket: string;
  prefix: string;
}

export function UploadButton(_: Props) {
  return null;
}

export function DropArea({ children }: Props & { children: ReactNode }) {
  return children;
}
