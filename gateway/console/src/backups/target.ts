import { admin, answer, type Schema } from "../api/admin";
import { sentence } from "../language/format";
import { shell } from "../ui/Command";
import { t } from "./texts";

/** The fields of a backup location, as they are typed. */
export type Target = typeof NO_TARGET;

export const NO_TARGET = {
  location: "",
  node: "",
  encrypted: true,
  passphrase: "",
  repeated: "",
  endpoint: "",
  region: "",
  accessKey: "",
  secretKey: "",
  authorities: "",
};

export const isBucket = (target: Pick<Target, "location">) => target.location.startsWith("s3://");

export const isMistyped = (target: Target) => target.encrypted && target.passphrase !== target.repeated;

/** The passphrase is sent as a key file with that content would be. */
export function orderOf(target: Target) {
  const { location, node, endpoint, region, accessKey, secretKey, authorities } = target;
  const key = target.encrypted ? btoa(String.fromCharCode(...new TextEncoder().encode(target.passphrase))) : "";
  const access = { endpoint, region: region || "us-east-1", accessKey, secretKey, authorities };
  return { location, node, key, ...(isBucket(target) && access) };
}

/** The command takes the keys and the region of a bucket from the environment. */
export const programFor = (target: Target) =>
  isBucket(target) && target.region
    ? `AWS_REGION=${shell("", target.region).trim()} coffer admin backup`
    : "coffer admin backup";

export function argumentsOf(target: Target): string[] {
  const bucket = isBucket(target);
  return [
    target.location || "LOCATION",
    ...(target.encrypted ? ["--key-file", "/etc/coffer/backup.key"] : ["--unencrypted"]),
    ...(bucket && target.endpoint ? ["--endpoint", target.endpoint] : []),
    ...(bucket && target.authorities ? ["--ca-file", "ca.pem"] : []),
    ...(target.node ? ["--node", target.node] : []),
  ];
}

const POLL_MILLIS = 500;

/** Waits for the end of a backup, and throws its problem if it fails. */
export async function completed(begun: Schema["ListedBackup"]) {
  let backup = begun;
  while (backup.state === "RUNNING") {
    await new Promise((resolve) => setTimeout(resolve, POLL_MILLIS));
    backup = await answer(admin.GET("/v1/backup"));
    if (backup.job !== begun.job) throw new Error(t.overtaken);
  }
  if (backup.state !== "DONE") throw new Error(sentence(backup.problem));
}
