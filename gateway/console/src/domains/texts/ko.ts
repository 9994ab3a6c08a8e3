import type { en } from "./en";

export const ko: typeof en = {
  domains: "도메인",
  purpose: "도메인은 버킷의 웹사이트 또는 파일과 링크를 자체 이름으로 제공합니다.",
  none: "도메인 없음",
  noneText: "도메인이 있으면 방문자가 www.example.org 같은 이름으로 버킷에 접속합니다.",
  add: "도메인 추가",
  domain: "도메인",
  domainHint: "예: www.example.org. DNS에서 이 저장소를 가리키도록 설정하세요.",
  bucket: "버킷",
  gone: (name: string) => `${name} (삭제됨)`,
  serves: "제공 내용",
  servesHint: "버킷 설정에서도 웹사이트 또는 전송을 켜세요.",
  website: "웹사이트",
  delivery: "파일과 링크",
  certificate: "인증서",
  noCertificate: "설정 안 됨",
  unknown: "알 수 없음",
  optional:
    "HTTPS에는 인증서가 필요합니다. 저장소가 인증서를 직접 발급받거나 이 이름의 인증서가 이미 있으면 나머지는 비워 두세요.",
  chain: "인증서 체인 (PEM)",
  key: "개인 키 (PEM)",
  keyHint: "암호화되어 저장되며 다시 표시되지 않습니다.",
  setCertificate: "인증서 설정",
  replaceCertificate: "인증서 교체",
  removeCertificate: "인증서 제거",
  removeCertificateText:
    "인증서와 키가 삭제됩니다. 도메인은 유지되지만 다른 인증서가 준비될 때까지 HTTPS가 작동하지 않습니다.",
  remove: "도메인 제거",
  removeText: "이 이름의 모든 주소가 작동을 멈추고 인증서가 삭제됩니다. 버킷과 파일은 유지됩니다.",
};
