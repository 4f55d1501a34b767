import { mount } from "../slots/slots";
import { AuthStep } from "./account";

// A mailed link, or the way back from the provider, may find somebody logged in.
mount(
  "screen",
  () => (
    <main className="door">
      <div className="card">
        <AuthStep />
      </div>
    </main>
  ),
  ({ address }) => address.startsWith("/login/"),
);
