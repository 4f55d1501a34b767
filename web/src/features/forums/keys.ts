import { createElement } from "react";
import { subscribe } from "../../core/event-bus";
import { type Channel, type Id, isForum, isPost } from "../../core/model/types";
import { channelPath, parseRoute } from "../../core/routes";
import { client } from "../../core/start";
import { lazy } from "../../ui/boundary";
import { openDialog } from "../../ui/dialog-host";
import { roomyScreen } from "../../ui/media";
import { currentPath, goBack, navigate } from "../../ui/router";
import { isForPage, isShortcut } from "../../ui/shortcuts";
import { threadPath } from "../threads/actions";
import { closePost } from "./closing";
import { postPermissions } from "./requests";
import { Visit } from "./visit";

const DuplicateDialog = lazy(async () => (await import("./duplicate")).DuplicateDialog);

/** The next page is loaded when so few posts are left. */
const reserve = 5;

interface Place {
  forum: Channel;
  /** The post that is open, beside the list or in its place. */
  post: Channel | undefined;
}

function currentPlace(): Place | undefined {
  const route = parseRoute(currentPath.get());
  // The inbox has its own list and keys.
  if (route.at !== "channel" || route.isInbox) return undefined;
  const { channels } = client.store;
  const open = channels.peek(route.thread ?? route.channel ?? "");
  const post = isPost(open) ? open : undefined;
  const forum = channels.peek(post?.parent_id ?? route.channel ?? "");
  return forum && isForum(forum) ? { forum, post } : undefined;
}

/** Opens the next or the previous post of the list. Somebody who came by a link has no list yet, and gets it first. */
function step({ forum, post }: Place, from: Id | undefined, by: -1 | 1): void {
  const visit = Visit.at(forum.id);
  const next = client.store.channels.peek(visit?.neighbour(from, by) ?? "");
  if (!visit) navigate(post && matchMedia(roomyScreen).matches ? threadPath(post) : channelPath(forum));
  if (!visit || !next) return;
  const list = visit.list.get();
  if (list.posts.get().slice(-reserve).includes(next.id)) list.loadMore();
  visit.open(next.id);
  // Back leads to the list, and not through every post.
  navigate(threadPath(next), post !== undefined);
}

/** Opens the post after this one, where there is a list. */
export function goOn(from: Id): void {
  const place = currentPlace();
  if (place) step(place, from, 1);
}

/** The next post is found first, while this one still has its place in the list. */
export function closeAndGoOn(post: Channel): void {
  goOn(post.id);
  void closePost(post);
}

/** Asks for the original, and then closes a post as its duplicate. */
export function askForOriginal(post: Channel, onDone?: () => void): void {
  openDialog((onClose) => createElement(DuplicateDialog, { post, onClose, ...(onDone && { onDone }) }));
}

function onKey(event: KeyboardEvent): void {
  const isDuplicate = isShortcut(event, "closeDuplicate");
  const closes = isDuplicate || isShortcut(event, "closePost");
  const place = (closes || isShortcut(event, "post")) && isForPage(event) && currentPlace();
  if (!place || !(event.target instanceof HTMLElement) || event.target.closest(".float")) return;
  event.preventDefault();
  const from = client.store.channels.peek(event.target.dataset.post ?? "") ?? place.post;
  if (!closes) step(place, from?.id, event.key === "PageUp" ? -1 : 1);
  // A key that is held must not close the whole list.
  if (!closes || event.repeat || !from || !postPermissions(from).edit) return;
  if (isDuplicate) askForOriginal(from, () => goOn(from.id));
  else closeAndGoOn(from);
}

/** Goes from a post's reply field to its row, or to the next one if the post has left the list. */
function leaveField(): void {
  const { forum, post } = currentPlace() ?? {};
  if (!forum || !post || !document.activeElement?.matches(".composer textarea")) return;
  if (!matchMedia(roomyScreen).matches) {
    goBack(channelPath(forum));
    return;
  }
  const row = (id: Id | undefined) => document.querySelector<HTMLElement>(`[data-post="${id}"]`);
  (row(post.id) ?? row(Visit.at(forum.id)?.neighbour(post.id, 1)) ?? document.querySelector("main"))?.focus();
}

/** The keys for working through a forum. They have no letters, so that they also work in the reply field. */
export function listenForPostKeys(): void {
  document.addEventListener("keydown", onKey);
  // The post takes this Escape first, to mark itself as read.
  subscribe({ SHORTCUT: (action) => action === "escape" && queueMicrotask(leaveField) });
}
