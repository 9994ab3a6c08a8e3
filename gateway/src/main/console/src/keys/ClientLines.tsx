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
  const { s3Address: endpoint, swiftAddress, sftpAddress, regions } = useSession();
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
    // Older versions ignore the variable, and would ask Amazon.
    aws: [
      ...keys,
      ...exported(`AWS_ENDPOINT_URL=${endpoint}`),
      shell("aws --endpoint-url", endpoint, "s3", "ls", bucket && `s3://${name}`),
    ],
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
    ...(swiftAddress && {
      Swift: [
        ...exported(`ST_AUTH=${swiftAddress}/auth/v1.0`, `ST_USER=${accessKey}`, `ST_KEY=${secretKey}`),
        shell("swift list", bucket?.name),
      ],
    }),
    ...(sftpAddress && {
      SFTP: [shell("sftp -o", `User=${accessKey}`, bucket ? `${sftpAddress}/${name}` : sftpAddress)],
    }),
    "SMB/NFS": [
      ...exported(`COFFER_ACCESS_KEY=${accessKey}`, `COFFER_SECRET_KEY=${secretKey}`),
      shell(
        "coffer share add YOUR_SHARE",
        ["--endpoint", endpoint, "--region", region, "--bucket", name],
        ["--smb-user", "YOUR_USER", "--nfs-client", "YOUR_NETWORK"],
      ),
    ],
  };
  const hints: Record<string, string> = { Veeam: t.veeam, Swift: t.swift, SFTP: t.sftp, "SMB/NFS": t.share };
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
            {hints[program] && <Text c="dimmed">{hints[program]}</Text>}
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
