import { client } from "../start";

/** The log-in methods that the operator has enabled. */
export interface AuthMethods {
  registration: "open" | "invitation" | "closed";
  email: boolean;
  /** The name of the OpenID provider. */
  oidc: string | null;
}

export const fetchAuthMethods = () => client.api.getPublic<AuthMethods>("/auth/methods");
