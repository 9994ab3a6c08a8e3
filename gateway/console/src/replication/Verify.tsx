import { Checkbox, Text } from "@mantine/core";
import { useState } from "react";
import { admin, answer, type Schema } from "../api/admin";
import { bytes, count } from "../language/format";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { Facts } from "../ui/values";
import { ofBucket, useIsOpen, Version } from "./parts";
import { t } from "./texts";

/** Further findings are only counted. */
const MAX_FINDINGS = 100;

interface Sums {
  equal: number;
  bytes: number;
  /** The number of each kind of finding. */
  found: Record<string, number>;
  findings: Schema["ComparedVersion"][];
  complete: boolean;
}

const NOTHING: Sums = { equal: 0, bytes: 0, found: {}, findings: [], complete: false };

function plus(sums: Sums, page: Schema["ComparedPage"]): Sums {
  const found = { ...sums.found };
  for (const { finding } of page.findings) found[finding] = (found[finding] ?? 0) + 1;
  return {
    equal: sums.equal + page.equal,
    bytes: sums.bytes + page.bytes,
    found,
    findings: [...sums.findings, ...page.findings].slice(0, MAX_FINDINGS),
    complete: !page.next,
  };
}

function verdictOf({ complete, equal, found }: Sums): string {
  if (!complete) return t.incomplete;
  if (found.different) return t.sidesDiffer;
  if (found.waiting) return t.stillWaiting;
  return equal || found.archived ? t.allArrived : t.nothingCompared;
}

/** Compares a bucket with its destination page by page, for as long as the dialog is open. */
export function Verify({ of, onClose }: { of: Schema["ListedReplication"]; onClose: () => void }) {
  const { bucket, destination } = of;
  const [content, setContent] = useState(false);
  const [sums, setSums] = useState<Sums>();
  const isOpen = useIsOpen();
  const compare = async () => {
    let sum = NOTHING;
    let after = "";
    setSums(sum);
    while (!sum.complete && isOpen()) {
      const body = { destination, content, after };
      const page = await answer(admin.POST("/v1/buckets/{bucket}/replication/verify", { ...ofBucket(bucket), body }));
      sum = plus(sum, page);
      after = page.next;
      setSums(sum);
    }
  };
  return (
    <FormDialog
      title={`${t.verify}: ${bucket} → ${destination}`}
      size="lg"
      submit={t.verify}
      onClose={onClose}
      stoppable
      onDone={() => undefined}
      onSubmit={compare}
      command={shell("coffer admin replication verify", bucket, destination, content && "--content")}
    >
      <Text size="sm">{t.verifyText}</Text>
      <Checkbox label={t.content} checked={content} onChange={(event) => setContent(event.target.checked)} />
      {sums && <Outcome sums={sums} />}
    </FormDialog>
  );
}

function Outcome({ sums }: { sums: Sums }) {
  const all = Object.values(sums.found).reduce((sum, more) => sum + more, 0);
  return (
    <>
      <Text fw={600} role="status">
        {verdictOf(sums)}
      </Text>
      <Facts
        facts={[
          [t.equal, count(sums.equal)],
          ...Object.entries(t.findings)
            .filter(([kind]) => kind !== "archived" || sums.found.archived)
            .map(([kind, label]): [string, string] => [label, count(sums.found[kind] ?? 0)]),
          sums.bytes > 0 && [t.equalBytes, bytes(sums.bytes)],
        ]}
      />
      {all > MAX_FINDINGS && <Text size="sm">{t.firstFindings(MAX_FINDINGS)}</Text>}
      {sums.findings.map((one) => (
        <Version key={`${one.finding} ${one.versionId} ${one.key}`} of={one}>
          {[t.findings[one.finding] ?? one.finding, one.detail].filter(Boolean).join(": ")}
        </Version>
      ))}
    </>
  );
}
