import { client } from "../start";

/** The ways in that the operator has switched on. */
export interface Methods {
  registration: "open" | "invitation" | "closed";
  email: boolean;
  /** The name of the OpenID provider. */
  oidc: string | null;
}

export const loadMethods = () => client.api.getOpen<Methods>("/auth/methods");
