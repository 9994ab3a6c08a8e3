import { Button, Container, PasswordInput, Stack, TextInput } from "@mantine/core";
import { useMutation } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { admin, useAdmin } from "../api/admin";
import { Failure } from "../ui/Failure";
import { SessionContext } from "./useSession";

export function SignedIn({ children }: { children: ReactNode }) {
  const { data, isPending } = useAdmin("get", "/v1/session");
  if (data) return <SessionContext value={data}>{children}</SessionContext>;
  return isPending ? null : <SignIn />;
}

function SignIn() {
  const [accessKey, setAccessKey] = useState("");
  const [secretKey, setSecretKey] = useState("");
  const signIn = useMutation({ mutationFn: () => admin.POST("/v1/session", { body: { accessKey, secretKey } }) });
  return (
    <Container component="main" size={380} py="xl">
      <form
        onSubmit={(event) => {
          event.preventDefault();
          signIn.mutate();
        }}
      >
        <Stack>
          <TextInput label="Access key" value={accessKey} onChange={(event) => setAccessKey(event.target.value)} />
          <PasswordInput label="Secret key" value={secretKey} onChange={(event) => setSecretKey(event.target.value)} />
          {signIn.error && <Failure error={signIn.error} />}
          <Button type="submit">Sign in</Button>
        </Stack>
      </form>
    </Container>
  );
}
