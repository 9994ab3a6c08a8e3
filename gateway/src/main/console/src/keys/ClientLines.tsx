import { Alert, Stack, Tabs, Text } from "@mantine/core";
import { TriangleAlert } from "lucide-react";
import type { Schema } from "../api/admin";
import { useSession } from "../session/useSession";
import { Snippet, shell } from "../ui/Command";
import { t } from "./texts";

export type KeyPair = Schema["CreatedKey"];
export type Target = Pick<Schema["OwnBucket"], "name" | "region">;

const PLACEHOLDER: KeyPair = { accessKey: "YOUR_ACCESS_KEY", secretKey: "YOUR_SECRET_KEY" };

/** Ready configuration for common programs. Without a key or a bucket, the lines have placeholders. */
export function ClientLines({ pair = PLACEHOLDER, bucket }: { pair?: KeyPair; bucket?: Target }) {
  const { s3Address: endpoint, regions } = useSession();
  const { accessKey, secretKey } = pair;
  const region = bucket?.region ?? regions[0];
  const name = bucket?.name ?? "YOUR_BUCKET";
  const exported = (...variables: string[]) => variables.map((variable) => shell("export", variable));
  const keys = exported(
    `AWS_ACCESS_KEY_ID=${accessKey}`,
    `AWS_SECRET_ACCESS_KEY=${secretKey}`,
    `AWS_DEFAULT_REGION=${region}`,
  );
  const programs = {
    aws: [...keys, ...exported(`AWS_ENDPOINT_URL=${endpoint}`), shell("aws s3 ls", bucket && `s3://${name}`)],
    rclone: [
      shell("rclone config create coffer s3 provider=Other", [
        `endpoint=${endpoint}`,
        `region=${region}`,
        `access_key_id=${accessKey}`,
        `secret_access_key=${secretKey}`,
      ]),
      shell("rclone lsf", `coffer:${bucket?.name ?? ""}`),
    ],
    restic: [...keys, ...exported(`RESTIC_REPOSITORY=s3:${endpoint}/${name}/restic`), "restic init"],
    // These are the names of the fields in Veeam's English wizard.
    Veeam: [
      `Service point: ${endpoint}`,
      `Region:        ${region}`,
      `Access key:    ${accessKey}`,
      `Secret key:    ${secretKey}`,
      `Bucket:        ${name}`,
    ],
  };
  return (
    <Tabs defaultValue="aws" w="100%" keepMounted={false}>
      <Tabs.List aria-label={t.program}>
        {Object.keys(programs).map((program) => (
          <Tabs.Tab key={program} value={program}>
            {program}
          </Tabs.Tab>
        ))}
      </Tabs.List>
      {Object.entries(programs).map(([program, lines]) => (
        <Tabs.Panel key={program} value={program} pt="sm">
          <Stack gap="xs">
            {program === "Veeam" && <Text c="dimmed">{t.veeam}</Text>}
            {program === "Veeam" && !endpoint.startsWith("https:") && (
              <Alert color="yellow" icon={<TriangleAlert />}>
                {t.veeamNeedsHttps}
              </Alert>
            )}
            <Snippet label={program} text={lines.join("\n")} />
          </Stack>
        </Tabs.Panel>
      ))}
    </Tabs>
  );
}
