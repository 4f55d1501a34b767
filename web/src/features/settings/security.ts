import { securityWords } from "words/security";
import { loadMethods } from "../../core/account/auth-methods";
import { words } from "../../core/i18n/strings";
import { client } from "../../core/start";
import { useQuery } from "../../ui/query";
import { attempt, toast } from "../../ui/toast";

/** The ways into the person's account. */
export interface Security {
  has_password: boolean;
  mfa_enabled: boolean;
  backup_codes_left: number;
  email_verified: boolean;
  oidc_linked: boolean;
}

export const useSecurity = () =>
  useQuery("security", (signal) => client.api.get<Security>("/users/@me/security", {}, signal));

export const useMethods = () => useQuery("methods", loadMethods).data;

export function sendVerification(): void {
  const { sent, notSent } = words(securityWords);
  void attempt(notSent, () => client.api.post("/auth/verify/resend").then(() => toast(sent)));
}
