import "../usage/statement.css";
import { Alert, Button, Checkbox, Group } from "@mantine/core";
import { useState } from "react";
import { useNavigate } from "react-router";
import { base } from "../api/http";
import { useBranding } from "../branding/useBranding";
import { exactSize } from "../language/amounts";
import { bytes } from "../language/format";
import { type Holder, useLimits } from "../limits/family";
import { QUOTA } from "../limits/quota";
import { useShowingSecret } from "../session/shownSecrets";
import { useSession } from "../session/useSession";
import { CopyIcon } from "../ui/Command";
import { Dialog, FormDialog, type FormProps } from "../ui/Dialog";
import { common } from "../ui/texts";
import { useForm } from "../ui/useForm";
import { Facts } from "../ui/values";
import { setPassword } from "./changes";
import type { Entity } from "./entity";
import { PasswordField, randomPassword } from "./fields";
import { Hint } from "./parts";
import { t } from "./texts";

type Login = ReturnType<typeof useFirstPassword>;

/** The fields and the change that give a new user a password. The sheet shows the quota of `holder`. */
export function useFirstPassword(user: Entity<"user">, holder: Holder, required: boolean) {
  const { values, value, flag } = useForm({ password: required ? randomPassword() : "", temporary: true });
  const fields = (disabled: boolean) => (
    <>
      <PasswordField required={required} {...value("password")} disabled={disabled} />
      {values.password && <Checkbox label={t.temporary} {...flag("temporary")} disabled={disabled} />}
    </>
  );
  return { ...values, user, holder, fields, change: setPassword(user, values.password, values.temporary) };
}

/** A form that ends with a sheet for the new user, if that has a password, and then leads to `next`. */
export function HandOver({ login, next, ...form }: Omit<FormProps, "submit"> & { login?: Login; next?: string }) {
  const navigate = useNavigate();
  const [sent, setSent] = useState<Login>();
  const [done, setDone] = useState(false);
  const leave = next ? () => navigate(next) : form.onClose;
  if (done && sent) return <Sheet {...sent} onClose={leave} />;
  const onSubmit = () => {
    setSent(login);
    return form.onSubmit();
  };
  const onDone = sent?.password ? () => setDone(true) : leave;
  return <FormDialog size="lg" submit={common.create} {...form} onSubmit={onSubmit} onDone={onDone} />;
}

function Sheet({ user, holder, password, temporary, onClose }: Login & { onClose: () => void }) {
  useShowingSecret();
  const { s3Address } = useSession();
  const title = t.accessTo(useBranding().name);
  const quota = useLimits({ family: QUOTA, holder }).data?.bytes;
  const facts: [string, string][] = [
    [t.consoleAddress, base],
    [t.s3Address, s3Address],
    [t.account, user.account],
    [t.user.one, user.name],
    [temporary ? t.firstPassword : t.password, password],
  ];
  if (typeof quota === "number")
    facts.push([QUOTA.texts.one, [...new Set([exactSize(quota), bytes(quota)])].join(" ≈ ")]);
  const steps = [t.howToSignIn, temporary && t.thenReplace, t.howToConnect].filter(Boolean).join(" ");
  const local = [base, s3Address].some((url) => /\/\/(localhost\b|127\.|\[::1])/.test(url));
  return (
    <Dialog title={t.handOverTo(user.name)} size="lg" onClose={onClose}>
      <Hint>{t.shownOnce}</Hint>
      <article className="statement sheet" tabIndex={-1} data-autofocus>
        <header>{title}</header>
        <Facts facts={facts} />
        <footer>{steps}</footer>
      </article>
      {local && <Alert color="yellow">{t.localAddress}</Alert>}
      <Group justify="flex-end" gap="xs">
        <CopyIcon text={[title, ...facts.map((fact) => fact.join(": ")), steps].join("\n")} />
        <Button variant="default" onClick={() => window.print()}>
          {t.print}
        </Button>
        <Button onClick={onClose}>{t.done}</Button>
      </Group>
    </Dialog>
  );
}
