import { homeLinkStrings } from "strings/homeLink";
import { securityStrings } from "strings/security";
import { fetchAuthMethods } from "../../core/account/auth-methods";
import { hostOf } from "../../core/account/home-links";
import { otherServers } from "../../core/account/remotes";
import { getStrings } from "../../core/i18n/strings";
import { client } from "../../core/start";
import { useQuery } from "../../ui/query";
import { useStrings } from "../../ui/strings";
import { toast, tryOrToast } from "../../ui/toast";
import { useValue } from "../../ui/value";

/** The ways into the person's account. */
export interface Security {
  has_password: boolean;
  mfa_enabled: boolean;
  /** Older nodes leave these two out. */
  totp_enabled?: boolean;
  passkey_count?: number;
  backup_codes_left: number;
  email_verified: boolean;
  oidc_linked: boolean;
}

export interface NewBackupCodes {
  backup_codes: { code: string }[];
}

export const useSecurity = () => useQuery("security", (signal) => client.api.get("/users/@me/security", {}, signal));

export const useAuthMethods = () => useQuery("methods", fetchAuthMethods).data;

/** What else adding a second factor does, if it is the first one of an account with a home server. */
export function useFirstFactorWarning(): string | undefined {
  const t = useStrings(homeLinkStrings);
  const home = useValue(() => otherServers()?.data?.home, []);
  const isFirst = useSecurity().data?.mfa_enabled === false;
  return home && isFirst ? t.firstFactor(hostOf(home.origin)) : undefined;
}

export function sendVerification(): void {
  const { sent, notSent } = getStrings(securityStrings);
  void tryOrToast(notSent, () => client.api.post("/auth/verify/resend").then(() => toast(sent)));
}
