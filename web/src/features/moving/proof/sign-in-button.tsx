import { proofStrings } from "strings/proof";
import type { Id } from "../../../core/model/types";
import { Button } from "../../../ui/button";
import { useStrings } from "../../../ui/strings";
import { toast } from "../../../ui/toast";
import { startSignIn } from "./sign-in";

export function SignInButton({ guild, url, kind = "main" }: { guild: Id; url: string; kind?: "main" | "quiet" }) {
  const t = useStrings(proofStrings);
  const start = () => {
    try {
      startSignIn(guild, url);
    } catch {
      toast(t.noStorage);
    }
  };
  return (
    <Button kind={kind} onClick={start}>
      {t.signIn}
    </Button>
  );
}
