import { table } from "../../core/language/words";

export const pushWords = table(
  {
    title: "Push",
    label: "Notify this device while Flux is closed",
    hint: "For direct messages and mentions. It stays quiet while you use Flux elsewhere.",
    privacy: "Notifications travel encrypted through your browser's push service, which cannot read them.",
    missing: "This browser has no push here. It needs HTTPS, and on an iPhone Flux must be on the Home Screen.",
    denied: "Allow notifications for this site in your browser first.",
    noService: "Your browser could not reach its push service.",
    notDone: "That did not work",
    test: "Send a test",
    sent: "The test is on its way.",
  },
  {
    title: "Push",
    label: "Dieses Gerät benachrichtigen, während Flux geschlossen ist",
    hint: "Für Direktnachrichten und Erwähnungen. Es bleibt still, solange du Flux woanders benutzt.",
    privacy: "Benachrichtigungen reisen verschlüsselt über den Push-Dienst deines Browsers, der sie nicht lesen kann.",
    missing:
      "Dieser Browser hat hier kein Push. Es braucht HTTPS, und auf dem iPhone muss Flux auf dem Home-Bildschirm liegen.",
    denied: "Erlaube zuerst im Browser Benachrichtigungen für diese Seite.",
    noService: "Dein Browser hat seinen Push-Dienst nicht erreicht.",
    notDone: "Das ging nicht",
    test: "Test senden",
    sent: "Der Test ist unterwegs.",
  },
);
