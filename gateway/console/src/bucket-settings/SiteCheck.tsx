import { Anchor, Button, Group, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useEffect, useRef } from "react";
import { admin, answer, type Schema, useAdmin } from "../api/admin";
import { useBucket } from "../buckets/useBucket";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { Loaded } from "../ui/Loaded";
import { showDone } from "../ui/notices";
import { useDialog } from "../ui/useDialog";
import { State } from "../ui/values";
import { Lines, Warning } from "./fields";
import { t } from "./texts";

/** The server's diagnosis of a website, and its addresses. */
export function SiteCheck() {
  const bucket = useBucket();
  const { protocol, port } = new URL(useSession().s3Address);
  const check = useAdmin("get", "/v1/buckets/{bucket}/website", { params: { path: { bucket } } });
  return (
    <Loaded query={check} height={22}>
      {({ hosts, problems }) => (
        <>
          <Group gap="xs" className="wraps" display={hosts.length > 0 ? undefined : "none"}>
            {problems.length === 0 && <State tone="good">{t.siteWorks}</State>}
            {hosts.map((host) => (
              <Anchor key={host} href={`${protocol}//${host}${port && `:${port}`}/`} target="_blank" rel="noreferrer">
                {host}
              </Anchor>
            ))}
          </Group>
          {problems.map((problem) => (
            <Warning key={problem}>{problem}</Warning>
          ))}
        </>
      )}
    </Loaded>
  );
}

export function CheckTypes() {
  const bucket = useBucket();
  const [dialog, open] = useDialog();
  return (
    <>
      <Button
        variant="default"
        size="xs"
        onClick={() => open((close) => <WrongTypes bucket={bucket} onClose={close} />)}
      >
        {t.checkTypes}
      </Button>
      {dialog}
    </>
  );
}

/** The search for the preview ends here; the correction covers the whole bucket. */
const PREVIEWED = 100;

async function walk(method: "get" | "post", bucket: string, enough: number, signal?: AbortSignal) {
  const files: Schema["WrongType"][] = [];
  let after: string | undefined;
  do {
    const call = { params: { path: { bucket }, query: { after } }, signal };
    const path = "/v1/buckets/{bucket}/website/types";
    const page = await answer(method === "get" ? admin.GET(path, call) : admin.POST(path, call));
    files.push(...page.items);
    after = page.next ?? undefined;
  } while (after && files.length < enough);
  return { files, complete: !after };
}

function WrongTypes({ bucket, onClose }: { bucket: string; onClose: () => void }) {
  const found = useQuery({
    queryKey: ["wrong-types", bucket],
    queryFn: ({ signal }) => walk("get", bucket, PREVIEWED, signal),
    gcTime: 0,
  });
  const correction = useRef<AbortController>(null);
  useEffect(() => () => correction.current?.abort(), []);
  const correct = async () => {
    correction.current = new AbortController();
    const { files } = await walk("post", bucket, Number.POSITIVE_INFINITY, correction.current.signal);
    showDone(t.corrected(files.filter((file) => file.corrected).length, files.length));
  };
  return (
    <FormDialog
      title={t.checkTypes}
      size="lg"
      submit={t.correctTypes}
      disabled={!found.data?.files.length}
      onClose={onClose}
      stoppable
      onSubmit={correct}
      command={shell("coffer admin website check", bucket, "--fix-types")}
    >
      <Text c="dimmed">{t.typesText}</Text>
      <Loaded query={found} height={60}>
        {({ files, complete }) => (
          <>
            <Lines
              lines={files.map(({ key, stored, expected }) => `${key}: ${stored} → ${expected}`)}
              none={t.typesFit}
            />
            {!complete && <Text c="dimmed">{t.typesIncomplete}</Text>}
            {files.length > 0 && <Warning>{t.typesWarning}</Warning>}
          </>
        )}
      </Loaded>
    </FormDialog>
  );
}
