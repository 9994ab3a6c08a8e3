import { Checkbox } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { nullIf } from "../api/queries";
import { shell } from "../ui/Command";
import { act } from "../ui/notices";
import { currentLinks, linksInto, revokeLink } from "./links";
import { t } from "./texts";

/** A link opens whatever has its name, so a form that takes files from their names offers to revoke their links. */
export function useRevocation(bucket: string, leaving: { key: string; folder: boolean }[]) {
  const { data = [], isPending } = useQuery(currentLinks(bucket));
  const [wanted, setWanted] = useState(true);
  const links = linksInto(data, leaving);
  const chosen = wanted ? links : [];
  const revoke = async () => {
    for (const { id } of chosen) await revokeLink(bucket, id).catch(nullIf("NoSuchLink"));
  };
  return {
    isPending,
    field: links.length > 0 && (
      <Checkbox
        label={t.revokeAlso(links.length)}
        description={t.revokeAlsoHint}
        checked={wanted}
        onChange={() => setWanted(!wanted)}
      />
    ),
    commands: chosen.map(({ id }) => shell("coffer admin delivery revoke", bucket, id)),
    /** Takes the outcome of the work. If a part of it has failed, the links stay. */
    finish: (whole: boolean) => {
      if (whole && chosen.length > 0) void act(revoke, t.revoked(chosen.length));
    },
  };
}
