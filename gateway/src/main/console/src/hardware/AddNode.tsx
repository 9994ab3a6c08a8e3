import { Autocomplete, Group, NativeSelect, SimpleGrid, TextInput } from "@mantine/core";
import { useState } from "react";
import { admin, answer, type Schema, useAdmin } from "../api/admin";
import { exactTime } from "../language/format";
import { Snippet, shell } from "../ui/Command";
import { Dialog, FormDialog } from "../ui/Dialog";
import { common } from "../ui/texts";
import { State } from "../ui/values";
import { LIVE, type Node, useInventory } from "./inventory";
import { freeName, type Newcomer, ROLES, saveTokenCommand, startCommands } from "./joining";
import { t } from "./texts";

/** The rule of `node.location`. */
const LOCATION = "[\\w.\\-]{1,63}(/[\\w.\\-]{1,63}){2}";

export function AddNode({ nodes, onClose }: { nodes: Node[]; onClose: () => void }) {
  const [token, setToken] = useState<Schema["CreatedToken"]>();
  const [newcomer, setNewcomer] = useState<Newcomer>({
    role: "dataserver",
    name: freeName("dataserver", nodes),
    location: "",
    host: "",
    disks: "",
  });
  const { role } = newcomer;
  const change = (changes: Partial<Newcomer>) => setNewcomer({ ...newcomer, ...changes });
  if (token) return <Joining token={token} newcomer={newcomer} nodes={nodes} onClose={onClose} />;
  return (
    <FormDialog
      title={t.addNode}
      size="lg"
      submit={t.createToken}
      onClose={onClose}
      onDone={() => {}}
      command={shell("coffer admin token create --role", role)}
      onSubmit={async () => setToken(await answer(admin.POST("/v1/tokens", { body: { role } })))}
    >
      <SimpleGrid cols={{ base: 1, xs: 2 }}>
        <NativeSelect
          label={t.role}
          data-autofocus
          data={ROLES}
          value={role}
          onChange={({ target }) => change({ role: target.value, name: freeName(target.value, nodes) })}
        />
        <TextInput
          label={common.name}
          required
          value={newcomer.name}
          error={nodes.some((node) => node.name === newcomer.name) && t.nameTaken}
          onChange={({ target }) => change({ name: target.value })}
        />
      </SimpleGrid>
      <Autocomplete
        label={t.location}
        description={t.locationHint}
        placeholder="site-1/rack-1/host-4"
        required
        pattern={LOCATION}
        limit={8}
        data={[...new Set(nodes.map((node) => node.location).filter(Boolean))]}
        value={newcomer.location}
        onChange={(location) => change({ location })}
      />
      <TextInput
        label={t.hostName}
        description={t.hostNameHint}
        placeholder="store-4.example.org"
        required
        value={newcomer.host}
        onChange={({ target }) => change({ host: target.value })}
      />
      {role === "dataserver" && (
        <TextInput
          label={t.disks}
          description={t.disksHint}
          placeholder="/disks/1, /disks/2"
          required
          value={newcomer.disks}
          onChange={({ target }) => change({ disks: target.value })}
        />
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
  const joined = useInventory().data?.nodes.some((node) => node.name === newcomer.name && node.state === "UP");
  return (
    <Dialog title={t.startTitle(newcomer.name)} size="lg" onClose={onClose}>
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
      <Group role="status">
        {state === "USED" && joined ? (
          <State tone="good">{t.joined}</State>
        ) : (
          <State tone={state === "EXPIRED" ? "bad" : "neutral"}>
            {state === "EXPIRED" ? t.tokenExpired : t.waitingForNode}
          </State>
        )}
      </Group>
    </Dialog>
  );
}
