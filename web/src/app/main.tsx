import { createRoot } from "react-dom/client";
import { client } from "../core/start";
import { go } from "../ui/address";
import { leaveKeysToInputMethod } from "../ui/input-method";
import { keepSeenHeight } from "../ui/seen-height";
import { liveWithTranslation } from "../ui/translated";
import { App } from "./app";
import { keepLook } from "./look";
import { mountFeatures } from "./mounts";
import "./style.css";

liveWithTranslation();
leaveKeysToInputMethod();
keepSeenHeight();
client.notices.openWith(go);
void mountFeatures();
const root = document.getElementById("root");
keepLook().then(() => root && createRoot(root).render(<App />));
