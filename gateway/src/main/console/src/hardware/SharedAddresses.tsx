import { Title } from "@mantine/core";
import { useAdmin } from "../api/admin";
import { DataTable } from "../ui/DataTable";
import { Name } from "../ui/values";
import { LIVE } from "./inventory";
import { t } from "./texts";

/** Appears only in a cluster that has shared addresses. */
export function SharedAddresses() {
  const shared = useAdmin("get", "/v1/shared-addresses", {}, LIVE).data;
  if (!shared?.addresses.length) {
    return null;
  }
  return (
    <>
      <Title order={2}>{shared.name ? `${t.sharedAddresses}: ${shared.name}` : t.sharedAddresses}</Title>
      <DataTable
        label={t.sharedAddresses}
        rows={{ items: shared.addresses, error: null, retry: () => {} }}
        rowKey={(one) => one.address}
        empty={null}
        columns={[
          { title: t.address, cell: (one) => <Name>{one.address}</Name> },
          { title: t.addressHolder, cell: (one) => <Name>{one.holders.join(", ") || t.noAddressHolder}</Name> },
          { title: t.addressCandidates, wideOnly: true, cell: (one) => <Name>{one.candidates.join(", ")}</Name> },
        ]}
      />
    </>
  );
}
