import { useEffect, useRef, useState } from "react";
import { appWords } from "words/app";
import { isVoice } from "../core/model/types";
import { settle, settled } from "../core/page/first-paint";
import { type Place, placeAt } from "../core/routes";
import { client } from "../core/start";
import { Account } from "../features/account/account";
import { Slot } from "../features/slots/slots";
import { lazily, Part } from "../ui/boundary";
import { Opened } from "../ui/dialog-host";
import { Brand } from "../ui/logo";
import { isTouch } from "../ui/media";
import { address, go } from "../ui/router";
import { useWords } from "../ui/strings";
import { title } from "../ui/title";
import { Toasts } from "../ui/toast";
import { useValue } from "../ui/value";
import { homeAddress, lastRoom } from "./last-visited";
import { Frame } from "./layout";
import { Mounted } from "./mounts";
import { Overlays } from "./overlays";
import { useKeys } from "./shortcuts";

const Invitation = lazily(() => import("./lazy").then((later) => later.Invitation));
const Tips = lazily(() => settled.then(() => import("../ui/tooltips")).then((view) => view.Tips));
const SettingsRoom = lazily(() => import("./settings").then((settings) => settings.SettingsRoom));

/** The whole client: the door, or the room that the address names, and what lies over it. */
export function App() {
  const phase = useValue(() => client.phase.get(), []);
  const place = useValue(() => placeAt(address.get()), []);
  const name = useValue(() => title.get(), []);
  useEffect(() => client.notices.setTitle(name), [name]);
  useArrival(place);
  useKeys();
  useEffect(() => {
    // A channel says so itself, when its messages are there.
    const isChannel = place.at === "channel" ? place.guild || place.channel : place.at === "home" && homeAddress();
    if (phase === "out" || (phase === "in" && !isChannel)) settle();
  }, [phase, place]);
  const cameIn = useRef(false);
  if (phase === "out") cameIn.current = true;
  return (
    <>
      <Part of={address.get()} waiting={<Starting />}>
        {phase === "starting" ? (
          <Starting />
        ) : phase === "out" ? (
          <Door place={place} />
        ) : (
          <Inside place={place} cameIn={cameIn.current} />
        )}
      </Part>
      {phase === "in" && <Overlays />}
      {phase === "in" && <Slot name="over" props={{}} />}
      <Opened />
      <Part onBroken={() => {}}>
        <Tips />
      </Part>
      <Toasts />
    </>
  );
}

function Starting() {
  const words = useWords(appWords);
  const line = useValue(() => client.line.get().state, []);
  const [isLate, setLate] = useState(false);
  useEffect(() => {
    const timer = setTimeout(setLate, 8000, true);
    return () => clearTimeout(timer);
  }, []);
  const trouble = line === "offline" ? words.offline : line === "away" || (isLate && line !== "open") ? words.away : "";
  return (
    <main className="door starting" aria-busy={!trouble} aria-label={words.starting}>
      <Brand />
      {trouble && <p role="alert">{`${trouble} ${words.retrying}`}</p>}
    </main>
  );
}

/** Before one is logged in. The address stays, so that the wanted place opens afterwards. */
function Door({ place }: { place: Place }) {
  const code = place.at === "invite" ? place.code : undefined;
  const isForm = place.at === "login" || place.at === "register";
  return (
    <main className="door">
      <Brand />
      <div className="card">
        {code && (
          <Part of={code}>
            <Invitation code={code} />
          </Part>
        )}
        <Account
          key={isForm ? place.at : ""}
          start={
            place.at === "login" || !(code || place.at === "home" || place.at === "register") ? "login" : "register"
          }
          stay={!isForm}
          {...(code ? { invite: code } : {})}
        />
      </div>
    </main>
  );
}

/** `cameIn`: through the door, since the page was opened. */
function Inside({ place, cameIn }: { place: Place; cameIn: boolean }) {
  const isDone = place.at === "home" || place.at === "login" || place.at === "register";
  const home = useValue(() => (isDone ? homeAddress() : undefined), [isDone]);
  useEffect(() => {
    if (home) go(home, true);
  }, [home]);
  switch (place.at) {
    case "invite":
      return (
        <main className="door">
          <div className="card">
            <Invitation code={place.code} joins={cameIn} />
          </div>
        </main>
      );
    case "settings":
    case "guild-settings":
    case "add-bot":
      return (
        <Mounted>
          <SettingsRoom place={place} home={lastRoom()} />
        </Mounted>
      );
    case "nowhere":
      return (
        <Mounted>
          <Slot name="screen" props={{ address: address.get(), home: lastRoom() }}>
            <Frame place={place} />
          </Slot>
        </Mounted>
      );
    default:
      return <Frame place={place} />;
  }
}

/**
 * After a step to another screen the keyboard and the screen reader go on there, unless the screen has put the focus somewhere itself: in
 * the message field, or else at the heading. On a touch screen the field would bring up the keyboard, and in a voice channel
 * it would take the key for push to talk.
 */
function useArrival(place: Place): void {
  const screen = place.at === "channel" ? `${place.guild} ${place.channel}` : address.get();
  const channel = place.at === "channel" ? client.store.channels.peek(place.channel ?? "") : undefined;
  const isCall = channel !== undefined && isVoice(channel);
  const former = useRef(screen);
  useEffect(() => {
    if (former.current === screen) return;
    former.current = screen;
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
  }, [screen, isCall]);
}
