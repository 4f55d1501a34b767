import { createRoot } from "react-dom/client";
import "../core/page/install-prompt";
import { client } from "../core/start";
import { preventStrayDrops } from "../features/composer/stray-drops";
import { excerpt } from "../features/markdown/excerpt";
import { namesIn } from "../features/markdown/names";
import { patchDomForTranslation } from "../ui/browser-translation";
import { ignoreKeysWhileComposing } from "../ui/ime";
import { navigate } from "../ui/router";
import { syncViewportHeight } from "../ui/viewport-height";
import { App } from "./app";
import { syncAppearance } from "./appearance";
import { mountFeatures } from "./mounts";
import "./style.css";

patchDomForTranslation();
ignoreKeysWhileComposing();
syncViewportHeight();
preventStrayDrops();
client.notifications.setNavigate(navigate);
client.notifications.setFormatter((text, guild) => excerpt(text, namesIn(guild)));
// The forms load while the server is asked whether somebody is logged in.
if (!client.hasLogin) import("./auth-screen").catch(console.warn);
void mountFeatures();
const root = document.getElementById("root");
syncAppearance().then(() => root && createRoot(root).render(<App />));
