import type { en } from "./en";

export const ko: typeof en = {
  title: "마스터 키",
  about: "이 키는 저장된 객체를 암호화하며 저장소 밖으로 나가지 않습니다. 버킷은 설정에서 키를 선택합니다.",
  none: "마스터 키 없음",
  noneText: "별도의 키를 사용하면 그 키를 쓰는 모든 객체에 대한 접근을 제한하거나 차단할 수 있습니다.",
  create: "마스터 키 만들기",
  nameHint: "클라이언트는 alias/NAME으로 키를 지정합니다. 키는 삭제할 수 없습니다.",
  description: "설명",
  account: "계정",
  accountHint: "키의 소유자입니다. 기본값은 내 계정입니다.",
  accounts: "계정 목록",
  accountsHint: "쉼표로 구분합니다. 소유자는 항상 키를 사용할 수 있습니다.",
  users: "사용 가능 대상",
  versions: "사용 중인 버전",
  state: "상태",
  enabled: "활성",
  disabled: "비활성",
  rewrapping: "전환 중",
  stopped: (key: string, reason: string) => `${key}의 이전 버전을 폐기하지 못했습니다: ${reason}`,
  rotate: "교체",
  rotateText: "새 객체에 사용할 새 버전이 키에 추가됩니다. 기존 객체는 계속 읽을 수 있습니다.",
  rewrap: "이전 버전 폐기",
  rewrapText:
    "기존 객체가 백그라운드에서 키의 최신 버전으로 전환됩니다. 내용은 다시 쓰지 않으며 계속 읽을 수 있습니다.",
  share: "공유",
  shareText:
    "객체를 읽으려면 버킷과 키 모두에 접근할 수 있어야 합니다. 제외된 계정은 자신의 객체라도 이 키를 쓰는 객체를 읽을 수 없습니다.",
  disable: "비활성화",
  disableText:
    "이 키를 쓰는 모든 객체를 1초 안에 읽을 수 없게 되고 업로드도 실패합니다. 삭제되는 것은 없으며 키를 활성화하면 다시 읽을 수 있습니다.",
  enable: "활성화",
  enableText: "이 키를 쓰는 객체를 다시 읽고 쓸 수 있습니다.",
  readOnly: "여기에서는 키를 만들 수 없습니다",
  readOnlyText: "메타서버가 아닌 게이트웨이의 콘솔을 여세요. 진행 중인 업그레이드가 있다면 먼저 완료해야 합니다.",
  earlierRootKey: "일부 키가 아직 다른 암호화 키에 의존합니다",
  earlierRootKeyText:
    "그 암호화 키를 당분간 보관하세요. 모든 게이트웨이에 새 키가 설정되고 업그레이드가 완료되면 저장소가 이 키들을 자동으로 다시 래핑합니다.",
  scopes: {
    "": "선택한 계정",
    "every-account": "모든 계정",
    anybody: "누구나",
  },
  builtIn: {
    "alias/coffer/sse-s3": "기본 제공, 표준 암호화용",
    "alias/coffer/converted": "기본 제공, 이전 릴리스가 암호화하지 않고 저장한 객체용",
    "alias/aws/s3": "기본 제공, 키를 지정하지 않은 SSE-KMS용",
  } as Record<string, string>,
};
