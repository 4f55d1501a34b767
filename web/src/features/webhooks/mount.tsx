import { webhookReasonsWords } from "words/webhookReasons";
import { hear } from "../../core/event-bus";
import { explain } from "../../core/i18n/error-messages";
import { Permission } from "../../core/model/permissions";
import { client } from "../../core/start";
import { lazily } from "../../ui/boundary";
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
