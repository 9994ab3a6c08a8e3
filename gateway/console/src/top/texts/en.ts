export const en = {
  title: "Top",
  about: "The busiest senders, buckets and disks of the last minute, at all gateways.",
  rankBy: "Rank by",
  figures: { requests: "Requests", bytes: "Bytes", errors: "Errors", latency: "Latency" },
  rankings: {
    keys: { title: "Access keys", name: "Key" },
    addresses: { title: "Addresses", name: "Address" },
    buckets: { title: "Buckets", name: "Bucket" },
    disks: { title: "Disks", name: "Disk" },
  },
  account: "Account",
  lastError: "Last error",
  empty: "No requests in the last minute",
  emptyText: "A request counts when it ends.",
};
