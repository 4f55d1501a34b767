import { MessageType } from "../../core/model/types";
import { lazy } from "../../ui/boundary";
import { mount } from "../slots/slots";

const AutoModAlert = lazy(async () => (await import("./automod-alert")).AutoModAlert);

mount("message", AutoModAlert, ({ message }) => message.type === MessageType.autoMod);
