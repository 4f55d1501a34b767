import { webhookReasonsWords } from "words/webhookReasons";
import { hear } from "../../core/hear";
import { explain } from "../../core/language/reasons";
import { Permission } from "../../core/model/permissions";
import { client } from "../../core/start";
import { lazily } from "../../ui/part";
import { offer } from "../slots/slots";

const WebhooksPage = lazily(async () => (await import("./page")).WebhooksPage);
const refresh = () => client.queries.invalidate("webhooks/");

hear({ WEBHOOKS_UPDATE: refresh, CHANNEL_DELETE: refresh, READY: refresh });
explain(webhookReasonsWords);
offer("guild-settings", ({ guild }) => [
  Boolean(client.store.permissions({ guild }) & Permission.manageWebhooks) && {
    id: "webhooks",
    label: "Webhooks",
    icon: "link",
    view: () => <WebhooksPage guild={guild} />,
  },
]);
