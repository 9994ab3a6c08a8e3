import logo from "../shell/logo.svg";

export function useBranding() {
  return { name: "Coffer", logo, accent: "#3b5bdb" };
}
