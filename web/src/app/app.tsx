import { useEffect, useRef, useState } from "react";
import { appStrings } from "strings/app";
import { isVoice } from "../core/model/types";
import { firstPaint, markFirstPaint } from "../core/page/first-paint";
import { isInboxPath, parseRoute, type Route } from "../core/routes";
import { client } from "../core/start";
import { editors } from "../features/messages/load-editors";
import { Slot } from "../features/slots/slots";
import { Boundary, lazy } from "../ui/boundary";
import { CardScreen } from "../ui/card-screen";
import { DialogHost } from "../ui/dialog-host";
import { Logo } from "../ui/logo";
import { isTouch, wideScreen } from "../ui/media";
import { currentPath, navigate } from "../ui/router";
import { useStrings } from "../ui/strings";
import { title } from "../ui/title";
import { Toasts } from "../ui/toast-host";
import { useValue } from "../ui/value";
import { homePath, lastVisitedPath } from "./last-visited";
import { Layout } from "./layout";
import { Mounted } from "./mounts";
import { Overlays } from "./overlays";
import { useGlobalShortcuts } from "./shortcuts";

const AuthScreen = lazy(() => import("./auth-screen").then((module) => module.AuthScreen));
const Invitation = lazy(() => import("./lazy").then((module) => module.Invitation));
const LinkScreen = lazy(() => import("./link-screen").then((module) => module.LinkScreen));
const Tooltips = lazy(() => firstPaint.then(() => import("../ui/tooltips")).then((view) => view.Tooltips));
const SettingsScreen = lazy(() => import("./settings").then((settings) => settings.SettingsScreen));

/** The root component: the auth screen or the current route, with overlays, dialogs and toasts. */
export function App() {
  const phase = useValue(() => client.phase.get(), []);
  const route = useValue(() => parseRoute(currentPath.get()), []);
  const name = useValue(() => title.get(), []);
  useEffect(() => client.notifications.setTitle(name), [name]);
  useGlobalShortcuts();
  useEffect(() => {
    // A channel says so itself, when its messages are there.
    const isChannel = route.at === "channel" ? route.guild || route.channel : route.at === "home" && homePath();
    if (phase === "in" && !isChannel) markFirstPaint();
  }, [phase, route]);
  const justLoggedIn = useRef(false);
  if (phase === "out") justLoggedIn.current = true;
  return (
    <>
      <Boundary of={currentPath.get()} fallback={<SplashScreen />}>
        {route.at === "move" || route.at === "proof" || route.at === "template" || route.at === "home-login" ? (
          <LinkScreen route={route} />
        ) : phase === "starting" ? (
          <SplashScreen />
        ) : phase === "out" ? (
          <AuthScreen route={route} />
        ) : (
          <AuthenticatedApp route={route} justLoggedIn={justLoggedIn.current} />
        )}
        <FocusOnNavigate route={route} />
      </Boundary>
      {phase === "in" && <Overlays />}
      {phase === "in" && <Slot name="over" props={{}} />}
      <DialogHost />
      <Boundary onError={() => {}}>
        <Tooltips />
      </Boundary>
      <Toasts />
    </>
  );
}

function SplashScreen() {
  const t = useStrings(appStrings);
  const connection = useValue(() => client.connection.get().state, []);
  const [isLate, setLate] = useState(false);
  useEffect(() => {
    const timer = setTimeout(setLate, 8000, true);
    return () => clearTimeout(timer);
  }, []);
  const problem =
    connection === "offline"
      ? t.offline
      : connection === "reconnecting" || (isLate && connection !== "open")
        ? t.away
        : "";
  return (
    <main className="door starting" aria-busy={!problem} aria-label={t.starting}>
      <Logo />
      {problem && <p role="alert">{`${problem} ${t.retrying}`}</p>}
    </main>
  );
}

/** `justLoggedIn`: the log-in happened in this page load. */
function AuthenticatedApp({ route, justLoggedIn }: { route: Route; justLoggedIn: boolean }) {
  const isDone = route.at === "home" || route.at === "login" || route.at === "register";
  const home = useValue(() => (isDone ? homePath() : undefined), [isDone]);
  useEffect(() => {
    if (home) navigate(home, true);
  }, [home]);
  switch (route.at) {
    case "invite":
      return (
        <CardScreen>
          <Invitation code={route.code} joins={justLoggedIn} />
        </CardScreen>
      );
    case "settings":
    case "guild-settings":
    case "authorize":
      return (
        <Mounted>
          <SettingsScreen route={route} home={lastVisitedPath()} />
        </Mounted>
      );
    case "nowhere":
      return (
        <Mounted>
          <Slot name="screen" props={{ address: currentPath.get(), home: lastVisitedPath() }}>
            <Layout route={route} />
          </Slot>
        </Mounted>
      );
    default:
      return <Layout route={route} />;
  }
}

/**
 * After a navigation the focus moves to the composer or the heading, unless the new screen has placed it. The composer is skipped on a
 * touch screen, where it would open the keyboard, and in a voice channel, where it would take the push-to-talk key.
 * It shares the screen's boundary, so that it waits for a screen that is still loading.
 */
function FocusOnNavigate({ route }: { route: Route }) {
  const screen = route.at === "channel" ? `${route.guild} ${route.channel} ${route.isInbox}` : currentPath.get();
  const channel = route.at === "channel" ? client.store.channels.peek(route.channel ?? "") : undefined;
  const isCall = channel !== undefined && isVoice(channel);
  const isLoading = useValue(() => !editors.get(), []) && channel !== undefined;
  const previous = useRef(screen);
  useEffect(() => {
    if (previous.current === screen || isLoading) return;
    previous.current = screen;
    // The inbox keeps the focus in its list.
    if (isInboxPath(currentPath.get()) && matchMedia(wideScreen).matches) return;
    const main = document.querySelector("main");
    const active = document.activeElement;
    if (!main || (active !== main && main.contains(active)) || document.querySelector("dialog:modal")) return;
    const field = isTouch() || isCall ? null : main.querySelector<HTMLTextAreaElement>(".composer textarea");
    if (field) {
      field.focus({ preventScroll: true });
      field.setSelectionRange(field.value.length, field.value.length);
      return;
    }
    const heading = main.querySelector<HTMLElement>("h1") ?? main;
    heading.tabIndex = -1;
    heading.focus({ preventScroll: true });
  }, [screen, isCall, isLoading]);
  return null;
}
