import { lazy } from "../../ui/boundary";
import { mount } from "../slots/slots";

const RequestBar = lazy(async () => (await import("./answers")).RequestBar);

mount("room", RequestBar, ({ channel }) => channel.is_message_request);
