import { useEffect } from "react";
import { markFirstPaint } from "../core/page/first-paint";
import type { Route } from "../core/routes";
import { AuthForm } from "../features/account/account";
import { Boundary, lazy } from "../ui/boundary";
import { Logo } from "../ui/logo";

const Invitation = lazy(() => import("./lazy").then((module) => module.Invitation));

/** The URL stays the same while logged out, so that its route opens after the log-in. */
export function AuthScreen({ route }: { route: Route }) {
  const code = route.at === "invite" ? route.code : undefined;
  const isForm = route.at === "login" || route.at === "register";
  useEffect(() => markFirstPaint(), []);
  return (
    <main className="door">
      <Logo />
      <div className="card">
        {code && (
          <Boundary of={code}>
            <Invitation code={code} />
          </Boundary>
        )}
        <AuthForm
          key={isForm ? route.at : ""}
          start={
            route.at === "login" || !(code || route.at === "home" || route.at === "register") ? "login" : "register"
          }
          stay={!isForm}
          {...(code ? { invite: code } : {})}
        />
      </div>
    </main>
  );
}
