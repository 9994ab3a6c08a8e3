import { Alert } from "@mantine/core";
import { TriangleAlert } from "lucide-react";
import type { Schema } from "../api/admin";
import { t } from "./texts";

/** Names the nodes whose records are missing from a list. */
export function Omissions({ omissions }: { omissions: Schema["Omission"][] }) {
  const sentences = new Set(omissions.map(({ node, reason }) => t.omissions[reason](node || t.aNode)));
  if (sentences.size === 0) return null;
  return (
    <Alert color="yellow" icon={<TriangleAlert />} title={t.incomplete} className="wraps">
      {[...sentences].join(" ")}
    </Alert>
  );
}
