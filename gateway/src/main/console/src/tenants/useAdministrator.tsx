import { Checkbox, TextInput } from "@mantine/core";
import { useState } from "react";
import { attach, create, setOperator, setPassword } from "../people/changes";
import { PasswordField } from "../people/fields";
import type { Change } from "../people/useChanges";
import { t } from "./texts";

/** The fields and the changes that create a tenant's administrator in an account. */
export function useAdministrator(account: string) {
  const [name, setName] = useState("");
  const [password, setNewPassword] = useState("");
  const [withBuckets, setWithBuckets] = useState(true);
  const user = { kind: "user", account, name: name.trim() } as const;
  const creation = create(user, "");
  const login = setPassword(user, password);
  const changes = [
    creation,
    login,
    setOperator(user, "TENANT_ADMIN"),
    withBuckets && attach(user, "AmazonS3FullAccess"),
  ];
  const fields = (isDone: (change: Change) => boolean) => (
    <>
      <TextInput
        label={t.administratorName}
        required
        data-autofocus
        value={name}
        onChange={(event) => setName(event.target.value)}
        disabled={isDone(creation)}
      />
      <PasswordField required value={password} onChange={setNewPassword} disabled={isDone(login)} />
      <Checkbox
        label={t.withBuckets}
        description={t.withBucketsEffect}
        checked={withBuckets}
        onChange={(event) => setWithBuckets(event.target.checked)}
      />
    </>
  );
  return { creation, changes, fields, done: t.administratorReady(account, user.name) };
}
