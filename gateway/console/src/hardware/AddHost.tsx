import { Autocomplete, Group, NativeSelect, Text, TextInput } from "@mantine/core";
import { useState } from "react";
import { admin, answer, type Schema, useAdmin } from "../api/admin";
import { exactTime } from "../language/format";
import { Snippet, shell } from "../ui/Command";
import { Dialog, FormDialog } from "../ui/Dialog";
import { NamesInput } from "../ui/nameInputs";
import { common } from "../ui/texts";
import { useForm } from "../ui/useForm";
import { State } from "../ui/values";
import { LIVE, type Node, useInventory } from "./inventory";
import { freeName, type Newcomer, ROLES, saveTokenCommand, startCommands } from "./joining";
import { t } from "./texts";

/** The rule of `node.location`. */
const LOCATION = "[\\w.\\-]{1,63}(/[\\w.\\-]{1,63}){2}";

const KINDS = [{ value: "host", label: t.allRoles }, ...ROLES.map((value) => ({ value, label: t.onlyRole(value) }))];

export function AddHost({ nodes, onClose }: { nodes: Node[]; onClose: () => void }) {
  const [token, setToken] = useState<Schema["CreatedToken"]>();
  const form = useForm<Newcomer>({ role: "host", name: "", location: "", host: "", disks: "" });
  const { role, name } = form.values;
  const whole = role === "host";
  const taken = !whole && nodes.some((node) => node.name === name);
  if (token) return <Joining token={token} newcomer={form.values} nodes={nodes} onClose={onClose} />;
  return (
    <FormDialog
      title={t.addHost}
      size="lg"
      submit={whole ? t.createJoinLine : t.createToken}
      disabled={taken}
      onClose={onClose}
      onDone={() => {}}
      command={shell("coffer admin token create --role", role, "--bare")}
      onSubmit={async () => setToken(await answer(admin.POST("/v1/tokens", { body: { role } })))}
    >
      <NativeSelect
        label={t.host.processes}
        data-autofocus
        data={KINDS}
        value={role}
        onChange={({ target }) => form.set({ role: target.value, name: freeName(target.value, nodes) })}
      />
      {whole ? (
        <Text>{t.addHostText}</Text>
      ) : (
        <>
          <TextInput label={common.name} required error={taken && t.nameTaken} {...form.text("name")} />
          <Autocomplete
            label={t.location}
            description={t.locationHint}
            placeholder="site-1/rack-1/host-4"
            required
            pattern={LOCATION}
            limit={8}
            data={[...new Set(nodes.map((node) => node.location).filter(Boolean))]}
            {...form.value("location")}
          />
          <TextInput label={t.hostName} description={t.hostNameHint} required {...form.text("host")} />
        </>
      )}
      {role === "dataserver" && (
        <NamesInput label={t.disks} description={t.disksHint} required {...form.value("disks")} />
      )}
    </FormDialog>
  );
}

interface JoiningProps {
  token: Schema["CreatedToken"];
  newcomer: Newcomer;
  nodes: Node[];
  onClose: () => void;
}

function Joining({ token, newcomer, nodes, onClose }: JoiningProps) {
  const tokens = useAdmin("get", "/v1/tokens", {}, LIVE).data?.items;
  const state = tokens?.find((each) => each.id === token.id)?.state;
  // A node uses its token before it opens its disks and ports, which may still fail.
  const isNew = (node: Node) => node.state === "UP" && !nodes.some((known) => known.nodeId === node.nodeId);
  const joined = useInventory().data?.hosts.filter((host) => host.state === "UP" && host.nodes.some(isNew));
  return (
    <Dialog title={t.addHost} size="lg" onClose={onClose}>
      {token.joinLine ? (
        <>
          <Text>{t.joinLineStep(exactTime(token.expires))}</Text>
          <Snippet label={t.joinLine} text={token.joinLine} />
        </>
      ) : (
        <ol className="hardware-steps">
          <li>{t.installStep}</li>
          <li>
            {t.tokenStep(exactTime(token.expires))}
            <Snippet label={common.asCommand} text={saveTokenCommand(newcomer.role)} />
            <Snippet label={t.token} text={token.token} />
          </li>
          <li>
            {t.startStep}
            <Snippet label={t.withSystemd} text={startCommands(newcomer, nodes)} />
          </li>
        </ol>
      )}
      <Group role="status">
        {joined?.length ? (
          <State tone="good">{t.joined(joined.map((host) => host.name).join(", "))}</State>
        ) : (
          <State tone={state === "EXPIRED" ? "bad" : "neutral"}>
            {state === "EXPIRED" ? t.tokenExpired : t.waitingForHost}
          </State>
        )}
      </Group>
    </Dialog>
  );
}
