import { lazy } from "../../ui/boundary";
import { mount } from "../slots/slots";
import { statusOf } from "./state";

const StatusLine = lazy(async () => (await import("./status-line")).StatusLine);

// Features mount in the order of their paths, so this stands above the people in the channel.
mount("channel-link", StatusLine, ({ channel }) => statusOf(channel));
