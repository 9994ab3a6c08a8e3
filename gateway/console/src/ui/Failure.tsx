import { Alert, Anchor, Button, Group, Stack, Text } from "@mantine/core";
import { CircleAlert } from "lucide-react";
import { lazy, Suspense, useState } from "react";
import { BrokenResponse, isRefusal, type Permission } from "../api/http";
import { sentence } from "../language/format";
import { Prose } from "./Prose";
import { common } from "./texts";

const Denial = lazy(() => import("../people/Denial"));
const Waiting = lazy(() => import("../security/Waiting"));

/** The headings of the common refusals, by their codes. The first match counts. */
const HEADINGS: [RegExp, string][] = [
  [/^(NoSuchBucket|BucketDeleted)$/, common.refusals.noBucket],
  [/^NoSuch(Key|Version)$/, common.refusals.noFile],
  [/^NoSuch|NotFound/, common.refusals.notFound],
  [/^(AccessDenied|Forbidden)$/, common.refusals.denied],
  [/^(QuotaExceeded|NoRoom)$/, common.refusals.quota],
  [/^InsufficientStorage$/, common.refusals.full],
  [/(Exists|Taken|OwnedByYou)$/, common.refusals.taken],
  [/^BucketNotEmpty$/, common.refusals.notEmpty],
  [/InUse$|^DeleteConflict$/, common.refusals.inUse],
  [/^(SlowDown|Throttling|TooManyTries)$/, common.refusals.slowDown],
  [/^ServiceUnavailable$/, common.refusals.unavailable],
  [/^Invalid(Argument|BucketName)$|^Malformed/, common.refusals.invalid],
];

function headingOf(error: unknown): string {
  if (!isRefusal(error)) return common.failed;
  // S3 has no code of its own for a lock.
  if (error.message.includes("protected by object lock")) return common.refusals.locked;
  // In the admin API, this code stands for an encryption key.
  if (error.code === "NoSuchKey" && !error.permission) return common.refusals.notFound;
  const known = HEADINGS.find(([codes]) => codes.test(error.code));
  return known?.[1] ?? (error.status < 500 ? common.refused : common.failed);
}

/** The cause of a failure as one sentence. */
export function causeOf(error: unknown): string {
  if (isRefusal(error)) {
    return error.code ? sentence(error.message) : common.answeredWith(error.status);
  }
  if (error instanceof BrokenResponse) return common.brokenResponse;
  if (error instanceof TypeError && /fetch|network|load failed/i.test(error.message)) return common.unreachable;
  return error instanceof Error ? error.message : String(error);
}

/** Shows why a request has failed, with its id. A denied S3 request also offers the evaluator's explanation. */
export function Failure({ error, retry }: { error: unknown; retry?: () => unknown }) {
  const [asked, setAsked] = useState(false);
  const refusal = isRefusal(error) ? error : undefined;
  if (refusal?.code === "ApprovalRequired") {
    return (
      <Suspense>
        <Waiting message={refusal.message} />
      </Suspense>
    );
  }
  const denied = refusal?.status === 403 && refusal.code !== "QuotaExceeded" ? refusal.permission : undefined;

  return (
    <Alert color="red" icon={<CircleAlert />} title={headingOf(error)}>
      <Stack gap="xs" className="wraps">
        <Text size="sm">
          <Prose>{causeOf(error)}</Prose>
        </Text>
        {denied && asked && <Explanation permission={denied} />}
        {refusal?.requestId && (
          <Text size="xs">
            {refusal.code} · {common.requestId} {refusal.requestId}
          </Text>
        )}
        <Group gap="xs" display={(denied && !asked) || retry ? undefined : "none"}>
          {denied && !asked && (
            <Button size="xs" variant="default" onClick={() => setAsked(true)}>
              {common.why}
            </Button>
          )}
          {retry && (
            <Button size="xs" variant="default" onClick={() => retry()}>
              {common.tryAgain}
            </Button>
          )}
        </Group>
      </Stack>
    </Alert>
  );
}

/** Stands in for a part of a page that the person may not see, which is no failure. */
export function Withheld({ permission }: { permission: Permission | undefined }) {
  const [asked, setAsked] = useState(false);
  return (
    <Stack gap="xs" className="wraps">
      <Text c="dimmed">
        {common.withheld}{" "}
        {permission && !asked && (
          <Anchor component="button" onClick={() => setAsked(true)}>
            {common.why}
          </Anchor>
        )}
      </Text>
      {permission && asked && <Explanation permission={permission} />}
    </Stack>
  );
}

function Explanation({ permission }: { permission: Permission }) {
  return (
    <Suspense fallback={<Text size="sm">{common.loading}</Text>}>
      <Denial permission={permission} />
    </Suspense>
  );
}
