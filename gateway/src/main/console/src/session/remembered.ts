type Choice = "method" | "account" | "signed-out";

/** The choices of the last sign-in in this browser. None of them is a secret. */
export const remembered = {
  get: (choice: Choice) => localStorage.getItem(`coffer-${choice}`) ?? "",
  set: (choice: Choice, value: string) => localStorage.setItem(`coffer-${choice}`, value),
};
