/** Code that a channel can be read without: loaded in one piece once its messages show. */
export { Outgoing } from "../files/outgoing";
export { Complaint } from "./action-error";
export { Actions, askToRemove } from "./actions";
export { Reactors } from "./reactors";
