import type { en } from "./en";

export const ko: typeof en = {
  destinations: "알람 메시지",
  destinationsText: "경보가 시작되고 끝날 때 이 대상으로 메시지를 보냅니다.",
  noDestinations: "설정된 대상이 없어 아무도 경보를 받지 못합니다.",
  sendTest: "테스트 메시지 보내기",
  testSent: "테스트 메시지를 보냈습니다.",
  destination: "대상",
  node: "노드",
  lastSent: "마지막 메시지",
  failure: "오류",
  levels: "로그 수준",
  levelsText: "변경은 제한된 시간 동안 적용되며, 이후 설정된 수준으로 돌아갑니다.",
  noLevels: "변경된 수준 없음",
  noLevelsText: "모든 노드가 설정된 수준으로 기록합니다.",
  changeLevel: "수준 변경",
  change: "변경",
  resetLevels: "모두 초기화",
  levelsReset: "설정된 수준이 다시 적용됩니다.",
  notOnAll: (nodes: string) => `다음 노드가 변경을 확인하지 않았습니다: ${nodes}. 노드가 응답하면 다시 시도하세요.`,
  logger: "로거",
  level: "수준",
  until: "종료 시각",
  allNodes: "모든 노드",
  duration: "기간",
  prometheus: "Prometheus 및 Grafana",
  prometheusText:
    "호스트에서 이 명령을 실행하세요. 메트릭만 읽을 수 있는 토큰이 포함된 스크레이프 설정과 경보 규칙, 대시보드를 파일로 저장합니다. 파일은 지정한 디렉터리에 생성됩니다.",
  bundle: "지원 번들",
  bundleText:
    "클러스터 상태와 각 노드의 설정, 로그, 스레드, 메트릭을 담은 ZIP 파일입니다. 비밀 정보는 없지만 로그에 계정, 버킷, 객체 이름이 포함될 수 있습니다.",
  download: "다운로드",
};
