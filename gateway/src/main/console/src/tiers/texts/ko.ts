import type { en } from "./en";

export const ko: typeof en = {
  tiers: "계층화",
  tiersText:
    "스토리지 클래스는 객체를 다른 보호 정책이나 다른 S3 저장소에 보관합니다. 수명 주기 규칙이 객체를 그곳으로 옮깁니다.",
  classes: "스토리지 클래스",
  none: "스토리지 클래스 없음",
  add: "클래스 추가",
  backlog: (keys, restores) => `이동 대기 중인 키: ${keys}. 진행 중인 복원: ${restores}.`,
  nameHint: "예: COLD 또는 GLACIER.",
  kind: "종류",
  remoteTier: "다른 S3 저장소",
  policy: "보호 정책",
  place: "위치",
  placeHint: "REMOTE/BUCKET/PREFIX 형식이며, REMOTE는 원격 저장소의 이름입니다.",
  archive: "클라이언트가 객체를 읽기 전에 복원해야 함",
  reading: "읽기",
  atOnce: "즉시",
  afterRestore: "복원 후",
  stored: "저장됨",
  held: "보류됨",
  state: "상태",
  active: "활성",
  rescuing: "손실된 객체 검색 중",
  recalling: "회수 중",
  recalled: "회수됨",
  removing: "제거 중",
  recall: "회수",
  recallText:
    "이 클래스는 더 이상 객체를 받지 않으며, 객체는 버킷의 정책으로 돌아갑니다. 클러스터에 그만큼의 공간이 필요합니다.",
  resume: "재개",
  resumeText: "회수를 끝내고 클래스가 다시 객체를 받습니다.",
  takeOver: "인수",
  takeOverText:
    "이 클러스터가 계층의 소유자가 됩니다. 메타데이터 복원 후처럼 다른 클러스터가 사용하지 않을 때만 실행하세요.",
  removeText: "클래스가 비워지면 제거됩니다. 되돌릴 수 없습니다.",
};
