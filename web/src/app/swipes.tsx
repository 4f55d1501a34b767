import { useEffect, useRef } from "react";
import { isEphemeral } from "../core/history/ephemeral";
import { Permission } from "../core/model/permissions";
import { isForum } from "../core/model/types";
import { type Route, routePath } from "../core/routes";
import { client } from "../core/start";
import { setReply } from "../features/composer/reply";
import { readOnlyReason } from "../features/composer/restrictions";
import { roomyScreen, wideScreen } from "../ui/media";
import { goBack, navigate } from "../ui/router";
import { type Swipe, type SwipeStarter, watchDoubleTaps, watchSwipes } from "../ui/swipe";
import { backRoute, lastChannel } from "./last-visited";

interface SwipesProps {
  route: Route;
  showsList: boolean;
  showsMembers: boolean;
  setMembers(isOpen: boolean): void;
}

/** A swipe that begins this close to the edge opens the members, even on a message. Android keeps the outer part for Back. */
const edgeWidth = 64;
const replyDistance = 64;
const pageDistance = 110;

/** The swipes of a touch screen: right to the channels, left to reply or to the members. Right-to-left layouts mirror them. A double tap reacts. */
export function Swipes(props: SwipesProps) {
  const latest = useRef(props);
  latest.current = props;
  useEffect(() => watchSwipes(document.body, (...touch) => starterFor(latest.current)(...touch)), []);
  useEffect(() => watchDoubleTaps(document.body, (target) => reactAt(target, latest.current.route)), []);
  return null;
}

function starterFor({ route, showsList, showsMembers, setMembers }: SwipesProps): SwipeStarter {
  return (direction, target, start) => {
    const app = target.closest<HTMLElement>(".app");
    const isSideways = direction === "left" || direction === "right";
    if (!app || !isSideways || target.closest(".panel") || document.querySelector(".float, dialog:modal")) return;
    const isMirrored = document.dir === "rtl";
    const isPhone = !matchMedia(wideScreen).matches;
    const overlaysMembers = !matchMedia(roomyScreen).matches;
    const guild = route.at === "channel" ? route.guild : null;
    const show = (distance: number, name: string, selector: string) =>
      shift(app.querySelector(selector), name, distance);
    /** A swipe that moves a part of the app with the finger; swipes.css says how. */
    const slide = (name: string, selector: string, end: (isComplete: boolean) => void): Swipe => ({
      threshold: pageDistance,
      move: (distance) => show(distance, name, selector),
      end: (isComplete) => {
        const reset = () => show(0, "", selector);
        // Going back in the history takes a moment, in which the page must not cover the list again.
        if (isComplete && selector === ".page") setTimeout(reset, 150);
        else reset();
        end(isComplete);
      },
    });
    const goTo = (next: Route) => (isComplete: boolean) => isComplete && navigate(routePath(next));

    if ((direction === "right") !== isMirrored) {
      if (showsMembers && overlaysMembers) return slide("out", ".people", (isComplete) => setMembers(!isComplete));
      const back = backRoute(guild, route.at === "channel" ? route.channel : undefined);
      return isPhone && !showsList
        ? slide("out", ".page", (isComplete) => isComplete && goBack(routePath(back)))
        : undefined;
    }
    if (route.at !== "channel" || (showsMembers && overlaysMembers)) return;
    if (showsList) {
      const channel = lastChannel(guild);
      return isPhone && channel && !route.isInbox
        ? slide("away", ".side", goTo({ at: "channel", guild, channel }))
        : undefined;
    }
    const isChat = route.channel && !isForum(client.store.channels.peek(route.channel));
    const hasMembers = guild && isChat && overlaysMembers && target.closest("main");
    const isAtEdge = (isMirrored ? start.x : innerWidth - start.x) < edgeWidth;
    const reply = hasMembers && isAtEdge ? undefined : replySwipe(target, route);
    if (reply || !hasMembers) return reply;
    setMembers(true);
    return slide("in", ".people", setMembers);
  };
}

/** The stored message under a finger, in the channel or in the thread beside it. */
function messageAt(target: Element, route: Route) {
  const row = target.closest<HTMLElement>("[data-message]");
  const pane = target.closest("main, .thread-panel");
  const channel = route.at === "channel" && (pane?.matches("main") ? route.channel : route.thread);
  if (!row || !channel) return undefined;
  const message = client.histories.get(channel)?.messages.find(({ id }) => id === row.dataset.message);
  return message && !isEphemeral(message) ? { row, pane, channel, message } : undefined;
}

/** Adds a heart, unless the taps were meant for something within the message. */
function reactAt(target: Element, route: Route): void {
  const found = messageAt(target, route);
  if (!found || target.closest("a, button, input, select, textarea, video, audio, .spoiler, .float")) return;
  const { channel, message } = found;
  if (client.store.permissions({ channel }) & Permission.addReactions) client.outbox.react(message, "❤️", true);
}

/** The swipe that replies to the message under the finger, if one can. */
function replySwipe(target: Element, route: Route): Swipe | undefined {
  const found = messageAt(target, route);
  if (!found || readOnlyReason(found.channel)) return undefined;
  const { row, pane, channel, message } = found;
  return {
    threshold: replyDistance,
    move: (distance) =>
      shift(row, distance < replyDistance ? "reply" : "reply ready", Math.min(distance, replyDistance + 16)),
    end: (isComplete) => {
      shift(row, "", 0);
      if (!isComplete) return;
      setReply(channel, { message, mention: true });
      // Within the touch's own event, or iOS would not show its keyboard.
      pane?.querySelector<HTMLElement>(".composer textarea")?.focus({ preventScroll: true });
    },
  };
}

/** Tells the stylesheet how an element is being swiped, and how far. An empty name ends that. */
function shift(element: HTMLElement | null, name: string, distance: number): void {
  if (name) element?.setAttribute("data-swipe", name);
  else element?.removeAttribute("data-swipe");
  if (element?.matches(".page")) element.parentElement?.toggleAttribute("data-pushed", name !== "");
  element?.style.setProperty("--swiped", `${distance}px`);
}
