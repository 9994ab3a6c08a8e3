export const en = {
  title: "Master keys",
  about: "These keys encrypt stored objects, and never leave the store. A bucket chooses its key in its settings.",
  none: "No master keys",
  noneText: "A separate key lets you limit or block access to all objects that use it.",
  create: "Create master key",
  nameHint: "Clients name the key as alias/NAME. Keys cannot be deleted.",
  description: "Description",
  account: "Account",
  accountHint: "The owner of the key. The default is your account.",
  accounts: "Accounts",
  accountsHint: "Separated by commas. The owner can always use the key.",
  users: "Usable by",
  versions: "Versions in use",
  state: "State",
  enabled: "Enabled",
  disabled: "Disabled",
  rewrapping: "Updating",
  stopped: (key: string, reason: string) => `The old versions of ${key} were not retired: ${reason}`,
  rotate: "Rotate",
  rotateText: "The key gets a new version, which new objects use. Existing objects stay readable.",
  rewrap: "Retire old versions",
  rewrapText:
    "Existing objects change to the newest version of the key in the background. Their content is not rewritten, and they stay readable.",
  share: "Share",
  shareText:
    "Reading an object needs access to its bucket and to its key. An account that you remove can no longer read the objects with this key, even its own.",
  disable: "Disable",
  disableText:
    "All objects with this key become unreadable within a second, and uploads with it fail. Nothing is deleted: enabling the key makes them readable again.",
  enable: "Enable",
  enableText: "The objects with this key can be read and written again.",
  readOnly: "Keys cannot be created here",
  readOnlyText:
    "Open the console of a gateway, not that of a metaserver. An upgraded cluster also needs its upgrade finished.",
  earlierRootKey: "Some keys still depend on another encryption key",
  earlierRootKeyText:
    "Keep that encryption key for now. The store rewraps these keys by itself when every gateway has the new one and no upgrade is unfinished.",
  scopes: {
    "": "Chosen accounts",
    "every-account": "Every account",
    anybody: "Anyone",
  },
  builtIn: {
    "alias/coffer/sse-s3": "Built in, for standard encryption",
    "alias/coffer/converted": "Built in, for objects that earlier releases stored unencrypted",
    "alias/aws/s3": "Built in, for SSE-KMS without a named key",
  } as Record<string, string>,
};
